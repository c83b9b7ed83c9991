package dev.assay.lab.explore.protocol;

import dev.assay.core.plan.Stretch;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.trial.Purpose;
import dev.assay.lab.explore.trial.Target;
import dev.assay.lab.explore.trial.UnprovenFaults;
import dev.assay.nemesis.Walks;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Proposes trials of walks, which know nothing of the protocol and deviate at exact events. They
 * need virtual time.
 */
public final class WalkTrials extends StretchTrials {
  public WalkTrials(Target target, Shard shard, UnprovenFaults unproven) {
    super(Purpose.DEVIATE, target, shard, unproven);
  }

  @Override
  boolean isPossible() {
    return target.isDeterministic();
  }

  /**
   * Of ten stretches, three disturb operations, and one is dense. One cuts the leader off with the
   * non-voters, and two lose a disk, where that is possible. One skips minutes or has a late
   * request, which cost several times as much as the others. The rest are random walks.
   */
  @Override
  Stretch stretch(long index, long number, Draw draw) {
    Walks walks = draw.walks();
    RandomGenerator random = draw.random();
    Optional<Stretch> special =
        switch ((int) (index % 10)) {
          case 0, 5 -> Optional.of(walks.lostDisk(number, random));
          case 1, 4, 8 -> Optional.of(walks.disturbed(number, random));
          case 2 -> Optional.of(walks.dense(number, random));
          case 3 -> walks.withNonVoters(number, random);
          case 6 ->
              index % 20 < 10
                  ? walks.lateRequest(number, random)
                  : Optional.of(walks.timeSkip(number, random));
          default -> Optional.empty();
        };
    return special
        .filter(it -> !it.steps().isEmpty())
        .orElseGet(() -> walks.random(number, random));
  }
}
