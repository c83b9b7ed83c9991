package dev.assay.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.lab.explore.Findings.Finding;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FindingsTest {
  private final Findings findings = new Findings(WaiverCheck.NONE);

  private static Job job(String... kinds) {
    Script script = Script.of("set").work(100);
    for (String kind : kinds) {
      script = script.begin(kind, List.of("f1")).work(100).end();
    }
    return new Job(Purpose.MIX, script);
  }

  /** Runs all replays and steps of shrinking against a server that fails under one kind. */
  private void followUp(String kind, String anomaly, String exitMessage) {
    for (Optional<Job> next = findings.next(); next.isPresent(); next = findings.next()) {
      Job job = next.get();
      findings.started(job);
      findings.ended(
          job.script().kinds().contains(kind)
              ? Searches.invalid(job, anomaly, exitMessage)
              : Searches.valid(job, Searches.target(3, true)));
    }
  }

  @Test
  void aFindingIsShrunkToTheFaultThatCausesItAndThenExplainsOtherTrialsWithThatFault() {
    findings.ended(Searches.invalid(job("kill", "power-loss", "delay"), "durable: lost", ""));
    followUp("power-loss", "durable: lost", "");
    findings.ended(Searches.invalid(job("pause", "power-loss"), "durable: stale", ""));
    assertThat(findings.all()).hasSize(1);
    Finding finding = findings.all().getFirst();
    assertThat(finding.shrunk()).isTrue();
    assertThat(finding.smallest.job().script().kinds()).containsExactly("power-loss");
    findings.ended(Searches.invalid(job("reset"), "durable: lost", ""));
    assertThat(findings.all()).hasSize(2);
  }

  @Test
  void anExitKeepsItsCrashPointEvenIfAnUnaimedKillHitsThatPointByChance() {
    Script aimed =
        Script.of("set")
            .begin("disk-slow", List.of("n1"))
            .set("at", "write:snapshot")
            .begin("kill", List.of("n1"))
            .begin("delay", List.of("n1"))
            .end()
            .end()
            .end();
    Job crash = new Job(Purpose.CRASH, aimed);
    findings.ended(Searches.invalid(crash, "survives: node-exits", "empty snapshot"));
    followUp("kill", "survives: node-exits", "empty snapshot");
    Finding finding = findings.all().getFirst();
    assertThat(finding.shrunk()).isTrue();
    assertThat(finding.smallest.job().script().kinds()).containsExactly("disk-slow", "kill");
  }

  @Test
  void stretchesWithoutTheFaultsOfAFindingAreANewFindingExceptInAnOldJournal() {
    Outcome first = stretch("power-loss");
    findings.ended(first);
    findings.ended(stretch("kill"));
    assertThat(findings.all()).hasSize(1);
    findings.ended(stretch("pause").with(first.allViolations()));
    assertThat(findings.all()).hasSize(2);
  }

  private static Outcome stretch(String kind) {
    Script script = Script.of("set").begin(kind, List.of("f1")).set("stretch", 1).end();
    return Searches.invalid(new Job(Purpose.STRETCH, script), "durable: lost", "");
  }

  @Test
  void exitsAreGroupedByTheirMessage() {
    findings.ended(Searches.invalid(job("kill"), "survives: node-exits", "bad epoch"));
    findings.ended(Searches.invalid(job("power-loss"), "survives: node-exits", "bad epoch"));
    findings.ended(Searches.invalid(job("kill"), "survives: node-exits", "empty log"));
    assertThat(findings.all()).extracting(each -> each.hits).containsExactly(2, 1);
  }

  @Test
  void withoutAReplayALostWriteIsStillInvalidAndAMissedDeadlineIsUnknown() {
    findings.ended(Searches.invalid(job("kill"), "durable: lost", ""));
    findings.ended(Searches.invalid(job("kill"), "progress: stalled", ""));
    followUp("none", "", "");
    assertThat(findings.all())
        .extracting(Finding::status)
        .containsExactly(Status.INVALID, Status.UNKNOWN);
    assertThat(findings.all()).allMatch(each -> each.replays == Findings.MOST_REPLAYS);
  }

  @Test
  void theCauseOfAnExitIsItsInnermostErrorWithoutNumbersAndPaths() {
    NodeLog log =
        new NodeLog(
            List.of(
                "12:00:01.5 ERROR cannot load",
                "some.Exception: cannot run",
                "\tat some.Class.method(Class.java:12)",
                "Caused by: other.Exception: epoch 17 in /data/n1/epoch is too old",
                "12:00:01.6 ERROR exiting with code 1"));
    assertThat(log.cause()).isEqualTo("other Exception epoch in is too old");
  }

  @Test
  void theCuesOfARemovedFaultMoveToTheNextStepOfItsOwnStretch() {
    Script script = Script.of("set");
    for (int stretch : List.of(1, 1, 2)) {
      script =
          script
              .begin("kill", List.of("f1"))
              .set("stretch", stretch)
              .set("await", "tail:" + script.next())
              .set("until", "leader")
              .end();
    }
    assertThat(script.without(1).lines())
        .contains(" await=tail:1+leader+tail:2 ", " await=tail:3 ");
    assertThat(script.without(2).lines()).contains(" await=tail:1 ", " await=tail:3 ");
  }
}
