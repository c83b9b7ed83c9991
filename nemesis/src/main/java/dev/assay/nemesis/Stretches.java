package dev.assay.nemesis;

import dev.assay.core.plan.Stretch;
import dev.assay.core.run.Seed;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Draws a run's stretches from its seed. The first measures an election. The others take the {@link
 * FaultChains} in a shuffled order, the common ones first, so that each is tried before any is
 * repeated.
 */
public record Stretches(List<String> kinds, int voters, List<String> nonVoters, Seed seed)
    implements Stretch.Source {
  /** For a cluster in which all nodes vote. */
  public Stretches(List<String> kinds, int voters, Seed seed) {
    this(kinds, voters, List.of(), seed);
  }

  /** Those of the allowed kinds that the chains use; none if no kind takes a node out. */
  public static List<String> usable(List<String> allowed) {
    List<FaultKind> used = new ArrayList<>();
    Stream.of(StretchBuilder.Way.values()).forEach(way -> used.addAll(way.kinds));
    if (Collections.disjoint(allowed, FaultKind.words(used))) {
      return List.of();
    }
    used.addAll(
        List.of(
            FaultKind.PARTITION_ONEWAY,
            FaultKind.PARTITION_BRIDGE,
            FaultKind.KILL_ALL,
            FaultKind.MEMBERSHIP,
            FaultKind.DISK_WIPE,
            FaultKind.DISK_ROLLBACK,
            FaultKind.CLOCK_JUMP,
            FaultKind.CLOCK_RATE,
            FaultKind.DATAGRAMS));
    return allowed.stream()
        .filter(kind -> FaultKind.words(used).contains(kind) || ActionNames.isAction(kind))
        .toList();
  }

  /** This many successive stretches, after the first, have each chain once. */
  public int round() {
    RandomGenerator random = seed.random();
    var chains = new FaultChains(new StretchBuilder(1, kinds, random), walks(), false, random);
    return chains.common().size() + 2 + chains.rare().size();
  }

  private Walks walks() {
    var server = new Walks.Server(voters, false, true, Walks.Snapshots.UNKNOWN, nonVoters);
    return new Walks(kinds, server, false);
  }

  @Override
  public Stretch draw(long number, boolean slowRestarts) {
    RandomGenerator random = seed.fork("stretch").fork(number).random();
    StretchBuilder steps = new StretchBuilder(number, kinds, random);
    FaultChains chains = new FaultChains(steps, walks(), slowRestarts, random);
    if (number == 1) {
      chains.deposedLeader();
    } else {
      steps.actNowAndThen();
      List<Runnable> all = chains.common();
      int common = all.size();
      all.add(() -> chains.longAbsence(number == common + 2));
      all.add(chains::randomRounds);
      all.addAll(chains.rare());
      Random order = Random.from(seed.fork("chains").fork((number - 2) / all.size()).random());
      Collections.shuffle(all.subList(0, common), order);
      Collections.shuffle(all.subList(common + 2, all.size()), order);
      all.get((int) ((number - 2) % all.size())).run();
    }
    if (steps.isEmpty()) {
      // The chain needs faults that the run lacks, such as a kill of other nodes than the leader.
      steps = new StretchBuilder(number, kinds, random);
      new FaultChains(steps, walks(), slowRestarts, random).randomRounds();
    }
    return steps.build();
  }
}
