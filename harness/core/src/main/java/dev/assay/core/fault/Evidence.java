package dev.assay.core.fault;

import dev.assay.checker.history.Events;
import java.util.Collection;
import java.util.List;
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
  private static final String SKIPPED = "skipped";

  public Evidence {
    details = new TreeMap<>(details);
  }

  public static Evidence unproven(String why) {
    return new Evidence(false, why, Map.of());
  }

  /** The fault could not be applied. Nothing was changed, so it will not be healed. */
  public static Evidence skipped(String why) {
    return new Evidence(false, why, Map.of(SKIPPED, true));
  }

  /** Skipped, because the server has given the fault nothing to act on so far. */
  public static Evidence inapplicableNow(String why) {
    return skipped(why).with(Events.INAPPLICABLE, Events.INAPPLICABLE_NOW);
  }

  /** Skipped, because the way in which the server works rules the fault out. */
  public static Evidence inapplicable(String why) {
    return skipped(why).with(Events.INAPPLICABLE, Events.INAPPLICABLE_ALWAYS);
  }

  public boolean wasInapplicable() {
    return details.containsKey(Events.INAPPLICABLE);
  }

  public boolean wasSkipped() {
    return details.containsKey(SKIPPED);
  }

  /**
   * Joins the proofs and merges the details. Proven, skipped or inapplicable if there are parts and
   * all are.
   */
  public static Evidence all(Collection<Evidence> parts, String separator) {
    Map<String, Object> details = new TreeMap<>();
    parts.forEach(part -> details.putAll(part.details));
    if (!parts.stream().allMatch(Evidence::wasSkipped)) {
      details.remove(SKIPPED);
    }
    if (!parts.stream().allMatch(Evidence::wasInapplicable)) {
      details.remove(Events.INAPPLICABLE);
    }
    return new Evidence(
        !parts.isEmpty() && parts.stream().allMatch(Evidence::proven),
        String.join(separator, parts.stream().map(Evidence::proof).toList()),
        details);
  }

  /** Proven if both are. */
  public Evidence and(Evidence other) {
    return all(List.of(this, other), "; ");
  }

  /** A copy with one more detail. */
  public Evidence with(String name, Object value) {
    Map<String, Object> more = new TreeMap<>(details);
    more.put(name, value);
    return new Evidence(proven, proof, more);
  }
}
