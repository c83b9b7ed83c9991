package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.engine.FaultSchedule;
import dev.assay.engine.ScheduleComments;
import java.util.List;
import org.junit.jupiter.api.Test;

class OptionalStepsTest {
  private static final String SCHEDULE = "rate=10\nkill 0 10 roles=f1\npause 20 10 roles=f1\n";

  @Test
  void aSavedScheduleRequiresOnlyTheStepsThatStruckInTheFinding() {
    String marked = new OptionalSteps(List.of(true, false)).markedIn(SCHEDULE);
    assertThat(marked.lines())
        .containsExactly("rate=10", "kill 0 10 roles=f1", "pause 20 10 roles=f1 optional=true");
    assertThat(FaultSchedule.parse("s", ScheduleComments.added(marked)).kinds())
        .containsExactly("kill", "pause");
  }

  @Test
  void withoutTheStepsOfItsRunAllAreRequired() {
    assertThat(OptionalSteps.of(List.of()).markedIn(SCHEDULE)).isEqualTo(SCHEDULE);
  }
}
