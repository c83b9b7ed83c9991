package dev.assay.core.fault;

import java.util.Map;
import java.util.TreeMap;

/**
 * The result of probing a fault.
 *
 * @param proven whether the fault was seen in effect (or, after healing, gone)
 * @param proof one sentence stating what was probed and what was observed
 * @param details machine-readable measurements
 */
public record Evidence(boolean proven, String proof, Map<String, Object> details) {
  public Evidence {
    details = new TreeMap<>(details);
  }
}
