package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.LEADER_READ;
import static dev.assay.core.plan.Cue.ONLY_READS;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.unansweredWrites;
import static dev.assay.core.plan.Cue.writes;

import dev.assay.checker.fault.FaultKind;
import dev.assay.core.plan.Role;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Cuts the leader off together with the nodes that do not vote. If it counts them in its quorum, it
 * acknowledges writes that its successor lacks, or goes on answering reads.
 */
final class NonVoterMoves {
  private NonVoterMoves() {}

  /** Only this kind keeps the nodes on the smaller side connected. */
  static boolean arePossible(StretchBuilder steps, List<String> nonVoters) {
    return !nonVoters.isEmpty() && steps.can(FaultKind.PARTITION);
  }

  static void write(StretchBuilder steps, List<String> nonVoters, RandomGenerator random) {
    List<Role> side =
        Stream.concat(Stream.of(Role.LEADER), nonVoters.stream().map(Role::new)).toList();
    steps.await(keysPerLeader(3), writes(2));
    List<Integer> cut = steps.inject(FaultKind.PARTITION, side, Map.of());
    if (random.nextInt(3) > 0) {
      steps.await(unansweredWrites(3), percentOfElection(10));
    }
    steps.await(ONLY_READS, A_LEADER, LEADER_READ, writes(1), writes(1), percentOfElection(20));
    steps.heal(cut);
    steps.await(A_LEADER, ALL_READ, writes(1));
  }
}
