package dev.assay.checker.verdict;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Counts the violations of one guarantee by anomaly, and keeps the first of each. */
public final class Findings {
  private final String guarantee;
  private final List<String> anomalies;
  private final Map<String, Finding> first = new HashMap<>();
  private final Map<String, Long> counts = new TreeMap<>();

  /** Starts empty; {@code anomalies} lists the possible anomalies, worst first. */
  public Findings(String guarantee, List<String> anomalies) {
    this.guarantee = guarantee;
    this.anomalies = List.copyOf(anomalies);
  }

  /** Counts a violation, and builds its finding if it is the first of its anomaly. */
  public void note(String anomaly, Supplier<Finding> finding) {
    if (!anomalies.contains(anomaly)) {
      throw new IllegalArgumentException(guarantee + " has no anomaly named " + anomaly);
    }
    counts.merge(anomaly, 1L, Long::sum);
    if (!first.containsKey(anomaly)) {
      first.put(anomaly, finding.get());
    }
  }

  public boolean none() {
    return counts.isEmpty();
  }

  /** The total number of violations. */
  public long count() {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  /** The invalid result: the first violation of the worst anomaly, with all counts as details. */
  public Guarantee invalid(Map<String, Object> details) {
    Map<String, Object> all = new TreeMap<>(details);
    all.putAll(counts);
    for (String anomaly : anomalies) {
      Finding worst = first.get(anomaly);
      if (worst != null) {
        String reason = reason(worst.sentence(), counts.getOrDefault(anomaly, 1L) - 1);
        return Guarantee.invalid(guarantee, anomaly, reason, worst.story(), worst.evidence())
            .withDetails(all)
            .knowing(worst.known());
      }
    }
    throw new IllegalStateException("no violation of " + guarantee + " to explain");
  }

  /** Invalid if there is a violation, else unknown if there is a doubt, else valid. */
  public Guarantee conclude(Map<String, Object> details, Optional<String> doubt, String valid) {
    if (!none()) {
      return invalid(details);
    }
    return doubt
        .map(why -> Guarantee.unknown(guarantee, why))
        .orElseGet(() -> Guarantee.valid(guarantee, valid, details));
  }

  private static String reason(String sentence, long more) {
    return Words.sentence(
        more == 0 ? sentence : "%s (and %d more like it)".formatted(sentence, more));
  }
}
