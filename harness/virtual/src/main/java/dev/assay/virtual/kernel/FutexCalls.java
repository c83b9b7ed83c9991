package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.ProcStatus;

/** Futexes, also between the processes of a guest. Waiters are woken in their order. */
final class FutexCalls {
  private static final int WAIT = 0;
  private static final int WAKE = 1;
  private static final int REQUEUE = 3;
  private static final int COMPARE_AND_REQUEUE = 4;
  private static final int WAIT_BITS = 9;
  private static final int WAKE_BITS = 10;
  private static final int PRIVATE = 128;
  private static final int REALTIME = 256;

  private FutexCalls() {}

  /** {@code space} is a process, or the device and inode of shared memory. */
  private record Key(Object space, long offset) {}

  /** The memo of a waiting call. It is removed to wake the call. */
  private record Waiter(Key key, int bits, long since) {}

  static void addTo(CallTable table) {
    table.on("futex", FutexCalls::futex);
  }

  private static long futex(Call call) {
    int operation = call.intArg(1) & ~(PRIVATE | REALTIME);
    return switch (operation) {
      case WAIT, WAIT_BITS -> await(call, operation == WAIT_BITS);
      case WAKE -> wake(call.guest, key(call), call.intArg(2), -1);
      case WAKE_BITS -> wake(call.guest, key(call), call.intArg(2), call.intArg(5));
      // Waiters must expect to be woken for no reason.
      case REQUEUE, COMPARE_AND_REQUEUE -> wake(call.guest, key(call), Integer.MAX_VALUE, -1);
      default -> throw CallTable.unsupported(call, " with the operation " + operation);
    };
  }

  private static Key key(Call call) {
    long address = call.arg(0);
    if ((call.intArg(1) & PRIVATE) == 0 && call.process.hasSharedMemory) {
      for (String line : ProcStatus.read(call.process.pid, "maps").lines().toList()) {
        String[] fields = line.split("[- ]+", 3);
        long start = Long.parseUnsignedLong(fields[0], 16);
        String[] rest = line.split(" +", 6);
        if (rest[1].endsWith("s")
            && address >= start
            && address < Long.parseUnsignedLong(fields[1], 16)) {
          return new Key(rest[3] + " " + rest[4], address - start + Long.parseLong(rest[2], 16));
        }
      }
    }
    return new Key(call.process, address);
  }

  private static long await(Call call, boolean absolute) {
    if (call.first) {
      Errno.require(call.struct(call.arg(0), 4).getInt() == call.intArg(2), Errno.EAGAIN);
      long time = call.nanosAt(call.arg(3), 1);
      if (absolute) {
        call.timeoutAt(time, (call.intArg(1) & REALTIME) != 0);
      } else {
        call.pollTimeout(time);
      }
      int bits = absolute ? call.intArg(5) : -1;
      call.memo = new Waiter(key(call), bits, call.kernel.timeline.now());
    } else if (call.memo == null) {
      return 0;
    }
    Errno.require(!call.expired(), Errno.ETIMEDOUT);
    return call.block(call.arg(3) == 0 ? Call.RESTARTABLE : Call.INTERRUPTIBLE);
  }

  /** Wakes those that wait for a thread's exit. The real kernel's own wake does not reach them. */
  static void wakeAll(GuestProcess process, long address) {
    var _ = wake(process.guest, new Key(process, address), Integer.MAX_VALUE, -1);
  }

  private static int wake(Guest guest, Key key, int most, int bits) {
    for (int count = 0; ; count++) {
      Call oldest = null;
      long since = Long.MAX_VALUE;
      for (GuestThread thread : guest.threads) {
        if (thread.call != null
            && thread.call.memo instanceof Waiter waiter
            && waiter.since < since
            && (waiter.bits & bits) != 0
            && waiter.key.equals(key)) {
          oldest = thread.call;
          since = waiter.since;
        }
      }
      if (oldest == null || count >= most) {
        return count;
      }
      oldest.memo = null;
      oldest.wake();
    }
  }
}
