package dev.assay.checker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Unless a test sets others, the lease is 2 s and the recovery time 5 s. */
final class GrantCheckerTest {
  private static Guarantee assertValid(LeaseHistory history) {
    Guarantee result = history.check(new GrantChecker());
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.VALID);
    return result;
  }

  private static Guarantee assertStall(LeaseHistory history, long from, long until) {
    Guarantee result = history.check(new GrantChecker());
    assertThat(result.anomaly()).as(result.reason()).isEqualTo("no-grant");
    assertThat(result.details()).containsEntry("fromMillis", from);
    assertThat(result.details()).containsEntry("untilMillis", until);
    return result;
  }

  @Test
  void aSemaphoreMustGrantAFreePermitButMayKeepWaitersWhileItIsFull() {
    Object twoPermits = Map.of(LockStates.PERMITS, 2L);
    LeaseHistory one = new LeaseHistory().with(twoPermits).holds(0, 0, 9_000).polls(2, 100, 9_000);
    assertThat(one.check(new GrantChecker()).reason())
        .contains("a permit", "fewer than 2 held one");
    LeaseHistory full = new LeaseHistory().with(twoPermits).holds(0, 0, 9_000).polls(2, 100, 9_000);
    assertThat(full.holds(1, 50, 9_000).check(new GrantChecker()).verdict())
        .isEqualTo(Verdict.VALID);
    LeaseHistory turns = new LeaseHistory().with(twoPermits).polls(2, 100, 9_000);
    turns.holds(0, 4_000, 4_000).releases(0, 4_000);
    assertThat(turns.check(new GrantChecker()).verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void aFreeLockMustBeGrantedWithinTheLeasePlusTheRecoveryTime() {
    assertThat(assertValid(new LeaseHistory().ok(0, "acquire", 0, 7_000)).reason())
        .contains("within 7,000 ms");
    assertStall(new LeaseHistory().ok(0, "acquire", 0, 7_001), 0, 7_001);
  }

  @Test
  void aLockThatStaysTakenAfterItsReleaseIsExplained() {
    LeaseHistory history = new LeaseHistory().holds(0, 0, 900).releases(0, 1_000);
    Guarantee result = assertStall(history.polls(1, 400, 9_000), 1_000, 9_000);
    assertThat(result.reason()).contains("No client got the lock", "from 1.0 s to 9.0 s");
    assertThat(String.join(" ", result.story()))
        .contains("began to release it at 1.0 s", "1 client made 40 requests in vain", "held");
  }

  private static LeaseHistory handingOver() {
    return new LeaseHistory(new LeaseClaims(2_000, 0, false, true, false, 500), 5_000);
  }

  @Test
  void aReleasedLockMustReachItsWaiterWithinTheClaimedTime() {
    LeaseHistory prompt = handingOver().holds(0, 0, 900).releases(0, 1_000);
    assertThat(assertValid(prompt.ok(1, "acquire", 400, 1_500)).reason())
        .contains("handover took 500 ms");
    LeaseHistory late = handingOver().holds(0, 0, 900).releases(0, 1_000);
    Guarantee result = late.ok(1, "acquire", 400, 3_000).check(new GrantChecker());
    assertThat(result.anomaly()).isEqualTo("late-grant");
    assertThat(result.story()).anyMatch(it -> it.contains("0.5 s, the claimed time of a handover"));
    assertThat(assertValid(late.fault("client-cut", 1, 200, 300)).reason())
        .contains("Not tested: the handover");
  }

  @Test
  void aCandidateThatHasNotAskedMayAlreadyLead() {
    LeaseHistory history = handingOver().ok(0, "campaign", 0, 0).ok(0, "lead", 0, 0);
    history.ok(0, "resign", 1_000, 1_000).ok(1, "campaign", 10, 20).ok(1, "lead", 30, 4_000);
    assertThat(history.check(new GrantChecker()).anomaly()).isEqualTo("late-grant");
    assertValid(history.ok(2, "campaign", 10, 20).ok(2, "resign", 3_900, 3_900));
  }

  @Test
  void aRequestWithoutAnAnswerWaitsUntilTheHistoryEnds() {
    LeaseHistory history = new LeaseHistory().invoke(0, "acquire", 100).event(8_000, "end");
    assertThat(assertStall(history, 100, 8_000).story()).anyMatch(it -> it.contains("no answer"));
  }

  @Test
  void leadershipMustBeGrantedTooAndACandidacyIsNoGrant() {
    LeaseHistory history =
        new LeaseHistory().ok(0, "campaign", 0, 10).fail(0, "lead", 20, 8_000, "held");
    assertThat(assertStall(history, 0, 8_000).reason()).contains("the leadership");
  }

  @Test
  void aHolderMayKeepOthersWaitingEvenAfterAnUnknownOutcome() {
    assertValid(
        new LeaseHistory().holds(0, 0, 100).info(0, "alive", 200, 300).polls(1, 400, 60_000));
  }

  @Test
  void theLockOfAnEndedOrExpiredHolderIsFree() {
    assertStall(waiting().ended(0, 1_000), 1_000, 9_000);
    assertStall(waiting().fail(0, "alive", 900, 1_000, "expired"), 1_000, 9_000);
    assertStall(waiting().notice(0, 1_000, "expired"), 1_000, 9_000);
    assertValid(waiting().notice(0, 1_000, "disconnected"));
  }

  private static LeaseHistory waiting() {
    return new LeaseHistory().holds(0, 0, 100).polls(1, 200, 9_000);
  }

  @Test
  void theGrantsOfAnotherLockDoNotCount() {
    LeaseHistory history = new LeaseHistory().holds(0, 0, 9_000).on("l1").polls(1, 0, 9_000);
    assertThat(assertStall(history, 0, 9_000).details()).containsEntry("key", "l1");
  }

  @Test
  void oneClientMayStarveWhileAnotherGetsTheLock() {
    assertValid(new LeaseHistory().polls(1, 0, 12_000).holds(0, 6_000, 6_000).releases(0, 6_000));
  }

  @Test
  void requestsThatAreMoreThanALeaseApartAreSeparateWaits() {
    assertStall(new LeaseHistory().polls(0, 0, 4_000).polls(1, 6_000, 9_000), 0, 9_000);
    assertValid(new LeaseHistory().polls(0, 0, 4_000).polls(1, 6_001, 9_001));
  }

  @Test
  void theTimeCountsFromTheHeal() {
    assertValid(stalled().fault("partition-one", 1_000, 3_000));
    assertStall(stalled().fault("client-cut", 1, 1_000, 2_000), 2_000, 10_000);
    assertValid(stalled().fault("kill", 1_000, 1_000, -1, Map.of()));
  }

  @Test
  void aFaultThatWasNotAppliedIsNoExcuse() {
    assertStall(stalled().fault("kill", 4_000, 4_000, 5_000, Map.of("applied", false)), 0, 10_000);
  }

  @Test
  void aDeadNodeAStarvedHarnessAndAnEndedClientAreExcuses() {
    assertValid(stalled().event(1_000, Events.DIED));
    assertStall(stalled().event(1_000, Events.DIED).event(2_000, Events.STARTED), 2_000, 10_000);
    assertValid(stalled().starved(4_000, 5_000));
    assertValid(stalled().ended(2, 5_000));
  }

  private static LeaseHistory stalled() {
    return new LeaseHistory().polls(0, 0, 10_000);
  }

  /** The lease of the killed holder runs out at 61 s, and the waiters poll every 7 s. */
  @Test
  void aPauseBetweenRequestsDoesNotMissTheDeadline() {
    assertValid(pollingSlowly().ok(1, "acquire", 67_000, 67_010));
    assertValid(
        pollingSlowly()
            .ok(2, "acquire", 66_500, 66_510)
            .fail(1, "acquire", 67_000, 67_010, "held"));
    assertValid(pollingSlowly().fault("kill", 66_500, 68_000).polls(1, 67_000, 67_000));
    assertStall(pollingSlowly().polls(1, 67_000, 67_000), 1_000, 67_000);
  }

  private static LeaseHistory pollingSlowly() {
    LeaseHistory history =
        new LeaseHistory(LeaseClaims.of(60_000), 5_000).holds(0, 0, 10).ended(0, 1_000);
    for (long at = 500; at <= 60_000; at += 7_000) {
      history.polls(1, at, at);
    }
    return history.polls(1, 60_000, 60_000);
  }

  @Test
  void aLockThatIsFreeOnlyBetweenTwoRequestsHasNoStall() {
    assertValid(
        new LeaseHistory(LeaseClaims.of(100), 500)
            .holds(0, 0, 10)
            .polls(1, 20, 20)
            .releases(0, 100)
            .fault("kill", 900, 1_100)
            .polls(1, 1_000, 1_000));
  }

  @Test
  void withoutAGrantOrARecoveryNothingIsTested() {
    assertThat(assertValid(new LeaseHistory().polls(0, 0, 1_000)).reason())
        .startsWith(Guarantee.NOT_TESTED);
    assertThat(assertValid(stalled().event(10_000, Events.NOT_SERVING)).reason())
        .isEqualTo(Guarantee.NOT_TESTED + "the system did not recover.");
  }

  @Test
  void aLockWhoseUserHasNotStatedALeaseIsUnknown() {
    LeaseHistory history = new LeaseHistory(LeaseClaims.of(LeaseClaims.UNSTATED), 5_000);
    Guarantee result = history.holds(0, 0, 10).check(new GrantChecker());
    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.reason()).contains("never expires");
  }

  @Test
  void aRunSaysThatItHasNotTestedTheExpiryUnlessAHolderWasKilled() {
    LeaseHistory history = new LeaseHistory().holds(0, 0, 10).releases(0, 20).holds(1, 30, 40);
    assertThat(history.check(new GrantChecker()).reason()).contains("Not tested: whether a lease");
    history.ended(1, 50).holds(2, 2_050, 2_060);
    assertThat(history.check(new GrantChecker()).reason()).doesNotContain("Not tested");
  }

  @Test
  void inACrashStateOnlyTheTimeAfterTheRecoveryCounts() {
    LeaseHistory history = new LeaseHistory().holds(0, 0, 10).polls(1, 100, 22_000);
    history.crash(10_000).event(15_000, Events.SERVING);
    assertThat(history.check(new GrantChecker()).verdict()).isEqualTo(Verdict.VALID);
    assertThat(history.polls(1, 22_200, 22_400).check(new GrantChecker()).anomaly())
        .isEqualTo("no-grant");
  }

  @Test
  void aLeaseOnAWallClockMayLastLongerByAJumpOfThatClock() {
    LeaseHistory history = new LeaseHistory(new LeaseClaims(2_000, 0, true, false, false), 5_000);
    history.fault("clock-jump", 0, 0, 3_000, Map.of("offsetMillis", 20_000L)).polls(1, 100, 30_000);
    assertThat(history.check(new GrantChecker()).verdict()).isEqualTo(Verdict.VALID);
    assertThat(history.polls(1, 30_200, 30_400).check(new GrantChecker()).anomaly())
        .isEqualTo("no-grant");
  }

  @Test
  void aRunWithoutALeaseGetsNoResult() {
    LeaseHistory history = new LeaseHistory(LeaseClaims.NONE, 5_000).polls(0, 0, 60_000);
    assertThat(new GrantChecker().check(history.entries(), Limits.DEFAULT)).isEmpty();
  }
}
