package dev.assay.core.fault;

import java.util.Collection;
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

  public static Evidence unproven(String why) {
    return new Evidence(false, why, Map.of());
  }

  /** Joins the proofs and merges the details. Proven if there are parts and all are proven. */
  public static Evidence all(Collection<Evidence> parts, String separator) {
    Map<String, Object> details = new TreeMap<>();
    parts.forEach(part -> details.putAll(part.details));
    return new Evidence(
        !parts.isEmpty() && parts.stream().allMatch(Evidence::proven),
        String.join(separator, parts.stream().map(Evidence::proof).toList()),
        details);
  }

  /** A copy with one more detail. */
  public Evidence with(String name, Object value) {
    Map<String, Object> more = new TreeMap<>(details);
    more.put(name, value);
    return new Evidence(proven, proof, more);
  }
}
