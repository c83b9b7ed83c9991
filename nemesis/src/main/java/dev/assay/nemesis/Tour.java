package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.SWEEP;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.writes;

import dev.assay.core.plan.Role;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lets each node lead in turn, and reads all keys there. In each round, a minority misses a write,
 * and then forms a quorum with only the last follower, which must therefore win the election.
 */
final class Tour {
  private Tour() {}

  static void write(StretchBuilder steps, int nodes) {
    int minority = Math.max(1, (nodes - 1) / 2);
    List<Role> lagging = followers(1, minority).toList();
    List<Role> leaving =
        Stream.concat(Stream.of(Role.LEADER), followers(minority + 1, minority - 1)).toList();
    steps.await(keysPerLeader(2), writes(1), IDLE_CLIENTS, SWEEP);
    List<Integer> out = List.of();
    for (int round = 1; round < nodes; round++) {
      if (!steps.canRemoveAny(Way.CUT)) {
        // Unlike a cut, a pause or a kill cannot be added to a node that is out already.
        steps.heal(out);
      }
      List<Integer> behind = steps.takeOut(Way.CUT, lagging);
      steps.heal(out);
      steps.await(A_LEADER, writes(1), A_LEADER, writes(1));
      out = steps.takeOut(Way.CUT, leaving);
      out = out.isEmpty() ? steps.takeOut(Way.CUT, List.of(Role.LEADER)) : out;
      steps.heal(behind);
      steps.await(A_LEADER, writes(1), SWEEP);
    }
  }

  private static Stream<Role> followers(int first, int count) {
    return IntStream.range(first, first + count).mapToObj(Role::follower);
  }
}
