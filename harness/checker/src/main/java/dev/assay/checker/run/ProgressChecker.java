package dev.assay.checker.run;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Checks the {@code progress} guarantee: a live, connected majority keeps serving, whatever happens
 * to the other nodes. If the system declares a failover time, every fault that leaves such a
 * majority is checked ({@link MajorityProgress}). A {@code core} fault has its own deadline and is
 * always checked ({@link CoreProgress}).
 */
public final class ProgressChecker implements Checker {
  static final String NAME = "progress";
  static final long NANOS_PER_MILLI = 1_000_000;

  /** Measures the slowest failover after the faults with these ids, if it can. */
  @FunctionalInterface
  public interface FailoverTimer {
    OptionalLong slowestMillis(List<Entry> history, Set<Long> faults);
  }

  private final FailoverTimer timer;

  public ProgressChecker(FailoverTimer timer) {
    this.timer = timer;
  }

  /** Reports no times. */
  public ProgressChecker() {
    this((_, _) -> OptionalLong.empty());
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(
        NAME,
        () -> {
          Guarantee failover = requireTested(history, checkFailover(history));
          return failover.verdict() == Verdict.INVALID
              ? failover
              : DeadConnectionProgress.stall(history).orElse(failover);
        });
  }

  /** A run that had to test failover and did not is unknown rather than valid. */
  private static Guarantee requireTested(List<Entry> history, Guarantee found) {
    if (found.verdict() != Verdict.VALID
        || !Events.run(history).containsKey(Events.FAILOVER_TEST)) {
      return found;
    }
    FailoverCoverage coverage = new FailoverCoverage();
    history.forEach(coverage::accept);
    return coverage.untested().isEmpty()
        ? found
        : Guarantee.unknown(
            NAME,
            ("Failover was not tested: the majority was never seen serving clients while a fault"
                    + " had provably removed %s.")
                .formatted(String.join(" or ", coverage.untested())));
  }

  private Guarantee checkFailover(List<Entry> history) {
    List<RecordedFault> faults = RecordedFault.faults(history);
    long failover = Events.run(history).get(Events.FAILOVER) instanceof Long millis ? millis : -1;
    if (CoreProgress.isAskedFor(history, faults)) {
      Guarantee core = CoreProgress.check(history, faults);
      if (failover <= 0 || core.verdict() == Verdict.INVALID) {
        return core;
      }
      Guarantee others =
          MajorityProgress.check(history, faults, failover, it -> timer.slowestMillis(history, it));
      return others.verdict() == Verdict.VALID ? core : others;
    }
    if (failover == 0) {
      return Guarantee.notTested(
          NAME, "the system does not guarantee failover.", Map.of("failoverMillis", 0L));
    }
    if (failover < 0 && Events.run(history).containsKey(Events.LEASE) && Events.ours(history)) {
      return Guarantee.notTested(
          NAME, "clients that wait for a lock cannot show a failover.", Map.of());
    }
    return failover < 0
        ? Guarantee.notTested(
            NAME,
            "the history records no time limit for a majority to serve after a fault.",
            Map.of())
        : MajorityProgress.check(history, faults, failover, it -> timer.slowestMillis(history, it));
  }

  /** The first stall that no gap excuses, or else the first. */
  static Guarantee worstStall(List<Guarantee> stalls) {
    return stalls.stream()
        .filter(each -> each.verdict() == Verdict.INVALID)
        .findFirst()
        .orElse(stalls.getFirst());
  }
}
