package dev.assay.virtual.kernel;

import dev.assay.virtual.io.Pipe;
import dev.assay.virtual.linux.BorrowedFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealPaths;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.Sys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/** Opens named pipes. A guest gets a descriptor of the real FIFO, which carries no data. */
final class Fifos {
  private static final int OPENAT = Sys.number("openat");

  private final Map<FileState, Pipe> pipes = new WeakHashMap<>();
  private final List<Opening> waiting = new ArrayList<>();

  /** The memo of a call that waits for the other end. */
  static final class Opening {
    private final Call call;
    private final Pipe pipe;
    private final int flags;
    private long result = Call.BLOCKED;

    private Opening(Call call, Pipe pipe, int flags) {
      this.call = call;
      this.pipe = pipe;
      this.flags = flags;
    }

    long resume() {
      return result == Call.BLOCKED ? call.block(Call.RESTARTABLE) : result;
    }

    private boolean isOver() {
      return result != Call.BLOCKED || !call.equals(call.thread.call);
    }

    private boolean completes(Opening other) {
      return pipe.equals(other.pipe)
          && (flags & OpenFlags.ACCESS) != (other.flags & OpenFlags.ACCESS);
    }

    /** Its thread is stopped, so another's handler can make it open the file. */
    private void complete(String path) {
      int plain = flags & ~(OpenFlags.SLOW | OpenFlags.CREATE | OpenFlags.TRUNCATE);
      result = call.executeAs(OPENAT, GuestPaths.CWD, call.scratch(Bytes.ofText(path)), plain);
      if (result >= 0) {
        Pipe.End end = pipe.open(OpenFlags.reads(flags), OpenFlags.writes(flags));
        var _ = DescriptorCalls.add(call, result, end, (flags & OpenFlags.NON_BLOCKING) != 0);
      }
      call.wake();
    }
  }

  /** Both sides get their descriptors at once, since either may then delete the name. */
  long open(Call call, String path, RealStat fifo, int flags) {
    Errno.require((flags & OpenFlags.ACCESS) != OpenFlags.ACCESS, Errno.EINVAL);
    Pipe pipe = pipes.computeIfAbsent(call.kernel.files.table.keep(fifo), _ -> withoutEnds());
    Opening own = new Opening(call, pipe, flags);
    waiting.removeIf(Opening::isOver);
    List<Opening> partners = waiting.stream().filter(own::completes).toList();
    boolean reads = OpenFlags.reads(flags);
    boolean writes = OpenFlags.writes(flags);
    if (partners.isEmpty() && !((reads || pipe.hasReaders()) && (writes || pipe.hasWriters()))) {
      if ((flags & OpenFlags.NON_BLOCKING) == 0) {
        waiting.add(own);
        call.memo = own;
        return own.resume();
      }
      Errno.require(reads, Errno.ENXIO);
    }
    // While the harness has both ends open, no real open blocks.
    String real = GuestPaths.real(call.guest, path);
    return RealPaths.whileAccessible(
        real,
        fifo.mode(),
        () -> {
          try (var _ = BorrowedFile.open(real, OpenFlags.READ_WRITE | OpenFlags.CLOSING)) {
            partners.forEach(partner -> partner.complete(path));
            own.complete(path);
            return own.result;
          }
        });
  }

  private static Pipe withoutEnds() {
    Pipe pipe = new Pipe();
    pipe.reader.close();
    pipe.writer.close();
    return pipe;
  }
}
