package dev.assay.cluster.disk;

import java.nio.charset.StandardCharsets;

/**
 * One completed call in a {@link DiskJournal}.
 *
 * @param file identifies an open file, from its {@code CREATE} or {@code OPEN} on
 * @param number the offset of a write, the new size, or the mode
 * @param data the bytes of a write; else the new name, or a symbolic link's target
 */
record DiskCall(Kind kind, String name, int file, long number, byte[] data) {
  /** Journals store the ordinal, so new constants go at the end. */
  enum Kind {
    CANCELLED(""),
    CREATE("create"),
    OPEN(""),
    WRITE("write"),
    RESIZE("truncate"),
    SYNC("sync"),
    SYNC_FOLDER("sync the folder"),
    RENAME("rename"),
    DELETE("delete"),
    MAKE_FOLDER("mkdir"),
    DELETE_FOLDER("rmdir"),
    LINK("link"),
    SYMLINK("symlink"),
    MODE(""),
    /** The kernel has written back a page of a shared mapping. */
    MAPPED(""),
    END(""),
    /** {@code fdatasync}, or a write with {@code O_DSYNC}. */
    SYNC_DATA("sync"),
    SYNC_FAILED("fail to sync"),
    /** The kernel has written everything back. */
    WRITE_BACK(""),
    /** The kernel has reclaimed the pages that failed syncs dropped. */
    EVICT(""),
    /** The file system's journal has committed all changes of names and sizes. */
    COMMIT(""),
    /** Encloses an image that has unsynced changes; the second has its digest. */
    UNSYNCED("");

    /** Empty if reports omit such calls. */
    final String word;

    Kind(String word) {
      this.word = word;
    }
  }

  static DiskCall of(Kind kind, String name, int file, long number) {
    return new DiskCall(kind, name, file, number, new byte[0]);
  }

  static DiskCall of(Kind kind, String name) {
    return of(kind, name, 0, 0);
  }

  static DiskCall of(Kind kind, String name, String other) {
    return new DiskCall(kind, name, 0, 0, other.getBytes(StandardCharsets.UTF_8));
  }

  /** The same call on another number of its file. */
  DiskCall on(int other) {
    return new DiskCall(kind, name, other, number, data);
  }

  String other() {
    return new String(data, StandardCharsets.UTF_8);
  }

  /** The call in words. */
  String text() {
    String call = kind.word + " " + (name.isEmpty() ? "." : name);
    return switch (kind) {
      case WRITE -> "%s (%d bytes at %d)".formatted(call, data.length, number);
      case RESIZE -> call + " to " + number + " bytes";
      case RENAME, LINK, SYMLINK -> call + " to " + other();
      default -> call;
    };
  }
}
