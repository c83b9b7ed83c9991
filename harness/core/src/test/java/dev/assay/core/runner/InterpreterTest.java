package dev.assay.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.plan.Consequence;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Step;
import dev.assay.core.run.RunSpec;
import dev.assay.core.view.ClusterView;
import java.util.List;
import org.junit.jupiter.api.Test;

final class InterpreterTest {
  private final World world = new World(1);
  private boolean done;

  @Test
  void aLastWaitEndsEvenIfTheServiceNeverReturns() {
    var turns =
        new RunnerTasks(
            world.driver,
            crash -> {
              throw new AssertionError(crash);
            });
    var view = new ClusterView(turns, world.cluster);
    var journal = new Journal(world.driver, world.history::add);
    var gate = new FaultGate(turns, RunSpec.of("fake"), new StatusWatch(view, journal));
    var steps =
        new Interpreter(view, world.nemesis, journal, new FaultTurns(turns, gate), World.SECOND);

    steps.run(new Plan(List.of(Step.await(new Consequence.Recovered(500)))), () -> done = true);
    assertThat(world.driver.runUntil(() -> done, World.SECOND)).isTrue();
    assertThat(view.situations().isStalled()).isTrue();
    assertThat(world.history).isEmpty();
  }
}
