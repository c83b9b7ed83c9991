package dev.assay.virtual.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;

/**
 * Interrupts the wait of the thread that has created it, with a signal that does nothing else. Only
 * the tracer's own thread may stop a tracee without the tracee noticing.
 */
@SuppressWarnings("restricted")
final class Nudge {
  /** A real-time signal that neither the C library nor the JVM uses. */
  private static final int SIGNAL = 56;

  private static final int SIGACTION_BYTES = 152;

  private final int pid = (int) ProcessHandle.current().pid();
  private final int tid = (int) Native.call(Sys.number("gettid"), 0, 0, 0, 0);

  static {
    Linker linker = Linker.nativeLinker();
    try (Arena arena = Arena.ofConfined()) {
      // Any harmless function will do as the handler. Without SA_RESTART, the wait ends.
      MemorySegment action = arena.allocate(SIGACTION_BYTES, 8);
      action.set(ADDRESS, 0, linker.defaultLookup().findOrThrow("getpid"));
      var _ =
          (int)
              linker
                  .downcallHandle(
                      linker.defaultLookup().findOrThrow("sigaction"),
                      FunctionDescriptor.of(JAVA_INT, JAVA_INT, ADDRESS, JAVA_LONG))
                  .invokeExact(SIGNAL, action, 0L);
    } catch (Throwable t) {
      throw new IllegalStateException(t);
    }
  }

  /** Any thread may call it. */
  void send() {
    Native.killThread(pid, tid, SIGNAL);
  }
}
