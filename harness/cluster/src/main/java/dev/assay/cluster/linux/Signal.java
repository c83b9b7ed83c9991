package dev.assay.cluster.linux;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Process signals. Sending one blocks for at most 5 s. */
public enum Signal {
  STOP,
  CONT,
  TERM,
  KILL;

  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** Signals all these process groups at once; returns whether each had a process. */
  public boolean toGroups(Collection<Long> groups) throws IOException, InterruptedException {
    return groups.isEmpty() || send(groups.stream().map(group -> -group).toList());
  }

  /** Signals one process; returns whether it existed. */
  public boolean to(long pid) throws IOException, InterruptedException {
    return send(List.of(pid));
  }

  private boolean send(List<Long> targets) throws IOException, InterruptedException {
    // Uses the shell's built-in kill, since small images lack the program.
    List<String> words =
        new ArrayList<>(List.of("sh", "-c", "kill \"$@\"", "sh", "-s", name(), "--"));
    for (long target : targets) {
      if (Math.abs(target) <= 1) {
        throw new IllegalArgumentException("refusing to signal pid " + target);
      }
      words.add(Long.toString(target));
    }
    return Program.succeeds(words, LIMIT);
  }
}
