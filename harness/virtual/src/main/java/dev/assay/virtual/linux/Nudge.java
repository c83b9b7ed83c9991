package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;

import dev.assay.cluster.linux.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * Interrupts the wait of the thread that has created it, with a signal that does nothing else. Only
 * the tracer's own thread may stop a tracee without the tracee noticing.
 */
final class Nudge {
  /** A real-time signal that neither the C library nor the JVM uses. */
  private static final int SIGNAL = 56;

  private static final int SIGACTION_BYTES = 152;

  private final int pid = (int) ProcessHandle.current().pid();
  private final int tid = (int) Native.call(Sys.number("gettid"), 0, 0, 0, 0);

  static {
    try (Arena arena = Arena.ofConfined()) {
      // Any harmless function will do as the handler. Without SA_RESTART, the wait ends.
      MemorySegment action = arena.allocate(SIGACTION_BYTES, 8);
      action.set(ADDRESS, 0, Libc.function("getpid"));
      Libc.call("sigaction", SIGNAL, action.address());
    }
  }

  /** Any thread may call it. */
  void send() {
    Native.killThread(pid, tid, SIGNAL);
  }
}
