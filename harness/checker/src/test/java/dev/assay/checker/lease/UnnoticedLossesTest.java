package dev.assay.checker.lease;

import static dev.assay.checker.lease.LeaseHistory.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Nil;
import dev.assay.checker.lease.UnnoticedLosses.Holder;
import dev.assay.checker.lock.ElectionCheckers;
import dev.assay.checker.lock.MutualExclusionChecker;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Client 0, which uses n1, asks for its lock at 1 s. The lease is 3 s, and the recovery 5 s. */
final class UnnoticedLossesTest {
  private static final long LAST = 60_000;
  private static final Map<String, Object> FLAPPING =
      Map.of("nodes", List.of("n1"), "flapMillis", 3_000L);

  private static LeaseHistory run(long noticeMillis) {
    return new LeaseHistory(new LeaseClaims(3_000, noticeMillis, false, false, false), 5_000);
  }

  private static LeaseHistory run() {
    return run(1_000);
  }

  /** The periods of the first minute in which the claims prove less than their own time. */
  private static String excused(UnnoticedLosses losses, int client, long requested) {
    Spans spans = new Spans();
    Holder holder = new Holder(client, "n1", requested * MILLI);
    for (long at = requested; at <= LAST; at++) {
      if (losses.provenUntil(holder, at * MILLI) < at * MILLI) {
        spans.add(at, at, 1);
      }
    }
    return SpansTest.text(spans);
  }

  private static UnnoticedLosses losses(LeaseHistory history) {
    List<Entry> entries = history.entries();
    return UnnoticedLosses.ofClients(entries, LeaseClaims.in(entries));
  }

  private static String excused(LeaseHistory history, long requested) {
    return excused(losses(history), 0, requested);
  }

  private static String excused(LeaseHistory history) {
    return excused(history, 1_000);
  }

  private static long proven(LeaseHistory history, long claimed) {
    return losses(history).provenUntil(new Holder(0, "n1", 1_000 * MILLI), claimed * MILLI) / MILLI;
  }

  @Test
  void aPausedHolderHasALeaseAfterItsPauseToNotice() {
    LeaseHistory history = run().fault("client-pause", 0, 2_000, 9_000);
    assertThat(excused(history)).isEqualTo("3001-12000");
    assertThat(proven(history, 12_000)).isEqualTo(3_000);
  }

  @Test
  void aHolderThatIsCutOffMustNoticeWithoutTheHeal() {
    assertThat(excused(run().fault("client-cut", 0, 2_000, 30_000))).isEqualTo("3001-6000");
  }

  @Test
  void aNodeThatReturnsMayInterruptTheContactAgain() {
    assertThat(excused(run().fault("kill", 2_000, 30_000))).contains("3001-6000", "31001-34000");
  }

  @Test
  void underAFlappingPartitionAClaimProvesTheLeaseUntilTheTimeOfNoticeBefore() {
    LeaseHistory history = run().fault("partition-one", 2_000, 2_000, 30_000, FLAPPING);
    assertThat(excused(history)).isEqualTo("3001-34000");
    assertThat(proven(history, 20_000)).isEqualTo(19_000);
  }

  @Test
  void delayedRepliesMayCostTheLeaseAndPostponeTheNotice() {
    Map<String, Object> delay = Map.of("clients", List.of(0L), "delayMillis", 700L);
    LeaseHistory history = run().fault("client-delay", 1_500, 1_500, 9_000, delay);
    assertThat(excused(history)).isEqualTo("2501-13700");
    assertThat(proven(history, 10_000)).isEqualTo(8_300);
  }

  @Test
  void aBriefFaultMayCostTheLeaseSinceReconnectingTakesTime() {
    assertThat(excused(run().fault("client-reset", 0, 2_000, 2_010))).isEqualTo("3001-6010");
  }

  @Test
  void aSkippedFaultAndAnotherClientsExcuseNothing() {
    assertThat(
            excused(
                run()
                    .fault("kill", 4_000, 4_000, 9_000, Map.of("applied", false))
                    .fault("client-pause", 1, 10_000, 20_000)))
        .isEmpty();
  }

  @Test
  void aHoldThatIsRequestedALeaseAfterTheLastContactHasNoExcuse() {
    LeaseHistory history = run().fault("client-cut", 0, 2_000, 4_000);
    assertThat(excused(history, 5_000)).isEqualTo("5001-6000");
    assertThat(excused(history, 5_001)).isEmpty();
  }

  @Test
  void aLibraryThatLearnsFromTheServerHasUntilTheDeadlineAfterTheHeal() {
    LeaseHistory history = run(LeaseClaims.RECONNECT).fault("client-cut", 0, 2_000, 30_000);
    assertThat(excused(history)).isEqualTo("3001-38000");
    assertThat(excused(history.fault("kill", 37_000, 40_000))).isEqualTo("3001-48000");
  }

  @Test
  void aLibraryThatReportsNoLossIsExcusedUntilTheHoldEnds() {
    LeaseHistory history = run(LeaseClaims.NEVER).fault("client-delay", 0, 2_000, 9_000);
    assertThat(excused(history)).isEqualTo("3001-60000");
    assertThat(excused(history, 12_001)).isEmpty();
  }

  @Test
  void aJumpOfAClockIsAnExcuseOnlyIfLeasesRestOnWallClocks() {
    LeaseHistory wall = new LeaseHistory(new LeaseClaims(3_000, 1_000, true, false, false), 5_000);
    assertThat(excused(run().fault("clock-jump", 2_000, 9_000))).isEmpty();
    assertThat(excused(wall.fault("client-clock-jump", 0, 2_000, 2_010))).isEqualTo("2001-60000");
    assertThat(excused(wall, 5_011)).isEmpty();
  }

  @Test
  void aNodesPauseIsTheHoldersOnlyIfTheNodeMayBeTheApplication() {
    LeaseClaims library = new LeaseClaims(3_000, 1_000, false, true, false);
    List<Entry> history = run().fault("pause", 2_000, 9_000).entries();
    LeaseClaims usual = LeaseClaims.in(history);
    assertThat(excused(UnnoticedLosses.ofClients(history, usual), 0, 0)).contains("3001-6000");
    assertThat(excused(UnnoticedLosses.ofNodes(history, usual), -1, 0)).isEqualTo("3001-13000");
    assertThat(excused(UnnoticedLosses.ofClients(history, library), 0, 0)).isEqualTo("3001-13000");
  }

  @Test
  void builtInClientsAndRunsWithoutALeaseHaveNoExcuses() {
    assertThat(List.of(LeaseClaims.OF_SESSIONS, LeaseClaims.NONE))
        .allMatch(claims ->
            excused(new LeaseHistory(claims, 5_000).fault("client-pause", 0, 2_000, 9_000))
                .isEmpty());
  }

  /** Client 1 gets the lock at {@code granted}, and client 0 still claims it at {@code claimed}. */
  private static Guarantee overlap(LeaseHistory history, long granted, long claimed) {
    history.holds(0, 1_000, 1_100).holds(1, granted, granted + 10).releases(1, granted + 20);
    history.ok(0, "alive", granted + 30, granted + 30).ok(0, "alive", claimed, claimed);
    return history.releases(0, LAST).check(new MutualExclusionChecker());
  }

  @Test
  void mutualExclusionCountsOnlyWhatTheClaimsProve() {
    assertThat(overlap(run(), 6_000, 12_000).verdict()).isEqualTo(Verdict.INVALID);
    UnaryOperator<LeaseHistory> pause = it -> it.fault("client-pause", 0, 2_000, 9_000);
    assertThat(overlap(pause.apply(run()), 6_000, 12_000).verdict()).isEqualTo(Verdict.VALID);
    assertThat(overlap(pause.apply(run()), 2_900, 12_000).verdict()).isEqualTo(Verdict.INVALID);
    assertThat(String.join(" ", overlap(pause.apply(run()), 6_000, 12_001).story()))
        .contains("still alive at 12.0010 s", "A fault excuses its earlier claims");
  }

  @Test
  void aLongFlappingPartitionHidesNoHolderThatMissesItsTimeOfNotice() {
    UnaryOperator<LeaseHistory> flap =
        it -> it.fault("partition-one", 2_000, 2_000, 50_000, FLAPPING);
    assertThat(overlap(flap.apply(run()), 20_000, 21_000).verdict()).isEqualTo(Verdict.VALID);
    assertThat(overlap(flap.apply(run()), 20_000, 21_001).verdict()).isEqualTo(Verdict.INVALID);
  }

  @Test
  void anOverlapThatOnlyAnUnstatedTimeOfNoticeForbidsIsUnknown() {
    UnaryOperator<LeaseHistory> cut = it -> it.fault("client-cut", 0, 2_000, 9_000);
    Guarantee late = overlap(cut.apply(run(LeaseClaims.UNSTATED)), 5_000, 9_500);
    assertThat(late.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(late.isSuspected()).isTrue();
    assertThat(late.reason()).contains("loss-noticed-within");
    assertThat(overlap(cut.apply(run(LeaseClaims.UNSTATED)), 5_000, 6_000).verdict())
        .isEqualTo(Verdict.VALID);
    assertThat(overlap(run(LeaseClaims.UNSTATED), 5_000, 6_000).verdict())
        .isEqualTo(Verdict.INVALID);
  }

  @Test
  void theHoldsBeforeACrashMayHaveHadFaultsThatTheHistoryLacks() {
    assertThat(overlap(run().crash(20_000), 6_000, 12_000).verdict()).isEqualTo(Verdict.VALID);
  }

  /** Client 1 leads throughout. Client 0, which is paused from 2 s to 9 s, then reports a term. */
  private static Verdict secondLeader(long asked, long answered, long claimed) {
    LeaseHistory history = run().fault("client-pause", 0, 2_000, 9_000);
    history.with(Map.of("candidate", 0L, "epoch", Nil.NIL)).ok(0, "campaign", 1_000, 1_000);
    history.ok(0, "lead", asked, answered).ok(0, "alive", claimed, claimed);
    history.with(Map.of("candidate", 1L, "epoch", Nil.NIL)).ok(1, "campaign", 1_500, 1_500);
    history.ok(1, "lead", 5_000, 5_000).ok(1, "alive", LAST, LAST);
    return history.check(ElectionCheckers.all().getFirst()).verdict();
  }

  @Test
  void aLeadWithAnExcuseMayReportAnOldTermButStillBeginsAHold() {
    assertThat(secondLeader(9_100, 9_100, 12_000)).isEqualTo(Verdict.VALID);
    assertThat(secondLeader(9_100, 9_100, 12_001)).isEqualTo(Verdict.INVALID);
    assertThat(secondLeader(9_100, 13_000, 14_000)).isEqualTo(Verdict.INVALID);
  }
}
