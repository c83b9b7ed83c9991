package dev.assay.core.spi;

import dev.assay.checker.history.Entry;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.history.fault.FaultKind;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A violated guarantee and the circumstances of its run, for {@code Abilities.KnownIssues}.
 *
 * @param version as the run recorded it: {@link SystemUnderTest#version}, an image name, both
 *     versions of an upgrade, or empty if unknown
 * @param settings the nodes' settings
 * @param nodes the size of the cluster
 * @param faults the kinds of fault that began before the end of the guarantee's evidence
 * @param leaderChanged whether the run saw a second leader or epoch, at the latest soon after the
 *     guarantee's evidence
 * @param history the run's history
 * @param logged whether a line of some node's log contains a text
 */
public record Violation(
    Guarantee guarantee,
    String version,
    Map<String, String> settings,
    int nodes,
    Set<String> faults,
    boolean leaderChanged,
    List<Entry> history,
    Predicate<String> logged) {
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

  /** Whether each of the guarantee's anomalies has one of these names. */
  public boolean showsOnly(String... anomalies) {
    return Arrays.asList(anomalies).containsAll(AnomalyNames.of(guarantee));
  }

  /** Whether a client saw data that no client had written, which no loss of data explains. */
  public boolean showsInventedData() {
    return AnomalyNames.of(guarantee).stream().anyMatch(AnomalyNames::isInvented);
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

  /**
   * Whether the evidence ends with a read that a replaced leader may have answered, and the run has
   * no anomaly that such reads cannot explain.
   */
  public boolean mayBeReadFromOldLeader() {
    return !oldLeaders().isEmpty();
  }

  /** For {@link #mayBeReadFromOldLeader}, the events that made such nodes leaders. */
  public List<Entry> oldLeaders() {
    boolean stale =
        (faults.isEmpty() || !RESTARTS.containsAll(faults))
            && showsOnly("stale-read", "revived-key", "lost-write", "non-linearizable");
    return stale ? OldLeader.behind(guarantee.evidence(), history, nodes) : List.of();
  }
}
