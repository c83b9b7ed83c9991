package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.assay.cluster.disk.FileNames;
import java.io.ByteArrayOutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Stops, resumes, reads and writes threads with ptrace. The kernel accepts requests only from the
 * thread that attached, and kills all tracees when that thread ends.
 */
public final class Tracer {
  /** The most bytes in one transfer. */
  public static final int MOST_BYTES = 1 << 20;

  private static final int PTRACE = Sys.number("ptrace");
  private static final int WAIT = Sys.number("wait4");
  private static final int READ = Sys.number("process_vm_readv");
  private static final int WRITE = Sys.number("process_vm_writev");
  private static final int PEEK = 1;
  private static final int POKE = 4;
  private static final int CONTINUE = 7;
  private static final int SINGLE_STEP = 9;
  private static final int GET_REGISTERS = 12;
  private static final int SET_REGISTERS = 13;
  private static final int GET_FLOATING_POINT = 14;
  private static final int FLOATING_POINT_BYTES = 416;
  private static final int TO_CALL = 24;
  private static final int SET_OPTIONS = 0x4200;
  private static final int GET_MESSAGE = 0x4201;
  private static final int GET_REGISTER_SET = 0x4204;
  private static final int SEIZE = 0x4206;
  private static final int INTERRUPT = 0x4207;
  private static final int EXIT_KILL = 0x100000;

  /** SYSGOOD, FORK, VFORK, CLONE, EXEC, EXIT and SECCOMP. */
  private static final int EVENTS = 0xdf;

  private static final long BREAKPOINT = 0xcc;
  private static final int ALL_THREADS = 0x40000000;
  private static final int NO_HANG = 1;
  private static final long POLL_NANOS = 100_000;
  private static final int MOST_POLLS = 100_000;
  private static final int PAGE = 4_096;

  private final Arena arena = Arena.ofAuto();
  private final MemorySegment small = arena.allocate(256, 8);
  private final MemorySegment data = arena.allocate(MOST_BYTES, 8);
  private final Nudge nudge = new Nudge();
  private volatile int awaited;
  private final AtomicLong stops = new AtomicLong();

  /** A tracee was killed by something other than the tracer. */
  public static final class LostException extends RuntimeException {
    private static final long serialVersionUID = 1;

    LostException(String message) {
      super(message);
    }
  }

  private static void request(int request, int tid, long address, long value) {
    long result = Native.repeatable(PTRACE, request, tid, address, value, 0);
    if (result < 0) {
      throw new LostException("ptrace request %s failed with errno %s".formatted(request, -result));
    }
  }

  /** Attaches to a child and stops it. */
  void seize(int pid) {
    request(SEIZE, pid, 0, EXIT_KILL);
    request(INTERRUPT, pid, 0, 0);
    var _ = await(pid);
    request(SET_OPTIONS, pid, 0, EXIT_KILL | EVENTS);
  }

  /** Runs a thread until its next event, and delivers a signal unless that is 0. */
  public Stop resume(int tid, int signal) {
    request(CONTINUE, tid, 0, signal);
    return await(tid);
  }

  /** Runs a thread until its next event, or until a system call begins or ends. */
  public Stop step(int tid) {
    request(TO_CALL, tid, 0, 0);
    return await(tid);
  }

  /** Has no deadline: a watchdog must kill a thread that stays {@link #awaited}. */
  public Stop await(int tid) {
    try {
      return awaitQuietly(tid);
    } finally {
      stopped();
    }
  }

  private Stop awaitQuietly(int tid) {
    Stop stop;
    do {
      stop = awaitUnlessNudged(tid);
    } while (stop == null);
    return stop;
  }

  private @Nullable Stop awaitUnlessNudged(int tid) {
    awaited = tid;
    long result = Native.call(WAIT, tid, small.address(), ALL_THREADS, 0);
    if (result < 0 && result != -Errno.EINTR) {
      throw new LostException("wait4 failed with errno " + -result);
    }
    return result < 0 ? null : new Stop(small.get(JAVA_INT, 0));
  }

  /**
   * Like {@link #resume}, but a {@link #nudge} stops the thread wherever it is. The thread stays
   * {@link #awaited} until {@link #stopped} is called.
   */
  public Stop resumeUntilNudged(int tid, int signal) {
    request(CONTINUE, tid, 0, signal);
    Stop stop = awaitUnlessNudged(tid);
    if (stop != null) {
      return stop;
    }
    request(INTERRUPT, tid, 0, 0);
    stop = awaitQuietly(tid);
    if (stop.event() != Stop.SECCOMP) {
      return stop;
    }
    // The interrupt may still be pending, and would disturb the call. So the thread repeats that.
    set(tid, registers(tid).repeatingCall());
    return resumeUntilNudged(tid, 0);
  }

  /** Executes one instruction. The thread stays {@link #awaited}, as above. */
  public Stop stepInstruction(int tid) {
    request(SINGLE_STEP, tid, 0, 0);
    return awaitQuietly(tid);
  }

  /** Like {@link #stepInstruction}, but runs until the thread reaches this address. */
  public Stop runTo(int tid, long address) {
    long code = patch(tid, address, BREAKPOINT);
    request(CONTINUE, tid, 0, 0);
    Stop stop = awaitQuietly(tid);
    if (!stop.ended()) {
      var _ = patch(tid, address, code);
      Registers now = registers(tid);
      if (now.get(Registers.RIP) == address + 1) {
        set(tid, now.with(Registers.RIP, address));
      }
    }
    return stop;
  }

  /** Counts a stop. */
  public void stopped() {
    awaited = 0;
    stops.incrementAndGet();
  }

  /** Thread-safe. */
  public void nudge() {
    nudge.send();
  }

  /** The x87 and SSE registers. */
  public byte[] floatingPoint(int tid) {
    request(GET_FLOATING_POINT, tid, 0, data.address());
    return data.asSlice(0, FLOATING_POINT_BYTES).toArray(JAVA_BYTE);
  }

  /** Lets a dying thread go on, without waiting. It may have ended already. */
  public void release(int tid) {
    var _ = Native.call(PTRACE, CONTINUE, tid, 0, 0);
  }

  /** Waits until a dying thread has ended. A main thread ends after all others. */
  public Stop reap(int tid) {
    while (true) {
      release(tid);
      Stop stop = await(tid);
      if (stop.ended()) {
        return stop;
      }
    }
  }

  /** The thread that runs now, or 0. Thread-safe. */
  public int awaited() {
    return awaited;
  }

  /** The number of stops so far. Thread-safe. */
  public long stops() {
    return stops.get();
  }

  /** The new thread of a clone event. */
  public int child(int tid) {
    request(GET_MESSAGE, tid, 0, small.address());
    return small.get(JAVA_INT, 0);
  }

  public Registers registers(int tid) {
    request(GET_REGISTERS, tid, 0, small.address());
    long[] values = new long[Registers.COUNT];
    MemorySegment.copy(small, JAVA_LONG, 0, values, 0, values.length);
    return new Registers(values);
  }

  /** The registers that a core file has in a note of this type; empty if there are none. */
  byte[] registerSet(int tid, int type) {
    small.setAtIndex(JAVA_LONG, 0, data.address());
    small.setAtIndex(JAVA_LONG, 1, MOST_BYTES);
    return Native.call(PTRACE, GET_REGISTER_SET, tid, type, small.address()) < 0
        ? new byte[0]
        : data.asSlice(0, small.getAtIndex(JAVA_LONG, 1)).toArray(JAVA_BYTE);
  }

  public void set(int tid, Registers registers) {
    MemorySegment.copy(registers.values, 0, small, JAVA_LONG, 0, Registers.COUNT);
    request(SET_REGISTERS, tid, 0, small.address());
  }

  /** Replaces eight bytes of code, and returns the old ones. */
  long patch(int tid, long address, long code) {
    request(PEEK, tid, address, small.address());
    long old = small.get(JAVA_LONG, 0);
    request(POKE, tid, address, code);
    return old;
  }

  /**
   * Makes a thread execute a system call. It must be stopped outside a call, and {@code at} must
   * point to a {@code syscall} instruction. A new child is left stopped, and its pid is returned.
   */
  long inject(int tid, Registers at, int number, long... arguments) {
    set(tid, at.withArguments(arguments).with(Registers.RAX, number).with(Registers.CALL, -1));
    int child = 0;
    for (int passed = 0; passed < 2; ) {
      Stop stop = step(tid);
      if (stop.ended() || stop.event() == Stop.EXIT) {
        throw new LostException("a process ended during " + Sys.name(number));
      }
      if (stop.event() == Stop.FORK) {
        child = child(tid);
        var _ = await(child);
      }
      passed += stop.atCall() ? 1 : 0;
    }
    return child != 0 ? child : registers(tid).get(Registers.RAX);
  }

  /** Throws {@code EFAULT} for a bad address. */
  public byte[] read(int tid, long address, int length) {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; done += MOST_BYTES) {
      int part = Math.min(MOST_BYTES, length - done);
      transfer(READ, tid, address + done, part);
      MemorySegment.copy(data, JAVA_BYTE, 0, bytes, done, part);
    }
    return bytes;
  }

  public void write(int tid, long address, byte[] bytes, int from, int length) {
    for (int done = 0; done < length; done += MOST_BYTES) {
      int part = Math.min(MOST_BYTES, length - done);
      MemorySegment.copy(bytes, from + done, data, JAVA_BYTE, 0, part);
      transfer(WRITE, tid, address + done, part);
    }
  }

  public void write(int tid, long address, byte[] bytes) {
    write(tid, address, bytes, 0, bytes.length);
  }

  private void transfer(int call, int tid, long address, int length) {
    small.setAtIndex(JAVA_LONG, 0, data.address());
    small.setAtIndex(JAVA_LONG, 1, length);
    small.setAtIndex(JAVA_LONG, 2, address);
    small.setAtIndex(JAVA_LONG, 3, length);
    long result = Native.repeatable(call, tid, small.address(), 1, small.address() + 16, 1);
    if (result == -Errno.ESRCH) {
      throw new LostException("a process has ended");
    }
    Errno.require(result == length, Errno.EFAULT);
  }

  /** A path or other C string, decoded by {@link FileNames}. */
  public String text(int tid, long address) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    for (long at = address; text.size() < PAGE; ) {
      byte[] part =
          read(tid, at, Math.min(256, PAGE - Math.max(text.size(), Math.floorMod(at, PAGE))));
      for (byte each : part) {
        if (each == 0) {
          return FileNames.text(text.toByteArray());
        }
        text.write(each);
      }
      at += part.length;
    }
    throw new Errno(Errno.ENAMETOOLONG);
  }

  /**
   * Like {@link #step} for an {@code execve}. If that succeeds, it kills the process's other
   * threads, and waits until they are reaped.
   */
  public Stop stepEnding(int tid, List<Integer> others) {
    request(TO_CALL, tid, 0, 0);
    List<Integer> left = new ArrayList<>(others);
    for (int polls = 0; !left.isEmpty(); polls++) {
      Stop own = poll(tid);
      if (own != null) {
        return own;
      }
      if (polls == MOST_POLLS) {
        throw new LostException("an execve did not end its process's threads");
      }
      for (int other : List.copyOf(left)) {
        Stop dying = poll(other);
        if (dying != null) {
          var _ = dying.ended() ? dying : reap(other);
          left.remove(Integer.valueOf(other));
        }
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return await(tid);
  }

  private @Nullable Stop poll(int tid) {
    long found = Native.call(WAIT, tid, small.address(), ALL_THREADS | NO_HANG, 0);
    return found > 0 ? new Stop(small.get(JAVA_INT, 0)) : null;
  }
}
