package dev.assay.lab.explore.protocol;

import dev.assay.checker.fault.ActionNames;
import dev.assay.checker.fault.FaultKind;
import dev.assay.core.plan.Stretch;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.trial.Outcome;
import dev.assay.lab.explore.trial.Purpose;
import dev.assay.lab.explore.trial.Target;
import dev.assay.lab.explore.trial.Trial;
import dev.assay.lab.explore.trial.TrialSetup;
import dev.assay.lab.explore.trial.UnprovenFaults;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Proposes trials on a cluster of one node, unless the user has chosen the number of nodes. A
 * system that does not start alone gets one such trial.
 */
public final class LoneNodeTrials extends StretchTrials {
  private static final int CLIENTS = 4;

  private boolean starts = true;

  public LoneNodeTrials(Target target, Shard shard, UnprovenFaults unproven) {
    super(Purpose.ALONE, target, shard, unproven);
  }

  @Override
  boolean isPossible() {
    boolean cheap = target.isDeterministic() && !startsSlowly();
    return starts && cheap && target.scope().moreNodes() && target.triesCrashes();
  }

  /** The only node cannot lose its disk. */
  @Override
  List<String> kinds(Target allowed) {
    return super.kinds(allowed).stream()
        .filter(kind -> !kind.equals(FaultKind.DISK_WIPE.word()))
        .toList();
  }

  @Override
  boolean canUse(List<String> kinds) {
    return kinds.contains(FaultKind.KILL.word());
  }

  @Override
  TrialSetup shape(RandomGenerator random) {
    return new TrialSetup(1, CLIENTS, null, super.shape(random).variety(), null);
  }

  @Override
  Trial opening(Trial empty, Draw draw) {
    return empty.plus(stretch(0, 1, draw));
  }

  /** Without actions, a single node has only one kind of stretch instead of three. */
  public boolean hasActions() {
    return !ActionNames.among(target.walkKinds()).isEmpty();
  }

  @Override
  int leastStretches() {
    return hasActions() ? 2 : 1;
  }

  @Override
  Stretch stretch(long index, long number, Draw draw) {
    return draw.walks().alone(number, draw.random());
  }

  @Override
  public void ended(Outcome outcome) {
    super.ended(outcome);
    starts &= outcome.job().purpose() != Purpose.ALONE || outcome.status() != Status.ERROR;
  }
}
