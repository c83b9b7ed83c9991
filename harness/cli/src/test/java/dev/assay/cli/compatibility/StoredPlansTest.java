package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Times;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.define.RunRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The plans of earlier releases become the steps that they meant, and lose nothing on the way. */
final class StoredPlansTest {
  private static final NodeGroups NODES = NodeGroups.of(NodeGroups.names("", 3));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run",
        "1e6fade6/run",
        "71ee1c8d/groups",
        "71ee1c8d/plugin",
        "71ee1c8d/stretches",
        "71ee1c8d/finding-1"
      })
  void theStepsOfAStoredRunAreWrittenAsTheyWereRead(String run) throws IOException {
    List<PlannedFault> stored =
        RunSpecJson.read(Stored.FOLDER.resolve(run).resolve("run.json")).plan();
    assertThat(lines(Plan.of(stored).stored())).isEqualTo(lines(stored));
  }

  @ParameterizedTest
  @ValueSource(strings = {"roles", "start"})
  void soAreThoseOfAStoredSchedule(String name) {
    Path file = Stored.FOLDER.resolve("1e6fade6/schedules/" + name + ".schedule");
    List<PlannedFault> stored = FaultSchedule.read(file).on(RunRequest.DEFAULTS, NODES).plan();
    assertThat(lines(Plan.of(stored).stored())).isNotEmpty().isEqualTo(lines(stored));
  }

  /** A single value and a list of one mean the same. */
  private static List<String> lines(List<PlannedFault> plan) {
    return plan.stream()
        .map(fault ->
            fault.with(Map.of())
                + " "
                + fault.parameters().keySet().stream()
                    .map(name -> name + fault.texts(name))
                    .toList())
        .toList();
  }

  private static List<Step> steps(String schedule) {
    return Plan.of(FaultSchedule.parse("s", schedule).on(RunRequest.DEFAULTS, NODES).plan())
        .steps();
  }

  @Test
  void theSameRoleIsFixedInAScheduleAndCurrentInAStretch() {
    Step.Inject scheduled = (Step.Inject) steps("kill 100 50 roles=f1").getFirst();
    assertThat(scheduled.fault().target()).isEqualTo(new FaultTarget.Fixed(List.of(Role.F1)));
    assertThat(scheduled.conditions()).startsWith(new Times.After(100_000_000));

    Step.Inject cued =
        (Step.Inject) steps("kill 100 50 roles=f1 stretch=1 await=leader+writes:2").getFirst();
    assertThat(cued.fault().target())
        .isEqualTo(new FaultTarget.Current(List.of(Role.F1), List.of()));
    assertThat(cued.conditions()).containsExactly(Cue.A_LEADER, Cue.writes(2));
  }
}
