package dev.assay.tools.hunt;

import dev.assay.batch.RunFindings;
import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RepeatCommand;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.testbed.bugs.SearchTargets;
import dev.assay.tools.detection.Attempts;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The search for one target from one base seed. The first invalid or broken run decides it. */
final class BugSearch extends Attempts<BugSearch.Tried> {
  /** If a larger share of a negative control's runs is unknown, it exercises too little. */
  private static final double MOST_UNKNOWN = 0.25;

  private static final Tried UNTRIED = new Tried(null, null, "", 0);

  private final SearchTarget target;
  private final long base;
  private final String lacking;
  private final Trials.Trial<Integer, Tried> trial;

  /** The result of one seed; {@code fault} is empty unless a run was broken. */
  record Tried(
      @Nullable RunFindings seen, @Nullable RunFindings withoutBug, String fault, long cpuNanos) {}

  /** A non-empty {@code lacking} is the reason why the search cannot start; no seed runs then. */
  BugSearch(
      SearchTarget target,
      long base,
      int seeds,
      String lacking,
      Trials.Trial<Integer, Tried> trial) {
    super(lacking.isEmpty() ? seeds : 0, seeds);
    this.target = target;
    this.base = base;
    this.lacking = lacking;
    this.trial = trial;
  }

  SearchTarget target() {
    return target;
  }

  long base() {
    return base;
  }

  @Override
  protected Tried attempt(int index) throws IOException, InterruptedException {
    return trial.run(index);
  }

  @Override
  protected boolean decides(List<Tried> results) {
    Tried last = results.getLast();
    return !last.fault().isEmpty() || (last.seen() != null && last.seen().invalid());
  }

  private Tried last() {
    return results().isEmpty() ? UNTRIED : results().getLast();
  }

  /** The runs that count, the one that caught the target included. */
  List<RunFindings> runs() {
    return results().stream().map(Tried::seen).filter(Objects::nonNull).toList();
  }

  private List<RunFindings> unknown() {
    return runs().stream().filter(run -> run.verdict() == Verdict.UNKNOWN).toList();
  }

  /** The first invalid run. */
  Optional<RunFindings> caught() {
    return runs().stream().filter(RunFindings::invalid).findFirst();
  }

  long cpuMillis() {
    return results().stream().mapToLong(Tried::cpuNanos).sum() / 1_000_000;
  }

  SearchOutcome outcome() {
    if (!lacking.isEmpty()) {
      return SearchOutcome.UNAVAILABLE;
    }
    if (!last().fault().isEmpty()) {
      return SearchOutcome.BROKEN;
    }
    if (!decided()) {
      return SearchOutcome.NOT_DONE;
    }
    RunFindings caught = caught().orElse(null);
    if (target.isEquivalent()) {
      return caught == null ? SearchOutcome.EQUIVALENT : SearchOutcome.NOT_EQUIVALENT;
    }
    if (target.isControl()) {
      boolean idle = unknown().size() > runs().size() * MOST_UNKNOWN;
      return caught != null
          ? SearchOutcome.FLAGGED
          : idle ? SearchOutcome.IDLE : SearchOutcome.CLEAN;
    }
    if (caught == null) {
      return SearchOutcome.MISSED;
    }
    RunFindings control = last().withoutBug();
    if (control != null && control.invalid()) {
      return SearchOutcome.NOT_CLEAN;
    }
    return caught.shows(target.declared()) ? SearchOutcome.CAUGHT : SearchOutcome.OTHER_CLASS;
  }

  /** The result in a few words. */
  String text() {
    String counted = runs().size() == 1 ? "1 seed" : runs().size() + " seeds";
    int unknown = unknown().size();
    // Prefer CPU time: wall-clock time means little on a shared machine.
    long millis = cpuMillis() == 0 ? millis() : cpuMillis();
    String took = millis < 1_000 ? millis + " ms" : "%.1f s".formatted(millis / 1e3);
    return switch (outcome()) {
      case CAUGHT -> "after %s, %s".formatted(counted, took);
      case EQUIVALENT, CLEAN ->
          counted + (unknown == 0 ? " clean" : " clean, " + unknown + " unknown");
      case IDLE -> "%d of %s unknown".formatted(unknown, counted);
      case UNAVAILABLE -> outcome().word() + ": " + lacking;
      default -> outcome().word() + " after " + counted;
    };
  }

  /** The deciding run's reason in one sentence, or why no run was possible; else empty. */
  String reason() {
    return switch (outcome()) {
      case BROKEN -> last().fault();
      case IDLE -> unknown().getFirst().reason();
      default -> caught().map(RunFindings::reason).orElse(lacking);
    };
  }

  /** The command that repeats the invalid run; empty if there was none. */
  String replay() {
    return caught().map(run -> replay(run.spec())).orElse("");
  }

  private String replay(RunSpec spec) {
    boolean declared =
        !target.isControl() && spec.equals(SearchTargets.bug(target.name()).spec(spec.seed()));
    return declared
        ? PastedCommand.of(
            "run", "--cluster", spec.cluster(), "--bug", target.name(), "--seed", "" + spec.seed())
        : RepeatCommand.of(spec, spec.faults());
  }

  Map<String, Object> json() {
    Map<String, Object> entry = new LinkedHashMap<>();
    entry.put("base", base);
    entry.put("ending", outcome().word());
    entry.put("runs", (long) runs().size());
    entry.put("unknown", (long) unknown().size());
    entry.put("millis", millis());
    entry.put("cpuMillis", cpuMillis());
    entry.put("reason", reason());
    RunFindings run = caught().orElse(null);
    if (run != null) {
      entry.put("seed", run.spec().seed());
      entry.put("seen", run.classes());
      entry.put("replay", replay());
    }
    RunFindings control = last().withoutBug();
    if (control != null) {
      entry.put("withoutBug", control.verdict().word());
    }
    return entry;
  }
}
