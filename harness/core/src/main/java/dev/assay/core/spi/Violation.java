package dev.assay.core.spi;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.verdict.Guarantee;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A violated guarantee and the circumstances of its run, for {@link SystemUnderTest#knownCause}.
 *
 * @param version as for {@link SystemUnderTest#knownHoles(String)}
 * @param settings the nodes' settings
 * @param nodes the size of the cluster
 * @param faults the kinds of fault that began before the end of the guarantee's evidence
 * @param leaderChanged whether the run saw more than one leader or epoch
 */
public record Violation(
    Guarantee guarantee,
    String version,
    Map<String, String> settings,
    int nodes,
    Set<String> faults,
    boolean leaderChanged) {
  /** The kinds of fault that only stop a process and restart it. */
  private static final Set<String> RESTARTS =
      Arrays.stream(FaultKind.values())
          .filter(kind -> kind.has(FaultKind.Trait.RESTARTS))
          .map(FaultKind::word)
          .collect(Collectors.toSet());

  public Violation {
    settings = Map.copyOf(settings);
    faults = Set.copyOf(faults);
  }

  /** Whether the guarantee has one of these names. */
  public boolean of(String... names) {
    return Arrays.asList(names).contains(guarantee.name());
  }

  /** Whether a fault of one of these kinds preceded the violation. */
  public boolean after(String... kinds) {
    return Arrays.stream(kinds).anyMatch(faults::contains);
  }

  /** Whether a fault restarted a node before the violation. */
  public boolean afterRestart() {
    return faults.stream().anyMatch(RESTARTS::contains);
  }

  /** Whether the evidence has a read, and a replaced leader may have been running to answer it. */
  public boolean mayBeReadFromOldLeader() {
    return leaderChanged
        && (faults.isEmpty() || !RESTARTS.containsAll(faults))
        && guarantee.evidence().stream().anyMatch(entry -> entry.f().equals("read"));
  }
}
