package dev.assay.tools.ring;

import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The balance of randomly named ensembles over some paths, and what moves when another joins.
 *
 * @param worstShare the share furthest from even, relative to even: 1.05 is 5 % more
 * @param moved the paths that change owner, relative to the new ensemble's even share
 * @param strayed how many of those went to an old ensemble
 */
record Trial(double worstShare, double moved, int strayed) {
  private static final int NAME_LETTERS = 8;

  /** Measures N ensembles of weight 1, and the join of one more. */
  static Trial of(int ensembles, int virtualNodes, List<String> paths, RandomGenerator random) {
    List<Ensemble> all = new ArrayList<>();
    while (all.size() <= ensembles) {
      StringBuilder name = new StringBuilder();
      for (int index = 0; index < NAME_LETTERS; index++) {
        name.append((char) ('a' + random.nextInt(26)));
      }
      Ensemble drawn = new Ensemble(name.toString(), 1, List.of());
      if (!all.contains(drawn)) {
        all.add(drawn);
      }
    }
    View before = new View(1, virtualNodes, all.subList(0, ensembles));
    View after = before.joined(all.getLast());
    SortedMap<String, Integer> counts = new TreeMap<>();
    all.subList(0, ensembles).forEach(each -> counts.put(each.name(), 0));
    int moved = 0;
    int strayed = 0;
    for (String path : paths) {
      String owner = before.owner(path).name();
      String next = after.owner(path).name();
      counts.merge(owner, 1, Integer::sum);
      moved += next.equals(owner) ? 0 : 1;
      strayed += next.equals(owner) || next.equals(all.getLast().name()) ? 0 : 1;
    }
    double even = (double) paths.size() / ensembles;
    double worst = 1;
    for (int count : counts.values()) {
      worst = Math.abs(count / even - 1) > Math.abs(worst - 1) ? count / even : worst;
    }
    return new Trial(worst, moved * (ensembles + 1.0) / paths.size(), strayed);
  }
}
