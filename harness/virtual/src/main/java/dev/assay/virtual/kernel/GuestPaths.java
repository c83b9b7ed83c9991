package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RootFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Resolves the paths of calls, as a guest sees them. */
final class GuestPaths {
  /** {@code AT_FDCWD}. */
  static final int CWD = -100;

  private static final int MOST_LINKS = 40;

  private GuestPaths() {}

  /** A file of a disk with a crash model. */
  record OnDisk(DirectDisk disk, String name) {}

  /** The present path of an open file, or of the working folder. */
  static String of(Call call, int descriptor) {
    String link = descriptor == CWD ? "/cwd" : "/fd/" + descriptor;
    try {
      return Files.readSymbolicLink(Path.of("/proc/" + call.thread.tid + link)).toString();
    } catch (IOException _) {
      throw new Errno(Errno.EBADF);
    }
  }

  /** Follows the links in writable folders, but not one at the end. */
  static String absolute(Call call, int folder, String path) {
    return resolve(call, folder, path, false);
  }

  static String resolve(Call call, int folder, String path, boolean followLast) {
    Errno.require(!path.isEmpty(), Errno.ENOENT);
    String whole = path.startsWith("/") ? path : of(call, folder) + "/" + path;
    Deque<String> left = new ArrayDeque<>(List.of(whole.split("/")));
    String done = "";
    for (int links = 0; !left.isEmpty(); ) {
      String name = left.remove();
      if (name.equals("..")) {
        done = done.substring(0, Math.max(0, done.lastIndexOf('/')));
      } else if (!name.isEmpty() && !name.equals(".")) {
        String target = followLast || !left.isEmpty() ? target(call, done + "/" + name) : null;
        Errno.require(target == null || ++links <= MOST_LINKS, Errno.ELOOP);
        if (target == null) {
          done += "/" + name;
        } else {
          List.of(target.split("/")).reversed().forEach(left::push);
          done = target.startsWith("/") ? "" : done;
        }
      }
    }
    return done.isEmpty() ? "/" : done;
  }

  /** Only a link that may lead into or out of a disk matters. */
  private static @Nullable String target(Call call, String path) {
    if (call.kernel.disks.isEmpty()
        || !(path.startsWith(RootFolder.NODES + "/") || path.startsWith("/tmp/"))) {
      return null;
    }
    try {
      Path link = call.guest.nursery.path(path);
      return Files.isSymbolicLink(link) ? Files.readSymbolicLink(link).toString() : null;
    } catch (IOException _) {
      return null;
    }
  }

  static @Nullable OnDisk onDisk(Call call, String path) {
    for (Map.Entry<String, DirectDisk> disk : call.kernel.disks.entrySet()) {
      String folder = disk.getKey();
      if ((path + "/").startsWith(folder + "/")) {
        return new OnDisk(
            disk.getValue(), path.substring(Math.min(path.length(), folder.length() + 1)));
      }
    }
    return null;
  }
}
