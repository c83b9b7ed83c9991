package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.LEADER_READ;
import static dev.assay.core.plan.Cue.ONLY_READS;
import static dev.assay.core.plan.Cue.USUAL_MIX;
import static dev.assay.core.plan.Cue.messages;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.F1;
import static dev.assay.core.plan.Role.F2;
import static dev.assay.core.plan.Role.LEADER;
import static dev.assay.core.plan.Role.VOTER;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.Parameters;
import dev.assay.core.plan.Role;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A member of a bare quorum loses the writes that it has acknowledged, and then meets the node that
 * has missed them. A correct server waits for the third node.
 */
final class LostDisk extends Moves {
  LostDisk(StretchBuilder steps, RandomGenerator random) {
    super(steps, random);
  }

  /** The allowed kinds that lose synced data. */
  static List<FaultKind> kinds(StretchBuilder steps) {
    return Stream.of(FaultKind.DISK_WIPE, FaultKind.DISK_ROLLBACK).filter(steps::can).toList();
  }

  void write() {
    // The node of an earlier loss must be seen to catch up.
    steps.await(A_LEADER, percentOfElection(300), writes(2), percentOfElection(50));
    List<Integer> absent = steps.dropAll(any(F1, F2));
    FaultKind kind = any(kinds(steps));
    boolean older = kind == FaultKind.DISK_ROLLBACK;
    steps.await(writes(any(2, 6, 30)), older ? USUAL_MIX : IDLE_CLIENTS);
    Role victim = any(VOTER, VOTER, LEADER);
    List<Integer> down =
        steps.inject(
            kind,
            List.of(victim),
            older ? Map.of(Parameters.AGE_MILLIS, any(100L, 500L)) : Map.of());
    steps.await(ONLY_READS);
    if (random.nextInt(3) == 0) {
      // The node restarts once more while it catches up.
      steps.heal(down);
      steps.await(messages(1 + random.nextInt(Walk.EVENTS)));
      down = steps.remove(steps.crash(false), victim);
    }
    // Once the victim is down, the voter is the remaining node.
    List<Integer> witness = steps.takeOut(Way.CUT, List.of(victim.equals(LEADER) ? VOTER : LEADER));
    steps.heal(down);
    steps.heal(absent);
    steps.await(percentOfElection(150), A_LEADER, LEADER_READ, writes(1));
    steps.heal(witness);
  }
}
