package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A majority that any fault leaves alone, of a system that says how long a failover takes. */
class MajorityProgressTest {
  /** From 10.1 s to 17 s, and back at 18 s. */
  private static final String KILLED = fault(1, "kill", "n1", 10_000, 10_100, 17_000, 18_000);

  private static String fault(
      int id, String kind, String node, int begun, int proven, int ending, int over) {
    return """
    @%3$d nemesis - invoke %2$s#%8$d - {'fault':%1$d,'phase':'begin'}
    @%4$d nemesis - info %2$s#%8$d - {'fault':%1$d,'phase':'begin','proven':true,'nodes':['%7$s']}
    @%5$d nemesis - invoke %2$s#%9$d - {'fault':%1$d,'phase':'end'}
    @%6$d nemesis - info %2$s#%9$d - {'fault':%1$d,'phase':'end','proven':true}
    """
        .formatted(id, kind, begun, proven, ending, over, node, 1_000 + id, 2_000 + id);
  }

  /** Operations of half a second each, one after the other. */
  private static String asked(String node, int from, int to, String outcome) {
    StringBuilder lines = new StringBuilder();
    for (int at = from; at < to; at += 500) {
      lines.append("@%d %s/%s - invoke read x\n".formatted(at, node.substring(1), node));
      lines.append("@%d %s/%s - %s read x\n".formatted(at + 499, node.substring(1), node, outcome));
    }
    return lines.toString();
  }

  private static Guarantee judge(Object failoverMillis, String... tables) {
    String run =
        """
        @0 nemesis - event run - \
        {'workload':'register','nodes':['n1','n2','n3'],'failoverMillis':%s}
        @1 nemesis - event phase - 'main'
        """
            .formatted(failoverMillis);
    String sorted =
        Stream.of(tables)
            .flatMap(String::lines)
            .sorted(Comparator.comparing(line -> Integer.valueOf(line.split("[@ ]", 3)[1])))
            .reduce(run, (before, line) -> before + line + "\n");
    List<Entry> history =
        HistoryTable.of(sorted).stream()
            .map(line -> line.type() == EntryType.FAIL ? line.withError("no leader") : line)
            .toList();
    return new ProgressChecker().check(history, Limits.DEFAULT).getFirst();
  }

  private static void assertNothing(Guarantee guarantee) {
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(Verdict.VALID);
    assertThat(guarantee.details()).doesNotContainKey("judged");
  }

  private static void assertNotServed(Guarantee guarantee) {
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(Verdict.VALID);
    assertThat(guarantee.details()).containsEntry("judged", 0L);
  }

  private static Guarantee stallWith(String... events) {
    return judge(
        5_000,
        asked("n2", 5_000, 10_000, "ok"),
        KILLED,
        asked("n2", 10_200, 17_900, "info"),
        String.join("\n", events));
  }

  @Test
  void onlyARunningNodesGapBeforeTheDeadlineExcusesAStall() {
    String gap = "@%d %s - event gap - {'detail':'ioctl','alsoOnLinux':false}";
    Guarantee excused = stallWith(gap.formatted(12_000, "n3"));
    assertThat(excused.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(excused.reason()).contains("answered none", "n3 ioctl");
    assertThat(stallWith(gap.formatted(16_000, "n3")).anomaly()).isEqualTo("no-progress");
    String died = "@10050 n1 - event died - {'provoked':true}";
    assertThat(stallWith(gap.formatted(2_000, "n1"), died).anomaly()).isEqualTo("no-progress");
  }

  @Test
  void anActionRestartsTheFailoverTimeButHidesNoLongerStall() {
    String early = fault(2, "action-transfer", "n2", 10_600, 10_700, 10_701, 10_702);
    assertThat(stallWith(early).anomaly()).isEqualTo("no-progress");
    String late = fault(2, "action-transfer", "n2", 10_600, 13_600, 13_601, 13_602);
    assertThat(stallWith(late).verdict()).isEqualTo(Verdict.VALID);
    String refused = late.replace("'begin','proven':true", "'begin','proven':false");
    assertThat(stallWith(refused).anomaly()).isEqualTo("no-progress");
  }

  @Test
  void nodesThatOnlyForwardToADeadOneMakeNoProgress() {
    Guarantee guarantee =
        judge(
            5_000,
            asked("n2", 5_000, 10_000, "ok"),
            KILLED,
            asked("n2", 10_200, 17_900, "info"),
            asked("n3", 10_300, 17_900, "fail"));
    assertThat(guarantee.anomaly()).isEqualTo("no-progress");
    assertThat(guarantee.reason())
        .isEqualTo(
            "The nodes n2 and n3 were up and reachable by each other and by"
                + " clients, but answered none of 20 operations for 5000 ms, the declared failover"
                + " time.");
    assertThat(guarantee.story()).hasSize(4);
    assertThat(guarantee.evidence()).hasSize(5);
  }

  @Test
  void aMajorityThatServesInTimeAndKeepsServingIsValid() {
    Guarantee guarantee =
        judge(
            5_000,
            KILLED,
            asked("n2", 10_200, 13_000, "info"),
            asked("n2", 13_200, 17_900, "ok"),
            asked("n3", 10_300, 17_900, "fail"));
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(Verdict.VALID);
    assertThat(guarantee.details()).containsAllEntriesOf(Map.of("judged", 1L, "faults", 1L));
    // Reads show that the majority has served, but not when it could write again.
    assertThat(guarantee.reason())
        .contains("served within the limit (tested once; limit: 5000 ms).");
  }

  /** From 10.1 s to 17 s, n1 and n3 cannot reach each other. All nodes have served before. */
  private static Guarantee underABridge(boolean claimed, String... more) {
    String cut =
        fault(1, "partition-bridge", "n2", 10_000, 10_100, 17_000, 18_000)
            .replace("['n2']", "['n2'],'links':[['n1','n3'],['n3','n1']]");
    String before =
        asked("n1", 5_000, 6_000, "ok")
            + asked("n2", 6_000, 7_000, "ok")
            + asked("n3", 7_000, 8_000, "ok");
    String stuck = asked("n1", 10_200, 17_900, "fail") + asked("n2", 10_300, 17_900, "info");
    return judge(
        claimed ? "5000,'partialPartitions':true" : "5000",
        before,
        cut,
        stuck,
        String.join("", more));
  }

  @Test
  void aStallUnderAPartialPartitionIsAViolationOnlyIfThatIsClaimed() {
    assertThat(underABridge(true).anomaly()).isEqualTo("no-progress");
    assertThat(underABridge(true).story().getFirst()).contains("n1 to n3, n3 to n1");
    assertThat(underABridge(false).verdict()).isEqualTo(Verdict.VALID);
    assertThat(underABridge(false).reason()).contains("Note: During the partition-bridge");
  }

  @Test
  void underAPartialPartitionAnAnswerFromAnyNodeSuffices() {
    Guarantee guarantee = underABridge(true, asked("n3", 13_000, 17_900, "ok"));
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(Verdict.VALID);
    assertThat(guarantee.details()).containsEntry("partialJudged", 1L);
  }

  @Test
  void anotherFaultExcusesAStallUnderAPartialPartition() {
    for (int begun : List.of(8_500, 12_000)) {
      String other = fault(2, "kill", "n2", begun, begun + 100, begun + 200, begun + 300);
      assertThat(underABridge(true, other).verdict()).isEqualTo(Verdict.VALID);
    }
  }

  @Test
  void theReasonAccountsForEveryRemoval() {
    String brief = fault(2, "kill", "n1", 20_000, 20_100, 21_000, 21_100);
    Guarantee guarantee = judge(5_000, KILLED, brief, asked("n2", 10_200, 17_900, "ok"));
    assertThat(guarantee.reason())
        .endsWith(
            "Not checked: a minority was also removed once, but the longest testable period"
                + " was 1000 ms, too short to expect a failover.");
  }

  @Test
  void ifClientsWereBlockedAtFirstTheTimeCountsFromTheNextInvocation() {
    String longer = fault(1, "kill", "n1", 10_000, 10_100, 19_100, 19_200);
    assertThat(judge(5_000, longer, asked("n2", 14_000, 19_000, "info")).anomaly())
        .isEqualTo("no-progress");
    assertNotServed(judge(5_000, KILLED, asked("n2", 14_000, 17_900, "info")));
  }

  @Test
  void toServeOnceIsNotEnough() {
    String once = asked("n3", 10_300, 10_400, "ok");
    String then = asked("n2", 10_200, 17_900, "info");
    assertThat(judge(5_000, KILLED, once, then).anomaly()).isEqualTo("no-progress");
  }

  @Test
  void failoverIsReportedAsUntestedIfDisclaimedAndSkippedIfUndeclared() {
    String mute = asked("n2", 10_200, 17_900, "info");
    Guarantee none = judge(0, KILLED, mute);
    assertThat(none.verdict()).isEqualTo(Verdict.VALID);
    assertThat(none.reason()).startsWith("Not tested: the system does not guarantee failover");
    assertNothing(judge("null", KILLED, mute));
  }

  @Test
  void furtherFaultsOnADeadNodeChangeNothing() {
    String slow = fault(2, "disk-slow", "n1", 12_000, 12_100, 16_000, 16_100);
    String mute = asked("n2", 10_200, 17_900, "info");
    assertThat(judge(5_000, KILLED, slow, mute).anomaly()).isEqualTo("no-progress");
  }

  @Test
  void doubtfulPeriodsAreNotViolations() {
    String mute = asked("n2", 10_200, 17_900, "info");
    for (String kind : List.of("kill", "clock-jump", "disk-slow", "sunshine")) {
      assertNotServed(
          judge(5_000, KILLED, fault(2, kind, "n3", 14_000, 14_100, 14_200, 14_300), mute));
    }
    assertNotServed(judge(5_000, KILLED, "@14000 nemesis - event late - {'millis':900}", mute));
    assertNotServed(judge(5_000, KILLED, "@14000 n2 - event died - {'provoked':false}", mute));
    assertNothing(judge(5_000, KILLED.replace("'proven':true,'nodes'", "'nodes'"), mute));
  }

  @Test
  void havingNoClientsOrOnlyClientsOfTheDeadNodeIsNotAViolation() {
    assertNotServed(judge(5_000, KILLED, asked("n1", 10_200, 17_900, "info")));
    assertNotServed(judge(5_000, KILLED, asked("n2", 13_000, 17_900, "info")));
    assertNotServed(judge(5_000, KILLED, asked("n2", 10_200, 12_000, "info")));
  }

  @Test
  void aFaultThatWaitsForItsTurnDoesNothingYet() {
    String waits = fault(2, "kill", "n2", 10_500, 17_500, 17_600, 17_700);
    String mute = asked("n2", 10_200, 17_900, "info");
    assertNotServed(judge(5_000, KILLED, waits, mute));
    String told = waits.replace("'nodes'", "'waitedMillis':6900,'nodes'");
    assertThat(judge(5_000, KILLED, told, mute).anomaly()).isEqualTo("no-progress");
  }

  @Test
  void aLongPeriodThatCouldNotBeCheckedIsReported() {
    String before = fault(2, "kill", "n2", 5_000, 5_100, 6_000, 7_000);
    String late = asked("n2", 10_200, 16_000, "info") + asked("n2", 16_200, 17_900, "ok");
    Guarantee guarantee = judge(5_000, before, KILLED, late, asked("n3", 8_000, 9_000, "ok"));
    assertThat(guarantee.verdict()).isEqualTo(Verdict.VALID);
    assertThat(guarantee.reason()).contains("Not checked: a minority was removed for 6599 ms");
    assertThat(guarantee.details()).containsEntry("uncheckedMillis", 6_599L);
    assertThat(judge(8_000, before, KILLED, late).reason()).doesNotContain("Not checked");
  }

  @Test
  void aNodeThatIsBackCountsWhenItHasServed() {
    String before = fault(2, "kill", "n2", 5_000, 5_100, 6_000, 7_000);
    String mute = asked("n2", 10_200, 17_900, "info");
    assertNotServed(judge(5_000, before, KILLED, mute));
    String served = asked("n2", 8_000, 9_000, "ok") + asked("n3", 8_000, 9_000, "ok");
    assertThat(judge(5_000, before, KILLED, served, mute).anomaly()).isEqualTo("no-progress");
  }

  @Test
  void aStuckMajorityIsExplainedByItsErrors() {
    Guarantee guarantee =
        judge(
            5_000,
            KILLED,
            asked("n2", 9_000, 10_000, "ok"),
            asked("n3", 9_000, 10_000, "ok"),
            asked("n2", 10_200, 17_000, "fail"));
    assertThat(guarantee.story().getLast())
        .isEqualTo("10 operations (n2) ended with the error \"no leader\".");
  }

  @Test
  void aNodeThatWasStillDownWhenTheFaultBeganIsNoPartOfAHealthyMajority() {
    String silence = asked("n2", 10_200, 17_900, "info");

    assertNothing(judge(5_000, KILLED.replace("'begin'}", "'begin','stillDown':['n3']}"), silence));
    assertNothing(judge(5_000, KILLED.replace("'nodes'", "'stillDown':['n3'],'nodes'"), silence));
    assertThat(
            judge(5_000, KILLED.replace("'begin'}", "'begin','stillDown':['n1']}"), silence)
                .anomaly())
        .isEqualTo("no-progress");
  }

  @Test
  void aStretchIsCheckedOnlyDuringAStall() {
    String killed = KILLED.replace("'begin'}", "'begin','stretch':2}");
    String silence = asked("n2", 10_200, 17_900, "info");
    String stall = "@10300 nemesis - event stall - true";

    assertNothing(judge(5_000, killed, silence));
    assertNotServed(judge(5_000, killed, silence, stall, "@12000 nemesis - event stall - false"));
    assertThat(judge(5_000, killed, silence, stall).anomaly()).isEqualTo("no-progress");
  }
}
