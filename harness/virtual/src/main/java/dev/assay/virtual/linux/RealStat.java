package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** What the real kernel reports on a file. Its times are in seconds. */
public record RealStat(Key key, int mode, long links, long size, long modified, long changed) {
  /** The size of {@code struct stat}, and the offsets of its fields. */
  public static final int BYTES = 144;

  public static final int INODE_AT = 8;
  public static final int LINKS_AT = 16;
  public static final int MODE_AT = 24;
  public static final int SIZE_AT = 48;
  public static final int TIMES_AT = 72;

  public static final int TYPE = 0xf000;
  public static final int FIFO = 0x1000;
  public static final int FOLDER = 0x4000;
  public static final int REGULAR = 0x8000;
  public static final int LINK = 0xa000;
  public static final int SOCKET = 0xc000;

  /** The owner's permissions. A guest owns every file that it can change. */
  public static final int READ = 0400;

  public static final int WRITE = 0200;
  public static final int SEARCH = 0100;

  private static final int STAT = Sys.number("stat");
  private static final int LSTAT = Sys.number("lstat");
  private static final int LONGEST_PATH = 4_096;
  private static final ThreadLocal<MemorySegment> MEMORY =
      ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(BYTES + LONGEST_PATH, Long.BYTES));

  /** Identifies a file while it exists. It differs between runs, so it must order nothing. */
  public record Key(long device, long inode) {}

  public static RealStat of(ByteBuffer stat) {
    return new RealStat(
        new Key(stat.getLong(0), stat.getLong(INODE_AT)),
        stat.getInt(MODE_AT),
        stat.getLong(LINKS_AT),
        stat.getLong(SIZE_AT),
        stat.getLong(TIMES_AT + 2 * Long.BYTES),
        stat.getLong(TIMES_AT + 4 * Long.BYTES));
  }

  /** Of a path of the harness, without following a link at its end. Null after any error. */
  public static @Nullable RealStat of(String path) {
    return read(LSTAT, path);
  }

  /** Of a thread's open file. */
  public static RealStat of(int tid, long descriptor) {
    RealStat stat = read(STAT, "/proc/" + tid + "/fd/" + descriptor);
    if (stat == null) {
      throw new Errno(Errno.EBADF);
    }
    return stat;
  }

  private static @Nullable RealStat read(int call, String path) {
    byte[] text = Bytes.ofText(path);
    if (text.length > LONGEST_PATH) {
      return null;
    }
    MemorySegment memory = MEMORY.get();
    MemorySegment.copy(text, 0, memory, JAVA_BYTE, BYTES, text.length);
    if (Native.call(call, memory.address() + BYTES, memory.address(), 0, 0) < 0) {
      return null;
    }
    byte[] stat = new byte[BYTES];
    MemorySegment.copy(memory, JAVA_BYTE, 0, stat, 0, BYTES);
    return of(Bytes.wrap(stat));
  }

  public boolean is(int type) {
    return (mode & TYPE) == type;
  }

  public boolean allows(int permissions) {
    return (mode & permissions) == permissions;
  }
}
