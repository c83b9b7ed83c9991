package dev.assay.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.run.ExercisedChecker;
import dev.assay.checker.run.RunHistory;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OutageWarningTest {
  private static List<Entry> history(String cluster, EntryType underFault) {
    return new RunHistory()
        .event(
            "run", Map.of("kinds", List.of("write"), "faults", List.of("kill"), "cluster", cluster))
        .operation("write", 1L, EntryType.OK)
        .fault(1, "kill", "begin", true)
        .operation("write", 2L, underFault)
        .fault(1, "kill", "end", true)
        .ending()
        .build();
  }

  private static Judgement judged(String cluster, EntryType underFault) {
    return Judge.judge(
        history(cluster, underFault), List.of(new ExercisedChecker()), Limits.DEFAULT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"process", "namespace", "docker"})
  void aRunWhoseOperationsAllFailedUnderFaultsIsValidButGetsAWarning(String cluster) {
    Judgement judgement = judged(cluster, EntryType.FAIL);
    assertThat(judgement.verdict()).isEqualTo(Verdict.VALID);
    assertThat(judgement.outageWarning())
        .contains("No operation succeeded under faults, so a bug is easily missed.");
  }

  @Test
  void oneSuccessUnderFaultsPreventsTheWarning() {
    assertThat(judged("process", EntryType.OK).outageWarning()).isEmpty();
  }

  @Test
  void simulatedExternalAndInvalidRunsGetNoWarning() {
    assertThat(judged("sim", EntryType.FAIL).outageWarning()).isEmpty();
    assertThat(judged("endpoints", EntryType.FAIL).outageWarning()).isEmpty();
    assertThat(OutageWarning.of(history("process", EntryType.FAIL), Verdict.INVALID, List.of()))
        .isEmpty();
  }

  @Test
  void aRunWithoutFaultsGetsNoWarning() {
    var history = new RunHistory().event("run", Map.of("cluster", "process", "faults", List.of()));
    assertThat(OutageWarning.of(history.build(), Verdict.VALID, List.of())).isEmpty();
  }
}
