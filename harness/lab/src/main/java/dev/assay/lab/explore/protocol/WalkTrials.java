package dev.assay.lab.explore.protocol;

import dev.assay.core.plan.Stretch;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.trial.Purpose;
import dev.assay.lab.explore.trial.Target;
import dev.assay.lab.explore.trial.UnprovenFaults;
import dev.assay.nemesis.Walks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Proposes trials of walks, which know nothing of the protocol and deviate at exact events. They
 * need virtual time.
 */
public final class WalkTrials extends StretchTrials {

  /** The order of the single deviations. */
  private final List<Integer> singles =
      new ArrayList<>(IntStream.range(0, Walks.SINGLES).boxed().toList());

  public WalkTrials(Target target, Shard shard, UnprovenFaults unproven) {
    super(Purpose.DEVIATE, target, shard, unproven);
    Collections.shuffle(singles, Random.from(seed.random()));
  }

  @Override
  boolean isPossible() {
    return target.isDeterministic();
  }

  /**
   * Of six stretches, one is dense, one has a single deviation, and one has a series of actions if
   * there are any. One cuts the leader off with the non-voters, if there are any. The others are
   * random walks.
   */
  @Override
  Stretch stretch(long index, long number, Draw draw) {
    Walks walks = draw.walks();

    return switch ((int) (index % 6)) {
      case 1 -> walks.dense(number, draw.random());
      case 2 -> walks.actions(number, draw.random());
      case 4 ->
          walks.single(number, singles.get((int) (index / 6 % singles.size())), draw.random());
      case 3 ->
          walks
              .withNonVoters(number, draw.random())
              .orElseGet(() -> walks.random(number, draw.random()));
      default -> walks.random(number, draw.random());
    };
  }
}
