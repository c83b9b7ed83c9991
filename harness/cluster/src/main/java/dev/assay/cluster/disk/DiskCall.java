package dev.assay.cluster.disk;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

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
    UNSYNCED(""),
    MAKE_FIFO("mkfifo"),
    MAKE_SOCKET("bind"),
    /** {@code msync}: the number is the range's start, and the data its end. */
    SYNC_RANGE("sync"),
    /** The node has set a file's modification time to the number. */
    DATE(""),
    /** In an image: the number is how long before the crash a file was last modified. */
    AGE(""),
    /**
     * An extended attribute: the data is its name, and a zero and its value unless it is removed.
     */
    ATTRIBUTE(""),
    /** The disk does not learn of the node's calls of {@code sync} and {@code syncfs}. */
    MISSES_SYNCS("");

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
    return new DiskCall(kind, name, 0, 0, FileNames.bytes(other));
  }

  static DiskCall syncOf(String name, int file, long from, long to) {
    byte[] end = ByteBuffer.allocate(Long.BYTES).putLong(to).array();
    return new DiskCall(Kind.SYNC_RANGE, name, file, from, end);
  }

  /** {@code key} is without the prefix {@code user.}. A null value removes the attribute. */
  static DiskCall attribute(String name, String key, @Nullable String value) {
    return of(Kind.ATTRIBUTE, name, value == null ? key : key + "\0" + value);
  }

  long rangeEnd() {
    return data.length == Long.BYTES ? ByteBuffer.wrap(data).getLong() : number;
  }

  /** The same call on another number of its file. */
  DiskCall on(int other) {
    return new DiskCall(kind, name, other, number, data);
  }

  String other() {
    return FileNames.text(data);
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
