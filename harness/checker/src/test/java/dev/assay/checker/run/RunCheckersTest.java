package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What a run exercised, whether it recovered, whether its nodes lived. */
class RunCheckersTest {
  private static Guarantee judge(Checker checker, RunHistory history) {
    return checker.check(history.build(), Limits.DEFAULT).getFirst();
  }

  private static RunHistory goodRun() {
    return new RunHistory()
        .run(List.of("read", "write"), List.of("kill", "partition"))
        .operation("write", 1L, EntryType.OK)
        .operation("read", 1L, EntryType.OK)
        .fault(1, "kill", "begin", true)
        .fault(2, "partition", "begin", true)
        .fault(1, "kill", "end", true)
        .fault(2, "partition", "end", true);
  }

  @Test
  void aRunThatDidEverythingIsExercised() {
    Guarantee guarantee = judge(new ExercisedChecker(), goodRun().ending());
    assertThat(guarantee.verdict()).isEqualTo(Verdict.VALID);
    assertThat(guarantee.reason()).contains("2 faults of 2 kinds");
  }

  @Test
  void aRunReportsIfItsPartitionsMissedTheLeader() {
    String run =
        """
        @1 n1 - event leader - {'node':'n1'}
        @2 1/n1 - invoke read x
        @3 1/n1 - ok read x
        @4 nemesis - invoke partition - {'fault':1,'phase':'begin'}
        @5 nemesis - info partition - {'fault':1,'phase':'begin','proven':true,'nodes':['n2']}
        @6 nemesis - invoke partition - {'fault':1,'phase':'end'}
        @7 nemesis - info partition - {'fault':1,'phase':'end','proven':true}
        """;
    for (String cutOff : List.of("n1", "n2")) {
      List<Entry> history =
          HistoryTable.of(
              "@0 nemesis - event run - {'faults':['partition']}\n" + run.replace("n2", cutOff));
      Guarantee exercised = new ExercisedChecker().check(history, Limits.DEFAULT).getFirst();
      assertThat(exercised.verdict()).isEqualTo(Verdict.VALID);
      assertThat(exercised.reason().contains("No partition cut off the leader"))
          .isEqualTo(cutOff.equals("n2"));
    }
  }

  @Test
  void anOperationKindThatNeverSucceededIsNamed() {
    RunHistory history = goodRun().operation("cas", List.of(1L, 2L), EntryType.FAIL).ending();
    Guarantee guarantee = judge(new ExercisedChecker(), history);
    assertThat(guarantee.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(guarantee.reason())
        .contains("The only cas operation before the final phase did not succeed");
  }

  @Test
  void successOnlyInTheFinalPhaseDoesNotCount() {
    RunHistory history =
        new RunHistory()
            .run(List.of("read"), List.of())
            .operation("read", 1L, EntryType.INFO)
            .ending()
            .operation("read", 1L, EntryType.OK);
    assertThat(judge(new ExercisedChecker(), history).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void anOperationKindThatWasNeverInvokedIsNamed() {
    RunHistory history =
        new RunHistory()
            .run(List.of("read", "write"), List.of())
            .operation("read", 1L, EntryType.OK);
    assertThat(judge(new ExercisedChecker(), history).reason())
        .isEqualTo("No client invoked the operation write.");
    assertThat(judge(new ExercisedChecker(), new RunHistory()).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aFaultKindThatWasNeverProvenIsNamed() {
    RunHistory unproven =
        new RunHistory()
            .run(List.of(), List.of("kill", "pause"))
            .operation("read", 1L, EntryType.OK)
            .fault(1, "kill", "begin", false)
            .fault(1, "kill", "end", true);
    Guarantee guarantee = judge(new ExercisedChecker(), unproven);
    assertThat(guarantee.reason()).contains("kill was requested", "started once", "and 1 more");
    assertThat(guarantee.story().getLast()).contains("pause was requested");
  }

  @Test
  void theReasonNamesTheFirstGapAndTheExplanationNamesAll() {
    RunHistory history =
        new RunHistory()
            .run(List.of("read", "write", "cas"), List.of("kill", "pause"))
            .operation("read", 1L, EntryType.OK);
    Guarantee guarantee = judge(new ExercisedChecker(), history);
    assertThat(guarantee.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(guarantee.reason())
        .isEqualTo("No client invoked the operation write (and 3 more reasons).");
    assertThat(guarantee.story()).hasSize(4).contains("No client invoked the operation cas.");
    assertThat((List<?>) guarantee.details().get("gaps")).hasSize(4);
  }

  @Test
  void deathsThatAFaultProvokedNeverCount() {
    RunHistory history = goodRun().died("n1", true).died("n2", true).died("n1", true);
    Guarantee guarantee = judge(new NodeDeathChecker(), history);
    assertThat(guarantee.verdict()).isEqualTo(Verdict.VALID);
    assertThat(guarantee.details()).containsEntry("deaths", 3L);
    history.event("died", Map.of());
    assertThat(judge(new NodeDeathChecker(), history).anomaly()).isEqualTo("unprovoked-death");
  }

  @Test
  void oneProvenFaultOfAKindIsEnough() {
    RunHistory history = goodRun().fault(3, "kill", "begin", false).fault(3, "kill", "end", false);
    assertThat(judge(new ExercisedChecker(), history).verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void aFaultThatIsNotProvenHealedIsNamed() {
    RunHistory history = goodRun().fault(3, "kill", "begin", true);
    assertThat(judge(new ExercisedChecker(), history).reason())
        .contains("2 kill faults were proven to be in effect, but only 1 was proven healed");
    history.fault(3, "kill", "end", true);
    assertThat(judge(new ExercisedChecker(), history).verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void recoveryIsServingWithinTheDeadline() {
    assertThat(judge(new RecoveryChecker(), goodRun().ending()).verdict()).isEqualTo(Verdict.VALID);
    RunHistory silent =
        goodRun().event("healed", Map.of("deadlineMillis", 500L)).event("end", Map.of());
    Guarantee guarantee = judge(new RecoveryChecker(), silent);
    assertThat(guarantee.anomaly()).isEqualTo("no-recovery");
    assertThat(guarantee.reason()).contains("within 500 ms").doesNotContain("process");
    RunHistory late =
        goodRun()
            .event("healed", Map.of("deadlineMillis", 500L))
            .event("serving", Map.of("millis", 501L))
            .event("end", Map.of());
    assertThat(judge(new RecoveryChecker(), late).anomaly()).isEqualTo("no-recovery");
  }

  /** Nothing serves, and the end of a fault was not proven. */
  private static Guarantee withoutAnEnd(String kind, boolean begun) {
    RunHistory history =
        goodRun()
            .fault(7, kind, "begin", begun)
            .fault(7, kind, "end", false)
            .event("healed", Map.of("deadlineMillis", 500L))
            .event("end", Map.of());
    return judge(new RecoveryChecker(), history);
  }

  @Test
  void nodesThatAreNotRunningAreReported() {
    RunHistory history =
        goodRun()
            .died("n1", true)
            .started("n1")
            .died("n2", true)
            .event("healed", Map.of("deadlineMillis", 500L))
            .event("end", Map.of());
    Guarantee guarantee = judge(new RecoveryChecker(), history);
    assertThat(guarantee.reason()).endsWith("Not running: n2.");
    assertThat(guarantee.story().getFirst())
        .contains("The process of n2 ended at", "exit status 137");
    assertThat(guarantee.evidence()).hasSize(2);
  }

  @Test
  void recoveryIsUnknownWhileAFaultMayStillBeInEffect() {
    for (boolean begun : List.of(true, false)) {
      Guarantee guarantee = withoutAnEnd("membership", begun);
      assertThat(guarantee.verdict()).isEqualTo(Verdict.UNKNOWN);
      assertThat(guarantee.reason()).contains("the fault membership was not proven healed");
      assertThat(withoutAnEnd("kill", begun).anomaly()).isEqualTo("no-recovery");
      assertThat(withoutAnEnd("core", begun).anomaly()).isEqualTo("no-recovery");
    }
  }

  /** The node n3 was removed, its join ended so, and these nodes did not serve. */
  private static Verdict afterJoin(boolean joinedBefore, String field, String... silent) {
    RunHistory history = new RunHistory().event("run", Map.of("nodes", List.of("n1", "n2", "n3")));
    if (joinedBefore) {
      history.membership(1, "n2", Map.of());
    }
    Map<String, Object> troubles = new TreeMap<>();
    List.of(silent).forEach(node -> troubles.put(node, "looking"));
    history
        .membership(2, "n3", Map.of("proven", false, field, true))
        .event("healed", Map.of("deadlineMillis", 500L))
        .event("not-serving", troubles)
        .event("end", Map.of());
    return judge(new RecoveryChecker(), history).verdict();
  }

  @Test
  void anUnprovenJoinDoesNotExcuseTheMembersThatRemain() {
    assertThat(afterJoin(false, "applied", "n1", "n2", "n3")).isEqualTo(Verdict.INVALID);
    assertThat(afterJoin(false, "applied", "n3")).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aListedMemberMustServeAndAJoinThatHasWorkedMustWorkAgain() {
    assertThat(afterJoin(false, "listed", "n3")).isEqualTo(Verdict.INVALID);
    assertThat(afterJoin(true, "refused", "n3")).isEqualTo(Verdict.INVALID);
    assertThat(afterJoin(false, "refused", "n3")).isEqualTo(Verdict.UNKNOWN);
    assertThat(afterJoin(true, "applied", "n3")).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aHarnessFailureIsNotBlamedOnTheSystem() {
    RunHistory history =
        goodRun()
            .fault(7, "kill", "begin", true)
            .harnessFailed(7, "kill", "n1 cannot be started: no room")
            .event("healed", Map.of("deadlineMillis", 500L))
            .event("end", Map.of());
    Guarantee guarantee = judge(new RecoveryChecker(), history);
    assertThat(guarantee.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(guarantee.reason())
        .contains("the harness itself failed")
        .contains("kill")
        .contains("n1 cannot be started: no room");
  }

  @Test
  void aFaultThatNeverCameIntoEffectExcusesNothing() {
    RunHistory history =
        goodRun()
            .fault(7, "partition", "begin", false)
            .neverInEffect(7, "partition")
            .event("healed", Map.of("deadlineMillis", 500L))
            .event("end", Map.of());
    assertThat(judge(new RecoveryChecker(), history).anomaly()).isEqualTo("no-recovery");
  }

  @Test
  void aHistoryThatEndsEarlyLeavesRecoveryUnknown() {
    RunHistory cut = goodRun().event("healed", Map.of("deadlineMillis", 500L));
    assertThat(judge(new RecoveryChecker(), cut).verdict()).isEqualTo(Verdict.UNKNOWN);
    cut.event("serving", Map.of("millis", 5L));
    assertThat(judge(new RecoveryChecker(), cut).reason()).contains("ends early");
  }

  @Test
  void withoutAnyFaultThereIsNothingToRecoverFrom() {
    RunHistory calm = new RunHistory().run(List.of(), List.of()).event("end", Map.of());
    assertThat(judge(new RecoveryChecker(), calm).verdict()).isEqualTo(Verdict.VALID);
    assertThat(judge(new RecoveryChecker(), goodRun().event("end", Map.of())).verdict())
        .isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aNodeMayDieOnlyByAFault() {
    assertThat(judge(new NodeDeathChecker(), goodRun().died("n1", true)).verdict())
        .isEqualTo(Verdict.VALID);
    Guarantee guarantee =
        judge(new NodeDeathChecker(), goodRun().died("n1", true).died("n2", false));
    assertThat(guarantee.anomaly()).isEqualTo("unprovoked-death");
    assertThat(guarantee.reason())
        .isEqualTo("Node n2 died at 0.0140 s although no fault killed it (exit status 137).");
  }

  @Test
  void aFaultIsAskedForUntilItIsOverAndProvenInBetween() {
    FaultWindows windows = FaultWindows.of(goodRun().ending().build());
    assertThat(extents(windows, 4, 5, 6, 11, 12, 13))
        .isEqualTo("NONE ASKED PROVEN PROVEN ASKED NONE");
    assertThat(windows.around(operation(0, 5L))).isEqualTo(FaultWindows.Extent.ASKED);
    assertThat(windows.around(operation(4, 6L))).isEqualTo(FaultWindows.Extent.PROVEN);
    assertThat(windows.around(operation(4, null))).isEqualTo(FaultWindows.Extent.PROVEN);
    assertThat(windows.around(operation(13, null))).isEqualTo(FaultWindows.Extent.NONE);
  }

  @Test
  void aFaultThatSurelyDidNothingIsOverWithThatAnswer() {
    RunHistory nothing =
        new RunHistory()
            .notApplied(1, "pause")
            .operation("read", 1L, EntryType.OK)
            .neverInEffect(1, "pause");
    assertThat(extents(FaultWindows.of(nothing.build()), 0, 1, 2)).isEqualTo("ASKED ASKED NONE");
  }

  private static String extents(FaultWindows windows, long... indexes) {
    return Arrays.stream(indexes)
        .mapToObj(index -> windows.around(operation(index, index)).name())
        .collect(Collectors.joining(" "));
  }

  private static OperationRecord operation(long from, @Nullable Long to) {
    Actor client = new Actor.Client(0);
    return new OperationRecord(
        Entry.line(from, EntryType.INVOKE, client, "read", null),
        to == null ? null : Entry.line(to, EntryType.OK, client, "read", null));
  }

  @Test
  void aTallyCountsEachKind() {
    assertThat(FaultTally.of(goodRun().fault(3, "kill", "begin", false).build()))
        .containsExactly(
            new FaultTally("kill", 2, 2, 1, 1), new FaultTally("partition", 1, 1, 1, 1));
  }

  @Test
  void theReasonForASkippedFaultIsShownWhateverTheVerdict() {
    RunHistory run =
        new RunHistory()
            .run(List.of("read"), List.of("pause"))
            .operation("read", 1L, EntryType.OK)
            .notApplied(0, "pause")
            .neverInEffect(0, "pause");
    assertThat(new ExercisedChecker().check(run.build(), Limits.DEFAULT).getFirst().reason())
        .endsWith("could not be applied (started once): n1 is down.");
    run.fault(1, "pause", "begin", true).fault(1, "pause", "end", true);
    Guarantee found = new ExercisedChecker().check(run.build(), Limits.DEFAULT).getFirst();
    assertThat(found.verdict()).isEqualTo(Verdict.VALID);
    assertThat(found.reason()).endsWith("The fault pause was skipped (1 of 2): n1 is down.");
  }

  private static RunHistory withReset(boolean optional) {
    return new RunHistory()
        .run(List.of("read"), List.of("kill", "reset"))
        .operation("read", 1L, EntryType.OK)
        .inapplicable(0, "reset", optional);
  }

  private static Guarantee afterAKill(RunHistory run) {
    run.fault(9, "kill", "begin", true).fault(9, "kill", "end", true);
    return judge(new ExercisedChecker(), run);
  }

  @Test
  void aDefaultFaultThatDoesNotApplyIsLeftOutWithItsReason() {
    Guarantee found = afterAKill(withReset(true));
    assertThat(found.verdict()).isEqualTo(Verdict.VALID);
    assertThat(LeftOutFaults.in(List.of(found))).isEqualTo(Map.of("reset", "only UDP"));
  }

  @Test
  void aNamedFaultThatDoesNotApplyMakesTheVerdictUnknown() {
    Guarantee found = afterAKill(withReset(false));
    assertThat(found.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(found.reason()).endsWith("could not be applied (started once): only UDP.");
  }

  @Test
  void aKindThatWasAppliedOnceWithoutAProofIsNotLeftOut() {
    RunHistory run = withReset(true).fault(1, "reset", "begin", false);
    assertThat(afterAKill(run).verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aFaultThatNeverReachedTheServerIsNotProven() {
    RunHistory run =
        new RunHistory()
            .run(List.of("read"), List.of("membership"))
            .operation("read", 1L, EntryType.OK)
            .membership(0, "n1", Map.of("inVain", true, "proof", "it was lost"));
    Guarantee found = judge(new ExercisedChecker(), run);
    assertThat(found.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(found.reason())
        .endsWith("never proven to be in effect (started once): it was lost.");
  }

  @Test
  void aRunInWhichNoFaultAppliesDoesNotPass() {
    RunHistory run = withReset(true).inapplicable(1, "kill", true);
    assertThat(judge(new ExercisedChecker(), run).verdict()).isEqualTo(Verdict.UNKNOWN);
  }
}
