package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.cluster.disk.FileNames;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealPaths;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.RootFolder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Resolves the paths of calls, as a guest sees them. */
final class GuestPaths {
  /** {@code AT_FDCWD}. */
  static final int CWD = -100;

  private static final int MOST_LINKS = 40;
  private static final int LONGEST_NAME = 255;

  /** The folders that guests can change, and a usual link to one. */
  private static final List<String> WRITABLE =
      List.of(RootFolder.NODES, "/tmp", "/dev/shm", "/run", "/var/run");

  private static final List<String> SPECIAL = List.of("/proc", "/sys", "/dev");
  private static final List<String> STREAMS = List.of("/dev/stdin", "/dev/stdout", "/dev/stderr");
  private static final Pattern OWN_LINK =
      Pattern.compile("/(?:dev|proc/(?:self|thread-self|(\\d{1,9})))/(?:cwd|fd/(\\d{1,9}))");

  private GuestPaths() {}

  /** A file of a disk with a crash model. */
  record OnDisk(DirectDisk disk, String name) {}

  /**
   * Where a path leads.
   *
   * @param found null if there is no such file, or if the walk did not look there
   * @param last the path's last name, which may be {@code .} or {@code ..}
   * @param slash whether it ends in a slash, and so must be a folder
   * @param unlinked the open file without that name, if the path leads through its descriptor
   */
  record Place(
      String path,
      @Nullable RealStat found,
      String last,
      boolean slash,
      @Nullable RealFile unlinked) {
    RealStat existing() {
      if (found == null) {
        throw new Errno(Errno.ENOENT);
      }
      return found;
    }

    boolean endsInDots() {
      return last.equals(".") || last.equals("..");
    }
  }

  /** The present path of an open file, or of the working folder. */
  static String of(Call call, int descriptor) {
    if (call.process.descriptors.get(descriptor) instanceof RealFile file && !file.unlinked) {
      return file.path;
    }
    String link = descriptor == CWD ? "/cwd" : "/fd/" + descriptor;
    String path = RealPaths.target("/proc/" + call.thread.tid + link);
    if (path == null) {
      throw new Errno(Errno.EBADF);
    }
    return path;
  }

  /** Follows the links in writable folders, but not one at the end. */
  static String absolute(Call call, int folder, String path) {
    return resolve(call, folder, path, false);
  }

  static String resolve(Call call, int folder, String path, boolean followLast) {
    return locate(call, folder, path, followLast, false).path;
  }

  /**
   * Walks a path, and throws the errors of its folders. Unless it looks {@code everywhere}, it
   * leaves the machine's read-only folders to the real kernel, which is faster.
   */
  static Place locate(Call call, int folder, String path, boolean followLast, boolean everywhere) {
    Errno.require(!path.isEmpty(), Errno.ENOENT);
    String start = path.startsWith("/") ? "/" : of(call, folder);
    Errno.require(start.startsWith("/"), Errno.ENOTDIR);
    return new Walk(call, start, everywhere).along(path, followLast);
  }

  /** The place of an open file, or of the working folder. */
  static Place locate(Call call, int descriptor) {
    if (descriptor == CWD) {
      return locate(call, CWD, ".", true, true);
    }
    RealStat found = RealStat.of(call.thread.tid, descriptor);
    return call.process.descriptors.get(descriptor) instanceof RealFile file
        ? new Place(file.path, found, "", false, file.unlinked ? file : null)
        : new Place(of(call, descriptor), found, "", false, null);
  }

  /** The state of one resolution. */
  private static final class Walk {
    private final Call call;
    private final boolean everywhere;
    private final Deque<String> left = new ArrayDeque<>();
    private String done;
    private @Nullable RealStat found;
    private @Nullable RealFile unlinked;
    private boolean slash;
    private int links;

    Walk(Call call, String start, boolean everywhere) {
      this.call = call;
      this.done = start;
      this.everywhere = everywhere;
    }

    Place along(String path, boolean followLast) {
      push(path);
      String name = ".";
      while (!left.isEmpty()) {
        name = left.remove();
        if (name.equals("..")) {
          done = parent(done);
        } else if (!name.equals(".")) {
          enter(name, followLast || !left.isEmpty());
        }
      }
      if (name.equals(".") || name.equals("..")) {
        found = looksAt(done) ? stat(call.guest, done + "/.") : null;
      }
      return new Place(done, found, name, slash, unlinked);
    }

    private void push(String path) {
      slash |= left.isEmpty() && path.endsWith("/");
      done = path.startsWith("/") ? "/" : done;
      for (String name : List.of(path.split("/", -1)).reversed()) {
        if (!name.isEmpty()) {
          left.push(name);
        }
      }
      if (left.isEmpty()) {
        left.push(".");
      }
    }

    private boolean looksAt(String path) {
      return isWritable(call.guest, path) || (everywhere && !isInAny(path, SPECIAL));
    }

    private void enter(String name, boolean follows) {
      String folder = done;
      done = (folder.length() == 1 ? "/" : folder + "/") + name;
      found = null;
      if (!looksAt(done)) {
        if (follows && isInAny(done, SPECIAL)) {
          followOwnLink();
        }
        return;
      }
      Errno.require(FileNames.bytes(name).length <= LONGEST_NAME, Errno.ENAMETOOLONG);
      RealStat file = stat(call.guest, done);
      if (file != null && file.is(RealStat.LINK) && follows) {
        String target = RealPaths.target(real(call.guest, done));
        done = folder;
        follow(Objects.requireNonNullElse(target, name));
      } else if (left.isEmpty()) {
        found = file;
      } else {
        requireFolder(file, RealStat.SEARCH);
      }
    }

    private void follow(String target) {
      Errno.require(++links <= MOST_LINKS, Errno.ELOOP);
      push(target);
    }

    /**
     * Follows a link to the process's working folder, or to one of its files that it can change.
     */
    private void followOwnLink() {
      int descriptor = STREAMS.indexOf(done);
      Matcher link = OWN_LINK.matcher(done);
      if (link.matches()
          && (link.group(1) == null || Integer.parseInt(link.group(1)) == call.process.innerPid)) {
        descriptor = link.group(2) == null ? CWD : Integer.parseInt(link.group(2));
      }
      if (descriptor == CWD && done.startsWith("/proc/")) {
        follow(of(call, CWD));
      } else if (call.process.descriptors.get(descriptor) instanceof RealFile file) {
        if (!file.unlinked) {
          follow(file.path);
        } else if (left.isEmpty()) {
          done = file.path;
          found = RealStat.of(call.thread.tid, descriptor);
          unlinked = file;
        }
      }
    }
  }

  static void requireFolder(@Nullable RealStat file, int permissions) {
    if (file == null) {
      throw new Errno(Errno.ENOENT);
    }
    Errno.require(file.is(RealStat.FOLDER), Errno.ENOTDIR);
    Errno.require(file.allows(permissions), Errno.EACCES);
  }

  /** Throws unless the guest may add or remove this name. A harness that is root always may. */
  static void requireChangeable(Guest guest, String path) {
    requireFolder(stat(guest, parent(path)), RealStat.WRITE | RealStat.SEARCH);
  }

  /** The path by which the harness reaches a guest's file. */
  static String real(Guest guest, String path) {
    return guest.nursery.path("") + path;
  }

  static @Nullable RealStat stat(Guest guest, String path) {
    return RealStat.of(real(guest, path));
  }

  static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Whether a path is a folder's, or lies below it. */
  static boolean isIn(String path, String folder) {
    return path.startsWith(folder)
        && (path.length() == folder.length() || path.charAt(folder.length()) == '/');
  }

  private static boolean isInAny(String path, List<String> folders) {
    for (String folder : folders) {
      if (isIn(path, folder)) {
        return true;
      }
    }
    return false;
  }

  static boolean isWritable(Guest guest, String path) {
    return isInAny(path, WRITABLE) || (guest.hasImage && !isInAny(path, SPECIAL));
  }

  static @Nullable OnDisk onDisk(Call call, String path) {
    return onDisk(call.guest, path);
  }

  static @Nullable OnDisk onDisk(Guest guest, String path) {
    for (Map.Entry<String, DirectDisk> disk : guest.kernel.disks.entrySet()) {
      String folder = disk.getKey();
      if (isIn(path, folder)) {
        return new OnDisk(
            disk.getValue(), path.substring(Math.min(path.length(), folder.length() + 1)));
      }
    }
    return null;
  }

  /**
   * Returns the result of a change. A server that fails for {@code EROFS} would fail only here. A
   * JVM that cannot create its crash report writes it to {@code /tmp} instead.
   */
  static long writable(String path, long result) {
    if (result == -Errno.EROFS && !path.matches(".*/hs_err_pid\\d+\\.log")) {
      throw new Gap("tried to change %.200s, outside the nodes' folders and /tmp".formatted(path));
    }
    return result;
  }
}
