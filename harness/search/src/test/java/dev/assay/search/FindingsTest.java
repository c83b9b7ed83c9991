package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.ExitReport;
import dev.assay.core.plan.Stretch;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.Status;
import dev.assay.search.finding.Finding;
import dev.assay.search.finding.Findings;
import dev.assay.search.finding.WaiverCheck;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.Violations;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class FindingsTest {
  private final Findings findings = new Findings(WaiverCheck.NONE);

  private static Job job(String... kinds) {
    Trial trial = Trial.of("set").work(100);
    for (String kind : kinds) {
      trial = trial.begin(FaultKind.named(kind), List.of("f1")).work(100).end();
    }
    return new Job(Purpose.MIX, trial);
  }

  /** Runs all replays and steps of shrinking against a server that fails under one kind. */
  private void followUp(String kind, String anomaly, String exitMessage) {
    Supplier<Optional<Job>> due =
        () ->
            findings
                .dueReplays()
                .findFirst()
                .or(() -> Optional.ofNullable(findings.next(Searches.turn(Omission.NONE))));
    for (Optional<Job> next = due.get(); next.isPresent(); next = due.get()) {
      Job job = next.get();
      Predicate<Trial> fails = trial -> trial.kinds().contains(kind);
      findings.started(job);
      findings.ended(
          fails.test(job.trial())
              ? Searches.invalid(job, anomaly, exitMessage)
                  .with(
                      job,
                      job.purpose() == Purpose.SHRINK ? Searches.shrunk(job.trial(), fails) : null)
              : Searches.valid(job, Searches.target(3, true)));
    }
  }

  @Test
  void aNewFindingHasOnlyTheFaultsThatBeganAndBlamesNone() {
    Job job = job("kill", "power-loss", "delay");
    var begun = new Outcome.Shrunk(job("kill").trial(), false);
    findings.ended(Searches.invalid(job, "durable: lost", "").with(job, begun));
    Finding finding = findings.all().getFirst();
    assertThat(finding.smallest().job().trial().kinds()).containsExactly("kill");
    assertThat(finding.foundByTitle()).endsWith(" with kill");
    assertThat(finding.progress()).isEqualTo("not replayed yet");
  }

  @Test
  void aFindingIsShrunkToTheFaultThatCausesItAndThenExplainsOtherTrialsWithThatFault() {
    findings.ended(Searches.invalid(job("kill", "power-loss", "delay"), "durable: lost", ""));
    followUp("power-loss", "durable: lost", "");
    findings.ended(Searches.invalid(job("pause", "power-loss"), "durable: stale", ""));
    assertThat(findings.all()).hasSize(1);
    Finding finding = findings.all().getFirst();
    assertThat(finding.progress()).endsWith("then shrunk");
    assertThat(finding.smallest().job().trial().kinds()).containsExactly("power-loss");
    findings.ended(Searches.invalid(job("reset"), "durable: lost", ""));
    assertThat(findings.all()).hasSize(2);
  }

  @Test
  void stretchesWithoutTheFaultsOfAFindingAreANewFindingExceptInAnOldJournal() {
    Outcome first = stretch("power-loss");
    findings.ended(first);
    findings.ended(stretch("kill"));
    assertThat(findings.all()).hasSize(1);
    findings.ended(stretch("pause").violating(first.anomaly(), "", first.allViolations()));
    assertThat(findings.all()).hasSize(2);
  }

  private static Outcome stretch(String kind) {
    Trial trial =
        Trial.of("set")
            .plus(
                new Stretch(
                    1, Trial.of("").begin(FaultKind.named(kind), List.of("f1")).end().steps()));
    return Searches.invalid(new Job(Purpose.CHAINS, trial), "durable: lost", "");
  }

  @Test
  void exitsAreGroupedByTheirMessage() {
    findings.ended(Searches.invalid(job("kill"), "survives: node-exits", "bad epoch"));
    findings.ended(Searches.invalid(job("power-loss"), "survives: node-exits", "bad epoch"));
    findings.ended(Searches.invalid(job("kill"), "survives: node-exits", "empty log"));
    assertThat(findings.all()).extracting(Finding::hits).containsExactly(2, 1);
  }

  @Test
  void withoutAReplayALostWriteIsStillInvalidAndAMissedDeadlineIsUnknown() {
    findings.ended(Searches.invalid(job("kill"), "durable: lost", ""));
    findings.ended(Searches.invalid(job("kill"), "progress: stalled", ""));
    followUp("none", "", "");
    assertThat(findings.all())
        .extracting(Finding::status)
        .containsExactly(Status.INVALID, Status.UNKNOWN);
    assertThat(findings.all())
        .allMatch(each -> each.progress().equals("not reproduced in 3 replays"));
  }

  private static Outcome exited(Job job, String cause, String message) {
    var report = new ExitReport(cause, message, List.of("load (store.py:7)"), "");
    String anomaly = "survives: node-exits";
    var all = new Violations("set", List.of(anomaly), true, false, report, null, null);
    return Searches.invalid(job, anomaly, cause).violating(anomaly, cause, all);
  }

  @Test
  void exitsWithOnlyASignalAreOneFindingOnlyUnderTheSameFaults() {
    findings.ended(exited(job("kill"), "SIGSEGV", ""));
    findings.ended(exited(job("kill"), "SIGSEGV", ""));
    findings.ended(exited(job("pause"), "SIGSEGV", ""));
    findings.ended(exited(job("kill"), "SIGSEGV in load", ""));
    findings.ended(exited(job("pause"), "SIGSEGV in load", ""));
    assertThat(findings.all()).extracting(Finding::hits).containsExactly(2, 1, 2);
    assertThat(findings.numbered(3).exitLines()).containsExactly("  at load (store.py:7)");
  }

  @Test
  void aFindingOfAnOlderReleaseIsRecognisedUnderItsNewTitle() {
    findings.ended(Searches.invalid(job("kill"), "survives: node-exits", "KeyError term"));
    findings.ended(Searches.invalid(job("kill"), "survives: node-exits", "no message"));
    findings.ended(exited(job("pause"), "KeyError in load", "KeyError: 'term'"));
    findings.ended(exited(findings.numbered(2).replay(), "SIGSEGV in load", ""));
    findings.ended(exited(job("pause"), "SIGSEGV in load", ""));
    assertThat(findings.all())
        .extracting(Finding::name)
        .containsExactly(
            "survives: node-exits (KeyError in load)", "survives: node-exits (SIGSEGV in load)");

    findings.ended(exited(job("kill"), "SIGSEGV in save", ""));
    assertThat(findings.all()).hasSize(3);
  }

  private static Outcome exitedInRelease11(Job job, String cause, String message) {
    Outcome now = exited(job, cause, message);
    Violations all = now.allViolations();
    var then =
        new Violations("set", all.classes(), true, false, all.exit(), null, null, null, null);
    return now.violating(now.anomaly(), cause, then);
  }

  @Test
  void aFindingWithAnOutdatedTitleTakesTheNewOneAndHidesNoOtherBug() {
    findings.ended(exitedInRelease11(job("kill"), "panic in load", "panic: a gap at 7"));
    findings.ended(exitedInRelease11(job("kill"), "panic in load", "panic: no snapshot"));
    findings.ended(exitedInRelease11(job("kill"), "ResetError in dial", "ResetError"));
    findings.ended(exited(job("pause"), "panic in load: a gap", "panic: a gap at 9"));
    findings.ended(exited(findings.numbered(2).replay(), "FATAL no vote", "FATAL no vote"));
    assertThat(findings.all()).extracting(Finding::hits).containsExactly(3, 2);
    assertThat(findings.numbered(2).name()).endsWith("(FATAL no vote)");

    findings.ended(exited(job("kill"), "panic in load: no snapshot", "panic: no snapshot"));
    assertThat(findings.all()).hasSize(3);
  }

  @Test
  void eachSpecificAnomalyIsOneFindingWhateverTheFaultsAndHidesNoOther() {
    String early = "watch-progress: notice-before-start";
    String premature = "watch-progress: notice-before-event";
    findings.ended(Searches.invalid(job("kill"), early, ""));
    findings.ended(Searches.invalid(job("pause"), early, ""));
    assertThat(findings.all()).hasSize(1);
    assertThat(findings.passedOver(job("kill"))).accepts(early).rejects(premature, "durable: lost");

    findings.ended(Searches.invalid(job("kill"), premature, ""));
    findings.ended(Searches.invalid(job("kill"), "revisions: revision-fell", ""));
    assertThat(findings.groups()).hasSize(3);
    assertThat(findings.passedOver(findings.numbered(1).replay()))
        .accepts(premature)
        .rejects(early);
    assertThat(findings.passedOver(findings.numbered(3).replay()))
        .accepts(early)
        .rejects("revisions: wrong-read");
  }
}
