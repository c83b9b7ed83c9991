package dev.assay.search.trial;

import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.Activity;
import dev.assay.report.suite.Status;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The kinds of fault that a search gives up, because they never take effect on this server. A
 * stretch waits only briefly for a proof, so stretches and other trials are counted apart.
 */
public final class UnprovenFaults {
  /** A kind that has no proof yet is given up after this many trials of stretches, or others. */
  private static final int MOST_STRETCH_MISSES = 4;

  private static final int MOST_OTHER_MISSES = 2;

  private final Map<Use, Integer> misses = new HashMap<>();
  private final Set<Use> proven = new HashSet<>();
  private boolean clocksPreventStart;

  /** Whether the nodes of a running cluster have not used the links between them. */
  private boolean linksUnused;

  private record Use(String kind, boolean inStretch) {}

  public void ended(Outcome outcome) {
    Job job = outcome.job();
    if (job.finding() > 0 || job.aim() != null) {
      return;
    }
    boolean inStretch = !job.trial().stretches().isEmpty();
    Activity activity = outcome.feedback().activity();
    for (String kind : activity.unproven().keySet()) {
      misses.merge(new Use(kind, inStretch), 1, Integer::sum);
    }
    activity.proven().keySet().forEach(kind -> proven.add(new Use(kind, inStretch)));
    clocksPreventStart |= failedByClocks(outcome);
    linksUnused |=
        !job.trial().plan().runsDuringStart()
            && outcome.has(Outcome.Doubt.UNUSED_LINKS)
            && proven.stream().noneMatch(use -> isBetweenNodes(use.kind));
  }

  private static boolean isBetweenNodes(String kind) {
    FaultKind known = FaultKind.named(kind);
    return known.track() == FaultKind.Track.NETWORK && known.leastNodes() > 1;
  }

  /** Whether a trial has a fault that cannot take effect on this server, whenever it comes. */
  public boolean isFutile(Trial trial) {
    return trial.kinds().stream().anyMatch(this::isFutile);
  }

  public boolean isFutile(String kind) {
    return (clocksPreventStart && isOfClock(kind)) || (linksUnused && isBetweenNodes(kind));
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
    return kinds.stream().filter(kind -> !isGivenUp(kind, inStretch)).toList();
  }

  /** A kind that the stretches have given up gets only one other trial. */
  private boolean isGivenUp(String kind, boolean inStretch) {
    if (isFutile(kind)) {
      return true;
    }
    int most = inStretch ? MOST_STRETCH_MISSES : isGivenUp(kind, true) ? 1 : MOST_OTHER_MISSES;
    Use use = new Use(kind, inStretch);
    return !proven.contains(use) && misses.getOrDefault(use, 0) >= most;
  }

  /** Those of the kinds that were given up without any proof. */
  public List<String> givenUp(List<String> kinds) {
    return kinds.stream()
        .filter(kind -> isGivenUp(kind, true) || isGivenUp(kind, false))
        .filter(kind -> proven.stream().noneMatch(use -> use.kind.equals(kind)))
        .toList();
  }
}
