package dev.assay.checker.eventual;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Findings;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Judging;
import dev.assay.checker.verdict.Story;
import dev.assay.checker.verdict.Words;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** What one check has found over all keys: violations, counts, and the first reason for doubt. */
final class Tally {
  private final String guarantee;
  private final Findings findings;
  private final Map<String, Long> counts = new TreeMap<>();
  private Optional<String> doubt = Optional.empty();

  /**
   * An empty tally.
   *
   * @param anomalies the classes of violations, the worst first
   * @param counters the details that are reported even if they are 0, separated by spaces
   */
  Tally(String guarantee, List<String> anomalies, String counters) {
    this.guarantee = guarantee;
    this.findings = new Findings(guarantee, anomalies);
    List.of(counters.split(" ")).forEach(counter -> counts.put(counter, 0L));
  }

  /**
   * Checks the operations of each key. Violations found before a limit is reached still count.
   *
   * @param valid called after all keys for the reason of a valid verdict; it may still add a doubt
   */
  List<Guarantee> check(
      List<Entry> history,
      BiConsumer<String, List<OperationRecord>> checkKey,
      Supplier<String> valid) {
    return Judging.of(
        guarantee,
        () -> {
          var keys = Operations.byKey(Operations.ofClients(history));
          doubtIf(keys.isEmpty(), "The history has no operations.");
          Optional<String> limit =
              Judging.within(() -> keys.forEach((key, own) -> checkKey.accept(Words.of(key), own)));
          String sentence = valid.get();
          return findings.conclude(new TreeMap<>(counts), limit.or(() -> doubt), sentence);
        });
  }

  void violation(String anomaly, Supplier<Story> story) {
    findings.note(anomaly, () -> story.get().finding());
  }

  void add(String counter, long amount) {
    counts.merge(counter, amount, Long::sum);
  }

  void max(String counter, long value) {
    counts.merge(counter, value, Math::max);
  }

  long count(String counter) {
    return counts.getOrDefault(counter, 0L);
  }

  /** Those of the counters that are not 0, as in {@code " (3 stale, 1 never-read)"}. */
  String remarks(String... counters) {
    StringJoiner text = new StringJoiner(", ", " (", ")").setEmptyValue("");
    for (String counter : counters) {
      if (count(counter) > 0) {
        text.add(String.format(Locale.ROOT, "%,d %s", count(counter), counter));
      }
    }
    return text.toString();
  }

  void doubtIf(boolean so, String why) {
    doubt = doubt.or(() -> Judging.doubt(so, why));
  }
}
