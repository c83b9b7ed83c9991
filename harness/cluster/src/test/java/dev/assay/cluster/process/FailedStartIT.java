package dev.assay.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Events;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.system.SystemAdapter;
import dev.assay.core.system.Topology;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("runs")
final class FailedStartIT {
  @TempDir Path folder;

  @Test
  void theExitThatFailsAStartIsReportedBeforeTheFailure() throws Exception {
    SystemUnderTest exiting =
        new FakeSystem() {
          @Override
          public Command command(NodePlan plan) {
            return new Command(List.of("sh", "-c", "sleep 0.2; exit 1"), Map.of());
          }
        };
    Topology topology = Topology.of(new SystemAdapter(exiting), 1, Map.of());
    List<String> told = new CopyOnWriteArrayList<>();
    CompletableFuture<List<String>> toldBefore = new CompletableFuture<>();
    try (var cluster = ProcessCluster.open(topology, folder, Set.of(), OptionalInt.empty())) {
      cluster.listen(event -> {
        if (event.kind().equals(Events.DIED)) {
          // The report is slow, as on a busy machine.
          var _ = toldBefore.copy().completeOnTimeout(List.of(), 1, TimeUnit.SECONDS).join();
        }
        told.add(event.kind());
      });
      cluster.start(problem -> {
        told.add(problem.replaceFirst(";.*", ""));
        toldBefore.complete(List.copyOf(told));
      });
      assertThat(toldBefore.get(60, TimeUnit.SECONDS))
          .endsWith(Events.DIED, "n1 exited with status 1");
    }
  }
}
