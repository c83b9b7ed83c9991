package dev.assay.virtual.kernel;

import dev.assay.virtual.io.Counter;
import dev.assay.virtual.io.Epoll;
import dev.assay.virtual.io.Pipe;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import java.nio.ByteBuffer;

/** Creating, copying, configuring and closing descriptors. */
final class DescriptorCalls {
  static final int NON_BLOCKING = 0x800;

  /** The real disk needs neither direct nor synchronous I/O: O_DIRECT, O_DSYNC and O_SYNC. */
  static final int SLOW_FLAGS = 0x4000 | 0x101000;

  private static final int DUPLICATE = 0;
  private static final int SET_FLAGS = 4;
  private static final int AWAIT_LOCK = 7;
  private static final int AWAIT_OWN_LOCK = 38;
  private static final int DUPLICATE_CLOSING = 1030;
  private static final int LOCK_WITHOUT_WAITING = 4;
  private static final long LOCK_POLL_NANOS = 2_000_000;

  private DescriptorCalls() {}

  static void addTo(CallTable table) {
    table.on("close", DescriptorCalls::close);
    table.on("close_range", DescriptorCalls::closeRange);
    table.on("dup dup2 dup3", DescriptorCalls::duplicate);
    table.on("pipe", call -> pipe(call, 0));
    table.on("pipe2", call -> pipe(call, call.intArg(1)));
    table.on("eventfd", call -> counter(call, 0));
    table.on("eventfd2", call -> counter(call, call.intArg(1)));
    table.on("epoll_create epoll_create1", call -> add(call, call.execute(), new Epoll(), false));
    table.on("fcntl", DescriptorCalls::control);
    table.on("flock", call -> lock(call, call.arg(1) | LOCK_WITHOUT_WAITING));
    table.on("ioctl", DescriptorCalls::device);
  }

  /** Gives a new real descriptor its emulated file, and returns it. Throws if it is an error. */
  static long add(Call call, long descriptor, VirtualFile file, boolean nonBlocking) {
    file.nonBlocking = nonBlocking;
    call.process.descriptors.put((int) Errno.checked(descriptor), file);
    return descriptor;
  }

  /** Executes a call that writes two descriptors to an address. */
  static long addPair(Call call, long address, VirtualFile one, VirtualFile other, int flags) {
    var _ = Errno.checked(call.execute());
    ByteBuffer pair = call.struct(address, 8);
    var _ = add(call, pair.getInt(), one, (flags & NON_BLOCKING) != 0);
    var _ = add(call, pair.getInt(), other, (flags & NON_BLOCKING) != 0);
    return 0;
  }

  private static long close(Call call) {
    call.process.descriptors.put(call.intArg(0), null);
    return Call.PASS;
  }

  private static long closeRange(Call call) {
    if (call.intArg(2) == 0) {
      long last = Integer.toUnsignedLong(call.intArg(1));
      call.process.descriptors.closeIf(each -> each >= call.intArg(0) && each <= last);
    } else if ((call.intArg(2) & 2) != 0) {
      throw CallTable.unsupported(call, " with CLOSE_RANGE_UNSHARE");
    }
    return Call.PASS;
  }

  private static long duplicate(Call call) {
    long copy = Errno.checked(call.execute());
    call.process.descriptors.put((int) copy, call.process.descriptors.get(call.intArg(0)));
    return copy;
  }

  private static long pipe(Call call, int flags) {
    Pipe pipe = new Pipe();
    return addPair(call, call.arg(0), pipe.reader, pipe.writer, flags);
  }

  private static long counter(Call call, int flags) {
    Counter counter = new Counter(Integer.toUnsignedLong(call.intArg(0)), (flags & 1) != 0);
    return add(call, call.execute(), counter, (flags & NON_BLOCKING) != 0);
  }

  private static long control(Call call) {
    return switch (call.intArg(1)) {
      case DUPLICATE, DUPLICATE_CLOSING -> duplicate(call);
      case AWAIT_LOCK, AWAIT_OWN_LOCK -> lock(call, call.intArg(1) - 1L);
      case SET_FLAGS -> {
        VirtualFile file = call.process.descriptors.get(call.intArg(0));
        if (file != null) {
          file.nonBlocking = (call.arg(2) & NON_BLOCKING) != 0;
        }
        boolean slow = (call.arg(2) & SLOW_FLAGS) != 0;
        yield slow ? call.executeWith(2, call.arg(2) & ~SLOW_FLAGS) : Call.PASS;
      }
      default -> Call.PASS;
    };
  }

  /** Polls for a lock with the variant of the command that does not wait. */
  private static long lock(Call call, long command) {
    if (command == call.arg(1)) {
      return Call.PASS;
    }
    if (call.executed) {
      return call.expired() ? Call.REPEAT : call.block(Call.RESTARTABLE);
    }
    long result = call.executeWith(1, command);
    call.timeout(LOCK_POLL_NANOS);
    return result == -Errno.EAGAIN ? call.block(Call.RESTARTABLE) : result;
  }

  private static long device(Call call) {
    VirtualFile file = call.process.descriptors.emulated(call.intArg(0));
    int request = call.intArg(1);
    // FICLONE and FICLONERANGE would change a file without a write.
    Errno.require(request != 0x40049409 && request != 0x4020940d, Errno.EOPNOTSUPP);
    if (file != null && request == 0x5421) {
      // FIONBIO
      file.nonBlocking = call.struct(call.arg(2), 4).getInt() != 0;
    } else if (file != null && request == 0x541b) {
      // FIONREAD
      call.put(call.arg(2), Bytes.ofInts(file.available()));
      return 0;
    }
    return Call.PASS;
  }
}
