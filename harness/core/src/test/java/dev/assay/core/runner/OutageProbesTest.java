package dev.assay.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.situation.OutageMeter;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import dev.assay.history.fault.FaultFields;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OutageProbesTest {
  private final World world = new World(1);
  private int opened;

  /** Never answers. */
  private static final class Stuck implements Client {
    @Override
    public void invoke(Operation operation, Consumer<Outcome> completion) {}

    @Override
    public String session() {
      return "";
    }

    @Override
    public void close() {}
  }

  @ParameterizedTest
  @CsvSource({"false, 200, 300", "true, 6, 8"})
  void securedClientsOpenRarelyDuringAnOutage(boolean secured, int least, int most) {
    Client.Factory clients =
        (_, _) -> {
          opened++;
          return new Stuck();
        };
    var turns =
        new RunnerTasks(
            world.driver,
            crash -> {
              throw new AssertionError(crash);
            });
    var journal = new Journal(world.driver, world.history::add);
    journal.event(Events.RUN, Map.of("nodes", World.NODES, OutageMeter.PROBES, true));
    Map<String, Object> kill = Map.of(FaultFields.FAULT, 1L, FaultFields.NODES, List.of("n1"));
    journal.nemesis(EntryType.INVOKE, "kill", 0, kill, "");
    var probes =
        new OutageProbes(
            new OutageProbes.Source(clients, false, secured), turns, journal, World.NODES);
    List.copyOf(world.history).forEach(probes::accept);

    var _ = world.driver.runUntil(() -> false, 2 * World.SECOND);
    assertThat(opened).isBetween(least, most);
  }
}
