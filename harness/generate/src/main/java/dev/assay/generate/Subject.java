package dev.assay.generate;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The subject of a generated history: a model or a workload. */
public sealed interface Subject permits GeneratedModel, GeneratedWorkload {
  /** The name, as {@code assay check} takes it. */
  default String word() {
    return toString().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The violations that can be planted. */
  List<Plant> all();

  /** A short description of each plant, by name. */
  default Map<String, String> plants() {
    Map<String, String> described = new LinkedHashMap<>();
    all().forEach(plant -> described.put(plant.name(), plant.description()));
    return described;
  }

  /**
   * The anomaly class that a check must report for a plant.
   *
   * @throws IllegalArgumentException if the plant is unknown; the message lists the known ones
   */
  default String anomaly(String plant) {
    return named(plant, all()).anomaly();
  }

  /** The plant of this name. Throws {@link IllegalArgumentException} if there is none. */
  default Plant named(String name, List<Plant> among) {
    for (Plant plant : among) {
      if (plant.name().equals(name)) {
        return plant;
      }
    }
    String known = String.join(", ", plants().keySet());
    throw new IllegalArgumentException(
        "the generator for %s has no violation named %s; expected one of: %s"
            .formatted(word(), name, known));
  }

  /** Whether {@link HistorySettings#values} applies. */
  default boolean repeats() {
    return false;
  }

  /** Whether {@link HistorySettings#keys} applies. */
  default boolean keyed() {
    return true;
  }
}
