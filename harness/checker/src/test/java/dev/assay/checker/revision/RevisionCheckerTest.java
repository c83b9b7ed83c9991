package dev.assay.checker.revision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Scenarios for each anomaly, for unknown outcomes and for malformed histories. */
class RevisionCheckerTest {
  private static final String ONE = put("a0", 1, 5);
  private static final String TWO = ONE + put("a0", 2, 6);
  private static final String THREE = TWO + put("b0", 3, 7);
  private static final String BOTH =
      "{'modified':0,'then':[['put','a0',1],['put','b0',2]],'else':[]}";
  private static final String PAIR =
      call("ok", "txn-if a0", BOTH, "{'revision':5,'succeeded':true,'results':[null,null]}");
  private static final String ASK = request("{'progress':true}");

  private static String call(String outcome, String f, String asked, String answer) {
    return "0 - invoke %s %s\n0 - %s %s %s\n".formatted(f, asked, outcome, f, answer);
  }

  private static String unknown(int process, String f, String asked) {
    return "%d - invoke %s %s\n%1$d - info %2$s %3$s\n".formatted(process, f, asked);
  }

  private static String put(String key, long value, long revision) {
    return call("ok", "put " + key, "{'value':" + value + "}", "{'revision':" + revision + "}");
  }

  private static String read(long at, long revision, String items) {
    String answer = "{'revision':%d,'items':[%s]}".formatted(revision, items);
    return call("ok", "range -", "{'prefix':'','at':" + at + "}", answer);
  }

  private static String request(String fields) {
    return "9 - event watch-request - " + fields + "\n";
  }

  private static String message(String fields) {
    return "9 - event watch-response - {" + fields + "}\n";
  }

  private static String watch(String prefix, long from, long created) {
    return request("{'watch':1,'prefix':'%s','from':%d}".formatted(prefix, from))
        + message("'watch':1,'created':" + created);
  }

  private static String events(String events) {
    return message("'watch':1,'events':[" + events + "]");
  }

  private static List<Guarantee> check(String table) {
    return new RevisionChecker().check(HistoryTable.of(table), Limits.DEFAULT);
  }

  private static List<Guarantee> violations(String table) {
    List<Guarantee> results = check(table);
    assertThat(results.getFirst().reason()).doesNotContain("cannot be checked");
    return results.stream().filter(it -> it.verdict() == Verdict.INVALID).toList();
  }

  private static void shows(String table, String anomaly, String sentence) {
    List<Guarantee> found = violations(table);
    assertThat(found).map(it -> it.name() + " " + it.anomaly()).containsExactly(anomaly);
    assertThat(found.getFirst().reason()).contains(sentence);
  }

  @Test
  void aValidHistoryNeedsAReadAndAReplayInTheFinalPhase() {
    String main =
        TWO + watch("a", 5, 6) + events("['a0',1,5],['a0',2,6]") + ASK + message("'progress':6");
    String read = "nemesis - event phase - 'final'\n" + read(0, 6, "['a0',2,6]");
    String replay = "{'watch':1,'prefix':'','from':5,'messages':[{'events':[%s['a0',2,6]]}]}";
    assertThat(check(main + read + call("ok", "replay -", "", replay.formatted("['a0',1,5],"))))
        .hasSize(8)
        .allMatch(it -> it.verdict() == Verdict.VALID);
    assertThat(check(main + read).getFirst().reason()).startsWith("No replay succeeded");
    shows(
        main + read + call("ok", "replay -", "", replay.formatted("")),
        "watch-resumable missed-start",
        "never received the put of 1");
  }

  @Test
  void watchesThatAllFreezeAfterTheirFirstEventAreUnknown() {
    StringBuilder frozen = new StringBuilder();
    for (int id = 2; id <= 10; id++) {
      frozen.append(request("{'watch':%d,'prefix':'','from':0}".formatted(id)));
    }
    frozen.append(watch("", 0, 4));
    for (int value = 1; value <= 50; value++) {
      frozen.append(put("a0", value, 4 + value));
    }
    frozen.append(events("['a0',1,5]"));
    assertThat(check(frozen.toString()))
        .anyMatch(it -> it.verdict() == Verdict.UNKNOWN && it.reason().contains("seem frozen"));
    assertThat(check(frozen + events("['a0',2,6]")))
        .anyMatch(it -> it.name().equals("watch-gapless") && it.verdict() == Verdict.VALID);
  }

  @Test
  void eachWriteHasOneRevisionOfItsOwn() {
    String overlapping = "1 - invoke put b0 {'value':2}\n" + ONE + "1 - ok put b0 {'revision':5}";
    shows(overlapping, "revisions reused-revision", "Two writes have the same revision, 5");
    shows(
        ONE + read(0, 6, "['a0',1,6]"),
        "revisions two-revisions",
        "at revision 5 and, differently, at revision 6");
  }

  @Test
  void everyChangeComesFromAClient() {
    shows(
        ONE + read(0, 6, "['a0',7,6]"),
        "revisions phantom",
        "The put of 7 to a0 at revision 6 appears, but no client had sent it");
    shows(
        ONE + watch("", 0, 5) + events("['a0',null,6]"),
        "revisions phantom",
        "no delete can have that revision");
  }

  @Test
  void revisionsNeverFall() {
    String fell = "revisions revision-fell";
    shows(
        TWO + read(0, 5, "['a0',1,5]"),
        fell,
        "A range has revision 5, although a client had seen revision 6");
    shows(read(0, 5, "") + ONE, fell, "A put has revision 5");
    shows(watch("b", 0, 9) + ONE, fell, "had seen revision 9");
  }

  @Test
  void aReadShowsTheStateAtItsRevision() {
    String wrong = "revisions wrong-read";
    assertThat(violations(TWO + read(5, 6, "['a0',1,5]") + read(4, 6, ""))).isEmpty();
    shows(
        TWO + read(0, 6, "['a0',1,5]"),
        wrong,
        "its last change was the put of 2 to a0 at revision 6");
    shows(TWO + read(5, 6, ""), wrong, "As of revision 5, an operation found a0 absent");
    shows(
        read(7, 6, ""),
        wrong,
        "A read of revision 7 succeeded, although the store was only at revision 6");
    shows(
        call("ok", "delete a0", "", "{'revision':5,'deleted':true}"),
        wrong,
        "found a0 present, although no write had created it");
  }

  @Test
  void aTransactionTakesTheBranchOfItsCondition() {
    String wrong = "revisions wrong-condition";
    String asked = "{'modified':5,'then':[['put','b0',3]],'else':[]}";
    String yes = "{'revision':7,'succeeded':true,'results':[null]}";
    String no = "{'revision':5,'succeeded':false,'results':[]}";
    shows(TWO + call("ok", "txn-if a0", asked, yes), wrong, "found a0 unchanged since revision 5");
    shows(ONE + call("ok", "txn-if a0", asked, no), wrong, "found a0 not unchanged since");
    shows(
        TWO + unknown(1, "txn-if a0", asked) + read(0, 7, "['a0',2,6],['b0',3,7]"),
        wrong,
        "As of revision 6");
  }

  @Test
  void aFailedWriteTakesEffectNowhere() {
    String failed = "failed-writes failed-write";
    String seen = read(0, 5, "['a0',1,5]");
    shows(
        call("fail", "put a0", "{'value':1}", "") + seen, failed, "although its operation failed");
    String other = "{'revision':4,'succeeded':false,'results':[]}";
    String unmet = BOTH.replace("'modified':0", "'modified':3");
    shows(call("ok", "txn-if a0", unmet, other) + seen, failed, "took its other branch");
    // A node that decides the condition wrongly explains the other branch's value too.
    shows(call("ok", "txn-if a0", BOTH, other) + seen, "revisions wrong-condition", "not absent");
  }

  @Test
  void aDeleteOfUnknownOutcomeNeedsAFreeRevision() {
    String lost = ONE + unknown(1, "delete a0", "");
    assertThat(violations(lost + put("b0", 2, 7) + read(0, 7, "['b0',2,7]"))).isEmpty();
    shows(lost + put("b0", 2, 6) + read(0, 6, "['b0',2,6]"), "revisions wrong-read", "a0 absent");
    shows(lost + read(0, 7, "['a0',1,5]") + read(6, 7, ""), "revisions wrong-read", "a0 absent");
  }

  @Test
  void aTransactionOfUnknownOutcomeTakesEffectWholly() {
    String moved = "{'modified':5,'then':[['put','b0',2],['delete','a0']],'else':[]}";
    String sent = ONE + unknown(1, "txn-if a0", moved);
    assertThat(violations(sent + read(0, 6, "['b0',2,6]"))).isEmpty();
    shows(
        sent + read(0, 6, "['a0',1,5],['b0',2,6]"),
        "revisions wrong-read",
        "its last change was the delete of a0 at revision 6");
  }

  @Test
  void aWatchShowsOnlyItsKeysAndRevisions() {
    shows(
        TWO + watch("", 6, 6) + events("['a0',1,5]"),
        "watch-range event-before-start",
        "is older than the watch's start");
    shows(
        ONE + watch("b", 5, 5) + events("['a0',1,5]"),
        "watch-range other-key",
        "is outside the watch's range");
  }

  @Test
  void aChangeThatRacesWithTheCreationOfAWatchFromNowHasItsOwnAnomaly() {
    String asked = ONE + request("{'watch':1,'prefix':'','from':0}") + put("a0", 2, 6);
    String created = asked + message("'watch':1,'created':6");
    shows(
        created + events("['a0',2,6]"),
        "watch-range event-during-creation",
        "is not after the revision at which the store created the watch");
    shows(created + events("['a0',1,5]"), "watch-range event-before-start", "is older than");
  }

  @Test
  void aCreationAtRevisionZeroLeavesTheStartOpenUntilTheFirstEvent() {
    String begun = ONE + watch("", 0, 0) + put("a0", 2, 6) + put("b0", 3, 7) + put("b0", 4, 8);
    assertThat(violations(begun + message("'watch':1,'progress':5") + events("['a0',2,6]")))
        .isEmpty();
    shows(begun + events("['a0',2,6],['b0',4,8]"), "watch-gapless gap", "the put of 3");
    assertThat(violations(ONE + ASK + watch("", 5, 0) + message("'progress':5"))).isEmpty();
  }

  @Test
  void noEventFollowsTheEndOfItsWatch() {
    String sent = TWO + watch("", 5, 6);
    String last = events("['a0',1,5]");
    for (String end : List.of("'cancelled':true", "'compacted':6")) {
      shows(
          sent + message("'watch':1," + end) + last,
          "watch-range event-after-end",
          "came after the watch had ended");
    }
    assertThat(violations(sent + request("{'unwatch':1}") + last)).isEmpty();
  }

  @Test
  void theEventsOfATransactionFollowItsSteps() {
    String sent = PAIR + watch("", 5, 5);
    assertThat(violations(sent + events("['a0',1,5],['b0',2,5]"))).isEmpty();
    shows(
        sent + events("['b0',2,5],['a0',1,5]"),
        "watch-ordered reordered-step",
        "came after a later step of its transaction");
  }

  @Test
  void aFailedWriteDoesNotHideARepeatedEvent() {
    String repeated = ONE + watch("", 5, 5) + events("['a0',1,5]") + events("['a0',1,5]");
    String failed = call("fail", "put b0", "{'value':2}", "{'value':2}");
    assertThat(violations(repeated + failed + read(0, 6, "['a0',1,5],['b0',2,6]")))
        .map(Guarantee::anomaly)
        .containsExactly("failed-write", "repeated-event");
  }

  @Test
  void eventsArriveOnceAndInOrder() {
    String sent = TWO + watch("", 5, 6);
    shows(
        sent + events("['a0',1,5]") + events("['a0',1,5]"),
        "watch-ordered repeated-event",
        "it had already received");
    shows(
        sent + events("['a0',2,6],['a0',1,5]"),
        "watch-ordered reordered-event",
        "is older than an earlier event");
  }

  @Test
  void aWatchSkipsNothingButMayEndEarly() {
    String begun = THREE + watch("", 5, 7) + events("['a0',1,5]");
    assertThat(violations(begun + message("'watch':1,'compacted':7"))).isEmpty();
    shows(
        begun + events("['b0',3,7]"),
        "watch-gapless gap",
        "Watch 1 of all keys, from revision 5, never received the put of 2 to a0 at revision 6");
  }

  @Test
  void theEventsOfARevisionArriveTogether() {
    String half = PAIR + watch("", 4, 5) + events("['b0',2,5]");
    shows(half, "watch-atomic partial-revision", "never received the put of 1 to a0");
    shows(half + events("['a0',1,5]"), "watch-atomic split-revision", "came apart from the rest");
  }

  @Test
  void aWatchCanResumeAtAnyRevisionThatIsKept() {
    shows(
        TWO + watch("", 5, 6) + events("['a0',2,6]"),
        "watch-resumable missed-start",
        "never received the put of 1");
    shows(
        TWO + watch("", 5, 6) + message("'watch':1,'compacted':5"),
        "watch-resumable refused-start",
        "revision 5 and later ones were still kept");
    shows(
        watch("", 9, 6) + message("'watch':1,'progress':7"),
        "watch-progress notice-before-start",
        "resuming it would show earlier events");
    assertThat(violations(watch("", 9, 8) + message("'watch':1,'progress':8"))).isEmpty();
  }

  @Test
  void aProgressNoticeFollowsItsEvents() {
    String early = ONE + watch("", 5, 5) + ASK + message("'progress':5");
    shows(
        early,
        "watch-progress notice-without-event",
        "a progress notice for revision 5, but not yet the put of 1");
    shows(early + events("['a0',1,5]"), "watch-progress notice-before-event", "but not yet");
  }

  @Test
  void aNoticeForTheStreamDoesNotCoverAWatchThatMayHaveOvertakenIt() {
    assertThat(violations(ONE + ASK + watch("", 5, 5) + message("'progress':5"))).isEmpty();
    shows(
        TWO + ASK + watch("", 5, 5) + message("'progress':6"),
        "watch-progress notice-without-event",
        "revision 6");
  }

  @Test
  void aMalformedHistoryIsUnknown() {
    String twice = "{'modified':0,'then':[['put','a0',1],['delete','a0']],'else':[]}";
    Map.of(
            ONE + put("b0", 1, 6),
            "each put needs a unique value",
            call("ok", "put a0", "{'value':1}", "{}"),
            "revision of put is not a number",
            call("ok", "cas a0", "", ""),
            "expected put, delete",
            read(0, 5, "['a0',1]"),
            "must be [key, value, revision]",
            read(0, 5, "['a0',null,5]"),
            "need values",
            unknown(1, "txn-if a0", twice),
            "each key only once",
            call(
                "ok",
                "txn-if a0",
                twice.replace("['put','a0',1],", ""),
                "{'revision':5,'succeeded':true,'results':[]}"),
            "one result for each step",
            events("['a0',1,5]"),
            "the stream has no watch 1",
            message("'close':true"),
            "needs watch, progress or closed",
            watch("", 0, 1) + message("'watch':1,'event':[]"),
            "needs created, events")
        .forEach((table, reason) ->
            assertThat(check(table))
                .singleElement()
                .satisfies(result -> {
                  assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
                  assertThat(result.reason()).contains(reason);
                }));
  }

  /** Allocation stands for work. Each watch of a quiet prefix spans all earlier revisions. */
  @Test
  @Tag("runs")
  void theWorkGrowsLinearly() {
    long _ = allocated(100);
    assertThat(allocated(2_000)).isLessThan(10 * allocated(250));
  }

  private static long allocated(int rounds) {
    StringBuilder table = new StringBuilder(unknown(1, "delete a0", ""));
    for (int at = 1; at <= rounds; at++) {
      String item = "['a0',%d,%1$d]".formatted(at);
      table.append(put("a0", at, at)).append(read(0, at, item));
      table.append(watch("", at, at)).append(events(item)).append(message("'closed':true"));
      table.append(watch("q", 1, at)).append(ASK).append(message("'progress':" + at));
    }
    List<Entry> history = HistoryTable.of(table.toString());
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    List<Guarantee> results = new RevisionChecker().check(history, Limits.DEFAULT);
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    assertThat(results).hasSize(8).noneMatch(it -> it.verdict() == Verdict.INVALID);
    return bytes;
  }
}
