package dev.assay.ring.request;

/** The ZooKeeper opcodes that a router distinguishes. */
public enum Operation {
  CREATE(1, true),
  DELETE(2, true),
  EXISTS(3, true),
  GET_DATA(4, true),
  SET_DATA(5, true),
  GET_ACL(6, true),
  SET_ACL(7, true),
  GET_CHILDREN(8, true),
  SYNC(9, true),
  PING(11, false),
  GET_CHILDREN2(12, true),
  CHECK(13, false),
  MULTI(14, false),
  CREATE2(15, true),
  CHECK_WATCHES(17, true),
  REMOVE_WATCHES(18, true),
  CREATE_CONTAINER(19, true),
  CREATE_TTL(21, true),
  MULTI_READ(22, false),
  AUTH(100, false),
  SET_WATCHES(101, false),
  GET_EPHEMERALS(103, false),
  COUNT_BELOW(104, true),
  SET_WATCHES2(105, false),
  ADD_WATCH(106, true),
  CLOSE_SESSION(-11, false),
  /** The two sides of a move, which a router refuses. */
  EXPORT(1001, false),
  IMPORT(1002, false),
  /** Any other opcode; sent to the first ensemble. */
  OTHER(-1, false);

  private final int number;

  /** Whether the request begins with its only path. */
  final boolean ofOnePath;

  Operation(int number, boolean ofOnePath) {
    this.number = number;
    this.ofOnePath = ofOnePath;
  }

  public int number() {
    return number;
  }

  static Operation of(int number) {
    for (Operation each : values()) {
      if (each.number == number) {
        return each;
      }
    }
    return OTHER;
  }

  boolean creates() {
    return this == CREATE || this == CREATE2 || this == CREATE_CONTAINER || this == CREATE_TTL;
  }

  public boolean writes() {
    return creates() || this == DELETE || this == SET_DATA || this == SET_ACL || this == MULTI;
  }

  /** Whether it is a write that fits in a multi, and so can be fenced. */
  boolean fenced() {
    return writes() && this != SET_ACL;
  }
}
