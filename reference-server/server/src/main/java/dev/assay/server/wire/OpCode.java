package dev.assay.server.wire;

/** The operations, with ZooKeeper's numbers and its abbreviations in {@code cons}. */
enum OpCode {
  CREATE(1, "CREA"),
  DELETE(2, "DELE"),
  EXISTS(3, "EXIS"),
  GET_DATA(4, "GETD"),
  SET_DATA(5, "SETD"),
  GET_ACL(6, "GETA"),
  SET_ACL(7, "SETA"),
  GET_CHILDREN(8, "GETC"),
  SYNC(9, "SYNC"),
  PING(11, "PING"),
  GET_CHILDREN2(12, "GETC"),
  CHECK(13, "CHEC"),
  MULTI(14, "MULT"),
  CREATE2(15, "CREA"),
  RECONFIG(16, "RECO"),
  CHECK_WATCHES(17, "CHKW"),
  REMOVE_WATCHES(18, "REMW"),
  CREATE_CONTAINER(19, "CREA"),
  CREATE_TTL(21, "CREA"),
  MULTI_READ(22, "MLTR"),
  AUTH(100, "AUTH"),
  SET_WATCHES(101, "SETW"),
  SASL(102, "SASL"),
  GET_EPHEMERALS(103, "GETE"),
  GET_ALL_CHILDREN_NUMBER(104, "GETACN"),
  SET_WATCHES2(105, "STW2"),
  ADD_WATCH(106, "ADDW"),
  WHO_AM_I(107, "HOMI"),
  CLOSE_SESSION(-11, "CLOS"),
  /** Not in ZooKeeper: the two sides of a move in a ring. */
  EXPORT(1001, "EXPO"),
  IMPORT(1002, "IMPO"),
  /** Any unsupported operation, known to ZooKeeper or not. Also ZooKeeper's error marker. */
  OTHER(-1, "NA");

  private static final OpCode[] ALL = values();

  final int number;
  final String label;

  OpCode(int number, String label) {
    this.number = number;
    this.label = label;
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
