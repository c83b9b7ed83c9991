package dev.assay.engine;

import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.core.spi.Workload;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.nemesis.Stretches;
import java.util.List;
import java.util.Optional;

/**
 * Whether a run gets stretches. Every command asks {@link #of}.
 *
 * @param kinds the kinds of fault that its stretches use; empty if it has none
 * @param reason why it has none; else empty
 * @param expected whether its faults and its size would lead a user to expect stretches
 */
public record StretchDecision(List<String> kinds, String reason, boolean expected) {
  /** A shorter run needs all its time for the timed plan. */
  private static final long LEAST_RUN_MILLIS = 20_000;

  private static final int LEAST_NODES = 3;
  private static final String POWER_LOSS = FaultKind.POWER_LOSS.word();

  /** Where a run's faults come from. */
  public enum Origin {
    /** They are drawn from the seed, and stretches would take most of the timed plan's time. */
    SEED,
    /** They are drawn from the seed, with the user's duration or interval. */
    GIVEN_TIMES,
    /** An earlier run has set time aside for stretches. */
    RESERVED,
    /** A search has, which also has trials with longer faults. */
    SEARCH,
    /** A schedule or a recorded plan lists each step, so only the backend matters. */
    WRITTEN
  }

  /** Decides for a run with the timed faults of {@code spec}, which may use the allowed kinds. */
  public static StretchDecision of(
      Origin origin, Backend hosting, Workload workload, RunSpec spec, List<String> allowed) {
    List<String> usable = Stretches.usable(allowed);
    // Only a run that plans a power loss has the file system for it.
    boolean powerless = origin == Origin.SEED && !spec.faults().contains(POWER_LOSS);
    List<String> prepared =
        Stretches.usable(
            usable.stream().filter(kind -> !powerless || !kind.equals(POWER_LOSS)).toList());
    // Stretches restart majorities, and do not wait until a node has fetched its data again.
    List<String> kinds =
        spec.faultPolicy().keepsData()
            ? prepared
            : Stretches.usable(prepared.stream().filter(kind -> !restarts(kind)).toList());
    String reason;
    if (!hosting.supports(Backend.Feature.STRETCHES)) {
      reason = "the cluster type " + hosting.name() + " does not support them";
    } else if (origin == Origin.WRITTEN) {
      return new StretchDecision(allowed, "", true);
    } else {
      reason =
          ofClients(origin, workload, spec)
              .or(() -> hosting.againstStretches(spec))
              .or(() -> ofKinds(prepared, kinds))
              .or(() ->
                  ofTimedPlan(
                      origin, spec, ActionNames.without(allowed), ActionNames.without(prepared)))
              .orElse("");
    }
    boolean expected = !usable.isEmpty() && spec.nodes() > 1;
    return new StretchDecision(reason.isEmpty() ? kinds : List.of(), reason, expected);
  }

  /** One line for a user who may expect stretches and gets none; else empty. */
  public String notice() {
    return expected && !reason.isEmpty() ? "no stretches: " + reason : "";
  }

  private static Optional<String> ofClients(Origin origin, Workload workload, RunSpec spec) {
    if (!Workload.Ability.STRETCHES.suits(workload)) {
      return Optional.of("the workload " + workload.name() + " does not support them");
    }
    // Sessions expire only in faults that are longer than most stretches.
    if (origin != Origin.SEARCH && !workload.abilities().contains(Workload.Ability.STRETCHES)) {
      return Optional.of("the workload " + workload.name() + " has them only in a search");
    }
    if (spec.nodes() < LEAST_NODES) {
      return Optional.of("they need at least " + LEAST_NODES + " nodes");
    }
    return when(
        spec.concurrency() < spec.nodes(),
        "they need a client per node (--concurrency " + spec.nodes() + ")");
  }

  private static Optional<String> ofKinds(List<String> prepared, List<String> kinds) {
    return when(prepared.isEmpty(), "they need a fault that kills, pauses or cuts off a node")
        .or(() -> when(kinds.isEmpty(), "a system that keeps no data needs a pause or partition"));
  }

  /** Why the timed plan needs the whole run. */
  private static Optional<String> ofTimedPlan(
      Origin origin, RunSpec spec, List<String> allowed, List<String> prepared) {
    if (origin != Origin.SEED) {
      return when(origin == Origin.GIVEN_TIMES, "--fault-duration or --fault-interval is set");
    }
    for (String kind : allowed) {
      if (!QualifiedName.isUnqualified(kind)
          || FaultKind.named(kind).has(FaultKind.Trait.NAMED_ONLY)) {
        return Optional.of("they cannot be combined with the fault " + kind);
      }
    }
    if (allowed.equals(List.of(POWER_LOSS))) {
      return Optional.of("power losses alone find more under a steady load");
    }
    // Stretches lack most faults of disks, clocks and resources, and would take the time of these.
    if (2 * prepared.size() < allowed.size()) {
      return Optional.of("they could use less than half of the run's fault kinds");
    }
    return when(
        spec.timeLimitMillis() < LEAST_RUN_MILLIS,
        "they need a --time-limit of at least " + TimeRange.text(LEAST_RUN_MILLIS));
  }

  private static Optional<String> when(boolean applies, String reason) {
    return applies ? Optional.of(reason) : Optional.empty();
  }

  private static boolean restarts(String kind) {
    FaultKind fault = FaultKind.named(kind);
    return fault.has(FaultKind.Trait.RESTARTS) || fault == FaultKind.MEMBERSHIP;
  }
}
