package dev.assay.engine.define;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunFiles;
import java.util.List;

/**
 * How a run relates to the earlier one of {@code --replay}.
 *
 * @param earlier that run's files, at a path that the next run does not redirect
 * @param verdict that run's verdict; unknown if it has stored none
 * @param changes the options and files that differ, and under which it keeps its faults
 * @param obstacles the reasons for which it cannot keep them, and is a new run
 */
public record Replay(
    RunFiles earlier, Verdict verdict, List<String> changes, List<String> obstacles) {
  public Replay {
    changes = List.copyOf(changes);
    obstacles = List.copyOf(obstacles);
  }

  public boolean keepsFaults() {
    return obstacles.isEmpty();
  }

  /** The first line of the run's output; empty if nothing was changed. */
  public String heading() {
    if (!keepsFaults()) {
      return "this is a new run, not a replay: it cannot keep the recorded faults with "
          + String.join(", ", obstacles);
    }
    return changes.isEmpty()
        ? ""
        : "replay with the recorded faults; changed: " + String.join(", ", changes);
  }
}
