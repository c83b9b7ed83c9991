package dev.assay.ring.view;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** The virtual nodes of some ensembles, in the order of their points. */
final class Ring {
  /** XOR with this maps unsigned order to signed order. */
  private static final long SIGN = Long.MIN_VALUE;

  private static final double WHOLE = 0x1p64;

  private final long[] points;
  private final Ensemble[] owners;

  /** {@code virtualNodes} is the number per unit of weight. */
  Ring(int virtualNodes, List<Ensemble> ensembles) {
    // On a collision the first name wins, regardless of join order.
    BinaryOperator<Ensemble> firstByName =
        BinaryOperator.minBy(Comparator.comparing(Ensemble::name));
    TreeMap<Long, Ensemble> all = new TreeMap<>();
    for (Ensemble each : ensembles) {
      for (int index = 0; index < virtualNodes * each.weight(); index++) {
        all.merge(StableHash.of(each.name() + "#" + index) ^ SIGN, each, firstByName);
      }
    }
    points = all.keySet().stream().mapToLong(Long::longValue).toArray();
    owners = all.values().toArray(Ensemble[]::new);
  }

  Ensemble owner(String key) {
    return ownerAt(StableHash.of(key) ^ SIGN);
  }

  private Ensemble ownerAt(long point) {
    int found = Arrays.binarySearch(points, point);
    int next = found >= 0 ? found : -found - 1;
    return owners[next == points.length ? 0 : next];
  }

  /** The share of the ring for each pair of old and new owner, ordered by name. */
  static List<Movement> compared(Ring before, Ring after) {
    long[] ends = Arrays.copyOf(before.points, before.points.length + after.points.length);
    System.arraycopy(after.points, 0, ends, before.points.length, after.points.length);
    Arrays.sort(ends);
    TreeMap<String, TreeMap<String, Double>> shares = new TreeMap<>();
    long last = ends[ends.length - 1];
    for (long end : ends) {
      // The first arc wraps around from the last point.
      double length = part(end - last);
      shares
          .computeIfAbsent(before.ownerAt(end).name(), _ -> new TreeMap<>())
          .merge(after.ownerAt(end).name(), length, Double::sum);
      last = end;
    }
    List<Movement> all = new ArrayList<>();
    shares.forEach(
        (from, targets) -> targets.forEach((to, share) -> all.add(new Movement(from, to, share))));
    return all;
  }

  private static double part(long length) {
    return ((length >>> 1) * 2.0 + (length & 1)) / WHOLE;
  }
}
