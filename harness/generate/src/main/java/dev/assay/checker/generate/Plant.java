package dev.assay.checker.generate;

import java.util.List;
import java.util.function.Consumer;

/**
 * A class of violations that can be planted.
 *
 * @param anomaly what the check must report: the violated guarantee's class, or one in its details
 * @param says a short description of the violation
 */
record Plant(String name, String anomaly, String says, Consumer<Script> script) {
  /** A plant named after its anomaly. */
  static Plant of(String anomaly, String says, Consumer<Script> script) {
    return new Plant(anomaly, anomaly, says, script);
  }

  /** The plant of this name. Throws {@link IllegalArgumentException} if the subject has none. */
  static Plant named(String name, List<Plant> plants, Subject subject) {
    for (Plant plant : plants) {
      if (plant.name().equals(name)) {
        return plant;
      }
    }
    String known = String.join(", ", subject.plants().keySet());
    throw new IllegalArgumentException(
        "%s has no violation %s; expected one of: %s".formatted(subject.word(), name, known));
  }
}
