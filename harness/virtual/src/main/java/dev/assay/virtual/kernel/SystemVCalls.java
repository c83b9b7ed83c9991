package dev.assay.virtual.kernel;

import dev.assay.core.system.Bounds;
import dev.assay.virtual.linux.Bytes;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.Sys;
import java.nio.ByteBuffer;

/**
 * System V shared memory and semaphores. The real kernel keeps them in each guest's own IPC
 * namespace. The emulation bounds them, hides their real times, and does the waiting.
 */
final class SystemVCalls {
  private static final int REMOVE = 0;
  private static final int STATUS = 2;
  private static final int COMMAND = 0xff;

  /** GETNCNT and GETZCNT, which count the waiters in the real kernel. */
  private static final int WAITING_FOR_MORE = 14;

  private static final int WAITING_FOR_ZERO = 15;

  private static final int NO_WAIT = 0x800;
  private static final int OPERATION_BYTES = 6;
  private static final int MOST_OPERATIONS = 500;
  private static final int MOST_SEMAPHORES = 1 << 20;
  private static final int OPERATE = Sys.number("semop");

  private SystemVCalls() {}

  /** The memo of a call that has found its semaphores taken. */
  private record Waiter(long deadline) {}

  static void addTo(CallTable table) {
    table.on("shmget", SystemVCalls::createMemory);
    table.on("shmat", SystemVCalls::attach);
    table.on("shmctl", SystemVCalls::controlMemory);
    table.on("semget", SystemVCalls::createSemaphores);
    table.on("semctl", SystemVCalls::controlSemaphores);
    table.on("semop", call -> operate(call, 0));
    table.on("semtimedop", call -> operate(call, call.arg(3)));
  }

  /** A segment that no process has attached counts towards no process's memory. */
  private static long createMemory(Call call) {
    long id = Errno.checked(call.execute());
    call.guest.segments.putIfAbsent(id, call.arg(1));
    long total = call.guest.segments.values().stream().mapToLong(Long::longValue).sum();
    if (total > call.guest.limit(Bounds.Resource.MEMORY) || total < 0) {
      call.kernel.overrun(call.guest, Bounds.Resource.MEMORY);
    }
    return id;
  }

  private static long attach(Call call) {
    call.process.hasSharedMemory = true;
    return Call.PASS;
  }

  private static long controlMemory(Call call) {
    long result = Errno.checked(call.execute());
    int command = call.intArg(1) & COMMAND;
    if (command == REMOVE) {
      call.guest.segments.remove((long) call.intArg(0));
    } else if (command == STATUS) {
      // shm_atime, shm_dtime and shm_ctime
      long start = call.kernel.epochNanos / Call.SECOND;
      call.put(call.arg(2) + 56, Bytes.ofLongs(start, start, start));
    }
    return result;
  }

  private static long createSemaphores(Call call) {
    long total = call.guest.semaphores.values().stream().mapToLong(Long::longValue).sum();
    Errno.require(total < MOST_SEMAPHORES, Errno.ENOSPC);
    long id = Errno.checked(call.execute());
    call.guest.semaphores.putIfAbsent(id, (long) call.intArg(1));
    return id;
  }

  private static long controlSemaphores(Call call) {
    int command = call.intArg(2) & COMMAND;
    if (command == WAITING_FOR_MORE || command == WAITING_FOR_ZERO) {
      call.noteGap("counted the waiters of a semaphore, which are always 0 here");
    }
    long result = Errno.checked(call.execute());
    if (command == REMOVE) {
      call.guest.semaphores.remove((long) call.intArg(0));
    } else if (command == STATUS) {
      // sem_otime stays 0 until the first operation, which programs rely on.
      long start = call.kernel.epochNanos / Call.SECOND;
      boolean used = call.struct(call.arg(3) + 48, Long.BYTES).getLong() != 0;
      call.put(call.arg(3) + 48, Bytes.ofLongs(used ? start : 0, 0, start));
    }
    changed(call.guest);
    return result;
  }

  /** Tries the operations without waiting, and again after each change. */
  private static long operate(Call call, long timeout) {
    if (call.executed) {
      return await(call);
    }
    int count = call.intArg(2);
    Errno.require(count > 0, Errno.EINVAL);
    Errno.require(count <= MOST_OPERATIONS, Errno.E2BIG);
    ByteBuffer operations = call.struct(call.arg(1), OPERATION_BYTES * count);
    boolean waits = true;
    for (int at = 4; at < operations.capacity(); at += OPERATION_BYTES) {
      waits &= (operations.getShort(at) & NO_WAIT) == 0;
      operations.putShort(at, (short) (operations.getShort(at) | NO_WAIT));
    }
    long nanos = call.nanosAt(timeout, 1);
    long result = call.executeAs(OPERATE, call.arg(0), call.scratch(Bytes.of(operations)), count);
    if (result == 0) {
      changed(call.guest);
    }
    if (result != -Errno.EAGAIN || !waits) {
      return result == -Errno.EINVAL && call.thread.repeated instanceof Waiter
          ? -Errno.EIDRM
          : result;
    }
    Waiter waiter =
        call.thread.repeated instanceof Waiter old
            ? old
            : new Waiter(Math.min(Call.FOREVER, call.guest.clock.now(false) + nanos));
    call.memo = waiter;
    call.timeoutAt(waiter.deadline, false);
    return await(call);
  }

  private static long await(Call call) {
    Errno.require(!call.expired(), Errno.EAGAIN);
    return call.progress > 0 ? Call.REPEAT : call.block(Call.INTERRUPTIBLE);
  }

  /** Call when a semaphore may have changed, as at an exit that undoes operations. */
  static void changed(Guest guest) {
    for (GuestThread thread : guest.threads) {
      if (thread.call != null && thread.call.memo instanceof Waiter) {
        thread.call.progress++;
        thread.wake();
      }
    }
  }
}
