package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ACTED;
import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.EVENT;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.USUAL_MIX;
import static dev.assay.core.plan.Cue.WRITE_BURST;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.watch;
import static dev.assay.core.plan.Cue.writes;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.HeldCalls;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Writes a stretch for a cluster of one node, which crashes amid writes or inside actions, or runs
 * actions under load. Such a node commits without a message, often on a path of its own, and no
 * peer repairs what it loses. Its actions and writes cost a fraction of a cluster's. It needs
 * virtual time.
 */
final class LoneNode extends Moves {
  private static final Role NODE = new Role("n1");
  private static final int CRASHES = 3;
  private static final int ACTIONS = 16;
  private static final int BURSTS = 8;
  private static final int BURST_WRITES = 40;

  LoneNode(StretchBuilder steps, RandomGenerator random) {
    super(steps, random);
  }

  /** The moves take turns by the stretch's number, since a search has few of these trials. */
  void write(long number) {
    switch (steps.canAct() ? Math.floorMod(number, 4) : 3) {
      case 3 -> amidWrites();
      case 1 -> underLoad();
      default -> inActions();
    }
  }

  /**
   * Each action meets the backlog of a burst of writes. No crash follows, because it would empty
   * the queues and end the connections in which the damage lies.
   */
  private void underLoad() {
    String repeated = steps.someAction();
    for (int round = 0; round < BURSTS; round++) {
      steps.await(A_LEADER, WRITE_BURST, writes(BURST_WRITES));
      steps.act(random.nextBoolean() ? repeated : steps.someAction(), NODE);
      steps.await(USUAL_MIX, ACTED, percentOfElection(any(40, 200)));
    }
  }

  /**
   * An action costs much less than a restart, so the node crashes only if it is still at work after
   * the drawn number of disk calls.
   */
  private void inActions() {
    int maxWrites = any(2, 4, 8, 40);
    String repeated = steps.someAction();
    steps.await(A_LEADER);
    for (int round = 0; round < ACTIONS; round++) {
      steps.await(IDLE_CLIENTS, writes(1 + random.nextInt(maxWrites)));
      steps.await(random.nextInt(5) > 0 ? percentOfElection(2) : USUAL_MIX);
      // An action that is repeated has little to do, so a crash reaches its last steps too.
      steps.act(random.nextBoolean() ? repeated : steps.someAction(), NODE);
      Cue call = Cue.watchDisks(1 + random.nextInt(any(Walk.EVENTS, 2 * Walk.EVENTS)));
      steps.await(call, ACTED, percentOfElection(40), Cue.ONLY_AT_EVENT);
      crash();
      steps.await(A_LEADER, percentOfElection(any(5, 60)));
    }
  }

  private void amidWrites() {
    for (int round = 0; round < CRASHES; round++) {
      steps.await(keysPerLeader(3), A_LEADER, WRITE_BURST, writes(1 + random.nextInt(12)));
      List<Integer> held = List.of();
      if (steps.can(FaultKind.HOLD_THREAD) && random.nextBoolean()) {
        // The other threads run ahead of the disk.
        HeldCalls calls = any(HeldCalls.SYNC, HeldCalls.SYNC, HeldCalls.FILE);
        held = steps.weaken(FaultKind.HOLD_THREAD, List.of(NODE), calls.draw(random));
        steps.await(Cue.unansweredWrites(2));
      } else {
        steps.await(watch(1 + random.nextInt(Walk.EVENTS)), writes(Walk.EVENTS), EVENT);
      }
      crash();
      steps.heal(held);
      steps.await(IDLE_CLIENTS, A_LEADER, ALL_READ, writes(1));
    }
  }

  private void crash() {
    steps.heal(steps.remove(steps.crash(random.nextBoolean()), NODE));
  }
}
