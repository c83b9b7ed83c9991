package dev.assay.cluster.disk;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.MemorySegment;
import java.lang.reflect.Method;
import org.cryptomator.jfuse.api.FileInfo;
import org.cryptomator.jfuse.api.FuseConnInfo;

/**
 * Decides when the kernel drops its cached pages of a mounted disk. By default, FUSE drops them at
 * every open and whenever a file's modification time changes. A page that is then read again while
 * a write to it is on its way keeps the old content, so that a mapping misses a completed write.
 * The pages are therefore dropped only if the file may have changed without the kernel's knowledge.
 * Not thread-safe.
 */
final class PageCache {
  /** The bit {@code keep_cache} of {@code struct fuse_file_info}, in all versions of libfuse 3. */
  private static final int KEEP_CACHE = 1 << 2;

  private static final long BITS_OFFSET = 4;

  private long generation = 1;

  static void configure(FuseConnInfo connection) {
    connection.setWant(connection.want() & ~FuseConnInfo.FUSE_CAP_AUTO_INVAL_DATA);
  }

  /** A fault has changed files, so the next open of each file drops its pages. */
  void outdate() {
    generation++;
  }

  /** Each hard link has pages of its own, which a write through another link does not update. */
  void opened(BackedFile file, FileInfo info) {
    boolean linked = file.inode.status.links > 1;
    if (!linked && file.cacheGeneration == generation) {
      keep(info);
    }
    file.cacheGeneration = linked ? 0 : generation;
  }

  /** jfuse has no setter for this bit. The calls of an unmounted disk have no such struct. */
  private static void keep(FileInfo info) {
    if (info.getClass().getPackageName().startsWith("org.cryptomator.")) {
      try {
        Method accessor = info.getClass().getMethod("segment");
        accessor.setAccessible(true);
        MemorySegment struct = (MemorySegment) accessor.invoke(info);
        struct.set(JAVA_INT, BITS_OFFSET, struct.get(JAVA_INT, BITS_OFFSET) | KEEP_CACHE);
      } catch (ReflectiveOperationException e) {
        throw new LinkageError("this version of jfuse has other fields", e);
      }
    }
  }
}
