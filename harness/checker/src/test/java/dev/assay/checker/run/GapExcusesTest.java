package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.JudgementJson;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which gaps of virtual time turn which failures into unknown verdicts. */
final class GapExcusesTest {
  private static final String VMSTAT = "read /proc/vmstat, which is hidden";

  private static RunHistory run() {
    return new RunHistory()
        .run(List.of("write"), List.of())
        .started("n1")
        .started("n2")
        .operation("write", 1L, EntryType.OK)
        .operation("read", 1L, EntryType.OK);
  }

  private static RunHistory helperGap(RunHistory history, String... actsOn) {
    return history.event(Events.GAP, Map.of("detail", VMSTAT, Events.ACTS_ON, List.of(actsOn)));
  }

  private static RunHistory unrecovered(RunHistory history) {
    return history
        .event(Events.HEALED, Map.of("deadlineMillis", 1L))
        .event(Events.NOT_SERVING, Map.of("n2", "timeout"));
  }

  private static Judgement judge(RunHistory history) {
    List<Checker> ofData = WorkloadCheckers.ofData("register").orElseThrow();
    return Judge.judge(history.build(), CheckRegistry.withRunChecks(ofData), Limits.DEFAULT);
  }

  private static void assertExcused(RunHistory history, String failure) {
    Judgement judgement = judge(history);
    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(judgement.reason()).contains(failure, VMSTAT);
  }

  private static void assertInvalid(RunHistory history, String failure) {
    Judgement judgement = judge(history);
    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.INVALID);
    assertThat(judgement.reason()).contains(failure).doesNotContain(VMSTAT);
  }

  @Test
  void anExitAfterTheNodesOwnGapIsUnknown() {
    assertExcused(run().gap("n1", VMSTAT, false).died("n1", false).ending(), "n1 died");
  }

  @Test
  void aGapThatLinuxHasTooOrALaterOneOrAnotherNodesExcusesNoExit() {
    assertInvalid(run().gap("n1", VMSTAT, true).died("n1", false).ending(), "n1 died");
    assertInvalid(
        run().died("n1", false).started("n1").gap("n1", VMSTAT, false).ending(), "n1 died");
    assertInvalid(run().gap("n2", VMSTAT, false).died("n1", false).ending(), "n1 died");
  }

  @Test
  void aGapDoesNotOutliveItsStart() {
    RunHistory killed = run().gap("n1", VMSTAT, false).died("n1", true).started("n1");
    assertInvalid(killed.died("n1", false).ending(), "n1 died");
    RunHistory crashed = run().gap("n1", VMSTAT, false).event(Events.CRASH, Map.of());
    assertInvalid(crashed.started("n1").died("n1", false).ending(), "n1 died");
  }

  @Test
  void anExcusedExitDoesNotHideAnother() {
    assertInvalid(
        run().gap("n1", VMSTAT, false).died("n1", false).died("n2", false).ending(), "n2 died");
  }

  @Test
  void aHooksGapExcusesOnlyTheExitOfTheNodeThatItChanged() {
    assertExcused(helperGap(run(), "n1").died("n1", false).ending(), "n1 died");
    assertInvalid(helperGap(run(), "n2").died("n1", false).ending(), "n1 died");
    assertInvalid(helperGap(run()).died("n1", false).ending(), "n1 died");
  }

  @Test
  void aLostWriteStaysInvalid() {
    RunHistory lost =
        run().gap("n1", VMSTAT, false).died("n1", false).operation("read", 2L, EntryType.OK);
    assertInvalid(lost.ending(), "Not linearizable");
  }

  @Test
  void anyRunningProgramsEarlierGapExcusesAFailedRecovery() {
    assertExcused(
        unrecovered(run().gap("n1", VMSTAT, false)).event(Events.END, Map.of()), "did not serve");
    assertExcused(unrecovered(helperGap(run())).event(Events.END, Map.of()), "did not serve");
    assertInvalid(
        unrecovered(run()).gap("n1", VMSTAT, false).event(Events.END, Map.of()), "did not serve");
    RunHistory restarted = run().gap("n1", VMSTAT, false).died("n1", true).started("n1");
    assertInvalid(unrecovered(restarted).event(Events.END, Map.of()), "did not serve");
  }

  @Test
  void aFailedStartIsUnknownUnlessANodeExitedWithoutAGap() {
    Map<String, String> why = Map.of("detail", "hook init exited with 1");
    assertExcused(helperGap(run()).event(Events.NOT_STARTED, why), "did not start: hook init");
    RunHistory other =
        run().gap("n2", VMSTAT, false).died("n1", false).event(Events.NOT_STARTED, why);
    assertThat(new GapExcuses(other.build()).failedStart()).isEmpty();
  }

  @Test
  void aRunThatCopesIsValidAndListsEachGapOnce() {
    Judgement judgement = judge(run().gap("n2", VMSTAT, false).gap("n1", VMSTAT, false).ending());
    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
    assertThat(JudgementJson.toLine(judgement, Map.of()))
        .containsOnlyOnce(VMSTAT)
        .contains("\"by\":[\"n1\",\"n2\"]");
  }

  @Test
  void aReplayThatDiffersIsNotValid() {
    Judgement judgement =
        judge(run().ending().event(Events.REPLAY_DIFFERS, Map.of("detail", "It differs.")));
    assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(judgement.reason()).isEqualTo("It differs.");
  }
}
