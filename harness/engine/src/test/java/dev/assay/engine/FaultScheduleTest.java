package dev.assay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FaultScheduleTest {
  @Test
  void aScheduleBecomesAStepwisePlanWithTheFiguresThatItsFaultsNeed() {
    String text =
        "# comment\nrate = 20\n\nclock-jump 700 100 roles=leader\nkill 100 500 roles=f1+n3 # why\n";
    FaultSchedule schedule = FaultSchedule.parse("s", text);
    ChosenRun run = schedule.on(RunRequest.DEFAULTS);
    List<PlannedFault> plan = Objects.requireNonNull(run.plan());
    assertThat(schedule.get("rate")).contains("20");
    assertThat(PlanStep.isStepwise(plan)).isTrue();
    assertThat(plan).extracting(PlannedFault::kind).containsExactly("kill", "clock-jump");
    assertThat(plan.getFirst().texts(PlanStep.ROLES)).containsExactly("f1", "n3");
    assertThat(plan.getLast().parameters()).containsKey("offsetMillis").doesNotContainKey("size");
    assertThat(run.spec().timeLimitMillis()).isEqualTo(1_300);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kil 1 1 | unknown fault
          kill 1 | KIND START_MS DURATION_MS
          kill 1 0 | at least 1 ms
          kill -1 1 | whole milliseconds
          kill 1 1 role=f1 | roles
          kill 1 1 roles=boss | is not a valid value for roles
          kill 1 1 at=write:x | at= (a disk call) works only with the faults disk-slow
          kill 1 1 when=role:leader | when= needs roles=
          kill 1 1 waitMillis=30000 | at most 20000
          kill 1 1 withNext=true+true | takes one value
          disk-slow 1 1 at=read:x | is not a valid value for at
          disk-slow 1 1 after=write:x | after= needs at=
          delay 1 1 delayMillis=long | is not a valid value for delayMillis
          nodes=0 | is not a valid value for nodes
          rate=2 | given twice
          speed=3 | unknown key
          """)
  void aMistakeIsReportedWithItsLine(String line, String message) {
    assertThatThrownBy(() -> FaultSchedule.parse("my.schedule", "rate=1\n" + line))
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith("my.schedule, line 2: ")
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kill 1 1 roles=f3",
        "kill 1 1 rejoin=n4",
        "duringStart=true\nkill 1 1 roles=leader"
      })
  void aNodeThatDoesNotExistIsRefusedBeforeTheRun(String text) {
    assertThatThrownBy(() -> FaultSchedule.parse("s", text).on(RunRequest.DEFAULTS))
        .isInstanceOf(UsageException.class);
  }
}
