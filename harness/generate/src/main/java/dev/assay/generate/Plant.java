package dev.assay.generate;

import java.util.function.Consumer;

/**
 * A class of violations that can be planted.
 *
 * @param anomaly what the check must report: the violated guarantee's class, or one in its details
 * @param description a short description of the violation
 */
record Plant(String name, String anomaly, String description, Consumer<Script> script) {
  /** A plant named after its anomaly. */
  static Plant of(String anomaly, String description, Consumer<Script> script) {
    return new Plant(anomaly, anomaly, description, script);
  }
}
