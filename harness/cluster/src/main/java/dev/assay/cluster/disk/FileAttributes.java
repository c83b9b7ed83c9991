package dev.assay.cluster.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.cryptomator.jfuse.api.Stat;
import org.cryptomator.jfuse.api.Statvfs;

/** Translates the host's file attributes to and from libfuse's structures. */
final class FileAttributes {
  /** Without setuid and setgid, since the backing files may be root's. */
  private static final int PERMISSIONS = 01777;

  /** On a folder they grant nothing. */
  private static final int SET_IDS = 06000;

  /** Not {@code unix:*}, which also looks up the names of the owner and the group. */
  private static final String NAMES =
      "unix:mode,uid,gid,nlink,size,lastAccessTime,lastModifiedTime,ctime";

  private static final int OWNER_READS_AND_WRITES = 0600;
  private static final long BLOCK = 4096;
  private static final int NAME_MAX = 255;

  private FileAttributes() {}

  /** {@code links} turns the real number of links into the one that the node sees. */
  static void read(Path file, Stat stat, IntUnaryOperator links) throws IOException {
    Map<String, Object> found = Files.readAttributes(file, NAMES, LinkOption.NOFOLLOW_LINKS);
    stat.setMode(number(found, "mode"));
    stat.setUid(number(found, "uid"));
    stat.setGid(number(found, "gid"));
    stat.setNLink((short) links.applyAsInt(number(found, "nlink")));
    stat.setSize((long) Objects.requireNonNull(found.get("size")));
    stat.aTime().set(time(found, "lastAccessTime"));
    stat.mTime().set(time(found, "lastModifiedTime"));
    stat.cTime().set(time(found, "ctime"));
  }

  private static int number(Map<String, Object> found, String name) {
    return (int) Objects.requireNonNull(found.get(name));
  }

  private static Instant time(Map<String, Object> found, String name) {
    return ((FileTime) Objects.requireNonNull(found.get(name))).toInstant();
  }

  static void mode(Path file, int mode) throws IOException {
    if (!Files.isSymbolicLink(file)) {
      Files.setAttribute(
          file, "unix:mode", mode & (PERMISSIONS | (Files.isDirectory(file) ? SET_IDS : 0)));
    }
  }

  /** Opens a file for reading and writing. Its mode is for the node, and must not bind the disk. */
  static FileChannel open(Path file) throws IOException {
    Set<OpenOption> options =
        Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
    try {
      return FileChannel.open(file, options);
    } catch (AccessDeniedException _) {
      int mode = (int) Files.getAttribute(file, "unix:mode");
      mode(file, mode | OWNER_READS_AND_WRITES);
      try {
        return FileChannel.open(file, options);
      } finally {
        mode(file, mode);
      }
    }
  }

  /** Sets extended attributes of the namespace {@code user}. */
  static void extend(Path file, Map<String, String> attributes) throws IOException {
    for (Map.Entry<String, String> each : attributes.entrySet()) {
      Files.setAttribute(
          file,
          "user:" + each.getKey(),
          FileNames.bytes(each.getValue()),
          LinkOption.NOFOLLOW_LINKS);
    }
  }

  /** A negative id leaves that attribute unchanged. */
  static void owner(Path file, int uid, int gid) throws IOException {
    if (uid >= 0) {
      Files.setAttribute(file, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
    }
    if (gid >= 0) {
      Files.setAttribute(file, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
    }
  }

  static void room(Path folder, boolean full, Statvfs stat) throws IOException {
    FileStore store = Files.getFileStore(folder);
    long free = full ? 0 : store.getUsableSpace() / BLOCK;
    stat.setBsize(BLOCK);
    stat.setFrsize(BLOCK);
    stat.setBlocks(store.getTotalSpace() / BLOCK);
    stat.setBfree(free);
    stat.setBavail(free);
    stat.setNameMax(NAME_MAX);
  }
}
