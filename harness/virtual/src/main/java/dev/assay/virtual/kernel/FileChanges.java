package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.cluster.disk.FileNames;
import dev.assay.cluster.disk.FileStatus;
import dev.assay.virtual.io.Inotify;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.RootFolder;
import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Follows what guests do to files: sets their times, and reports to their watches. Reads set no
 * time, as with the mount option {@code noatime}. No method touches a process, so fibers may call
 * them. Paths are resolved, and belong to the guest that acts.
 */
public final class FileChanges {
  final FileTable table;

  /** Whether any guest has ever watched a file. Until then, no event is worth looking for. */
  boolean watched;

  private final Set<RealFile> open = new LinkedHashSet<>();
  private final Map<String, Runnable> followed = new TreeMap<>();
  private int lastCookie;

  FileChanges(FileTable table) {
    this.table = table;
  }

  /** Takes up what a power loss has left of a node's files, and those that were just written. */
  public void starting(Guest guest, List<Path> written) {
    long now = guest.clock.now(true);
    for (Path path : written) {
      RealStat real = RealStat.of(FileNames.of(path));
      if (real != null) {
        var _ = table.replace(real, null, now);
      }
    }
    String folder = RootFolder.NODES + "/" + guest.name + "/data";
    DirectDisk disk = guest.kernel.disks.get(folder);
    if (disk != null) {
      disk.statuses()
          .forEach((name, status) -> {
            RealStat real = GuestPaths.stat(guest, folder + "/" + name);
            FileState known = real == null ? null : table.find(real.key());
            if (real != null && (known == null || known.removed || !known.status.equals(status))) {
              var _ = table.replace(real, status, now);
            }
          });
    }
  }

  /** The harness has filled {@code /run} again, perhaps with the inodes of files that are gone. */
  void rebooted(Guest guest) {
    String[] names = new File(GuestPaths.real(guest, "/run")).list();
    for (String name : Objects.requireNonNullElse(names, new String[0])) {
      RealStat real = GuestPaths.stat(guest, "/run/" + name);
      FileState stale = real == null ? null : table.find(real.key());
      if (stale != null) {
        table.forget(stale);
      }
    }
  }

  void created(Guest guest, String path) {
    RealStat real = GuestPaths.stat(guest, path);
    if (real != null) {
      GuestPaths.OnDisk place = GuestPaths.onDisk(guest, path);
      FileStatus status = place == null ? null : place.disk().status(place.name());
      named(guest, table.replace(real, status, guest.clock.now(true)), path, Inotify.CREATE, 0);
    }
  }

  void linked(Guest guest, String path) {
    RealStat real = GuestPaths.stat(guest, path);
    if (real != null) {
      FileState file = table.keep(real);
      file.removed = false;
      touch(guest, file, false);
      report(file, Inotify.ATTRIBUTES);
      named(guest, file, path, Inotify.CREATE, 0);
    }
  }

  /** {@code before} describes the file while it had the name. */
  void removed(Guest guest, String path, RealStat before) {
    FileState file = table.keep(before);
    if (!file.isFolder) {
      report(file, Inotify.ATTRIBUTES);
    }
    unlink(guest, path, file, before);
    named(guest, file, path, Inotify.DELETE, 0);
  }

  private void unlink(Guest guest, String path, FileState file, RealStat before) {
    touch(guest, file, false);
    file.removed = file.isFolder || (file.onDisk ? file.status.links() == 0 : before.links() <= 1);
    if (file.opens > 0) {
      open.forEach(each -> each.unlinked |= each.state.equals(file) && each.path.equals(path));
    }
    endIfGone(file);
  }

  private void endIfGone(FileState file) {
    if (file.removed && file.opens == 0) {
      List.copyOf(file.watches)
          .forEach(watch -> {
            watch.report(Inotify.DELETE_SELF, 0, "", false);
            watch.end();
          });
      table.forget(file);
    }
  }

  /** {@code replaced} is the file that had the new name. With {@code swaps}, it gets the old. */
  void renamed(
      Guest guest,
      String from,
      String to,
      RealStat moved,
      @Nullable RealStat replaced,
      boolean swaps) {
    if (replaced != null && replaced.key().equals(moved.key())) {
      return;
    }
    FileState old = replaced == null ? null : table.keep(replaced);
    moved(guest, table.keep(moved), from, to, swaps ? null : old);
    if (old != null && swaps) {
      moved(guest, old, to, from, null);
    } else if (old != null && replaced != null) {
      unlink(guest, to, old, replaced);
    }
    boolean shared = from.startsWith(RootFolder.NODES + "/");
    for (RealFile file : open) {
      if (!file.unlinked && (shared || file.guest.equals(guest))) {
        if (GuestPaths.isIn(file.path, from)) {
          file.path = to + file.path.substring(from.length());
        } else if (swaps && GuestPaths.isIn(file.path, to)) {
          file.path = from + file.path.substring(to.length());
        }
      }
    }
  }

  private void moved(Guest guest, FileState file, String from, String to, @Nullable FileState old) {
    lastCookie++;
    touch(guest, file, false);
    named(guest, file, from, Inotify.MOVED_FROM, lastCookie);
    named(guest, file, to, Inotify.MOVED_TO, lastCookie);
    if (old != null) {
      report(old, Inotify.ATTRIBUTES);
    }
    List.copyOf(file.watches).forEach(watch -> watch.report(Inotify.MOVE_SELF, 0, "", false));
  }

  /** A name has appeared in its folder, or disappeared. */
  private void named(Guest guest, FileState file, String path, int event, int cookie) {
    RealStat real = GuestPaths.stat(guest, GuestPaths.parent(path));
    if (real != null) {
      FileState folder = table.keep(real);
      touch(guest, folder, true);
      report(folder, event | kind(file), cookie, GuestPaths.name(path), false);
    }
  }

  /** Sets the time of the last change, and if its {@code content} has changed that of this too. */
  static void touch(Guest guest, FileState file, boolean content) {
    file.ofRun = true;
    file.status.changed = guest.clock.now(true);
    file.status.modified = content ? file.status.changed : file.status.modified;
  }

  /** Calls the observer whenever a guest writes this file. It must only take note. */
  public void onModified(String path, Runnable observer) {
    followed.put(path, observer);
  }

  /** A guest has written or resized an open file. */
  void modified(Guest guest, RealFile file) {
    touch(guest, file.state, true);
    report(file, Inotify.MODIFY);
    Runnable observer = followed.get(file.path);
    if (observer != null) {
      observer.run();
    }
  }

  RealFile opened(
      Guest guest, String path, FileState state, int flags, DirectDisk.@Nullable Handle handle) {
    RealFile file = new RealFile(state, guest, path, flags, handle, this::closed);
    state.opens++;
    open.add(file);
    if ((flags & OpenFlags.PATH_ONLY) == 0) {
      report(file, Inotify.OPEN);
    }
    return file;
  }

  private void closed(RealFile file) {
    if ((file.flags & OpenFlags.PATH_ONLY) == 0) {
      report(file, file.isWritable() ? Inotify.CLOSE_WRITER : Inotify.CLOSE_READER);
    }
    open.remove(file);
    file.state.opens--;
    endIfGone(file.state);
  }

  private void report(RealFile file, int event) {
    report(file.guest, file.path, file.state, event, file.unlinked);
  }

  /** Reports to the watches of a file's folder, and to its own. */
  void report(Guest guest, String path, FileState file, int event, boolean unlinked) {
    if (watched) {
      RealStat real = GuestPaths.stat(guest, GuestPaths.parent(path));
      FileState folder = real == null ? null : table.find(real.key());
      if (folder != null) {
        report(folder, event | kind(file), 0, GuestPaths.name(path), unlinked);
      }
      report(file, event | kind(file), 0, "", unlinked);
    }
  }

  private static void report(FileState file, int event) {
    report(file, event | kind(file), 0, "", false);
  }

  private static void report(FileState to, int event, int cookie, String name, boolean unlinked) {
    List.copyOf(to.watches).forEach(watch -> watch.report(event, cookie, name, unlinked));
  }

  private static int kind(FileState file) {
    return file.isFolder ? Inotify.IS_FOLDER : 0;
  }
}
