package dev.assay.lab.explore.trial;

import dev.assay.checker.fault.FaultKind;
import dev.assay.report.suite.Activity;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The kinds of fault that a search gives up, because they do not take effect on this server. A
 * stretch waits only briefly for a proof, so stretches and other trials are counted apart.
 */
public final class UnprovenFaults {
  /** A kind is given up after this many trials in a row that had it, but never proved it. */
  private static final int MOST_MISSES = 2;

  private final Map<Use, Integer> misses = new HashMap<>();
  private final Set<String> proven = new HashSet<>();

  private record Use(String kind, boolean inStretch) {}

  public void ended(Outcome outcome) {
    Trial trial = outcome.job().trial();
    if (outcome.job().finding() > 0 || outcome.job().aim() != null) {
      return;
    }
    boolean inStretch = !trial.stretches().isEmpty();
    Activity activity = outcome.feedback().activity();
    activity
        .unproven()
        .keySet()
        .forEach(it -> misses.merge(new Use(it, inStretch), 1, Integer::sum));
    activity.proven().keySet().forEach(it -> misses.remove(new Use(it, inStretch)));
    proven.addAll(activity.proven().keySet());
    if (failedByClocks(outcome)) {
      for (String kind : FaultKind.words().stream().filter(UnprovenFaults::isOfClock).toList()) {
        misses.put(new Use(kind, true), MOST_MISSES);
        misses.put(new Use(kind, false), MOST_MISSES);
      }
    }
  }

  /** Some servers do not start with the library that fakes their clock. */
  public static boolean failedByClocks(Outcome outcome) {
    Trial trial = outcome.job().trial();
    return outcome.status() == Status.ERROR
        && trial.shape().nodes() == null
        && trial.kinds().stream().anyMatch(UnprovenFaults::isOfClock);
  }

  private static boolean isOfClock(String kind) {
    return FaultKind.named(kind).track() == FaultKind.Track.CLOCK;
  }

  /** Those of the kinds that have not been given up. */
  public List<String> worthTrying(List<String> kinds, boolean inStretch) {
    return kinds.stream().filter(kind -> misses(kind, inStretch) < MOST_MISSES).toList();
  }

  /** A kind that the stretches have given up gets only one more trial. */
  private int misses(String kind, boolean inStretch) {
    boolean doubted = !inStretch && !proven.contains(kind) && misses(kind, true) >= MOST_MISSES;
    return misses.getOrDefault(new Use(kind, inStretch), 0) + (doubted ? 1 : 0);
  }

  /** Those of the kinds that were given up without any proof. */
  public List<String> givenUp(List<String> kinds) {
    List<String> some = new ArrayList<>(worthTrying(kinds, true));
    some.retainAll(worthTrying(kinds, false));
    return kinds.stream().filter(it -> !some.contains(it) && !proven.contains(it)).toList();
  }
}
