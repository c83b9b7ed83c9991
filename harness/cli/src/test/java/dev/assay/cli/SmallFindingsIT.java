package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunDescription;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.define.RecordedRun;
import dev.assay.engine.define.TestSetup;
import dev.assay.search.trial.Trial;
import dev.assay.shrink.ShrinkCandidate;
import dev.assay.shrink.UnusedFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What a finding keeps of its trial, on the tutorial's store and on virtual time. */
@Tag("runs")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class SmallFindingsIT {
  private static final Path STORE = SourceTree.ofProject().root().resolve("examples/tutorial");

  @TempDir private Path folder;

  /** The store's command starts with {@code wrapper}. */
  private void describe(String wrapper) throws IOException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    for (String name : List.of("store.py", "client.py")) {
      Files.copy(STORE.resolve(name), folder.resolve(name));
    }
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: store
        port: 7000
        command: exec %s python3 store.py {{name}} {{data}}
        hooks: {leader: "test {{name}} = n1"}
        client: {program: exec python3 client.py}
        claims: {failover: none, recovery: 3s}
        defaults: {concurrency: 3, rate: 20}
        """
            .formatted(wrapper));
  }

  private AssayProcess invalid(String words) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
    return run;
  }

  private RecordedRun violate(String schedule) throws IOException, InterruptedException {
    Files.writeString(folder.resolve("faults"), schedule);
    invalid(
        "run --file assay.yaml --cluster virtual --seed 1 --start-date 2026-01-01 --schedule"
            + " faults");
    return RecordedRun.read(folder.resolve("results/latest").toRealPath());
  }

  @Test
  void withoutItsUnusedFaultsAScheduleGivesTheSameViolationAtTheSameMoment()
      throws IOException, InterruptedException {
    describe("timeout 2");
    String head = "workload=register\nmillis=1000\n";
    RecordedRun whole =
        violate(
            IntStream.rangeClosed(1, 20)
                .mapToObj(at ->
                    "pause %d 10 stretch=%d roles=n2 await=usual+writes:3+time:100\n"
                        .formatted(20 * at, at))
                .collect(Collectors.joining("", head, "")));
    var planned = new ShrinkCandidate(whole.description().spec(), whole.description().plan());
    List<PlannedFault> left = UnusedFaults.dropped(planned, whole.history().entries()).plan();
    assertThat(left).hasSizeBetween(1, 7);

    RecordedRun small =
        violate(
            "workload=register\n" + Trial.of("register").shrunkTo(planned.spec(), left).lines());
    assertThat(small.judgement().reason())
        .contains(" died at ")
        .isEqualTo(whole.judgement().reason());
  }

  @Test
  void aRunThatStoppedAtItsViolationReplaysExactly() throws IOException, InterruptedException {
    describe("");
    RecordedRun whole =
        violate("workload=register\nmillis=20000\npartition-one 1000 2000 roles=n1\n");
    RunDescription run = whole.description();
    RunListener stopping =
        new RunListener() {
          @Override
          public void notice(String line) {}

          @Override
          public boolean stopEarly() {
            return true;
          }
        };
    TestDefinition test = TestSetup.define(new ScriptedRun(run.spec(), run.plan()));
    Run.Checked stopped = Run.trial(test, folder.resolve("stopped"), stopping, false);
    assertThat(stopped.result().judgement().reason()).isEqualTo(whole.judgement().reason());
    assertThat(stopped.history()).hasSizeLessThan(whole.history().entries().size() / 2);
    assertThat(invalid("run --replay " + stopped.result().files().folder()).err())
        .contains("equal to the replayed run's");
  }

  @Test
  void aSearchShrinksItsFindingAndNamesOnlyAFaultWithoutWhichAReplayPassed()
      throws IOException, InterruptedException {
    describe("");
    AssayProcess search =
        invalid(
            "explore --file assay.yaml --cluster virtual --seed 1 --workload register --faults"
                + " partition-one --max-findings 1 --time-budget 2m");
    assertThat(search.out().replaceAll("\\s+", " "))
        .containsPattern("then shrunk; it needs steps? 1 \\(partition-one\\).* a replay without")
        .doesNotContain("left undone");
  }
}
