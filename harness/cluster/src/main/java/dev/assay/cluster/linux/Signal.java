package dev.assay.cluster.linux;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Process signals. Sending one blocks for at most 5 s. */
public enum Signal {
  STOP(19),
  CONT(18),
  TERM(15),
  KILL(9);

  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** Without native access Java would print a warning. Other platforms have other numbers. */
  private static final boolean DIRECT =
      Signal.class.getModule().isNativeAccessEnabled()
          && System.getProperty("os.name").equals("Linux")
          && System.getProperty("os.arch").matches("amd64|aarch64");

  private final int number;

  Signal(int number) {
    this.number = number;
  }

  /** Whether a signal is one system call. Otherwise each signal starts a shell. */
  public static boolean direct() {
    return DIRECT;
  }

  /** Links the system call, which would otherwise delay the first signal. */
  public static void prepare() {
    if (DIRECT) {
      Libc.call("kill", ProcessHandle.current().pid(), 0);
    }
  }

  /** Signals all these process groups at once; returns whether each had a process. */
  public boolean toGroups(Collection<Long> groups) throws IOException, InterruptedException {
    return groups.isEmpty() || send(groups.stream().map(group -> -group).toList());
  }

  /** Signals one process; returns whether it existed. */
  public boolean to(long pid) throws IOException, InterruptedException {
    return send(List.of(pid));
  }

  private boolean send(List<Long> targets) throws IOException, InterruptedException {
    for (long target : targets) {
      if (Math.abs(target) <= 1 || target != (int) target) {
        throw new IllegalArgumentException("refusing to signal pid " + target);
      }
    }
    if (!DIRECT) {
      return sendByShell(targets);
    }
    boolean all = true;
    for (long target : targets) {
      all &= Libc.call("kill", target, number) == 0;
    }
    return all;
  }

  /** Uses the shell's built-in kill, since small images lack the program. */
  boolean sendByShell(List<Long> targets) throws IOException, InterruptedException {
    List<String> words =
        new ArrayList<>(List.of("sh", "-c", "kill \"$@\"", "sh", "-s", name(), "--"));
    targets.forEach(target -> words.add(Long.toString(target)));
    return Program.succeeds(words, LIMIT);
  }
}
