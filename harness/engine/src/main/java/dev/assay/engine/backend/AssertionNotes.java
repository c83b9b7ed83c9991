package dev.assay.engine.backend;

import dev.assay.checker.assertion.Assertion;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.run.HistorySink;
import dev.assay.core.system.Abilities;
import dev.assay.engine.TestDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Masks the secrets in the nodes' assertions, and notes which faults a failure merely reports. */
final class AssertionNotes implements HistorySink {
  private final TestDefinition test;
  private final HistorySink sink;
  private @Nullable UnaryOperator<String> secrets;

  AssertionNotes(TestDefinition test, HistorySink sink) {
    this.test = test;
    this.sink = sink;
  }

  @Override
  public void append(Entry entry) {
    Assertion assertion = entry.type() == EntryType.EVENT ? Assertion.of(entry).orElse(null) : null;
    sink.append(assertion == null ? entry : entry.withValue(noted(entry, assertion)));
  }

  private Map<Object, Object> noted(Entry event, Assertion assertion) {
    UnaryOperator<String> mask = secrets == null ? test.secretsMask() : secrets;
    secrets = mask;
    Map<Object, Object> fields = new LinkedHashMap<>(Events.fields(event));
    for (String name : List.of("message", "details")) {
      fields.computeIfPresent(name, (_, text) -> mask.apply(text.toString()));
    }
    test.system()
        .server()
        .ability(Abilities.FaultReports.class)
        .map(known -> known.kindsReportedBy(assertion.message()))
        .filter(kinds -> !kinds.isEmpty())
        .ifPresent(kinds -> fields.put(Assertion.REPORTS, kinds));
    return fields;
  }
}
