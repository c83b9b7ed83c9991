package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.BorrowedFile;
import dev.assay.virtual.linux.Errno;
import dev.assay.virtual.linux.ProcStatus;
import dev.assay.virtual.linux.RealStat;
import dev.assay.virtual.linux.Sys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Waiting for a file's lock. The real kernel keeps the locks, and a waiter polls for them. */
final class LockCalls {
  /** {@code F_SETLKW} and {@code F_OFD_SETLKW}. Each follows its variant that does not wait. */
  static final int AWAIT = 7;

  static final int AWAIT_OWN = 38;

  private static final int FCNTL = Sys.number("fcntl");
  private static final int WITHOUT_WAITING = 4;
  private static final long POLL_NANOS = 2_000_000;
  private static final int LOCK_BYTES = 32;
  private static final int WRITE_LOCK = 1;
  private static final int FROM_OFFSET = 1;
  private static final int FROM_END = 2;

  /** A process's own lock in {@code /proc/PID/fdinfo}. */
  private static final Pattern HELD =
      Pattern.compile("POSIX +ADVISORY +(READ|WRITE) \\S+ \\S+ (\\d+) (\\d+|EOF)");

  private LockCalls() {}

  static void addTo(CallTable table) {
    table.on("flock", call -> poll(call, call.intArg(1) | WITHOUT_WAITING));
  }

  /** A command of {@code fcntl} that waits. */
  static long await(Call call) {
    return poll(call, call.intArg(1) - 1);
  }

  private static long poll(Call call, int command) {
    if (command == call.intArg(1)) {
      return Call.PASS;
    }
    if (call.executed) {
      return call.expired() ? Call.REPEAT : call.block(Call.RESTARTABLE);
    }
    long result = call.executeWith(1, command);
    if (result != -Errno.EAGAIN) {
      return result;
    }
    if (awaitsRecord(call) && leadsTo(call, call.process, new ArrayList<>())) {
      return -Errno.EDEADLK;
    }
    call.timeout(POLL_NANOS);
    return call.block(Call.RESTARTABLE);
  }

  private static boolean awaitsRecord(Call call) {
    return call.number == FCNTL && call.intArg(1) == AWAIT && call.executed;
  }

  /** Whether a chain of processes that wait for each other's locks leads from a call to one. */
  private static boolean leadsTo(Call waiter, GuestProcess goal, List<Call> visited) {
    visited.add(waiter);
    for (GuestThread thread : waiter.guest.threads) {
      Call next = thread.call;
      if (next != null
          && awaitsRecord(next)
          && !next.process.equals(waiter.process)
          && isBlockedBy(waiter, next.process)
          && (next.process.equals(goal)
              || (!visited.contains(next) && leadsTo(next, goal, visited)))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isBlockedBy(Call waiter, GuestProcess holder) {
    RealFile file = FileCalls.file(waiter, waiter.intArg(0));
    if (file == null) {
      return false;
    }
    ByteBuffer wanted = waiter.struct(waiter.arg(2), LOCK_BYTES);
    long start = origin(waiter, wanted.getShort(2)) + wanted.getLong(8);
    long length = wanted.getLong(16);
    long first = start + Math.min(0, length);
    long last = length == 0 ? Long.MAX_VALUE : start + Math.max(0, length) - 1;
    for (int descriptor : holder.descriptors.of(file.state)) {
      Matcher held = HELD.matcher(ProcStatus.read(holder.pid, "fdinfo/" + descriptor));
      while (held.find()) {
        if ((wanted.getShort(0) == WRITE_LOCK || held.group(1).equals("WRITE"))
            && Long.parseLong(held.group(2)) <= last
            && (held.group(3).equals("EOF") || Long.parseLong(held.group(3)) >= first)) {
          return true;
        }
      }
    }
    return false;
  }

  private static long origin(Call call, int whence) {
    if (whence != FROM_OFFSET) {
      return whence == FROM_END ? RealStat.of(call.thread.tid, call.intArg(0)).size() : 0;
    }
    try (BorrowedFile real = new BorrowedFile(call.process.pid, call.intArg(0))) {
      return real.offset();
    }
  }
}
