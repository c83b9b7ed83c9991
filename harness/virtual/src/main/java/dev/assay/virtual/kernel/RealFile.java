package dev.assay.virtual.kernel;

import dev.assay.cluster.disk.DirectDisk;
import dev.assay.virtual.io.VirtualFile;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An open file or folder in a place that guests can change. The real kernel serves its reads. */
final class RealFile extends VirtualFile {
  final FileState state;

  /** The guest that has opened it, and whose path this is. */
  final Guest guest;

  String path;

  /** Whether the name under which it was opened is gone. */
  boolean unlinked;

  /** As {@code F_GETFL} reports them. */
  int flags;

  /** Only for a regular file on a disk with a crash model. */
  final DirectDisk.@Nullable Handle handle;

  private final Consumer<RealFile> closed;

  RealFile(
      FileState state,
      Guest guest,
      String path,
      int flags,
      DirectDisk.@Nullable Handle handle,
      Consumer<RealFile> closed) {
    this.state = state;
    this.guest = guest;
    this.path = path;
    this.flags = flags;
    this.handle = handle;
    this.closed = closed;
  }

  boolean isWritable() {
    return OpenFlags.writes(flags);
  }

  /** Its present name on its disk, for the faults that wait for a call on it. */
  String nameOnDisk() {
    GuestPaths.OnDisk place = unlinked ? null : GuestPaths.onDisk(guest, path);
    return place == null ? DirectDisk.DELETED : place.name();
  }

  @Override
  public int readiness() {
    return IN | OUT;
  }

  @Override
  protected void onClose() {
    if (handle != null) {
      handle.close();
    }
    closed.accept(this);
  }
}
