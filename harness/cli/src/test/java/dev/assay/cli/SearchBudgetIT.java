package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.run.LeftOutFaults;
import dev.assay.checker.run.StretchPace;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.linux.Program;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunOption;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.define.TestSetup;
import dev.assay.engine.system.Descriptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search ends its trials when its time is up, whatever they are waiting for. */
@Tag("slow")
final class SearchBudgetIT {
  private static final Path TEMPLATE = SourceTree.ofProject().root().resolve("examples/described");

  private static final String STRETCHES =
      """
      millis=100
      partition-one 0 10 stretch=1 roles=leader await=writes:5 until=leader+writes:5
      partition-one 20 10 stretch=2 roles=leader await=writes:5 until=leader+writes:5
      kill 40 10 stretch=3 roles=leader until=leader
      """;

  @TempDir private Path folder;

  /** Runs a schedule as a trial whose time is up from its start. */
  private Run.Checked trial(String cluster, String schedule)
      throws IOException, InterruptedException {
    String lack = Backends.named(cluster).unavailable();
    assumeTrue(lack.isEmpty() && Program.isThere("python3"), "it needs python3. " + lack);
    RunRequest request = new RunRequest();
    request.own = RunSpec.Own.described(TEMPLATE.resolve("assay.yaml").toString());
    request.set(RunOption.CLUSTER, cluster);
    request.set(RunOption.SEED, 1L);
    RunSpec spec = request.place().withWorkload("register").withRate(50.0);
    ScriptedRun run = FaultSchedule.parse("", schedule).on(spec, Descriptions.nodeGroups(spec));
    RunSpec ofSearch = run.spec().withFaultPolicy(run.spec().faultPolicy().optionalIf(true));
    RunListener late =
        new RunListener() {
          @Override
          public void notice(String line) {}

          @Override
          public void offerEarlyEnd(Runnable end) {
            end.run();
          }
        };
    return Run.trial(TestSetup.define(new ScriptedRun(ofSearch, run.plan())), folder, late, false);
  }

  private Run.Checked endedEarly(String cluster) throws IOException, InterruptedException {
    Run.Checked checked = trial(cluster, STRETCHES);
    Judgement judgement = checked.result().judgement();
    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
    assertThat(judgement.kindsProven()).containsExactly("partition-one");
    assertThat(StretchPace.of(checked.history()).orElseThrow().text())
        .startsWith("2 stretches")
        .endsWith("the search's time was up");
    return checked;
  }

  @Test
  void aTrialThatEndedEarlyIsCheckedAndReplaysExactly() throws Exception {
    Path run = endedEarly("virtual").result().files().folder();
    AssayProcess replay = AssayProcess.run(folder, "run", "--replay", run.toString());
    assertThat(replay.err() + replay.out()).contains("equal to the replayed run's", "2 stretches");
    assertThat(replay.exitCode()).isZero();
  }

  @Test
  void aPowerLossOfANodeThatHasExitedDoesNotCostATrialItsVerdict() throws Exception {
    String schedule = "disk-error 200 900 roles=f1 at=write:state*\npower-loss 800 10 roles=f1\n";
    Judgement judgement = trial("virtual", schedule).result().judgement();
    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
    assertThat(LeftOutFaults.in(judgement.guarantees())).containsOnlyKeys("power-loss");
  }

  @Test
  void aTrialInASandboxEndsEarlyToo() throws Exception {
    var _ = endedEarly("namespace");
  }

  @Test
  void aTrialThatWaitsForALongDeadlineIsStoppedAndListed() throws Exception {
    String lack = Backends.NAMESPACE.unavailable();
    assumeTrue(lack.isEmpty() && Program.isThere("python3"), "it needs python3. " + lack);
    for (String name : List.of("server.py", "client.py")) {
      Files.copy(TEMPLATE.resolve(name), folder.resolve(name));
    }
    Files.writeString(
        folder.resolve("assay.yaml"),
        Files.readString(TEMPLATE.resolve("assay.yaml"))
            .replace("recovery: 30s", "recovery: 5m")
            .replace("command: exec", "command: mkdir {{data}}/once || exec sleep 600; exec"));
    Stopwatch watch = new Stopwatch();
    String explore = "explore --file assay.yaml --faults kill --time-budget 5s --seed 1";
    List<String> usualTolerance = List.of("-Xmx1g");
    AssayProcess search =
        AssayProcess.await(folder, AssayProcess.begin(folder, usualTolerance, explore.split(" ")));
    assertThat(watch.millis()).isLessThan(35_000);
    assertThat(search.exitCode()).as(search.out() + search.err()).isEqualTo(2);
    assertThat(search.out())
        .contains("left undone:", "stopped-1.schedule --seed ", "--time-budget 5s");
  }
}
