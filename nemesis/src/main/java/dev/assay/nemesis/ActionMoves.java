package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ACTED;
import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.EVENT;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.USUAL_MIX;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.watch;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.ACTOR;
import static dev.assay.core.plan.Role.F1;
import static dev.assay.core.plan.Role.F2;
import static dev.assay.core.plan.Role.LEADER;
import static dev.assay.core.plan.Role.PEER;

import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.random.RandomGenerator;

/** The moves of stretches that have maintenance actions in them. The run must allow an action. */
final class ActionMoves extends Moves {
  ActionMoves(StretchBuilder steps, RandomGenerator random) {
    super(steps, random);
  }

  /** Begins an action on any node, and returns that node. */
  Role begin() {
    steps.await(A_LEADER, writes(any(1, 2, 4, 8)));
    clients();
    Role role = any(LEADER, F1, F2);
    steps.act(role);
    return role;
  }

  /**
   * Begins an action or two at the latest event. The node may crash inside them or afterwards.
   * Returns the faults that are still to be healed.
   */
  List<Integer> atEvent() {
    Role role = any(ACTOR, ACTOR, PEER);
    steps.act(role);
    if (random.nextInt(3) == 0) {
      steps.await(any(List.of(), List.of(percentOfElection(1)), List.of(percentOfElection(3))));
      steps.act(any(role, ACTOR, PEER));
    }
    if (random.nextInt(4) == 0) {
      steps.await(watch(1 + random.nextInt(Walk.EVENTS)), ACTED, EVENT);
      return crash(ACTOR);
    }
    steps.await(ACTED);
    if (random.nextBoolean()) {
      return List.of();
    }
    steps.await(any(List.of(), List.of(percentOfElection(30)), List.of(writes(2), ALL_READ)));
    return crash(role);
  }

  /** A chain that needs no events: actions meet a node that is out, returns, or goes down. */
  void chain() {
    for (int round = any(2, 3); round > 0; round--) {
      Role role = any(LEADER, F1, F2);
      steps.await(A_LEADER, writes(any(2, 4, 8)));
      clients();
      steps.act(role);
      steps.await(
          any(
              List.of(Cue.messages(1 + random.nextInt(4))),
              List.of(percentOfElection(any(1, 3, 10))),
              List.of(ACTED)));
      List<Integer> out = steps.takeOut(any(way(), Way.CUT, Way.PAUSE), List.of(role));
      steps.await(A_LEADER, writes(3));
      steps.act(any(LEADER, Role.VOTER));
      steps.await(any(List.of(ACTED), List.of(ACTED, writes(2)), List.of()));
      steps.heal(out);
      steps.await(Cue.messages(1 + random.nextInt(6)));
      // A former leader is the first follower now.
      steps.act(role.equals(LEADER) ? F1 : role);
      steps.await(ACTED, A_LEADER, writes(1), ALL_READ);
    }
  }

  /** Idle clients leave the latest write the last one, and all events to the action. */
  private void clients() {
    steps.await(
        any(
            List.of(IDLE_CLIENTS),
            List.of(IDLE_CLIENTS, percentOfElection(5)),
            List.of(USUAL_MIX),
            List.of(Cue.WRITE_BURST, writes(2))));
  }

  private List<Integer> crash(Role role) {
    return steps.remove(way(), role);
  }

  private Way way() {
    return steps.crash(random.nextBoolean());
  }
}
