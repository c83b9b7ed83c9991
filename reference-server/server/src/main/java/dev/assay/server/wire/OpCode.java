package dev.assay.server.wire;

/** The operations, with ZooKeeper's numbers. */
enum OpCode {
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
  RECONFIG(16),
  CHECK_WATCHES(17),
  REMOVE_WATCHES(18),
  CREATE_CONTAINER(19),
  CREATE_TTL(21),
  MULTI_READ(22),
  AUTH(100),
  SET_WATCHES(101),
  SASL(102),
  GET_EPHEMERALS(103),
  GET_ALL_CHILDREN_NUMBER(104),
  SET_WATCHES2(105),
  ADD_WATCH(106),
  WHO_AM_I(107),
  CLOSE_SESSION(-11),
  /** Whatever is not offered, known to ZooKeeper or not. Also ZooKeeper's mark of an error. */
  OTHER(-1);

  private static final OpCode[] ALL = values();

  private final int number;

  OpCode(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  static OpCode of(int number) {
    for (OpCode code : ALL) {
      if (code.number == number) {
        return code;
      }
    }
    return OTHER;
  }
}
