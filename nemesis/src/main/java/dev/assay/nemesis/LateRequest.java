package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.ANSWERS;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.LEADER_READ;
import static dev.assay.core.plan.Cue.PATIENT;
import static dev.assay.core.plan.Cue.WRITE_BURST;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.LEADER;

import dev.assay.checker.fault.FaultKind;
import dev.assay.core.plan.Role;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * A client's write is held until the client has retried it or given up, and its key was
 * overwritten. All clients use one key, so that the late write shows if it takes effect.
 */
final class LateRequest extends Moves {
  /** Most rounds need no election, and so cost little. */
  private static final int ROUNDS = 3;

  private final int nodes;

  LateRequest(StretchBuilder steps, int nodes, RandomGenerator random) {
    super(steps, random);
    this.nodes = nodes;
  }

  void write() {
    for (int round = 0; round < ROUNDS; round++) {
      hold();
    }
    // A stretch ends with its last step, so the reads above need one more.
    steps.heal(steps.takeOut(Way.PAUSE, List.of(Role.F1)));
  }

  private void hold() {
    List<Role> all =
        IntStream.range(0, nodes).mapToObj(at -> at == 0 ? LEADER : Role.follower(at)).toList();
    // Reads that are under way must not be caught instead.
    steps.await(
        keysPerLeader(0), A_LEADER, writes(1), IDLE_CLIENTS, percentOfElection(5), WRITE_BURST);
    List<Integer> held = steps.weaken(FaultKind.LATE_REQUEST, any(List.of(LEADER), all), Map.of());
    steps.await(IDLE_CLIENTS, PATIENT, ANSWERS);
    if (random.nextInt(3) == 0) {
      // A crash would end the connection.
      List<Integer> former = steps.remove(any(Way.CUT, Way.PAUSE), LEADER);
      steps.await(A_LEADER, writes(1));
      steps.heal(former);
    }
    steps.await(A_LEADER, WRITE_BURST, writes(any(2, 4 * nodes, 10 * nodes)), IDLE_CLIENTS);
    steps.await(percentOfElection(5), LEADER_READ);
    steps.heal(held);
    // No write is open, so ANSWERS only makes the nodes read the latest keys again.
    steps.await(percentOfElection(20), ANSWERS, ALL_READ);
  }
}
