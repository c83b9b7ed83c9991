package dev.assay.shrink;

import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Secrets;
import dev.assay.engine.Stopwatch;
import dev.assay.plugin.description.DescribedValues;
import dev.assay.plugin.description.Description;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which values of a run's settings and of its description's {@code environment} go into an
 * archive. A value is needed if the run changes when a stand-in of the same length replaces it.
 *
 * @param replaced the settings with which a replay does without the other values: a stand-in for
 *     one that it does not need, and a mask for a secret that it must ask for
 * @param packed the values that the archive has, by their keys
 */
record PackedValues(
    Optional<DescribedValues> described, Map<String, String> replaced, Map<String, String> packed) {
  /** After this time, the values that were not tried count as needed. */
  private static final long MOST_MILLIS = 30_000;

  /** Repeats the run with other settings. */
  interface Trial {
    boolean isUnchangedWith(Map<String, String> settings) throws IOException, InterruptedException;
  }

  static PackedValues of(RunSpec spec, Trial trial) throws IOException, InterruptedException {
    Map<String, String> packed = new TreeMap<>(spec.settings());
    Map<String, String> replaced = new TreeMap<>();
    if (spec.own().file().isEmpty()) {
      packed.values().removeIf(Secrets.MASK::equals);
      return new PackedValues(Optional.empty(), replaced, packed);
    }
    Description description = Description.read(Path.of(spec.own().file()));
    DescribedValues described = new DescribedValues(description);
    Map<String, String> values = described.free();
    values.putAll(Secrets.revealed(spec.settings()));
    described.choices().forEach(packed::putIfAbsent);
    values.forEach(packed::putIfAbsent);
    values.keySet().removeAll(described.choices().keySet());
    values.keySet().removeAll(described.shared());
    values.values().removeIf(String::isEmpty);
    List<String> keys = new ArrayList<>(values.keySet());
    // Secrets come first, and then the long values, which reveal most.
    keys.sort(
        Comparator.comparing((String key) -> !description.secrets().includes(key))
            .thenComparingInt(key -> -values.getOrDefault(key, "").length()));
    new Search(spec.settings(), values, trial, replaced, new Stopwatch()).replace(keys);
    for (String key : packed.keySet()) {
      if (description.secrets().includes(key) && !"".equals(packed.get(key))) {
        replaced.putIfAbsent(key, Secrets.MASK);
      }
    }
    packed.keySet().removeAll(replaced.keySet());
    packed.values().removeIf(String::isEmpty);
    return new PackedValues(Optional.of(described), replaced, packed);
  }

  /** Adds the stand-ins that change nothing to {@code unneeded}. */
  private record Search(
      Map<String, String> settings,
      Map<String, String> values,
      Trial trial,
      Map<String, String> unneeded,
      Stopwatch watch) {
    /** Tries all keys at once, and then each half. */
    void replace(List<String> keys) throws IOException, InterruptedException {
      if (keys.isEmpty() || watch.millis() > MOST_MILLIS) {
        return;
      }
      Map<String, String> standIns = new TreeMap<>(unneeded);
      keys.forEach(key ->
          standIns.put(
              key,
              "x".repeat(values.getOrDefault(key, "").getBytes(StandardCharsets.UTF_8).length)));
      Map<String, String> all = new TreeMap<>(settings);
      all.putAll(standIns);
      if (trial.isUnchangedWith(all)) {
        unneeded.putAll(standIns);
      } else if (keys.size() > 1) {
        replace(keys.subList(0, keys.size() / 2));
        replace(keys.subList(keys.size() / 2, keys.size()));
      }
    }
  }
}
