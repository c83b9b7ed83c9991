package dev.assay.virtual.kernel;

/** The flags of {@code open}, and those of the calls whose names end in {@code at}. */
final class OpenFlags {
  static final int ACCESS = 0x3;
  static final int WRITE_ONLY = 0x1;
  static final int READ_WRITE = 0x2;
  static final int CREATE = 0x40;
  static final int EXCLUSIVE = 0x80;
  static final int TRUNCATE = 0x200;
  static final int APPEND = 0x400;
  static final int NON_BLOCKING = 0x800;
  static final int SYNCED_DATA = 0x1000;
  static final int SIGNALLING = 0x2000;
  static final int DIRECT = 0x4000;
  static final int FOLDER = 0x1_0000;
  static final int NO_FOLLOW = 0x2_0000;
  static final int CLOSING = 0x8_0000;
  static final int SYNCED = 0x10_0000 | SYNCED_DATA;
  static final int PATH_ONLY = 0x20_0000;
  static final int UNNAMED = 0x40_0000;

  /** The real disk needs neither direct nor synchronous I/O. */
  static final int SLOW = DIRECT | SYNCED;

  static final int AT_NO_FOLLOW = 0x100;
  static final int AT_REMOVE_FOLDER = 0x200;
  static final int AT_FOLLOW = 0x400;
  static final int AT_EMPTY_PATH = 0x1000;

  private OpenFlags() {}

  static boolean reads(int flags) {
    return (flags & (WRITE_ONLY | PATH_ONLY)) == 0;
  }

  static boolean writes(int flags) {
    int access = flags & (ACCESS | PATH_ONLY);
    return access == WRITE_ONLY || access == READ_WRITE;
  }
}
