package dev.assay.engine.backend;

import dev.assay.checker.assertion.Assertion;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.run.HistorySink;
import dev.assay.core.system.Abilities;
import dev.assay.engine.TestDefinition;
import java.util.LinkedHashMap;
import java.util.Map;

/** Notes which faults a node's failed assertion merely reports. */
final class AssertionNotes implements HistorySink {
  private final TestDefinition test;
  private final HistorySink sink;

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
    Map<Object, Object> fields = new LinkedHashMap<>(Events.fields(event));
    test.system()
        .server()
        .ability(Abilities.FaultReports.class)
        .map(known -> known.kindsReportedBy(assertion.message()))
        .filter(kinds -> !kinds.isEmpty())
        .ifPresent(kinds -> fields.put(Assertion.REPORTS, kinds));
    return fields;
  }
}
