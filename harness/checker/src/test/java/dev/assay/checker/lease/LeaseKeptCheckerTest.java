package dev.assay.checker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The lease is 2 s and the recovery time 5 s, so a hold is calm 7 s after a fault. */
final class LeaseKeptCheckerTest {
  /** Client 0 has shown that it renews, and client 1 holds the lock from 20 s on. */
  private static LeaseHistory holding() {
    return new LeaseHistory().holds(0, 0, 5_000).releases(0, 5_000).holds(1, 20_000, 20_100);
  }

  private static LeaseHistory lost() {
    return expires(holding());
  }

  private static LeaseHistory expires(LeaseHistory history) {
    return history.fail(1, "work", 26_000, 26_000, "expired");
  }

  private static String assertValid(LeaseHistory history) {
    Guarantee result = history.check(new LeaseKeptChecker());
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.VALID);
    return result.reason();
  }

  private static Guarantee assertLost(LeaseHistory history) {
    Guarantee result = history.check(new LeaseKeptChecker());
    assertThat(result.anomaly()).as(result.reason()).isEqualTo("lease-lost");
    return result;
  }

  @Test
  void aLossWithoutAFaultIsExplained() {
    Guarantee result = assertLost(lost());
    assertThat(result.reason()).contains("lost its lease", "after 6.0 s, without any fault");
    assertThat(String.join(" ", result.story())).contains("still held one 5.0 s after", "expired");
  }

  @Test
  void aFencedWriteANoticeAndANewSessionShowALossToo() {
    assertLost(holding().fail(1, "work", 26_000, 26_000, "fenced"));
    assertLost(holding().notice(1, 26_000, "given-up"));
    assertLost(holding().newSession(1).ok(1, "work", 26_000, 26_000));
  }

  @Test
  void otherErrorsAndTheEndOfAClientAreNoLoss() {
    assertThat(assertValid(holding().info(1, "work", 21_000, 26_000))).contains("lasted 5.0 s");
    assertValid(holding().fail(1, "work", 26_000, 26_000, "unreachable"));
    assertValid(holding().ended(1, 26_000));
  }

  @Test
  void aWaiterThatRevokedItsLeaseJustAsItWasGrantedTheLockHasLostNothing() {
    LeaseHistory history = new LeaseHistory().holds(0, 0, 5_000).releases(0, 5_000);
    history.with(Map.of(LeaseKeptChecker.REVOKED, true)).ok(1, "acquire", 20_000, 20_300);
    assertValid(history.fail(1, "work", 20_310, 20_310, "fenced"));
  }

  @Test
  void aLossAfterTheReleaseHasBegunDoesNotCount() {
    assertValid(holding().fail(1, "release", 26_000, 26_010, "expired"));
  }

  @Test
  void theHoldThatHasShownTheRenewalMayItselfBeLost() {
    assertLost(expires(new LeaseHistory().holds(1, 20_000, 25_000)));
  }

  @Test
  void aClientThatNeverRenewsIsNotTested() {
    assertThat(assertValid(expires(new LeaseHistory().holds(1, 20_000, 22_000))))
        .startsWith(Guarantee.NOT_TESTED)
        .contains("no client has shown that it renews");
  }

  @Test
  void aLongHoldNearAFaultShowsNoRenewal() {
    assertThat(assertValid(lost().fault("pause", 1_000, 4_000)))
        .isEqualTo(Guarantee.NOT_TESTED + "no hold outlasted the lease long after the last fault.");
  }

  @Test
  void aFaultLateInAHoldDoesNotUndoItsProofOfRenewal() {
    LeaseHistory history = new LeaseHistory().holds(0, 0, 5_000).fault("pause", 6_000, 7_000);
    assertLost(expires(history.ok(0, "work", 8_000, 8_000).holds(1, 20_000, 20_100)));
  }

  @Test
  void aLossBeforeTheFirstRenewalDoesNotCount() {
    assertValid(expires(new LeaseHistory().holds(1, 24_000, 24_100)).holds(0, 30_000, 35_000));
  }

  @Test
  void aFaultExcusesTheHoldsThatAreRequestedWithinTheLeasePlusTheRecoveryTime() {
    assertValid(lost().fault("client-cut", 3, 12_000, 13_000));
    assertLost(lost().fault("client-cut", 3, 12_000, 12_999));
    assertValid(lost().fault("kill", 26_000, 27_000));
    assertLost(lost().fault("kill", 26_001, 27_000));
  }

  @Test
  void anElectionExcusesALossThatPrecedesItsEventByALease() {
    assertValid(lost().event(0, Events.LEADER).event(28_000, Events.LEADER));
    assertLost(lost().event(0, Events.LEADER).event(28_001, Events.LEADER));
    assertLost(lost().event(25_000, Events.LEADER));
  }

  @Test
  void starvationExcusesALoss() {
    assertValid(lost().starved(22_000, 23_000));
    assertValid(expires(holding().ok(1, "work", 21_499, 22_000)));
  }

  @Test
  void aSlowClaimIsNoExcuseIfItIsOldOrAnotherClients() {
    assertLost(expires(holding().ok(1, "work", 21_000, 21_999)));
    assertLost(expires(holding().ok(1, "work", 24_000, 24_500)));
    assertLost(lost().on("l1").holds(2, 23_000, 23_000).ok(2, "work", 24_000, 25_000));
  }

  @Test
  void aRunWithoutALeaseGetsNoResult() {
    LeaseHistory history = expires(new LeaseHistory(LeaseClaims.NONE, 5_000).holds(1, 0, 9_000));
    assertThat(new LeaseKeptChecker().check(history.entries(), Limits.DEFAULT)).isEmpty();
  }
}
