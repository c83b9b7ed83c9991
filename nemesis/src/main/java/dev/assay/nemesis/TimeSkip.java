package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.writes;

import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Writes a stretch in which minutes pass while all voters are paused. That costs almost nothing on
 * virtual time, since they send no heartbeats. Afterwards every timer is due and everything has
 * expired, and a node is taken out before a write has refreshed any of it.
 */
final class TimeSkip extends Moves {
  private final int voters;

  TimeSkip(StretchBuilder steps, int voters, RandomGenerator random) {
    super(steps, random);
    this.voters = voters;
  }

  void write() {
    if (!steps.canRemoveAny(Way.PAUSE)) {
      return;
    }
    steps.await(keysPerLeader(any(0, 2)), A_LEADER, writes(any(1, 2, 4)), IDLE_CLIENTS);
    steps.await(percentOfElection(20));
    List<Role> all =
        IntStream.range(0, voters)
            .mapToObj(at -> at == 0 ? Role.LEADER : Role.follower(at))
            .toList();
    List<Integer> paused = steps.remove(Way.PAUSE, all);
    steps.await(Cue.quiet(any(90, 400, 1_000)));
    steps.heal(paused);
    steps.await(percentOfElection(any(20, 200)), A_LEADER);
    List<Integer> out =
        steps.takeOut(
            any(Way.CUT, Way.CUT, Way.KILL), List.of(any(Role.LEADER, Role.LEADER, Role.F1)));
    steps.await(A_LEADER, writes(2), ALL_READ, percentOfElection(20));
    steps.heal(out);
  }
}
