package dev.assay.ring.request;

/** ZooKeeper's operations, with its numbers, as far as a router tells them apart. */
public enum Operation {
  CREATE(1),
  DELETE(2),
  EXISTS(3),
  GET_DATA(4),
  SET_DATA(5),
  GET_ACL(6),
  SET_ACL(7),
  GET_CHILDREN(8),
  SYNC(9),
  PING(11),
  GET_CHILDREN2(12),
  CHECK(13),
  MULTI(14),
  CREATE2(15),
  CHECK_WATCHES(17),
  REMOVE_WATCHES(18),
  CREATE_CONTAINER(19),
  CREATE_TTL(21),
  MULTI_READ(22),
  AUTH(100),
  SET_WATCHES(101),
  GET_EPHEMERALS(103),
  COUNT_BELOW(104),
  SET_WATCHES2(105),
  ADD_WATCH(106),
  CLOSE_SESSION(-11),
  /** The two sides of a move, which a router refuses. */
  EXPORT(1001),
  IMPORT(1002),
  /** What the first ensemble answers, whatever it is. */
  OTHER(-1);

  private final int number;

  Operation(int number) {
    this.number = number;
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
    return switch (this) {
      case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL -> true;
      default -> false;
    };
  }

  /** Whether it changes nodes. */
  public boolean writes() {
    return creates() || this == DELETE || this == SET_DATA || this == SET_ACL || this == MULTI;
  }

  /** Whether a multi can hold it, and with it a check of the fence. */
  boolean fenced() {
    return writes() && this != SET_ACL;
  }

  /** Whether the request begins with the path that it is about. */
  boolean ofOnePath() {
    return switch (this) {
      case CREATE,
          DELETE,
          EXISTS,
          GET_DATA,
          SET_DATA,
          GET_ACL,
          SET_ACL,
          GET_CHILDREN,
          SYNC,
          GET_CHILDREN2,
          CHECK_WATCHES,
          REMOVE_WATCHES,
          CREATE2,
          CREATE_CONTAINER,
          CREATE_TTL,
          COUNT_BELOW,
          ADD_WATCH ->
          true;
      default -> false;
    };
  }
}
