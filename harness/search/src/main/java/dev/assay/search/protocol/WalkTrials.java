package dev.assay.search.protocol;

import dev.assay.batch.Shard;
import dev.assay.core.plan.Stretch;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.Occasion;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSetup;
import dev.assay.search.trial.UnprovenFaults;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Proposes the trials whose stretches consist of the rows of {@link Occasion}: random walks,
 * changes of members, single nodes, and the benchmark's baseline.
 */
public final class WalkTrials extends StretchTrials {
  private static final int LONE_CLIENTS = 4;

  /** The stretches of a single node take turns, since a search has few of these trials. */
  private static final List<List<Occasion>> LONE =
      List.of(
          Collections.nCopies(16, Occasion.LONE_ACTION),
          Collections.nCopies(8, Occasion.LONE_BACKLOG),
          Collections.nCopies(16, Occasion.LONE_ACTION),
          Collections.nCopies(3, Occasion.LONE_WRITES));

  public WalkTrials(Purpose purpose, Target target, Shard shard, UnprovenFaults unproven) {
    super(purpose, target, shard, unproven);
  }

  /** A single node needs a free number of nodes, and a system that starts alone. */
  @Override
  boolean isPossible(List<String> kinds) {
    return switch (purpose) {
      case MEMBERS -> kinds.contains(FaultKind.MEMBERSHIP.word());
      case ALONE ->
          target.isDeterministic()
              && !startsSlowly()
              && mayHave(1)
              && target.triesCrashes()
              && kinds.contains(FaultKind.KILL.word());
      default -> target.isDeterministic();
    };
  }

  @Override
  TrialSetup shape(RandomGenerator random) {
    TrialSetup usual = super.shape(random);
    return purpose == Purpose.ALONE
        ? new TrialSetup(1, LONE_CLIENTS, null, usual.variety(), null)
        : usual;
  }

  @Override
  Trial opening(Trial empty, Draw draw) {
    return switch (purpose) {
      case MEMBERS -> empty.plus(draw.of(Occasion.FIRST_ELECTION, Occasion.PLAIN_CHANGE));
      case ALONE -> empty.plus(stretch(0, 1, draw));
      default -> super.opening(empty, draw);
    };
  }

  @Override
  int leastStretches() {
    return purpose == Purpose.ALONE ? (hasActions(target.kinds()) ? 2 : 1) : super.leastStretches();
  }

  private static boolean hasActions(List<String> kinds) {
    return !ActionNames.among(kinds).isEmpty();
  }

  @Override
  Stretch stretch(long index, long number, Draw draw) {
    return switch (purpose) {
      case MEMBERS -> draw.of(Occasion.REMOVAL, Occasion.JOIN);
      case ALONE -> {
        boolean acts = hasActions(draw.walks().kinds());
        yield draw.walks().of(acts ? LONE.get((int) (number % 4)) : LONE.getLast(), draw.random());
      }
      case UNIFORM -> draw.walks().uniform(draw.random());
      default -> draw.walks().random(draw.random());
    };
  }
}
