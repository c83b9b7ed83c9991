package dev.assay.checker.kafka;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Judging;
import java.util.List;

/** Guarantee {@code ordered-log}, in n log n time for n sent and polled messages. */
public final class KafkaChecker implements Checker {
  static final String NAME = "ordered-log";
  private static final long PASSES = 5;

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Judging.of(NAME, () -> decide(Operations.ofClients(history), limits));
  }

  private static Guarantee decide(List<OperationRecord> operations, Limits limits) {
    LogHistory history = new LogHistory(Meter.start(limits, PASSES * operations.size(), "steps"));
    LogFindings findings = new LogFindings();
    Judging.within(
            () -> {
              history.read(operations);
              new MessageRules(history, findings).check();
              new OrderRules("poll", history, findings).check();
              new OrderRules("send", history, findings).check();
              new ReadCycles(history, findings).check();
            })
        .ifPresent(findings::undecided);
    return findings.conclude(history.messages.stream().filter(each -> each.delivered).count());
  }
}
