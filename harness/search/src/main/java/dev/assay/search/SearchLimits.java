package dev.assay.search;

import dev.assay.history.fault.FaultKind;
import dev.assay.search.trial.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Describes what a search cannot try on a target. */
final class SearchLimits {
  private SearchLimits() {}

  /** Sentences for the user. */
  static List<String> of(Target target) {
    List<String> limits = new ArrayList<>();
    List<String> unselected = target.scope().clients().unselected();
    if (!unselected.isEmpty()) {
      limits.add(
          "Workloads that the client supports, but defaults.workloads omits: %s."
              .formatted(String.join(", ", new TreeSet<>(unselected))));
    }
    if (target.lease().ofClient()) {
      limits.add(
          "The server is trusted (subject: client), so all trials test the clients' leases.");
      return List.copyOf(limits);
    }
    limits.addAll(ofDisks(target));
    if (target.stretchWorkloads().isEmpty()) {
      limits.add(
          "No stretches are tried: " + target.stretches(target.basicWorkload()).reason() + ".");
    }
    return List.copyOf(limits);
  }

  private static List<String> ofDisks(Target target) {
    if (!target.keepsData()) {
      return List.of("The system keeps no data across restarts, so no crash points are tried.");
    }
    if (!target.triesCrashes()) {
      return List.of("No crash points are tried, because --faults excludes kill.");
    }
    if (!target.watchesDisks()) {
      return List.of(
          "Disk calls cannot be observed, because FUSE is unavailable or --faults excludes"
              + " disk-slow. Nodes are crashed at log lines and role changes instead.");
    }
    return target.can(FaultKind.BIT_FLIP)
        ? List.of()
        : List.of(
            "File corruption is not tested: either the system does not claim to detect corruption"
                + " in any file, or --faults excludes bit-flip.");
  }
}
