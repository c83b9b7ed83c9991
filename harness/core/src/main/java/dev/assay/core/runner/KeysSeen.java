package dev.assay.core.runner;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The keys of invoked operations, in order of first use. */
final class KeysSeen {
  /** Bounds memory: a run that lasts for days keeps using new keys. */
  private static final int MOST = 100_000;

  private final Set<String> keys = new LinkedHashSet<>();

  void note(@Nullable String key) {
    if (key != null && keys.size() < MOST) {
      keys.add(key);
    }
  }

  /** Up to {@code most} keys, spread evenly over the run. */
  List<String> sample(int most) {
    List<String> all = List.copyOf(keys);
    if (all.size() <= most) {
      return all;
    }
    return LongStream.range(0, most).mapToObj(i -> all.get((int) (i * all.size() / most))).toList();
  }
}
