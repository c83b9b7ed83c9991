package dev.assay.checker.ephemeral;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownSteps;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Good, bad and boundary histories of ephemeral nodes. */
class EphemeralCheckerTest {
  /** A session that lives, and one that leaves; both are looked for. */
  private static final String GOOD =
      """
      @0 8 0xe event  session - {'state':'connected','session':'0xe','timeoutMillis':2000}
      @0 8 0xe invoke own   - 'g1'
      @0 8 0xe ok     own   - 'g1'
      @0 9 0xf invoke own   - 'g2'
      @0 9 0xf ok     own   - 'g2'
      @0 9 0xf invoke leave -
      @0 9 -   ok     leave -
      @0 8 0xe invoke list  -
      @0 8 0xe ok     list  - ['g1']
      @0 8 0xe invoke own   - 'g3'
      @0 8 0xe ok     own   - 'g3'
      """;

  private static Guarantee judge(String table) {
    List<Entry> history = HistoryTable.of(table);
    return new EphemeralChecker().check(history, Limits.DEFAULT).getFirst();
  }

  private static Guarantee expect(String anomaly, String table) {
    Guarantee guarantee = judge(GOOD + table);
    assertThat(guarantee.anomaly()).as(guarantee.reason()).isEqualTo(anomaly);
    KnownSteps.lead(guarantee);
    assertThat(guarantee.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(guarantee.story()).hasSizeGreaterThan(1);
    assertThat(guarantee.story().getLast()).startsWith("However, ");
    assertThat(guarantee.evidence())
        .isSortedAccordingTo((a, b) -> Long.compare(a.index(), b.index()));
    return guarantee;
  }

  private static void expectValid(String table) {
    Guarantee guarantee = judge(GOOD + table);
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(Verdict.VALID);
  }

  @Test
  void nodesThatLiveAndEndWithTheirSessionsAreValid() {
    Guarantee guarantee = judge(GOOD);
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(Verdict.VALID);
    assertThat(guarantee.details())
        .containsAllEntriesOf(
            Map.of(
                "nodes", 3L, "lists", 1L, "sessions", 2L, "sessionsLeft", 1L, "hadToBeThere", 1L))
        .containsEntry("hadToBeGone", 1L);
  }

  @Test
  void aNodeThatIsMissingWhileItsSessionLivesVanished() {
    String table =
        """
        @10 1/n1 0xa invoke own  - 'a'
        @11 1/n1 0xa ok     own  - 'a'
        @12 2/n2 0xb invoke list -
        @13 2/n2 0xb ok     list - []
        @14 1/n1 %s  invoke %s   - %s
        @15 1/n1 %s  ok     %s   - %s
        """;
    Guarantee guarantee =
        expect("vanished", table.formatted("0xa", "own", "'b'", "0xa", "own", "'b'"));
    assertThat(guarantee.reason())
        .isEqualTo(
            "Znode a is missing from the listing by process 2 on n2 (from 0.0120 s to 0.0130 s),"
                + " although the owning session 0xa was still alive afterwards.");
    assertThat(guarantee.story().getFirst())
        .isEqualTo(
            "Session 0xa (process 1) asked to create znode a; the request was acknowledged"
                + " at 0.0110 s.");
    assertThat(guarantee.evidence()).hasSize(6);
    expect("vanished", table.formatted("-", "list", "", "0xa", "list", "['a','b']"));
    expectValid(table.formatted("0xa", "own", "'b'", "0xc", "own", "'b'"));
    expectValid(table.formatted("0xa", "touch", "", "0xa", "touch", ""));
    expectValid(table.formatted("0xa", "die", "", "0xa", "die", "'0xa'"));
    expectValid(table.formatted("0xa", "leave", "", "0xa", "leave", ""));
  }

  /** Its name stands on the lines of the client until the next session is served. */
  @Test
  void aLeaveAfterAnAbandonedSessionEndsTheNextSession() {
    String table =
        """
        @10   1/n1 0xa invoke own     - 'a'
        @11   1/n1 0xa ok     own     - 'a'
        @3000 1/n1 0xa event  session - {'state':'given-up','session':'0xa'}
        @3001 1/n1 0xa invoke leave   -
        @3100 1/n1 %s  ok     leave   -
        @3101 2/n2 0xb invoke list    -
        @3102 2/n2 0xb ok     list    - ['a']
        """;
    expectValid(table.formatted("0xc"));
    expectValid(table.formatted("0xa"));
    expect("survives", table.formatted("0xc").replace("given-up", "disconnected"));
  }

  @Test
  void aNodeOfASessionReportedAsExpiredMustBeGone() {
    String table =
        """
        @10   1/n1 0xa invoke own     - 'a'
        @11   1/n1 0xa ok     own     - 'a'
        @3000 1/n1 0xa event  session - {'state':'%s','session':'0xa'}
        @3001 2/n2 0xb invoke list    -
        @3002 2/n2 0xb ok     list    - ['a']
        """;
    Guarantee guarantee = expect("survives", table.formatted("expired"));
    assertThat(guarantee.reason()).contains("a server had reported the owning session as expired");
    assertThat(guarantee.evidence()).hasSize(5);
    expectValid(table.formatted("disconnected"));
    expectValid(table.formatted("given-up"));
    expectValid(
        """
        @10   1/n1 0xa invoke own     - 'a'
        @11   1/n1 0xa ok     own     - 'a'
        @3000 2/n2 0xb invoke list    -
        @3001 1/n1 0xa event  session - {'state':'expired','session':'0xa'}
        @3002 2/n2 0xb ok     list    - ['a']
        """);
  }

  @Test
  void aHeartbeatThatBeganBeforeTheListCompletedProvesNothing() {
    expectValid(
        """
        @10 1 0xa invoke own  - 'a'
        @11 1 0xa ok     own  - 'a'
        @12 2 0xb invoke list -
        @13 1 0xa invoke own  - 'b'
        @14 2 0xb ok     list - []
        @15 1 0xa ok     own  - 'b'
        """);
  }

  @Test
  void aNodeNeedNotBeThereBeforeItIsAcknowledged() {
    expectValid(
        """
        @10 1 0xa invoke own  - 'a'
        @12 2 0xb invoke list -
        @13 1 0xa ok     own  - 'a'
        @14 2 0xb ok     list - []
        @15 1 0xa invoke own  - 'b'
        @16 1 0xa info   own  - 'b'
        @17 2 0xb invoke list -
        @18 2 0xb ok     list - ['a']
        @19 1 0xa invoke own  - 'c'
        @20 1 0xa ok     own  - 'c'
        """);
  }

  @Test
  void aNodeThatIsThereAfterItsSessionLeftSurvives() {
    String table =
        """
        @10 1 0xa invoke own   - 'a'
        @11 1 0xa %s     own   - 'a'
        @12 1 0xa invoke leave -
        %s
        @14 1 %s  %s     leave - %s
        @15 2 0xb invoke list  -
        @16 2 0xb ok     list  - ['a']
        """;
    Guarantee guarantee = expect("survives", table.formatted("ok", "", "0xc", "ok", ""));
    assertThat(guarantee.reason())
        .contains("Znode a still appears in the listing", "the owning session had been closed");
    assertThat(guarantee.evidence()).hasSize(6);
    expect("survives", table.formatted("info", "", "-", "ok", ""));
    expectValid(table.formatted("ok", "", "0xc", "info", ""));
    expectValid(table.formatted("ok", "", "0xc", "fail", ""));
    expectValid(table.formatted("ok", "", "0xc", "ok", "'0xd'"));
    expectValid(
        """
        @10 1 0xa invoke own   - 'a'
        @11 1 0xa ok     own   - 'a'
        @12 1 0xa invoke leave -
        @13 2 0xb invoke list  -
        @14 1 0xc ok     leave -
        @15 2 0xb ok     list  - ['a']
        """);
  }

  @Test
  void aNodeOfASessionThatDiedMayBeThereForLong() {
    expectValid(
        """
        @10     1 0xa invoke own  - 'a'
        @11     1 0xa ok     own  - 'a'
        @12     1 0xa invoke die  -
        @12     1 -   ok     die  - '0xa'
        @990000 2 0xb invoke list -
        @990001 2 0xb ok     list - ['a']
        """);
  }

  private static String finalPhase(String death, long listedAt) {
    return """
    @10    1 0xa event  session - {'state':'connected','session':'0xa','timeoutMillis':2000}
    @10    1 0xa invoke own     - 'a'
    %s
    @15000 nemesis - event healed - {}
    @16000 nemesis - event serving - {}
    @16000 nemesis - event phase - 'final'
    @%d    3 0xc invoke list - \s
    @30000 3 0xc ok     list - ['a']
    """
        .formatted(death, listedAt);
  }

  @Test
  void longAfterTheEndNoNodeOfAClientThatHasGoneMayBeThere() {
    String acknowledged = "@11 1 0xa ok own - 'a'";
    Guarantee guarantee = expect("survives", finalPhase(acknowledged, 23_001));
    assertThat(guarantee.story())
        .containsExactly(
            "Session 0xa (process 1) asked to create znode a; the request was acknowledged"
                + " at 0.0110 s.",
            "The session's client had stopped by 15.0000 s, and the cluster was serving from"
                + " 16.0000 s on.",
            "The session had to expire within 7000 ms (twice its timeout, plus 3 s) of the later of"
                + " these two times.",
            "However, the listing by process 3 (from 23.0010 s to 30.0000 s) still showed znode"
                + " a.");
    expectValid(finalPhase(acknowledged, 23_000));
    expect("survives", finalPhase("@11 1 0xa info own - 'a'", 23_001));
    expect("survives", finalPhase("@11 1 0xb fail own - 'a'", 23_001));
    expect("survives", finalPhase("", 23_001));
    String died = acknowledged + "\n@12 1 0xa invoke die -\n@12 1 - ok die - '0xa'";
    expect("survives", finalPhase(died, 23_001));
    assertThat(judge(GOOD + finalPhase(died, 23_001).replace("['a']", "[]")).details())
        .containsEntry("hadToBeGone", 4L);
  }

  @Test
  void aSessionThatGoesOnInTheFinalPhaseHasNotEnded() {
    String goesOn =
        finalPhase("@11 1 0xa ok own - 'a'", 23_001)
            .replace(
                "@16000 nemesis - event phase",
                "@16000 1 0xa event watch x\n@16000 nemesis - event phase");
    expectValid(goesOn);
  }

  @Test
  void withoutServingOrATimeoutTheSessionDeadlineIsUnknown() {
    String table = finalPhase("@11 1 0xa ok own - 'a'", 99_000);
    expectValid(table.replace("event serving", "event served"));
    expectValid(table.replace("event healed", "event heals"));
    String all = GOOD + table;
    assertThat(judge(all.replace("timeoutMillis", "t")).verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void aSessionThatExpiresSoonAfterAHeartbeatExpiredEarly() {
    String table =
        """
        @10   1 0xa event  session - {'state':'connected','session':'0xa','timeoutMillis':2000}
        @1000 1 0xa invoke own     - 'a'
        @1100 1 0xa ok     own     - 'a'
        @%d   1 0xc event  session - {'state':'expired','session':'0xa'}
        """;
    Guarantee guarantee = expect("expired-early", table.formatted(2_399));
    assertThat(guarantee.reason())
        .isEqualTo(
            "Session 0xa expired only 1399 ms after it sent a successful request, but its timeout"
                + " is 2000 ms.");
    assertThat(guarantee.evidence()).hasSize(3);
    expectValid(table.formatted(2_400));
    expectValid(table.formatted(2_399).replace("own     - 'a'", "touch   -"));
    expectValid(table.formatted(2_399).replace("ok     own", "info   own"));
    expectValid(table.formatted(2_399).replace(",'timeoutMillis':2000", ""));
    expectValid(table.formatted(2_399).replace("'expired','session':'0xa'", "'expired'"));
    assertThat(judge(GOOD + table.formatted(2_400)).details()).containsEntry("expiriesTimed", 1L);
  }

  @Test
  void whereSessionsAreRenewedExplicitlyOnlyTheLastRenewalCounts() {
    String table =
        """
        @10   1 0xa event  session - {'state':'connected','session':'0xa','timeoutMillis':2000}
        @1000 1 0xa invoke own     - 'a'
        @1100 1 0xa ok     own     - 'a'
        @%d   1 0xc event  session - {'state':'expired','session':'0xa','renewedMillis':%d}
        """;
    assertThat(judge(GOOD + table.formatted(9_000, 1_399)).anomaly()).isEqualTo("expired-early");
    expectValid(table.formatted(9_000, 1_400));
    expectValid(table.formatted(2_020, 2_010));
  }

  @Test
  void isUnknownIfNoNodeHadToBePresentOrAbsent() {
    assertThat(judge("").verdict()).isEqualTo(Verdict.UNKNOWN);
    Guarantee nobodyLives =
        judge(
            """
            1 0xa invoke own   - 'a'
            1 0xa ok     own   - 'a'
            1 0xa invoke leave -
            1 0xa ok     leave -
            1 0xb invoke list  -
            1 0xb ok     list  - []
            """);
    assertThat(nobodyLives.reason())
        .isEqualTo(
            "Too little was tested: no listing ran between a znode's creation and a later"
                + " successful request of its session (znodes: 1, listings: 1).");
    Guarantee nobodyEnds =
        judge(
            """
            1 0xa invoke own  - 'a'
            1 0xa ok     own  - 'a'
            1 0xa invoke list -
            1 0xa ok     list - ['a']
            1 0xa invoke list -
            1 0xa ok     list - ['a']
            """);
    assertThat(nobodyEnds.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(nobodyEnds.reason()).contains("began after a znode's session was closed");
  }

  @Test
  void idsAreComparedAsTexts() {
    assertThat(judge(GOOD.replace("'g1'", "17")).verdict()).isEqualTo(Verdict.VALID);
    assertThat(judge(GOOD.replace("['g1']", "[17]").replace("'g1'", "'17'")).verdict())
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void refusesUnknownOperations() {
    assertThat(judge("1 0xa invoke add - 'a'").reason())
        .contains("line 1: unknown operation add; expected one of: die, leave, list");
    assertThat(judge("1 0xa invoke own -").reason())
        .contains("line 1: the operation 'own' has no value");
    assertThat(judge("1 0xa invoke own - 'a'\n2 0xb invoke own - 'a'").reason())
        .contains("line 2: the id a was used before");
    assertThat(judge("1 0xa invoke list -\n1 0xa ok list - 'a'").reason())
        .contains("line 2: a list operation must return a list");
  }

  @Test
  void givesUpWhenTheMemoryIsUsedUp() {
    Guarantee guarantee =
        new EphemeralChecker().check(HistoryTable.of(GOOD), new Limits(60_000, 900)).getFirst();
    assertThat(guarantee.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(guarantee.reason()).contains("the memory limit was reached after 0 of 1 lists");
  }
}
