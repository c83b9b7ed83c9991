package dev.assay.checker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.Map;
import java.util.function.Supplier;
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
    return history.fail(1, "alive", 26_000, 26_000, "expired");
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
    assertThat(String.join(" ", result.story()))
        .contains("must renew its lease of 2.0 s", "expired");
  }

  @Test
  void aFencedWriteANoticeAndANewSessionShowALossToo() {
    assertLost(holding().fail(1, "alive", 26_000, 26_000, "fenced"));
    assertLost(holding().notice(1, 26_000, "given-up"));
    assertLost(holding().newSession(1).ok(1, "alive", 26_000, 26_000));
  }

  @Test
  void otherErrorsAreNoLoss() {
    assertThat(assertValid(holding().info(1, "alive", 21_000, 26_000))).contains("lasted 5.0 s");
    assertValid(holding().fail(1, "alive", 26_000, 26_000, "unreachable"));
  }

  private static String assertSuspected(LeaseHistory history) {
    Guarantee result = history.check(new LeaseKeptChecker());
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.isSuspected()).isTrue();
    return result.reason();
  }

  @Test
  void aHolderThatExitsOrHangsWithoutAFaultIsUnknown() {
    assertThat(assertSuspected(holding().ended(1, 26_000)))
        .contains("without any fault", "exit 134");
    assertValid(holding().ended(1, 26_000).fault("client-kill", 1, 26_000, 27_000));
  }

  @Test
  void aRunInWhichNoHoldSurvivesBetweenTheFaultsIsUnknown() {
    Supplier<LeaseHistory> afterFault =
        () -> new LeaseHistory().fault("kill", 18_000, 19_000).holds(1, 20_000, 20_100);
    assertThat(assertSuspected(expires(afterFault.get())))
        .contains("No client kept a lease", "expired");
    assertThat(assertSuspected(afterFault.get().ended(1, 21_000))).contains("exit 134");
    assertThat(assertSuspected(afterFault.get().info(1, "alive", 21_000, 30_000)))
        .contains("stopped confirming");
    assertValid(expires(afterFault.get().holds(0, 27_000, 31_000)));
    assertValid(expires(afterFault.get().fault("pause", 21_000, 25_000)));
  }

  @Test
  void aCrashStateIsNotTested() {
    assertThat(assertValid(lost().crash(25_000))).startsWith(Guarantee.NOT_TESTED);
  }

  @Test
  void aWaiterThatRevokedItsLeaseJustAsItWasGrantedTheLockHasLostNothing() {
    LeaseHistory history = new LeaseHistory().holds(0, 0, 5_000).releases(0, 5_000);
    history.with(Map.of(LeaseKeptChecker.REVOKED, true)).ok(1, "acquire", 20_000, 20_300);
    assertValid(history.fail(1, "alive", 20_310, 20_310, "fenced"));
  }

  @Test
  void aLossAfterTheReleaseHasBegunDoesNotCount() {
    assertValid(holding().fail(1, "release", 26_000, 26_010, "expired"));
  }

  @Test
  void aHoldThatWasRenewedMayStillBeLost() {
    assertLost(expires(new LeaseHistory().holds(1, 20_000, 25_000)));
  }

  @Test
  void aClientThatNeverRenewsLosesItsLease() {
    assertLost(expires(new LeaseHistory().holds(1, 20_000, 22_000)));
  }

  @Test
  void briefHoldsTestNoRenewal() {
    assertThat(assertValid(new LeaseHistory().holds(1, 20_000, 22_000).releases(1, 22_000)))
        .startsWith(Guarantee.NOT_TESTED)
        .contains("no client has shown that it renews");
  }

  @Test
  void aLongHoldNearAFaultShowsNoRenewal() {
    assertThat(assertValid(holding().fault("pause", 1_000, 4_000)))
        .isEqualTo(Guarantee.NOT_TESTED + "no hold outlasted the lease long after the last fault.");
  }

  @Test
  void aFaultLateInAHoldDoesNotUndoItsProofOfRenewal() {
    LeaseHistory history = new LeaseHistory().holds(0, 0, 5_000).fault("pause", 6_000, 7_000);
    assertThat(assertValid(history.ok(0, "alive", 8_000, 8_000))).contains("lasted 8.0 s");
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
    assertValid(expires(holding().ok(1, "alive", 21_499, 22_000)));
  }

  @Test
  void aSlowClaimIsNoExcuseIfItIsOldOrAnotherClients() {
    assertLost(expires(holding().ok(1, "alive", 21_000, 21_999)));
    assertLost(expires(holding().ok(1, "alive", 24_000, 24_500)));
    assertLost(lost().on("l1").holds(2, 23_000, 23_000).ok(2, "alive", 24_000, 25_000));
  }

  @Test
  void aRunWithoutALeaseGetsNoResult() {
    LeaseHistory history = expires(new LeaseHistory(LeaseClaims.NONE, 5_000).holds(1, 0, 9_000));
    assertThat(new LeaseKeptChecker().check(history.entries(), Limits.DEFAULT)).isEmpty();
  }
}
