package dev.assay.checker.lock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownSteps;
import dev.assay.checker.verdict.Verdict;
import org.junit.jupiter.api.Test;

/** Good, bad and boundary histories of locks and of what they protect. */
class LockCheckersTest {
  private static Guarantee judge(Checker checker, String table) {
    return checker.check(HistoryTable.of(table), Limits.DEFAULT).getFirst();
  }

  private static Guarantee exclusion(String table) {
    return judge(new MutualExclusionChecker(), table);
  }

  private static Guarantee fencing(String table) {
    return judge(new FencingChecker(), table);
  }

  private static void expect(Guarantee guarantee, Verdict verdict, String anomaly) {
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(verdict);
    assertThat(guarantee.anomaly()).isEqualTo(anomaly);
    KnownSteps.lead(guarantee);
  }

  @Test
  void oneHolderAfterTheOtherIsValid() {
    Guarantee guarantee =
        exclusion(
            """
            1 a invoke acquire -
            1 a ok acquire - {'token':5}
            2 b invoke acquire -
            2 b fail acquire -
            1 a invoke alive - {'token':5}
            1 a ok alive - {'token':5}
            1 a invoke release -
            1 a ok release -
            2 b invoke acquire -
            2 b ok acquire - {'token':9}
            """);
    expect(guarantee, Verdict.VALID, "");
    assertThat(guarantee.details()).containsEntry("acquired", 2L).containsEntry("surelyHeld", 1L);
  }

  @Test
  void theLockGivenToAnotherWhileItIsHeldHasTwoHolders() {
    Guarantee guarantee =
        exclusion(
            """
            1/n1 a invoke acquire -
            1/n1 a ok acquire - {'token':5}
            2/n2 b invoke acquire -
            2/n2 b ok acquire - {'token':6}
            1/n1 a invoke alive - {'token':5}
            1/n1 a ok alive - {'token':5}
            """);
    expect(guarantee, Verdict.INVALID, "two-holders");
    assertThat(guarantee.reason())
        .isEqualTo(
            "Two clients hold the lock at 0.0030 s: process 1 on n1 (since 0.0010 s) and process 2"
                + " on n2.");
    assertThat(guarantee.story())
        .containsExactly(
            "Process 1 on n1 acquired the lock, from 0.0000 s to 0.0010 s, with token 5 in"
                + " session a.",
            "Session a was still alive at 0.0040 s: its alive operation began then and"
                + " succeeded.",
            "That session had not yet invoked release when the other client's request succeeded.",
            "However, process 2 on n2 acquired the lock, from 0.0020 s to 0.0030 s, with token"
                + " 6 in session b, while process 1 was still the holder.");
    assertThat(guarantee.evidence())
        .extracting(Entry::index)
        .containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void activityBeforeAnAcquisitionCompletesDoesNotProveHolding() {
    String table =
        """
        1 a invoke acquire -
        2 b invoke acquire -
        2 b ok acquire - {'token':5}
        3 a invoke alive - {'token':5}
        3 a ok alive - {'token':5}
        1 a ok acquire - {'token':6}
        """;
    expect(exclusion(table), Verdict.UNKNOWN, "");
    Guarantee guarantee =
        exclusion(
            table
                + """
                2 b invoke alive - {'token':5}
                2 b ok alive - {'token':5}
                """);
    expect(guarantee, Verdict.INVALID, "two-holders");
    assertThat(guarantee.story().getLast())
        .endsWith(
            ". That session was alive too: its alive operation began at 0.0030 s and succeeded. So"
                + " process 1 cannot have finished as the holder before 0.0020 s, when process 2"
                + " became the holder.");
  }

  @Test
  void aHolderThatIsNotSeenAliveAfterwardsMayHaveLostItsSession() {
    String table =
        """
        1 a invoke acquire -
        1 a ok acquire - {'token':5}
        1 a invoke alive - {'token':5}
        1 a ok alive - {'token':5}
        2 b invoke acquire -
        2 b ok acquire - {'token':6}
        1 a invoke alive - {'token':5}
        """;
    expect(exclusion(table), Verdict.VALID, "");
    expect(exclusion(table + "1 a info alive - {'token':5}"), Verdict.VALID, "");
    expect(exclusion(table + "1 a fail alive - {'token':5}"), Verdict.VALID, "");
    expect(exclusion(table + "1 c ok alive - {'token':5}"), Verdict.VALID, "");
    expect(exclusion(table + "1 a ok alive - {'token':5}"), Verdict.INVALID, "two-holders");
  }

  @Test
  void anInvokedReleaseEndsDefiniteHoldingWhateverItsOutcome() {
    for (String end : new String[] {"ok", "fail", "info"}) {
      Guarantee guarantee =
          exclusion(
              """
              1 a invoke acquire -
              1 a ok acquire - {'token':5}
              1 a invoke release -
              2 b invoke acquire -
              2 b ok acquire - {'token':6}
              1 a %s release -
              3 a invoke alive - {'token':5}
              3 a ok alive - {'token':5}
              """
                  .formatted(end));
      expect(guarantee, Verdict.VALID, "");
    }
  }

  @Test
  void aReleaseThatBeginsAfterwardsAndSucceedsShowsThatItWasHeld() {
    expect(
        exclusion(
            """
            1 a invoke acquire -
            1 a ok acquire - {'token':5}
            2 b invoke acquire -
            2 b ok acquire - {'token':6}
            1 a invoke release -
            1 a ok release -
            """),
        Verdict.INVALID,
        "two-holders");
  }

  @Test
  void overlappingHoldersThatAreBothAliveAfterwardsAreInvalid() {
    String table =
        """
        1 a invoke acquire -
        2 b invoke acquire -
        1 a ok acquire - {'token':5}
        2 b ok acquire - {'token':6}
        1 a invoke alive - {'token':5}
        1 a ok alive - {'token':5}
        """;
    expect(exclusion(table), Verdict.VALID, "");
    Guarantee guarantee =
        exclusion(
            table
                + """
                2 b invoke alive - {'token':6}
                2 b ok alive - {'token':6}
                """);
    expect(guarantee, Verdict.INVALID, "two-holders");
    assertThat(guarantee.story().getLast()).endsWith("At 0.0030 s both clients held the lock.");
  }

  @Test
  void aHolderMayNotAcquireTheLockAgain() {
    expect(
        exclusion(
            """
            1 a invoke acquire -
            1 a ok acquire - {'token':5}
            1 a invoke acquire -
            1 a ok acquire - {'token':6}
            1 a invoke alive - {'token':6}
            1 a ok alive - {'token':6}
            """),
        Verdict.INVALID,
        "two-holders");
  }

  @Test
  void aLongHoldIsNotForgottenForAShorterOneThatBeginsLater() {
    expect(
        exclusion(
            """
            1 a invoke acquire x
            1 a ok acquire x {'token':5}
            4 d invoke acquire y
            4 d ok acquire y {'token':6}
            4 d invoke release y
            4 d ok release y
            2 b invoke acquire x
            2 b ok acquire x {'token':7}
            1 a invoke alive x {'token':5}
            1 a ok alive x {'token':5}
            """),
        Verdict.INVALID,
        "two-holders");
  }

  @Test
  void anAcquisitionWhoseSessionChangedOrIsNotNamedProvesNothing() {
    String table =
        """
        1 %s invoke acquire -
        1 %s ok acquire - {'token':5}
        2 b invoke acquire -
        2 b ok acquire - {'token':6}
        1 a invoke alive - {'token':5}
        1 a ok alive - {'token':5}
        2 b invoke alive - {'token':6}
        2 b ok alive - {'token':6}
        """;
    expect(exclusion(table.formatted("z", "a")), Verdict.VALID, "");
    expect(exclusion(table.formatted("-", "-")), Verdict.VALID, "");
    expect(exclusion(table.formatted("-", "a")), Verdict.INVALID, "two-holders");
  }

  @Test
  void tokensGrowAlongRealTimeAndComeOnce() {
    String table =
        """
        1 a invoke acquire -
        1 a ok acquire - {'token':5}
        1 a invoke release -
        1 a ok release -
        2 b invoke acquire -
        2 b ok acquire - {'token':%d}
        """;
    expect(exclusion(table.formatted(6)), Verdict.VALID, "");
    expect(exclusion(table.formatted(5)), Verdict.INVALID, "token-order");
    assertThat(exclusion(table.formatted(5)).reason()).isEqualTo("Token 5 was issued twice.");
    Guarantee guarantee = exclusion(table.formatted(4));
    expect(guarantee, Verdict.INVALID, "token-order");
    assertThat(guarantee.reason()).isEqualTo("Token 4 was issued after the higher token 5.");
    assertThat(guarantee.details()).containsEntry("token-order", 1L);
  }

  @Test
  void locksUnderDifferentKeysDoNotExcludeEachOther() {
    expect(
        exclusion(
            """
            1 a invoke acquire x
            1 a ok acquire x {'token':5}
            2 b invoke acquire y
            2 b ok acquire y {'token':4}
            1 a invoke alive x {'token':5}
            1 a ok alive x {'token':5}
            """),
        Verdict.UNKNOWN,
        "");
  }

  @Test
  void readersAloneTestNoExclusion() {
    Guarantee result =
        exclusion(
            """
            1 a invoke acquire x {'shared':true}
            1 a ok acquire x {'shared':true,'token':null}
            2 b invoke acquire x {'shared':true}
            2 b ok acquire x {'shared':true,'token':null}
            1 a invoke alive x {'token':null}
            1 a ok alive x {'token':null}
            """);
    expect(result, Verdict.UNKNOWN, "");
    assertThat(result.reason()).startsWith("Only readers acquired a lock");
  }

  @Test
  void withoutHoldersThatAreKnownItIsUnknown() {
    assertThat(exclusion("").reason())
        .isEqualTo("No lock was acquired more than once, so mutual exclusion was not tested.");
    assertThat(
            exclusion(
                    """
                    1 - invoke acquire -
                    1 - ok acquire - {'token':5}
                    2 - invoke acquire -
                    2 - ok acquire - {'token':6}
                    """)
                .reason())
        .contains("no holder proved that its session was still alive");
    assertThat(exclusion("1 - invoke acquire -\n1 - ok acquire - 7").reason())
        .contains("line 2: the value of acquire is not a map");
    assertThat(exclusion("1 - invoke read -").reason())
        .contains("expected acquire, alive, release");
  }

  @Test
  void workUnderALowerTokenAfterAHigherOneIsThatOfAStaleHolder() {
    String table =
        """
        2 - invoke alive - {'token':6}
        2 - ok alive - {'token':6}
        1 - invoke alive - {'token':5}
        1 - %s alive - {'token':5}
        2 - invoke alive - {'token':7}
        2 - ok alive - {'token':7}
        """;
    expect(fencing(table.formatted("fail")), Verdict.VALID, "");
    expect(fencing(table.formatted("info")), Verdict.VALID, "");
    Guarantee guarantee = fencing(table.formatted("ok"));
    expect(guarantee, Verdict.INVALID, "stale-holder");
    assertThat(guarantee.reason())
        .isEqualTo(
            "The resource accepted a request with token 5 after it had accepted one with"
                + " token 6.");
    assertThat(guarantee.story())
        .containsExactly(
            "The resource accepted a request with token 6 from process 2, from 0.0000 s to"
                + " 0.0010 s.",
            "Then process 1 sent a request with token 5 at 0.0020 s.",
            "However, the resource accepted the second request too, although its token was"
                + " lower and its sender had been superseded.");
  }

  @Test
  void workThatOverlapsMayBeDoneInEitherOrder() {
    expect(
        fencing(
            """
            1 - invoke alive - {'token':5}
            2 - invoke alive - {'token':6}
            2 - ok alive - {'token':6}
            1 - ok alive - {'token':5}
            """),
        Verdict.VALID,
        "");
  }

  @Test
  void workUnderASingleTokenDoesNotTestFencing() {
    expect(fencing(""), Verdict.UNKNOWN, "");
    expect(
        fencing(
            """
            1 - invoke alive - {'token':5}
            1 - ok alive - {'token':5}
            1 - invoke alive other {'token':6}
            1 - ok alive other {'token':6}
            """),
        Verdict.UNKNOWN,
        "");
  }

  @Test
  void anUnwrittenClaimShowsTwoHoldersButNoStaleWrite() {
    String table =
        """
        1 a invoke acquire -
        1 a ok acquire - {'token':5}
        1 a invoke alive - {'token':5}
        1 a ok alive - {'token':5}
        2 b invoke acquire -
        2 b ok acquire - {'token':6}
        2 b invoke alive - {'token':6}
        2 b ok alive - {'token':6}
        1 a invoke alive - {'token':5}
        1 a ok alive - {'token':5,'unwritten':'fenced'}
        """;
    expect(exclusion(table), Verdict.INVALID, "two-holders");
    expect(fencing(table), Verdict.VALID, "");
    assertThat(fencing(table).reason()).doesNotContain("Not tested");
    assertThat(fencing(table.replace("'fenced'", "'timeout'")).reason())
        .endsWith("Not tested: whether a superseded holder is refused, since none wrote.");
  }
}
