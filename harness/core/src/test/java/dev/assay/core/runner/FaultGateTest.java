package dev.assay.core.runner;

import static dev.assay.core.runner.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.core.view.ClusterView;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FaultGateTest {
  private final World world = new World(1);
  private final RunnerTasks turns =
      new RunnerTasks(
          world.driver,
          crash -> {
            throw new AssertionError(crash);
          });

  private void advanceTo(long nanos) {
    world.driver.at(nanos, () -> {});
    var _ = world.driver.runUntil(() -> world.driver.now() >= nanos, nanos);
  }

  @Test
  void aPacedFaultWaitsTenSecondsFromTheFirstCallForAnAnswer() {
    RunSpec spec =
        RunSpec.of("fake")
            .withCluster("sim")
            .withWorkload("set")
            .withFaults(List.of("kill"))
            .withClients(1, 1, 60_000)
            .withSeed(1)
            .withFaultPolicy(new FaultPolicy(new TimeRange(100, 100), TimeRange.NONE, true));
    Journal journal = new Journal(world.driver, world.history::add);
    FaultGate gate =
        new FaultGate(turns, spec, new StatusWatch(new ClusterView(turns, world.cluster), journal));
    advanceTo(30 * SECOND);
    gate.accept(
        Entry.line(0, EntryType.INVOKE, new Actor.Client(0), "add", 1L)
            .withTime(30 * SECOND)
            .withNode("n1"));
    advanceTo(39 * SECOND);
    assertThat(gate.isOpen(true)).isFalse();
    advanceTo(40 * SECOND);
    assertThat(gate.isOpen(true)).isTrue();
  }
}
