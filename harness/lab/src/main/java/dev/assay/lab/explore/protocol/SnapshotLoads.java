package dev.assay.lab.explore.protocol;

import dev.assay.lab.explore.trial.Load;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the load under which a node installs a snapshot. A server compacts its log after some
 * number of bytes, of seconds or of entries, so each is tried once, the cheapest first. All that it
 * knows comes from finished trials, so a resumed search knows the same.
 */
final class SnapshotLoads {
  /** With the largest values, these are 12 MiB. */
  static final int FEW_WRITES = 200;

  /** Timers of housekeeping commonly have periods of up to two minutes. */
  static final int QUIET_SECONDS = 150;

  private static final int MANY_WRITES = 3_000;

  private final List<Load> ladder;
  private final Set<Load> failed = new HashSet<>();
  private final Set<Load> worked = new HashSet<>();

  /** Values may have {@code valueBytes}. Only {@code virtual} time makes idle time affordable. */
  SnapshotLoads(int valueBytes, boolean virtual) {
    int seconds = virtual ? QUIET_SECONDS : 0;
    ladder =
        Stream.of(
                Load.NONE,
                new Load(valueBytes, FEW_WRITES, 0),
                new Load(valueBytes, FEW_WRITES, seconds),
                new Load(valueBytes, MANY_WRITES, seconds))
            // Trials without a load make as many small writes.
            .filter(load -> !virtual || !load.equals(new Load(0, FEW_WRITES, 0)))
            .distinct()
            .toList();
  }

  void note(Load load, boolean installed) {
    (installed ? worked : failed).add(load);
  }

  /** The cheapest load that has worked. */
  Optional<Load> working() {
    return ladder.stream().filter(worked::contains).findFirst();
  }

  /** That, or else the cheapest that has not failed; empty if all have. */
  Optional<Load> next() {
    return working().or(() -> ladder.stream().filter(it -> !failed.contains(it)).findFirst());
  }
}
