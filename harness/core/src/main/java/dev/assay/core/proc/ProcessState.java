package dev.assay.core.proc;

import java.util.Arrays;
import java.util.List;

/**
 * One line of {@code /proc/<pid>/stat}, for a process or a thread.
 *
 * @param state {@code R}, {@code S}, {@code T} (stopped), {@code Z} (zombie), etc.
 * @param threads the process's thread count; its first thread may exit before the others
 * @param cpuTicks the processor time so far, in clock ticks
 * @param startTicks the start time in clock ticks since boot; with the pid, unique until a reboot
 */
public record ProcessState(
    long pid,
    char state,
    long parent,
    long group,
    long session,
    long threads,
    long cpuTicks,
    long startTicks) {
  private static final int STATE = 0;
  private static final int PARENT = 1;
  private static final int GROUP = 2;
  private static final int SESSION = 3;
  private static final int USER = 11;
  private static final int SYSTEM = 12;
  private static final int THREADS = 17;
  private static final int START = 19;

  /** Parses a line, whose program name may contain spaces and parentheses. */
  static ProcessState parse(String line) {
    int nameEnd = line.lastIndexOf(')');
    if (nameEnd < 0) {
      throw new IllegalArgumentException("not a line of /proc/<pid>/stat: " + line);
    }
    long pid = Long.parseLong(line.substring(0, line.indexOf(' ')));
    List<String> fields = Arrays.asList(line.substring(nameEnd + 2).split(" ", START + 2));
    return new ProcessState(
        pid,
        fields.get(STATE).charAt(0),
        Long.parseLong(fields.get(PARENT)),
        Long.parseLong(fields.get(GROUP)),
        Long.parseLong(fields.get(SESSION)),
        Long.parseLong(fields.get(THREADS)),
        Long.parseLong(fields.get(USER)) + Long.parseLong(fields.get(SYSTEM)),
        Long.parseLong(fields.get(START)));
  }

  public boolean stopped() {
    return state == 'T';
  }

  /**
   * Whether the process has exited, reaped or not. While any other thread is still exiting, its
   * files and ports stay open.
   */
  public boolean dead() {
    return endedThread() && threads <= 1;
  }

  /**
   * Whether this thread itself has exited. The kernel reads the state before the other fields: if
   * the thread is reaped in between, the line has its old state and the group -1.
   */
  public boolean endedThread() {
    return state == 'Z' || state == 'X' || group < 0;
  }
}
