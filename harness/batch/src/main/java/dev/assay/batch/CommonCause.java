package dev.assay.batch;

import dev.assay.checker.history.ExitReport;
import dev.assay.checker.judge.Judge;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.Symptom;
import java.util.List;
import java.util.Optional;

/** Decides from their symptoms whether two findings probably have the same cause. */
public final class CommonCause {
  /**
   * The faults that destroy data, in the order in which a search suspects them. Bugs in handling
   * them are distinct from protocol bugs.
   */
  public static final List<String> DESTRUCTIVE =
      FaultKind.words(
          List.of(
              FaultKind.DISK_WIPE,
              FaultKind.DISK_ROLLBACK,
              FaultKind.BIT_FLIP,
              FaultKind.TRUNCATE,
              FaultKind.DISK_ERROR,
              FaultKind.DISK_FULL,
              FaultKind.POWER_LOSS));

  /** Each workload has its own guarantees, so one bug can violate several with the same effect. */
  private enum Effect {
    EXIT("end a node"),
    OUTAGE("miss a deadline"),
    WRONG_CACHE("leave a client's cache wrong"),
    WRONG_SESSION("end a session too early or too late"),
    WRONG_DATA("give clients wrong results");

    private final String words;

    Effect(String words) {
      this.words = words;
    }
  }

  private CommonCause() {}

  private static Effect effect(Symptom one) {
    return switch (one.guarantee()) {
      case "survives" -> Effect.EXIT;
      case "recovers", "progress", "lock-granted" -> Effect.OUTAGE;
      case "cache" -> Effect.WRONG_CACHE;
      case "ephemerals", "lease-kept", "discovery" -> Effect.WRONG_SESSION;
      default -> Effect.WRONG_DATA;
    };
  }

  /** Why both findings probably have the same cause, as a clause; empty if they probably do not. */
  static Optional<String> of(Symptom one, Symptom other) {
    if (effect(one) != effect(other)
        || !one.exit().equals(other.exit())
        || (one.lasting().isPresent()
            && other.lasting().isPresent()
            && !one.lasting().equals(other.lasting()))
        || Judge.isSpecific(one.guarantee())
        || Judge.isSpecific(other.guarantee())) {
      return Optional.empty();
    }
    if (!one.exit().isEmpty() && !ExitReport.namesNoBug(one.exit())) {
      return Optional.of("in both, a node exits in the same way");
    }
    String both = "both " + effect(one).words;
    if (!one.site().isEmpty() && one.site().equals(other.site())) {
      return Optional.of(both + " in trials with a " + one.site());
    }
    if (one.faults().isEmpty() && other.faults().isEmpty()) {
      return Optional.of(both + " without any fault");
    }
    if (disturbsLease(one, other) || disturbsLease(other, one)) {
      return Optional.of("both violate %s when a lease is disturbed".formatted(one.guarantee()));
    }
    List<String> common = one.faults().stream().filter(other.faults()::contains).toList();
    return common.isEmpty() || !hasLikeFaults(one, other)
        ? Optional.empty()
        : Optional.of(both + " in trials with " + String.join(" and ", common));
  }

  /** Many faults end a lease in the same way, so a bug that needs one rarely depends on which. */
  private static boolean disturbsLease(Symptom one, Symptom other) {
    return one.guarantee().equals(other.guarantee())
        && one.faults().stream()
            .flatMap(it -> FaultKind.of(it).stream())
            .anyMatch(FaultKind::hitsClient)
        && destructive(one).isEmpty()
        && destructive(other).isEmpty();
  }

  private static boolean hasLikeFaults(Symptom one, Symptom other) {
    if (destructive(one).stream().anyMatch(other.faults()::contains)) {
      return needsNoMoreDamageThan(one, other) && needsNoMoreDamageThan(other, one);
    }
    boolean explained = explains(one, other) || explains(other, one);
    if (!destructive(one).equals(destructive(other))) {
      return explained && one.guarantee().equals(other.guarantee());
    }
    return explained || one.faults().equals(other.faults()) || (!one.minimal() && !other.minimal());
  }

  private static boolean needsNoMoreDamageThan(Symptom one, Symptom other) {
    return !one.minimal() || other.faults().containsAll(destructive(one));
  }

  /** Whether shrinking the other finding may leave exactly the first one's faults. */
  private static boolean explains(Symptom one, Symptom other) {
    return one.minimal() && !other.minimal() && other.faults().containsAll(one.faults());
  }

  private static List<String> destructive(Symptom one) {
    return one.faults().stream().filter(DESTRUCTIVE::contains).toList();
  }
}
