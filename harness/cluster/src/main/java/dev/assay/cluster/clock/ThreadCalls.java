package dev.assay.cluster.clock;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.Signal;
import dev.assay.core.proc.KernelText;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Where the threads of a process wait, as {@code /proc} shows it on x86-64. */
final class ThreadCalls {
  private static final String FUTEX = "202";
  private static final String CLOCK_NANOSLEEP = "230";
  private static final long FUTEX_CLOCK_REALTIME = 256;
  private static final long TIMER_ABSTIME = 1;
  private static final Duration STOP_LIMIT = Duration.ofMillis(200);

  private ThreadCalls() {}

  /** Work on a process whose threads stand at these program counters. */
  interface StoppedWork {
    boolean run(List<Long> counters) throws IOException;
  }

  /**
   * Stops a process for the work, unless it is {@code paused} already. A debugger's stop would not
   * do: the JVM takes that of its own child for an exit.
   *
   * @return the work's result, or false if the process did not stop in time
   */
  static boolean whileStopped(long pid, boolean paused, StoppedWork work)
      throws IOException, InterruptedException {
    try {
      if (!paused && !Signal.STOP.to(pid)) {
        return false;
      }
      if (!Deadline.in(STOP_LIMIT).poll(() -> isStopped(pid, paused))) {
        return false;
      }
      List<String[]> calls = calls(pid);
      return calls.stream().allMatch(call -> call.length > 1)
          && work.run(calls.stream().map(call -> number(call[call.length - 1])).toList());
    } finally {
      if (!paused) {
        var _ = Signal.CONT.to(pid);
      }
    }
  }

  /** The threads of a paused container are frozen instead. */
  private static boolean isStopped(long pid, boolean paused) {
    return ProcessTable.threads(pid).stream()
        .allMatch(each -> each.stopped() || each.endedThread() || (paused && each.state() == 'D'));
  }

  /** Whether a thread sleeps until a time on the wall clock. The kernel uses the true clock. */
  static boolean awaitsWallClock(long pid) throws IOException {
    return calls(pid).stream()
        .anyMatch(call ->
            switch (call[0]) {
              case FUTEX -> (number(call[2]) & FUTEX_CLOCK_REALTIME) != 0 && number(call[4]) != 0;
              case CLOCK_NANOSLEEP -> number(call[1]) == 0 && number(call[2]) == TIMER_ABSTIME;
              default -> false;
            });
  }

  /** For each thread "running", or else its call, the arguments, and two registers. */
  private static List<String[]> calls(long pid) throws IOException {
    List<String[]> calls = new ArrayList<>();
    for (ProcessState thread : ProcessTable.threads(pid)) {
      try {
        Path file = Path.of("/proc", "" + pid, "task", "" + thread.pid(), "syscall");
        calls.add(KernelText.read(file).strip().split(" ", -1));
      } catch (NoSuchFileException _) {
        // The thread has exited.
      }
    }
    return calls;
  }

  private static long number(String hex) {
    return Long.parseUnsignedLong(hex.substring("0x".length()), 16);
  }
}
