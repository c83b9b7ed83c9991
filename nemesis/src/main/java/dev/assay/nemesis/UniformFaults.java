package dev.assay.nemesis;

import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The benchmark's baseline, which knows neither roles nor events. As in TigerBeetle's simulator, a
 * stretch draws its own rates, and at each tick a fault of any kind may begin or end.
 */
final class UniformFaults {
  private static final int TICKS = 50;

  private UniformFaults() {}

  static void write(StretchBuilder steps, Walks walks, RandomGenerator random) {
    int begins = random.nextInt(10, 50);
    int ends = random.nextInt(10, 50);
    List<List<Integer>> active = new ArrayList<>();
    steps.await(Cue.keysPerLeader(3), Cue.USUAL_MIX);
    for (int tick = 0; tick < TICKS; tick++) {
      steps.await(Cue.percentOfElection(1 + random.nextInt(40)));
      active.stream().filter(_ -> random.nextInt(100) < ends).forEach(steps::heal);
      if (random.nextInt(100) < begins) {
        Role node = new Role("n" + (1 + random.nextInt(walks.server().nodes())));
        String word = walks.kinds().get(random.nextInt(walks.kinds().size()));
        FaultKind kind = FaultKind.named(word);
        if (ActionNames.isAction(word)) {
          steps.act(word, node);
        } else {
          active.add(steps.weaken(kind, List.of(kind.hitsLeader() ? Role.LEADER : node), Map.of()));
        }
      }
    }
  }
}
