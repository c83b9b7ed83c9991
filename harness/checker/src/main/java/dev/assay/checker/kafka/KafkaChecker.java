package dev.assay.checker.kafka;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.LimitReached;
import dev.assay.checker.verdict.Tally;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Guarantee {@code ordered-log}, in n log n time for n sent and polled messages. */
public final class KafkaChecker implements Checker {
  static final String NAME = "ordered-log";
  private static final long PASSES = 5;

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
          "G1c-realtime",
          "G0");

  private final boolean isolatedWrites;

  /**
   * Allows write cycles, as Kafka does, unless the history is a run that claims a consistency
   * model.
   */
  public KafkaChecker() {
    this(false);
  }

  /** With {@code isolatedWrites}, a write cycle (G0) is always a violation. */
  public KafkaChecker(boolean isolatedWrites) {
    this.isolatedWrites = isolatedWrites;
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> decide(history, limits));
  }

  private Guarantee decide(List<Entry> entries, Limits limits) {
    List<OperationRecord> operations = Operations.ofClients(entries);
    Map<?, ?> run = Events.run(entries);
    boolean isolated = isolatedWrites || run.containsKey(Events.CONSISTENCY);
    long passes = PASSES + (isolated ? 1 : 0);
    LogHistory history = new LogHistory(Meter.start(limits, passes * operations.size(), "steps"));
    Tally tally = new Tally(NAME, ERRORS.toArray(String[]::new));
    Map<String, Long> allowed = new TreeMap<>();
    try {
      history.read(operations);
      FinalPolls ends = new FinalPolls(entries, history);
      ends.check(Events.texts(run, "nodes"), tally);
      new MessageRules(history, ends, tally).check();
      new SeekRules(history, tally).check();
      new OrderRules("poll", history, tally, allowed).check();
      new OrderRules("send", history, tally, allowed).check();
      new ReadCycles(history, tally).check();
      if (isolated) {
        new WriteCycles(history, tally).check();
      }
    } catch (LimitReached e) {
      tally.doubtIf(true, e.undecided());
    }
    return conclude(history, tally, allowed);
  }

  private static Guarantee conclude(LogHistory history, Tally tally, Map<String, Long> allowed) {
    long polled = history.messages.stream().filter(each -> each.delivered).count();
    tally.doubtIf(
        polled == 0, "No successful poll returned a message, so no violation could be detected.");
    String valid =
        "Every acknowledged message was polled (%d messages polled), with no anomaly%s."
            .formatted(polled, allowed.isEmpty() ? "" : " except the allowed " + allowed.keySet());
    Guarantee result = tally.conclude(Map.of("polled", polled, "allowed", allowed), valid);
    List<String> found =
        ERRORS.stream()
            .filter(result.details()::containsKey)
            .map(anomaly -> "%s (%s)".formatted(anomaly, result.details().get(anomaly)))
            .toList();
    return result.followedBy(
        found.isEmpty() ? List.of() : List.of("Anomalies: " + String.join(", ", found) + "."));
  }
}
