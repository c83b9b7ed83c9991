package dev.assay.virtual.kernel;

import dev.assay.virtual.io.Pipe;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.BorrowedFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.net.SocketFile;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The calls that copy between two descriptors. Each copies one chunk, as Linux may. */
final class CopyCalls {
  private static final int CHUNK_BYTES = 16 << 20;

  /** A socket or pipe takes no more at once. */
  private static final int STREAM_CHUNK_BYTES = 1 << 20;

  private static final int SPLICE_FLAGS = 0xf;
  private static final int SPLICE_WITHOUT_WAITING = 0x2;

  private CopyCalls() {}

  /** One side of a copy. {@code offsetAt} is the address of its offset, or null for its own. */
  private record Side(Call call, int descriptor, long offsetAt, @Nullable VirtualFile stream) {
    static Side of(Call call, int descriptor, long offsetAt, boolean written) {
      Side side =
          new Side(call, descriptor, offsetAt, call.process.descriptors.emulated(descriptor));
      if (side.stream == null) {
        int flags = side.flags();
        Errno.require(written ? OpenFlags.writes(flags) : OpenFlags.reads(flags), Errno.EBADF);
      } else if (side.stream instanceof Pipe.End end) {
        Errno.require(written ? end.writes : end.reads, Errno.EBADF);
      }
      return side;
    }

    BorrowedFile borrow() {
      return new BorrowedFile(call.process.pid, descriptor);
    }

    int flags() {
      try (BorrowedFile real = borrow()) {
        return real.flags();
      }
    }

    boolean appends() {
      return stream == null && (flags() & OpenFlags.APPEND) != 0;
    }

    RealStat stat() {
      return RealStat.of(call.thread.tid, descriptor);
    }

    long offset() {
      if (offsetAt != 0) {
        long offset = call.struct(offsetAt, Long.BYTES).getLong();
        Errno.require(offset >= 0, Errno.EINVAL);
        return offset;
      }
      try (BorrowedFile real = borrow()) {
        return real.offset();
      }
    }

    /** Null if it has to wait. Only a socket loses the bytes before {@link #advance}. */
    byte @Nullable [] peek(int most) {
      if (stream != null) {
        return stream instanceof Pipe.End end ? end.peek(most) : stream.read(most);
      }
      RealStat file = stat();
      long offset = offset();
      long left =
          file.is(RealStat.REGULAR) && file.size() > 0 ? file.size() - offset : STREAM_CHUNK_BYTES;
      try (BorrowedFile real = borrow()) {
        return real.read(offset, Math.clamp(left, 0, most));
      }
    }

    void advance(long count) {
      if (stream instanceof Pipe.End end) {
        var _ = end.read((int) count);
      } else if (offsetAt != 0) {
        call.put(offsetAt, Bytes.ofLongs(offset() + count));
      } else if (stream == null) {
        try (BorrowedFile real = borrow()) {
          real.seek(real.offset() + count);
        }
      }
    }
  }

  static void addTo(CallTable table) {
    DiskWork.on(table, "sendfile", CopyCalls::sendFile);
    DiskWork.on(table, "copy_file_range", CopyCalls::copyRange);
    DiskWork.on(table, "splice", CopyCalls::splice);
    table.on("tee", CopyCalls::tee);
    table.on("vmsplice", CopyCalls::spliceMemory);
  }

  private static long sendFile(Call call) {
    Side from = Side.of(call, call.intArg(1), call.arg(2), false);
    Errno.require(from.stream == null || from.offsetAt == 0, Errno.ESPIPE);
    Side to = Side.of(call, call.intArg(0), 0, true);
    Errno.require(from.stream == null && !to.appends() && call.arg(3) >= 0, Errno.EINVAL);
    Errno.require(!from.stat().is(RealStat.FOLDER), Errno.EINVAL);
    return copy(from, to, call.arg(3), false);
  }

  private static long copyRange(Call call) {
    RealStat source = RealStat.of(call.thread.tid, call.intArg(0));
    RealStat target = RealStat.of(call.thread.tid, call.intArg(2));
    Errno.require(call.intArg(5) == 0, Errno.EINVAL);
    Errno.require(!source.is(RealStat.FOLDER) && !target.is(RealStat.FOLDER), Errno.EISDIR);
    Errno.require(source.is(RealStat.REGULAR) && target.is(RealStat.REGULAR), Errno.EINVAL);
    Side from = Side.of(call, call.intArg(0), call.arg(1), false);
    Side to = Side.of(call, call.intArg(2), call.arg(3), true);
    Errno.require(!to.appends(), Errno.EBADF);
    if (from.stream != null || to.stream != null) {
      return call.refuse("copied a range of a file in /proc", Errno.EXDEV);
    }
    long count = Math.max(0, source.size() - from.offset());
    count = call.arg(4) < 0 ? count : Math.min(count, call.arg(4));
    boolean overlaps = Math.abs(from.offset() - to.offset()) < count;
    Errno.require(!(overlaps && source.key().equals(target.key())), Errno.EINVAL);
    return copy(from, to, count, false);
  }

  private static long splice(Call call) {
    if (call.arg(4) == 0) {
      return 0;
    }
    Errno.require((call.intArg(5) & ~SPLICE_FLAGS) == 0 && call.arg(4) > 0, Errno.EINVAL);
    Side from = Side.of(call, call.intArg(0), call.arg(1), false);
    Side to = Side.of(call, call.intArg(2), call.arg(3), true);
    for (Side side : new Side[] {from, to}) {
      boolean piped = side.stream instanceof Pipe.End;
      Errno.require(side.stream == null || side.offsetAt == 0, piped ? Errno.ESPIPE : Errno.EINVAL);
    }
    Errno.require(!to.appends() && !isOnePipe(from, to), Errno.EINVAL);
    if (!(from.stream instanceof Pipe.End) && !(to.stream instanceof Pipe.End)) {
      return -Errno.EINVAL;
    }
    if (!(from.stream == null
        || from.stream instanceof Pipe.End
        || (from.stream instanceof SocketFile socket && socket.type == SocketFile.STREAM))) {
      return call.refuse("spliced from a descriptor that is no file, pipe or stream", Errno.EINVAL);
    }
    return copy(from, to, call.arg(4), (call.intArg(5) & SPLICE_WITHOUT_WAITING) != 0);
  }

  private static boolean isOnePipe(Side from, Side to) {
    return from.stream instanceof Pipe.End one
        && to.stream instanceof Pipe.End other
        && one.sharesPipeWith(other);
  }

  private static long tee(Call call) {
    Errno.require((call.intArg(3) & ~SPLICE_FLAGS) == 0, Errno.EINVAL);
    if (call.arg(2) == 0) {
      return 0;
    }
    Side from = Side.of(call, call.intArg(0), 0, false);
    Side to = Side.of(call, call.intArg(1), 0, true);
    boolean pipes = from.stream instanceof Pipe.End && to.stream instanceof Pipe.End;
    Errno.require(pipes && !isOnePipe(from, to), Errno.EINVAL);
    boolean hurries = (call.intArg(3) & SPLICE_WITHOUT_WAITING) != 0;
    return copy(from, to, call.arg(2), hurries, LongUnaryOperator.identity());
  }

  private static long spliceMemory(Call call) {
    Errno.require((call.intArg(3) & ~SPLICE_FLAGS) == 0, Errno.EINVAL);
    if (!(call.process.descriptors.get(call.intArg(0)) instanceof Pipe.End end)) {
      return -Errno.EBADF;
    }
    Buffers memory = Buffers.vector(call, call.arg(1), call.arg(2));
    boolean hurries = (call.intArg(3) & SPLICE_WITHOUT_WAITING) != 0;
    if (end.writes) {
      int count = offer(call, end, memory.gather(0, Math.max(1, end.room())));
      return count == VirtualFile.FULL ? await(call, end, VirtualFile.OUT, hurries) : count;
    }
    byte[] bytes = end.read(memory.size());
    return bytes == null ? await(call, end, VirtualFile.IN, hurries) : memory.scatter(0, bytes);
  }

  private static long copy(Side from, Side to, long count, boolean hurries) {
    return copy(
        from,
        to,
        count,
        hurries,
        copied -> {
          if (copied > 0) {
            from.advance(copied);
          }
          return copied;
        });
  }

  /** With {@code hurries}, it does not wait for a pipe. */
  private static long copy(
      Side from, Side to, long count, boolean hurries, LongUnaryOperator done) {
    Call call = from.call;
    int most = Math.clamp(count, 0, to.stream == null ? CHUNK_BYTES : STREAM_CHUNK_BYTES);
    if (to.stream instanceof Pipe.End end && (end.readiness() & VirtualFile.ERROR) == 0) {
      if (end.room() == 0) {
        return await(call, end, VirtualFile.OUT, hurries);
      }
      most = Math.min(most, end.room());
    }
    byte[] bytes = from.peek(most);
    if (bytes == null && from.stream != null) {
      return await(call, from.stream, VirtualFile.IN, hurries);
    }
    if (bytes == null || bytes.length == 0) {
      return 0;
    }
    if (to.stream == null) {
      return store(to, bytes, done);
    }
    int taken = offer(call, to.stream, bytes);
    return taken == VirtualFile.FULL
        ? await(call, to.stream, VirtualFile.OUT, hurries)
        : done.applyAsLong(taken);
  }

  private static long await(Call call, VirtualFile file, int event, boolean hurries) {
    return hurries && file instanceof Pipe.End
        ? -Errno.EAGAIN
        : TransferCalls.await(call, file, event, 0);
  }

  private static int offer(Call call, VirtualFile to, byte[] bytes) {
    return TransferCalls.offer(call, bytes, true, part -> TransferCalls.write(call, to, part));
  }

  private static long store(Side to, byte[] bytes, LongUnaryOperator done) {
    Call call = to.call;
    call.kernel.fingerprint.wrote(bytes);
    LongUnaryOperator finish =
        stored -> {
          if (stored > 0) {
            to.advance(stored);
          }
          return done.applyAsLong(stored);
        };
    RealFile file = FileCalls.file(call, to.descriptor);
    if (file != null && file.handle != null) {
      return new FileCalls.Write(file, file.handle, bytes, 0)
          .start(call, to.descriptor, to.offset(), finish);
    }
    if (file != null) {
      call.kernel.files.modified(call.guest, file);
    }
    try (BorrowedFile real = to.borrow()) {
      return finish.applyAsLong(real.write(to.offset(), bytes));
    }
  }
}
