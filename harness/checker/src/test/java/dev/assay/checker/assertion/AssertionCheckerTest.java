package dev.assay.checker.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AssertionCheckerTest {
  private final List<Entry> history = new ArrayList<>();

  private void add(EntryType type, Actor actor, String f, Object value) {
    history.add(
        Entry.line(history.size(), type, actor, f, value).withTime(history.size() * 1_000_000L));
  }

  private void event(String node, String f, Object value) {
    add(EntryType.EVENT, new Actor.Node(node), f, value);
  }

  private void evaluated(String node, Assertion.Type type, String message, boolean condition) {
    event(
        node,
        Assertion.EVENT,
        new Assertion(type, message, true, condition, "a.go:7", "{\"term\":3}").fields());
  }

  private void ioError(String node) {
    Map<String, Object> fields =
        new Assertion(Assertion.Type.UNREACHABLE, "io", true, false, "", "").fields();
    fields.put(Assertion.REPORTS, List.of("disk-full"));
    event(node, Assertion.EVENT, fields);
  }

  private void fault(String kind, String node, boolean applied) {
    long id = history.size();
    add(EntryType.INVOKE, new Actor.Nemesis(), kind, Map.of("fault", id, "phase", "begin"));
    add(
        EntryType.INFO,
        new Actor.Nemesis(),
        kind,
        Map.of("fault", id, "phase", "begin", "nodes", List.of(node), "applied", applied));
  }

  private List<Guarantee> results() {
    return new AssertionChecker().check(history, Limits.DEFAULT);
  }

  private List<Verdict> verdicts() {
    return results().stream().map(Guarantee::verdict).toList();
  }

  @Test
  void aServerWithoutAssertionsHasNoSuchGuarantee() {
    event("n1", Events.STARTED, Map.of());
    assertThat(results()).isEmpty();
  }

  @Test
  void coverageIsCountedAndViolatesNothing() {
    evaluated("n1", Assertion.Type.ALWAYS, "held", true);
    evaluated("n1", Assertion.Type.SOMETIMES, "never", false);
    evaluated("n1", Assertion.Type.SOMETIMES, "once", false);
    evaluated("n2", Assertion.Type.SOMETIMES, "once", true);
    assertThat(verdicts()).containsExactly(Verdict.VALID);
    assertThat(results().getFirst().reason()).contains("1 held", "reached: 1 of 2");
  }

  private void malformed(String node, long lines, boolean unfinished) {
    event(
        node,
        Assertion.MALFORMED,
        Map.of("lines", lines, "detail", "is not JSON: “{”", Assertion.UNFINISHED, unfinished));
  }

  @Test
  void aLineThatWasNotReadIsNoPassAndIsQuoted() {
    event("n1", Events.DIED, Map.of());
    malformed("n1", 1, false);
    assertThat(verdicts()).containsExactly(Verdict.UNKNOWN);
    assertThat(results().getFirst().reason()).contains("on n1, is not JSON: “{”");
    evaluated("n1", Assertion.Type.ALWAYS, "may be waived", false);
    assertThat(verdicts()).containsExactly(Verdict.INVALID, Verdict.UNKNOWN);
  }

  @Test
  void onlyTheExitOfItsOwnProcessExplainsAnUnfinishedRecord() {
    event("n1", Events.DIED, Map.of());
    malformed("n1", 1, true);
    event("n1", Events.STARTED, Map.of());
    assertThat(verdicts()).containsExactly(Verdict.VALID);
    event("n2", Events.DIED, Map.of());
    malformed("n1", 1, true);
    assertThat(verdicts()).containsExactly(Verdict.UNKNOWN);
  }

  @Test
  void anExitExplainsOnlyTheLastLine() {
    event("n1", Events.DIED, Map.of());
    malformed("n1", 2, true);
    assertThat(verdicts()).containsExactly(Verdict.UNKNOWN);
  }

  @Test
  void eachFailedAssertionIsAViolationOfItsOwn() {
    evaluated("n1", Assertion.Type.ALWAYS, "one leader", true);
    evaluated("n2", Assertion.Type.ALWAYS, "one leader", false);
    evaluated("n1", Assertion.Type.UNREACHABLE, "lost commit", false);
    evaluated("n3", Assertion.Type.ALWAYS, "one leader", false);
    assertThat(results())
        .extracting(Guarantee::anomaly)
        .containsExactly("one leader", "lost commit");
    Guarantee first = results().getFirst();
    assertThat(first.evidence()).containsExactly(history.get(1));
    assertThat(first.story())
        .containsExactly(
            "Node n2 failed the assertion “one leader” at 0.0010 s.",
            "Source: a.go:7",
            "Details: {\"term\":3}",
            "It failed again later, on n3.");
  }

  @Test
  void theReportOfAnInjectedFaultIsNoViolation() {
    fault("disk-full", "n1", true);
    ioError("n1");
    assertThat(verdicts()).containsExactly(Verdict.VALID);
    evaluated("n1", Assertion.Type.ALWAYS, "one leader", false);
    assertThat(results()).extracting(Guarantee::anomaly).containsExactly("one leader");
  }

  @Test
  void aFaultThatIsLaterElsewhereOfAnotherKindOrNotAppliedExcusesNothing() {
    fault("disk-full", "n2", true);
    fault("kill", "n1", true);
    fault("disk-full", "n1", false);
    ioError("n1");
    fault("disk-full", "n1", true);
    assertThat(verdicts()).containsExactly(Verdict.INVALID);
  }

  @Test
  void aGapOfTheEmulationMakesOnlyItsNodesFailureUnknown() {
    event("n1", Events.GAP, Map.of("detail", "called io_pgetevents"));
    evaluated("n1", Assertion.Type.ALWAYS, "the call works", false);
    assertThat(verdicts()).containsExactly(Verdict.UNKNOWN);
    evaluated("n2", Assertion.Type.ALWAYS, "the call works", false);
    assertThat(verdicts()).containsExactly(Verdict.INVALID);
  }
}
