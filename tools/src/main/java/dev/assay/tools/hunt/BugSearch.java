package dev.assay.tools.hunt;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RepeatCommand;
import dev.assay.lab.RunFindings;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.testbed.bugs.SearchTargets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The search for one target from one base seed. Seeds may run in parallel; the lowest one whose run
 * is invalid or broken decides, once all before it are done, and later ones are ignored. Results
 * may be read once the search is decided or none of its runs is in progress.
 */
public final class BugSearch {
  /** If a larger share of a negative control's runs is unknown, it exercises too little. */
  private static final double MOST_UNKNOWN = 0.25;

  private static final Tried UNTRIED = new Tried(null, null, "", 0);

  private final SearchTarget target;
  private final long base;
  private final String lacking;
  private final TreeMap<Integer, Tried> tried = new TreeMap<>();
  private int seeds;
  private int started;
  private long beganNanos;
  private long tookNanos;

  record Attempt(BugSearch search, int index) {}

  /** The result of one seed; {@code fault} is empty unless a run was broken. */
  record Tried(
      @Nullable RunFindings seen, @Nullable RunFindings withoutBug, String fault, long cpuNanos) {}

  /** A non-empty {@code lacking} is the reason why the search cannot start; no seed runs then. */
  BugSearch(SearchTarget target, long base, int seeds, String lacking) {
    this.target = target;
    this.base = base;
    this.seeds = lacking.isEmpty() ? seeds : 0;
    this.lacking = lacking;
  }

  public SearchTarget target() {
    return target;
  }

  public long base() {
    return base;
  }

  /** How many seeds count: the budget, or those up to the one that decides. */
  int seeds() {
    return seeds;
  }

  int running() {
    return started - tried.size();
  }

  boolean waiting() {
    return started < seeds;
  }

  boolean decided() {
    return !waiting() && tried.headMap(seeds).size() == seeds;
  }

  Attempt start(long nowNanos) {
    beganNanos = started == 0 ? nowNanos : beganNanos;
    return new Attempt(this, started++);
  }

  /** Returns whether this result decided the search. */
  boolean finish(int index, Tried result, long nowNanos) {
    tried.put(index, result);
    if (index >= seeds) {
      return false;
    }
    if (!result.fault().isEmpty() || (result.seen() != null && result.seen().invalid())) {
      seeds = index + 1;
    }
    tookNanos = nowNanos - beganNanos;
    return decided();
  }

  private Tried last() {
    return tried.getOrDefault(seeds - 1, UNTRIED);
  }

  /** The runs that count, the one that caught the target included. */
  List<RunFindings> runs() {
    return tried.headMap(seeds).values().stream()
        .map(Tried::seen)
        .filter(Objects::nonNull)
        .toList();
  }

  private List<RunFindings> unknown() {
    return runs().stream().filter(run -> run.verdict() == Verdict.UNKNOWN).toList();
  }

  /** The first invalid run. */
  Optional<RunFindings> caught() {
    return runs().stream().filter(RunFindings::invalid).findFirst();
  }

  long millis() {
    return tookNanos / 1_000_000;
  }

  long cpuMillis() {
    return tried.headMap(seeds).values().stream().mapToLong(Tried::cpuNanos).sum() / 1_000_000;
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
      boolean idle = unknown().size() > seeds * MOST_UNKNOWN;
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
  public String text() {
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
  public String reason() {
    return switch (outcome()) {
      case BROKEN -> last().fault();
      case IDLE -> unknown().getFirst().reason();
      default -> caught().map(RunFindings::reason).orElse(lacking);
    };
  }

  /** The command that repeats the invalid run; empty if there was none. */
  public String replay() {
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

  HuntTable.Try row() {
    return new HuntTable.Try(base, outcome().verdict(), text(), reason(), replay());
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
