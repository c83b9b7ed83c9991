package dev.assay.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.RunOption;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RunRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which options keep the faults of a replayed run, and what its first line says. */
class ChangedReplayTest {
  @TempDir private Path folder;
  private RunDescription recorded;

  /** No seed draws its plan, which has only the last of the drawn faults. */
  @BeforeEach
  void storeARun() throws IOException {
    RunRequest request = new RunRequest();
    request.set(RunOption.CLUSTER, "sim");
    request.set(RunOption.SEED, 7L);
    request.faults = List.of("kill");
    request.set(RunOption.TIME_LIMIT, Duration.ofSeconds(15));
    TestDefinition test = request.tests().getFirst();
    var plan = List.of(test.faults().plan().getLast().at(0, 1_234_000_000));
    recorded = new RunDescription(test.spec(), request.faults, "", Map.of(), plan, Map.of());
    RunSpecJson.write(folder.resolve("run.json"), recorded);
  }

  private String heading(Consumer<RunRequest> change, boolean keeps) {
    RunRequest request = new RunRequest();
    request.from = folder;
    change.accept(request);
    RunRequest.Resolved run;
    try {
      run = request.resolved().getFirst();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
    assertThat(run.test().faults().fixed()).isEqualTo(keeps);
    assertThat(run.test().faults().plan().equals(recorded.plan())).isEqualTo(keeps);
    return Objects.requireNonNull(run.replay()).heading();
  }

  @Test
  void settingsTheBugAndTheLoadKeepTheFaults() {
    Map.<String, Consumer<RunRequest>>of(
            "--set snapshotEvery=77",
                it -> it.set(RunOption.SETTINGS, Map.of("snapshotEvery", "77")),
            "--bug quorum-short", it -> it.set(RunOption.BUG, "quorum-short"),
            "--rate 20", it -> it.set(RunOption.RATE, 20.0),
            "--concurrency 2", it -> it.set(RunOption.CONCURRENCY, 2))
        .forEach((named, change) ->
            assertThat(heading(change, true))
                .isEqualTo("replay with the recorded faults; changed: " + named));
  }

  @Test
  void aWrongSettingIsStillAUsageError() {
    for (String key : List.of("snapshotEvery", "snapshotEvrey")) {
      assertThatThrownBy(
              () -> heading(it -> it.set(RunOption.SETTINGS, Map.of(key, "often")), true))
          .isInstanceOf(UsageException.class)
          .hasMessageContaining(key);
    }
  }

  @Test
  void optionsWithTheRecordedValuesChangeNothing() {
    Consumer<RunRequest> same =
        it -> {
          it.set(RunOption.CLUSTER, "sim");
          it.set(RunOption.NODES, 3);
          it.set(RunOption.SEED, 7L);
          it.faults = List.of("kill");
          it.set(RunOption.TIME_LIMIT, Duration.ofSeconds(15));
        };
    assertThat(heading(same, true)).isEmpty();
  }

  @Test
  void anOptionThatTheFaultsDependOnMakesANewRun() {
    Map.<String, Consumer<RunRequest>>of(
            "--seed 8", it -> it.set(RunOption.SEED, 8L),
            "--nodes 5", it -> it.set(RunOption.NODES, 5),
            "--workload set", it -> it.workloads = List.of("set"),
            "--faults pause", it -> it.faults = List.of("pause"),
            "--time-limit 16s", it -> it.set(RunOption.TIME_LIMIT, Duration.ofSeconds(16)),
            "--fault-duration 2s",
                it -> it.set(RunOption.FAULT_DURATION, new TimeRange(2_000, 2_000)),
            "--steady-partitions", it -> it.set(RunOption.STEADY_PARTITIONS, true))
        .forEach((named, change) ->
            assertThat(heading(change, false)).startsWith("this is a new run").endsWith(named));
  }
}
