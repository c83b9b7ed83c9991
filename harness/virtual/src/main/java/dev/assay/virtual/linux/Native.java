package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.assay.cluster.linux.Libc;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/** The harness's own system calls. Unlike {@link Libc#call}, they return 64 bits, or the error. */
@SuppressWarnings("restricted")
public final class Native {
  private static final MethodHandle SYSCALL =
      syscall(Linker.Option.firstVariadicArg(1), Linker.Option.captureCallState("errno"));
  private static final MethodHandle WITHOUT_ERRNO = syscall(Linker.Option.firstVariadicArg(1));
  private static final ThreadLocal<MemorySegment> STATE =
      ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(Linker.Option.captureStateLayout()));
  private static final ThreadLocal<MemorySegment> LIMITS =
      ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(JAVA_LONG, 2));
  private static final int PRLIMIT = Sys.number("prlimit64");
  private static final int FILE_SIZE = 1;
  private static final int KILL = Sys.number("kill");
  private static final int TGKILL = Sys.number("tgkill");

  private Native() {}

  private static MethodHandle syscall(Linker.Option... options) {
    return Linker.nativeLinker()
        .downcallHandle(
            Libc.function("syscall"),
            FunctionDescriptor.of(
                JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG,
                JAVA_LONG),
            options);
  }

  /**
   * Like {@link #call}, for a frequent call that may be repeated if it fails. Only the repetition
   * captures the error number, which adds a quarter to the time of a short call.
   */
  static long repeatable(long number, long a, long b, long c, long d, long e) {
    long result;
    try {
      result = (long) WITHOUT_ERRNO.invokeExact(number, a, b, c, d, e, 0L);
    } catch (Throwable t) {
      throw new IllegalStateException(t);
    }
    return result == -1 ? call(number, a, b, c, d, e, 0) : result;
  }

  /** Returns the result, or the negated error number. */
  public static long call(long number, long a, long b, long c, long d, long e, long f) {
    MemorySegment state = STATE.get();
    try {
      long result = (long) SYSCALL.invokeExact(state, number, a, b, c, d, e, f);
      return result == -1 ? -state.get(JAVA_INT, 0) : result;
    } catch (Throwable t) {
      throw new IllegalStateException(t);
    }
  }

  public static long call(long number, long a, long b, long c, long d) {
    return call(number, a, b, c, d, 0, 0);
  }

  /** The process must be an unreaped child or tracee, or its number may be another's by now. */
  public static void kill(int pid, int signal) {
    var _ = call(KILL, pid, signal, 0, 0);
  }

  /** The soft {@code RLIMIT_FSIZE} of a process. */
  public static long fileSizeLimit(int pid) {
    MemorySegment limits = LIMITS.get();
    boolean known = call(PRLIMIT, pid, FILE_SIZE, 0, limits.address()) == 0;
    return known && limits.get(JAVA_LONG, 0) >= 0 ? limits.get(JAVA_LONG, 0) : Long.MAX_VALUE;
  }

  /** Sends a signal with this {@code siginfo_t} to a thread, or with 0 to its process. */
  public static void queueSignal(int pid, int tid, int signal, byte[] info) {
    try (Arena arena = Arena.ofConfined()) {
      long address = arena.allocateFrom(JAVA_BYTE, info).address();
      var _ =
          tid == 0
              ? call(Sys.number("rt_sigqueueinfo"), pid, signal, address, 0)
              : call(Sys.number("rt_tgsigqueueinfo"), pid, tid, signal, address);
    }
  }

  public static void killThread(int pid, int tid, int signal) {
    var _ = call(TGKILL, pid, tid, signal, 0);
  }

  /**
   * Starts a program without an environment, and returns its pid. {@link ProcessBuilder} cannot be
   * used, since its reaper thread would consume the child's ptrace stops.
   */
  static int spawn(String... words) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment pid = arena.allocate(JAVA_INT);
      MemorySegment list = arena.allocate(ADDRESS, words.length + 1L);
      for (int i = 0; i < words.length; i++) {
        list.setAtIndex(ADDRESS, i, arena.allocateFrom(words[i]));
      }
      long program = arena.allocateFrom(words[0]).address();
      long empty = arena.allocate(ADDRESS).address();
      if (Libc.call("posix_spawnp", pid.address(), program, 0, 0, list.address(), empty) == 0) {
        return pid.get(JAVA_INT, 0);
      }
    }
    throw new IOException("cannot start the program " + words[0]);
  }
}
