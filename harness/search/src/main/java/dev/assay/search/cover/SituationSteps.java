package dev.assay.search.cover;

import dev.assay.checker.situation.Situation;
import dev.assay.checker.situation.Situation.Length;
import dev.assay.checker.situation.Situation.Place;
import dev.assay.checker.situation.Situation.Reach;
import dev.assay.checker.situation.Situation.Who;
import dev.assay.checker.situation.SituationTable;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.plan.Amid;
import dev.assay.core.plan.ClientRole;
import dev.assay.core.plan.Consequence;
import dev.assay.engine.FaultSchedule;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** Writes the steps that bring a situation about, and end when its consequence has been seen. */
record SituationSteps(Target target, RandomGenerator random) {
  /** Shorter than an election of any server that we know. */
  private static final long BRIEF_MILLIS = 40;

  /** The length of a fault that has no consequence to wait for. */
  private static final long USUAL_MILLIS = 1_000;

  /** The time in which a node without a disk must have copied the others' data. */
  private static final long REFILL_MILLIS = 3_000;

  /** Far beyond any lease, and so seen by whatever compares it with the wall clock. */
  private static final long JUMP_MILLIS = 3_600_000;

  Trial add(Trial before, Row row) {
    Situation situation = row.situation();
    if (situation.beneath().isEmpty()) {
      return single(before, row);
    }
    FaultKind lasting = FaultKind.named(situation.beneath());
    Map<String, Object> figures = figures(lasting, false);
    Trial beneath =
        lasting.hitsClient()
            ? before.begin(lasting, List.of(ClientRole.ALL.word()), figures).when(recovered())
            : before
                .begin(lasting, List.of(), figures)
                .when(recovered())
                .when(new Amid(Who.CLIENT, target.namesLeader() ? Place.LEADER : Place.ANY));
    return single(beneath, row).end();
  }

  private Trial single(Trial before, Row row) {
    Situation situation = row.situation();
    FaultKind kind = FaultKind.named(row.kind());
    boolean beyondLease = situation.isOfLease() && situation.length() == Length.LONG;
    Amid victim = new Amid(situation.who(), situation.place());
    Trial ended =
        before
            .begin(row.kind(), roles(row), figures(kind, beyondLease))
            .when(recovered())
            .when(victim)
            .work(leastMillis(situation, kind))
            .end();
    if (situation.length() == Length.LONG) {
      ended = ended.when(new Consequence.Outlasted(victim, patienceMillis()));
    }
    if (!kind.has(FaultKind.Trait.RESTARTS) || !QualifiedName.isUnqualified(row.kind())) {
      return ended;
    }
    // A restart that may have lost data is complete before the next fault comes.
    Trial serving = ended.untilServing(target.place().nodeNames());
    return target.keepsData() ? serving : serving.work(REFILL_MILLIS);
  }

  /** Empty for the node that the step's condition finds. */
  private List<String> roles(Row row) {
    String group = QualifiedName.parse(row.kind()).group();
    if (!group.isEmpty()) {
      return List.of(new QualifiedName(group, "n1").toString());
    }
    boolean blackout =
        row.situation().reach() == Reach.ALL && row.kind().equals(FaultKind.POWER_LOSS.word());
    return blackout ? target.place().nodeNames() : List.of();
  }

  private long leastMillis(Situation situation, FaultKind kind) {
    if (SituationTable.isInstant(kind)) {
      return BRIEF_MILLIS;
    }
    return switch (situation.length()) {
      case SHORT -> situation.isOfLease() ? lease() * 3 / 5 : BRIEF_MILLIS;
      case LONG -> situation.isOfLease() ? lease() : BRIEF_MILLIS;
      case ANY -> situation.reach() == Reach.ALL ? BRIEF_MILLIS : USUAL_MILLIS;
    };
  }

  /** A delay that is meant to outlast the lease does so for each reply or sync. */
  private Map<String, Object> figures(FaultKind kind, boolean beyondLease) {
    Map<String, Object> figures = new TreeMap<>(FaultSchedule.figures(kind, random));
    switch (kind) {
      case CLIENT_DELAY -> figures.put("delayMillis", beyondLease ? lease() * 5 / 4 : lease() / 4);
      case DISK_SLOW ->
          figures.compute("syncMillis", (_, drawn) -> beyondLease ? 2 * lease() : drawn);
      case CLOCK_JUMP, CLIENT_CLOCK_JUMP ->
          figures.put("offsetMillis", random.nextBoolean() ? JUMP_MILLIS : -JUMP_MILLIS);
      case POWER_LOSS -> figures.put(FaultAction.SUDDEN, true);
      default -> {}
    }
    return figures;
  }

  private long lease() {
    return target.lease().nanos() / 1_000_000;
  }

  private Consequence recovered() {
    return new Consequence.Recovered(patienceMillis());
  }

  /** Outlasts the checkers' deadlines, so that a missing consequence becomes a violation. */
  private long patienceMillis() {
    long notice = target.lease().noticeNanos() / 1_000_000;
    return target.scope().promises().recoveryMillis() + 5 * lease() + notice;
  }
}
