package dev.assay.checker.kafka;

import dev.assay.checker.verdict.Findings;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Story;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Counts the anomalies of one check as errors, as allowed, or as undecided. */
final class LogFindings {
  /** Jepsen's names, in the order in which they are reported. */
  private static final List<String> ERRORS =
      List.of(
          "inconsistent-offsets",
          "duplicate",
          "phantom",
          "G1a",
          "lost-write",
          "precommitted-read",
          "int-nonmonotonic-poll",
          "int-poll-skip",
          "int-nonmonotonic-send",
          "nonmonotonic-poll",
          "poll-skip",
          "nonmonotonic-send",
          "unseen",
          "G1c",
          "G1c-realtime");

  private final Findings errors = new Findings(KafkaChecker.NAME, ERRORS);
  private final Map<String, Long> allowed = new TreeMap<>();
  private Optional<String> doubt = Optional.empty();

  void error(String anomaly, Supplier<Story> counterexample) {
    errors.note(anomaly, () -> counterexample.get().finding());
  }

  void allowed(String anomaly) {
    allowed.merge(anomaly, 1L, Long::sum);
  }

  /** Makes the verdict unknown unless there is an error. The first reason is reported. */
  void undecided(String reason) {
    doubt = doubt.or(() -> Optional.of(reason));
  }

  Guarantee conclude(long polled) {
    if (polled == 0) {
      undecided("No successful poll returned a message, so no violation could be detected.");
    }
    String valid =
        "Every acknowledged message was polled (%d polled), with no anomaly%s."
            .formatted(polled, allowed.isEmpty() ? "" : " but the allowed " + allowed.keySet());
    Guarantee result = errors.conclude(Map.of("polled", polled, "allowed", allowed), doubt, valid);
    List<String> found =
        ERRORS.stream()
            .filter(result.details()::containsKey)
            .map(anomaly -> "%s (%s)".formatted(anomaly, result.details().get(anomaly)))
            .toList();
    return result.followedBy(
        found.isEmpty() ? List.of() : List.of("Anomalies: " + String.join(", ", found) + "."));
  }
}
