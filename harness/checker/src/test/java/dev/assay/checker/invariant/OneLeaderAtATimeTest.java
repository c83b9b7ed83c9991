package dev.assay.checker.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.RoleAnswer.Role;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OneLeaderAtATimeTest {
  private static RoleHistory leased() {
    return new RoleHistory(new LeaseClaims(3_000, 1_000, false, false, false), 10_000);
  }

  private static RoleHistory unleased(long failoverMillis) {
    return new RoleHistory(LeaseClaims.NONE, failoverMillis);
  }

  private static void assertValid(RoleHistory history) {
    Guarantee result = history.check();
    assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.VALID);
  }

  private static void assertOverlap(RoleHistory history, String period) {
    Guarantee result = history.check();
    assertThat(result.reason()).isEqualTo("n1 and n2 both lead from " + period + ".");
    assertThat(result.anomaly()).isEqualTo("two-leaders");
  }

  @Test
  void anOverlapIsReportedWithTheTimesThatTheAnswersProve() {
    assertOverlap(leased().leads("n2", 0, 18_000).leads("n1", 9_100, 30_000), "9.1 s to 18.0 s");
  }

  @Test
  void oneLeaderIsNotATestAndNoRoleIsUnknown() {
    assertThat(leased().leads("n1", 0, 5_000).check().reason())
        .isEqualTo("Not tested: at most one node leads at a time.");
    assertThat(leased().leads("n1", 0, 0).leads("n2", 250, 250).check().reason())
        .isEqualTo("The claimed invariants hold in 2 reported states.");
    Guarantee silent = leased().answer("n1", Role.UNKNOWN, 0, 1).check();
    assertThat(silent.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(silent.reason()).startsWith("No serving node reported its role");
  }

  @Test
  void aLeaderMayLoseAndRegainItsRoleBetweenTwoQueries() {
    assertValid(leased().leads("n1", 0, 0).leads("n2", 1_000, 3_000).leads("n1", 4_000, 9_000));
  }

  @Test
  void slowAnswersHaveNoCertainOrder() {
    RoleHistory history = leased();
    for (long at = 0; at < 9_000; at += 3_000) {
      history.answer("n1", Role.LEADER, at, at + 2_900).answer("n2", Role.LEADER, at, at + 2_900);
    }
    assertValid(history);
  }

  @Test
  void leadersThatTakeTurnsBetweenPausesOrSilencesOrRestartsDoNotOverlap() {
    List<RoleHistory> all = List.of(leased(), leased(), leased());
    for (long at = 0; at < 9_000; at += 900) {
      String node = at % 1_800 == 0 ? "n1" : "n2";
      for (RoleHistory history : all) {
        history.leads(node, at, at + 750);
      }
      all.get(0).fault("pause", node, at + 800, at + 1_700);
      all.get(1).answer(node, Role.UNKNOWN, at + 800, at + 1_000);
      all.get(2).event(at + 800, new Actor.Node(node), Events.DIED, Map.of());
    }
    all.forEach(OneLeaderAtATimeTest::assertValid);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "pause-leader", "hold-thread"})
  void aPausedLeaderHasOneLeaseToNotice(String kind) {
    RoleHistory history = leased().leads("n1", 0, 0).fault(kind, "n1", 1_000, 10_000);
    assertValid(history.leads("n2", 4_000, 30_000).leads("n1", 10_000, 13_000));
    assertThat(history.leads("n1", 13_300, 15_300).check().reason())
        .matches("n1 and n2 both lead from 10.[03] s to 15.3 s.");
  }

  @Test
  void aLeaderThatIsCutOffMustStepDownWithoutAHeal() {
    RoleHistory history = leased().fault("partition-one", "n1", 1_000, 20_000);
    assertValid(history.leads("n2", 3_100, 30_000).leads("n1", 0, 5_000));
    assertOverlap(history.leads("n1", 5_250, 9_000), "3.1 s to 9.0 s");
  }

  @Test
  void aLeaseMayEndAtAnyTimeWhilePacketsAreLost() {
    RoleHistory history = leased().fault("loss", "n1", 1_000, 20_000);
    assertValid(history.leads("n2", 10_000, 30_000).leads("n1", 0, 11_000));
    assertOverlap(history.leads("n1", 11_250, 13_000), "10.0 s to 12.0 s");
  }

  @Test
  void aLeaderIsNotAccusedOfATimeOfNoticeThatWasNotClaimed() {
    RoleHistory history =
        new RoleHistory(LeaseClaims.of(3_000), 10_000).fault("partition-one", "n1", 1_000, 20_000);
    Guarantee result = history.leads("n2", 3_100, 30_000).leads("n1", 0, 9_000).check();
    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.reason()).contains("loss-noticed-within");
  }

  @Test
  void withoutALeaseAnOverlapMustOutlastTheFailoverTimeAfterTheHeal() {
    RoleHistory history = unleased(5_000).fault("partition-one", "n1", 1_000, 19_900);
    assertValid(history.leads("n2", 3_000, 30_000).leads("n1", 0, 25_000));
    assertOverlap(history.leads("n1", 25_250, 26_000), "20.0 s to 26.0 s");
  }

  @Test
  void theRecoveryTimeStandsInForAFailoverTime() {
    RoleHistory history = unleased(0).leads("n2", 0, 30_000).leads("n1", 0, 8_000);
    assertValid(history);
    assertValid(
        history.event(
            30_000, new Actor.Nemesis(), Events.HEALED, Map.of("deadlineMillis", 8_000L)));
    assertOverlap(history.leads("n1", 8_250, 9_000), "0.0 s to 9.0 s");
  }

  @Test
  void theSessionsOfABuiltInClientAreNoLeaseOfTheLeader() {
    assertValid(
        new RoleHistory(new LeaseClaims(2_000, 0, false, false, true), 5_000)
            .leads("n1", 0, 4_000)
            .leads("n2", 0, 4_000));
  }

  @Test
  @Timeout(60)
  @Tag("slow")
  void aMillionAnswersAreCheckedInSeconds() {
    RoleHistory history = unleased(5_000).leads("n1", 0, 125_000_000);
    for (long at = 0; at < 125_000_000; at += 500) {
      history.answer("n2", Role.LEADER, at, at + 1).answer("n2", Role.FOLLOWER, at + 2, at + 3);
    }
    assertValid(history);
  }
}
