package dev.assay.suite;

import dev.assay.batch.Waivers;
import dev.assay.batch.Waivers.Waiver;
import dev.assay.batch.cover.Missing;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.LeftOutFaults;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.suite.Status;
import dev.assay.report.suite.SuiteTable.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * The result of a suite: every planned run, worst first.
 *
 * @param cancelled whether the user has ended the suite
 * @param missing the required situations that no run has reached
 */
public record SuiteSummary(
    List<SuiteRun> runs, Waivers waivers, boolean cancelled, Missing missing) {

  private static final String BROKEN =
      "Fix the error that each broken run names; assay doctor checks this machine.";
  private static final String UNKNOWN =
      "Each unknown run says what it could not test: give it more time with --time-limit, use a"
          + " machine that is less busy, or choose other faults with --faults.";
  private static final String UNPROVEN =
      "Give those faults more attempts with --time-limit or --seeds, or choose others with"
          + " --faults.";

  public SuiteSummary {
    runs = runs.stream().sorted(Comparator.comparing(SuiteRun::status)).toList();
  }

  SuiteSummary(List<SuiteRun> runs, Waivers waivers, boolean cancelled) {
    this(runs, waivers, cancelled, Missing.NOTHING);
  }

  /** The number of runs of each status, worst first. */
  public Map<Status, Integer> counts() {
    Map<Status, Integer> counts = new EnumMap<>(Status.class);
    runs.forEach(run -> counts.merge(run.status(), 1, Integer::sum));
    return counts;
  }

  /** The fault kinds of all runs, even of those that were not done, unless either was left out. */
  public List<Kind> kinds() {
    Map<String, Kind> kinds = new TreeMap<>();
    for (SuiteRun run : runs) {
      List<String> kindsProven = run.judgement().map(Judgement::kindsProven).orElse(List.of());
      int done = run.judgement().isPresent() ? 1 : 0;
      List<String> asked = new ArrayList<>(run.kinds());
      asked.removeAll(leftOut(run).keySet());
      for (String kind : asked) {
        int proven = kindsProven.contains(kind) ? 1 : 0;
        Kind before = kinds.getOrDefault(kind, new Kind(kind, 0, 0));
        kinds.put(kind, new Kind(kind, before.asked() + done, before.proven() + proven));
      }
    }
    return List.copyOf(kinds.values());
  }

  /**
   * The kinds that a run need not prove, each with the reason. A waived bug may stop a cluster
   * before the faults that the suite has chosen can hit it. An aimed run answers for its situations
   * instead.
   */
  private static Map<String, String> leftOut(SuiteRun run) {
    Map<String, String> kinds = new TreeMap<>();
    if (run.status() == Status.LEFT_OUT && run.checked() == null) {
      run.kinds().forEach(kind -> kinds.put(kind, "no time in the budget"));
    } else if (run.test().cover() != null) {
      run.kinds().forEach(kind -> kinds.put(kind, "not proven in a run of situations"));
      run.judgement().ifPresent(it -> it.kindsProven().forEach(kinds::remove));
    }
    run.judgement()
        .ifPresent(judgement -> {
          if (run.status() == Status.WAIVED && run.planned().spec().faultPolicy().optional()) {
            run.kinds().forEach(kind -> kinds.put(kind, "not proven in a run that was waived"));
            judgement.kindsProven().forEach(kinds::remove);
          }
          kinds.putAll(LeftOutFaults.in(judgement.guarantees()));
        });
    return kinds;
  }

  /** Names the kinds that applied to no run, in one clause for each reason. */
  private String leftOut() {
    Map<String, String> reasons = new TreeMap<>();
    runs.forEach(run -> reasons.putAll(leftOut(run)));
    kinds().forEach(kind -> reasons.remove(kind.word()));
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    reasons.forEach((kind, why) -> byReason.computeIfAbsent(why, _ -> new ArrayList<>()).add(kind));
    StringBuilder text = new StringBuilder();
    byReason.forEach((why, all) -> {
      String verb = all.size() == 1 ? "was" : "were";
      text.append("; %s %s left out: %s".formatted(String.join(", ", all), verb, why));
    });
    return text.toString();
  }

  /** The requested fault kinds that were never proven. */
  public List<String> kindsNotProven() {
    return kinds().stream().filter(kind -> kind.proven() == 0).map(Kind::word).toList();
  }

  /** Live waivers that no run needed. */
  public List<Waiver> unusedWaivers() {
    List<Waiver> unused = new ArrayList<>(waivers.live());
    runs.forEach(run -> unused.removeAll(run.waivers()));
    return List.copyOf(unused);
  }

  /**
   * Invalid if an unwaived run is invalid; else unknown if a run is unknown, broken or not done, a
   * required situation is missing, or a fault kind was never proven; else valid.
   */
  public Verdict verdict() {
    if (counts().containsKey(Status.INVALID)) {
      return Verdict.INVALID;
    }
    boolean good = runs.stream().allMatch(run -> run.status().passes());
    boolean enough = !runs.isEmpty() && missing.isEmpty() && kindsNotProven().isEmpty();
    return good && enough ? Verdict.VALID : Verdict.UNKNOWN;
  }

  /** Explains the verdict in one sentence, and an unknown one's remedy in further ones. */
  public String reason() {
    if (runs.isEmpty()) {
      return "There was nothing to run.";
    }
    List<String> parts = new ArrayList<>();
    counts().forEach((status, count) -> parts.add(count + " " + SuiteRun.word(status, " ")));
    String runsInAll = runs.size() + (runs.size() == 1 ? " run: " : " runs: ");
    List<String> unproven = kindsNotProven();
    String leftOut = leftOut();
    if (cancelled) {
      return "The suite was cancelled. " + runsInAll + String.join(", ", parts) + ".";
    }
    return runsInAll
        + String.join(", ", parts)
        + leftOut
        + (unproven.isEmpty()
            ? "; every %s fault kind was proven at least once"
                .formatted(leftOut.isEmpty() ? "requested" : "other")
            : "; fault kinds never proven: " + String.join(", ", unproven))
        + faults()
        + (verdict() == Verdict.UNKNOWN ? " " + String.join(" ", remedies()) : "");
  }

  /** What to do about each cause of an unknown verdict. */
  private Set<String> remedies() {
    Set<String> remedies = new LinkedHashSet<>();
    if (!missing.isEmpty()) {
      remedies.add(missing.text("run") + ".");
    }
    for (SuiteRun run : runs) {
      switch (run.status()) {
        case ERROR -> remedies.add(BROKEN);
        case UNKNOWN -> remedies.add(UNKNOWN);
        case NOT_RUN -> remedies.add(run.reason());
        case LEFT_OUT -> {
          if (run.test().isRequired() && run.checked() == null && !missing.isEmpty()) {
            remedies.add(run.reason());
          }
        }
        case INVALID, WAIVED, VALID -> {}
      }
    }
    if (remedies.isEmpty()) {
      remedies.add(UNPROVEN);
    }
    return remedies;
  }

  /** A planned fault may never begin if the previous one takes too long. */
  private String faults() {
    List<FaultTally> all = new ArrayList<>();
    runs.forEach(run -> run.judgement().map(Judgement::faults).ifPresent(all::addAll));
    int asked = all.stream().mapToInt(FaultTally::asked).sum();
    int applied = all.stream().mapToInt(FaultTally::applied).sum();
    int proven = all.stream().mapToInt(FaultTally::proven).sum();
    String never = asked == applied ? "" : ", %d never started".formatted(asked - applied);
    return asked == 0
        ? "."
        : " (in all, %d of %d faults proven%s).".formatted(proven, asked, never);
  }

  /** One line for each reason: {@code not run 3 runs: set kill, lock pause (2): Not enough ...}. */
  public List<String> notRunLines() {
    Map<Map.Entry<Status, String>, List<String>> groups = new LinkedHashMap<>();
    for (SuiteRun run : runs) {
      if (run.isUndone()) {
        String name =
            run.planned().spec().workload() + " " + String.join("+", run.planned().faultWords());
        var group = Map.entry(run.status(), run.reason());
        groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(name.strip());
      }
    }
    List<String> lines = new ArrayList<>();
    groups.forEach((group, names) -> lines.add(notRun(group.getKey(), group.getValue(), names)));
    return lines;
  }

  private static String notRun(Status status, String reason, List<String> names) {
    StringJoiner listed = new StringJoiner(", ");
    for (String name : new LinkedHashSet<>(names)) {
      int times = Collections.frequency(names, name);
      listed.add(times == 1 ? name : name + " (" + times + ")");
    }
    String unit = names.size() == 1 ? "run" : "runs";
    return "%-8s %d %s: %s: %s".formatted(status.word(), names.size(), unit, listed, reason);
  }
}
