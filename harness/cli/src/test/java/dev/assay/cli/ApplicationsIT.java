package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.History;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.situation.SituationRecogniser;
import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A Java class on a built-in server, with the habits of applications. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class ApplicationsIT {
  private static final String RUN = "run assay.yaml --seed 1 --start-date 2030-06-01";

  @TempDir private Path folder;

  @BeforeEach
  void describe() throws IOException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("redis-server"), "redis-server is not installed");
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: redis-locks
        system: redis
        settings: {bug: [none, cancellation, reentrancy, sharing, quiet, wake-up]}
        client: {class: %s, class-path: '%s'}
        claims:
          {lease: 1s, lease-clock: wall, loss-noticed-within: 0s, recovery: 4s, handover: 400ms}
        """
            .formatted(
                RedisLocks.class.getName(),
                SourceTree.ofProject().root().resolve("harness/cli/target/test-classes")));
  }

  private String assay(int code, String words) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run.out() + run.err();
  }

  @Test
  void aClassThatDoesNotExistIsWrongUsage() throws Exception {
    Path file = folder.resolve("assay.yaml");
    Files.writeString(file, Files.readString(file).replace("RedisLocks", "Absent"));
    assertThat(assay(64, "run assay.yaml")).contains("cannot load dev.assay.cli.Absent");
  }

  private Set<String> situations() throws IOException {
    Path history = folder.resolve("results/latest/history.jsonl");
    return SituationRecogniser.count(History.read(history).entries()).keySet();
  }

  @Test
  void aCorrectLockHasEveryHabit() throws Exception {
    Files.writeString(
        folder.resolve("faults"),
        """
        millis=24000
        client-kill 18000 1000 roles=client amid=holder outlastMillis=9000
        client-delay 20000 1000 roles=client amid=holder delayMillis=1250 oneConnection=true \
        recoverMillis=9000 outlastMillis=9000
        """);
    assertThat(assay(0, RUN + " --schedule faults")).contains("on redis ", "The slowest handover");
    assertThat(String.join(" ", situations()))
        .contains(Stream.of(Habit.values()).map(it -> "/" + it.word()).toList());
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"virtual", "namespace"})
  void aDefaultRunPausesKillsAndCutsOffSharedPrograms(String cluster) throws Exception {
    assumeTrue(Backends.named(cluster).unavailable().isEmpty(), "it needs --cluster " + cluster);
    // A busy machine would miss these times.
    Path file = folder.resolve("assay.yaml");
    Files.writeString(
        file, Files.readString(file).replace(", handover: 400ms", "").replace("1s", "3s"));
    var _ = assay(0, "run assay.yaml --seed 1 --time-limit 36s --cluster " + cluster);
    for (String fault : List.of("cut", "kill", "pause")) {
      assertThat(situations())
          .contains("locks/holder/any/own/client-%s/long/sharing".formatted(fault));
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "cancellation, cancellation, lock-granted",
    "reentrancy, reentrancy, mutual-exclusion",
    "sharing, sharing, lease-kept",
    "quiet, quiet, lease-kept",
    "wake-up, leases, lock-granted"
  })
  void eachMistakeShowsWithItsHabitAndReplays(String bug, String habit, String guarantee)
      throws Exception {
    Files.writeString(
        folder.resolve("calm"), "millis=60000\nrate=20\nwith=leases,%s\n".formatted(habit));
    String run = RUN + " --schedule calm --set bug=" + bug;
    assertThat(assay(1, run)).containsPattern(guarantee + " +invalid");
    assertThat(assay(1, "run --replay results/latest")).contains("equal to the replayed run's");
  }

  @Tag("slow")
  @Test
  void aSearchShrinksAFindingToTheHabitThatItNeeds() throws Exception {
    assertThat(
            assay(
                1,
                "explore assay.yaml --seed 1 --set bug=reentrancy --max-findings 1 --time-budget"
                    + " 10m --parallel 1"))
        .contains("two-holders");
    try (Stream<Path> found = Files.find(folder, 3, (it, _) -> it.endsWith("finding-1.schedule"))) {
      assertThat(found.findAny().orElseThrow())
          .content()
          .containsPattern("(?m)^with=leases,reentrancy\\b(?!,)");
    }
  }
}
