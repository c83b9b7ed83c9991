package dev.assay.search.protocol;

import dev.assay.search.trial.Load;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the cheapest load under which a node installs a snapshot. A server compacts its log after
 * some number of bytes, of seconds or of entries, so the loads grow in that order. All that it
 * knows comes from finished trials, so a resumed search knows the same.
 */
final class SnapshotLoads {
  /** With the largest values, these are 12 MiB. */
  static final int FEW_WRITES = 200;

  /** Timers of housekeeping commonly have periods of up to two minutes. */
  static final int QUIET_SECONDS = 150;

  private static final int MANY_WRITES = 3_000;

  /** The tries of a load under which other generators' trials have installed a snapshot. */
  private static final int PATIENCE = 3;

  private final Load large;
  private final List<Load> ladder;
  private final Map<Load, Integer> failures = new HashMap<>();
  private final Set<Load> promising = new HashSet<>();
  private final Set<Load> worked = new HashSet<>();

  /** Values may have {@code valueBytes}. Only {@code virtual} time makes idle time affordable. */
  SnapshotLoads(int valueBytes, boolean virtual) {
    int seconds = virtual ? QUIET_SECONDS : 0;
    // Trials on virtual time make as many small writes without a load.
    large = valueBytes == 0 && virtual ? Load.NONE : new Load(valueBytes, FEW_WRITES, 0);
    ladder =
        Stream.of(
                Load.NONE,
                large,
                new Load(valueBytes, FEW_WRITES, seconds),
                new Load(valueBytes, MANY_WRITES, seconds))
            .distinct()
            .toList();
  }

  /** Notes a trial that was meant to install a snapshot. */
  void note(Load load, boolean installed) {
    if (installed) {
      worked.add(load);
    } else {
      failures.merge(load, 1, Integer::sum);
    }
  }

  /** Notes that another trial has installed one, which may have been luck. */
  void noteChance(Load load) {
    promising.add(load);
  }

  boolean hasWorked(Load load) {
    return worked.contains(load);
  }

  /**
   * The cheapest load that has worked or may work; empty if all have failed. Large values come
   * first, since they cost little more than none, and a slow server may get only one trial.
   */
  Optional<Load> next() {
    if (worked.isEmpty() && !failures.containsKey(large)) {
      return Optional.of(large);
    }
    return ladder.stream().filter(load -> hasWorked(load) || !hasFailed(load)).findFirst();
  }

  /** What large values have not brought about, small ones will not. */
  private boolean hasFailed(Load load) {
    if (promising.contains(load)) {
      return failures.getOrDefault(load, 0) >= PATIENCE;
    }
    return failures.containsKey(load) || (load.equals(Load.NONE) && failures.containsKey(large));
  }
}
