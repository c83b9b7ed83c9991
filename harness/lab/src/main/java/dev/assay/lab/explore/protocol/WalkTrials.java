package dev.assay.lab.explore.protocol;

import dev.assay.core.plan.Stretch;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.trial.Purpose;
import dev.assay.lab.explore.trial.Target;
import dev.assay.lab.explore.trial.UnprovenFaults;
import dev.assay.nemesis.Walks;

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
   * Of five stretches, one is dense, and one cuts the leader off with the non-voters, if there are
   * any. Of ten, one skips minutes, and one has a late request. One in five loses a disk, if the
   * system claims that. The others are random walks.
   */
  @Override
  Stretch stretch(long index, long number, Draw draw) {
    Walks walks = draw.walks();
    Stretch skip = index % 10 == 9 ? walks.timeSkip(number, draw.random()) : null;
    if (skip != null && !skip.steps().isEmpty()) {
      return skip;
    }
    if (index % 10 == 2) {
      return walks
          .lateRequest(number, draw.random())
          .orElseGet(() -> walks.random(number, draw.random()));
    }
    return switch ((int) (index % 5)) {
      case 0 -> walks.lostDisk(number, draw.random());
      case 1 -> walks.dense(number, draw.random());
      case 3 ->
          walks
              .withNonVoters(number, draw.random())
              .orElseGet(() -> walks.random(number, draw.random()));
      default -> walks.random(number, draw.random());
    };
  }
}
