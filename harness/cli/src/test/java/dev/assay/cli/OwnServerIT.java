package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A server of one's own, from {@code assay init} to verdicts, by Java and by client programs. Each
 * command has a working folder of its own, since they run side by side.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.CONCURRENT)
@Order(3)
@Tag("runs")
@Tag("slow")
class OwnServerIT {
  /** Operations a second, so that several runs find room on two cores. */
  private static final String RATE = "300";

  private Path folder = Path.of("");
  private String jar = "";

  @BeforeAll
  void buildsWhatInitHasWritten(@TempDir Path shared) throws IOException, InterruptedException {
    folder = shared;
    AssayProcess init = AssayProcess.run(folder, "init", "own");
    assertThat(init.exitCode()).as(init.err()).isZero();
    Process build =
        new ProcessBuilder("sh", "build.sh")
            .directory(folder.resolve("own").toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(build.waitFor(120, TimeUnit.SECONDS)).isTrue();
    assertThat(build.exitValue()).as(said).isZero();
    jar = folder.resolve("own/target/own.jar").toString();
  }

  /** A new working folder. */
  private Path place() throws IOException {
    return Files.createTempDirectory(folder, "place");
  }

  private AssayProcess plugin(String... more) throws IOException, InterruptedException {
    List<String> arguments =
        new ArrayList<>(List.of("run", "--plugin", jar, "--nodes", "1", "--rate", RATE));
    arguments.addAll(List.of(more));
    return AssayProcess.run(place(), arguments.toArray(String[]::new));
  }

  @Test
  void initRefusesANonEmptyFolder() throws IOException, InterruptedException {
    AssayProcess again = AssayProcess.run(folder, "init", "own");
    assertThat(again.exitCode()).isEqualTo(ExitCode.NO_OUTPUT);
    assertThat(again.err().strip())
        .isEqualTo("assay init: own is not empty; choose a new or empty folder");
    Files.writeString(folder.resolve("file"), "");
    assertThat(AssayProcess.run(folder, "init", "file").exitCode()).isEqualTo(ExitCode.NO_OUTPUT);
    assertThat(AssayProcess.run(folder, "init").exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void aCorrectServerIsValidUnderAllFaults() throws IOException, InterruptedException {
    AssayProcess run = plugin("--time-limit", "15s", "--seed", "11", "--json");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out())
        .contains("\"verdict\":\"valid\"", "\"kill\"", "\"pause\"", "\"isolate-clients\"");
  }

  @Test
  void itRunsInAContainerToo() throws IOException, InterruptedException {
    AssayProcess run =
        plugin("--cluster", "docker", "--time-limit", "12s", "--seed", "11", "--json");
    assumeTrue(
        run.exitCode() != ExitCode.ENVIRONMENT || System.getenv("ASSAY_REQUIRE_DOCKER") != null,
        run.err());
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out()).contains("\"verdict\":\"valid\"", "\"kill\"", "\"isolate-clients\"");
  }

  /** Until the bug shows, however few operations a busy machine allows. */
  @ParameterizedTest
  @ValueSource(strings = {"stale", "lost"})
  void aRunEndsEarlyOnceAGuaranteeIsViolated(String bug) throws IOException, InterruptedException {
    AssayProcess run =
        plugin("--time-limit", "90s", "--faults", "none", "--set", "bug=" + bug, "--stop-early");
    assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.INVALID);
    assertThat(run.out()).contains("INVALID: Not linearizable");
    assertThat(run.err()).contains("stopping the clients, because a guarantee is violated: ");
  }

  private AssayProcess suite(String time, String... more) throws IOException, InterruptedException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "suite",
                "--plugin",
                jar,
                "--nodes",
                "1",
                "--time-limit",
                time,
                "--seed",
                "11",
                "--json"));
    arguments.addAll(List.of(more));
    return AssayProcess.run(place(), arguments.toArray(String[]::new));
  }

  @Test
  void theSuiteRunsTheWorkloadsThatTheServerSupports() throws IOException, InterruptedException {
    AssayProcess good = suite("4s", "--faults", "kill");
    assertThat(good.exitCode()).as(good.err()).isZero();
    assertThat(good.out().lines())
        .allMatch(line -> line.contains("\"valid\""))
        .filteredOn(line -> !line.contains("required situations"))
        .hasSize(2);
    assertThat(good.err())
        .contains("left out on http-registers: access, barrier")
        .contains("bank: the client does not declare the operations balances, open, transfer");
    AssayProcess bad =
        suite("12s", "--faults", "none", "--workload", "register", "--set", "bug=stale");
    assertThat(bad.exitCode()).as(bad.err()).isEqualTo(ExitCode.INVALID);
    assertThat(bad.err()).contains("--plugin", "--nodes 1", "--set bug=stale");
  }

  @Test
  void aPowerLossLosesWritesAcknowledgedBeforeFsync() throws IOException, InterruptedException {
    AssayProcess run =
        plugin(
            "--time-limit",
            "12s",
            "--faults",
            "power-loss",
            "--set",
            "bug=unsynced",
            "--seed",
            "11",
            "--json");
    assumeTrue(!run.err().contains("not possible here"), run.err());
    assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.INVALID);
  }

  @Test
  void aUsageErrorIsReportedInOneLine() throws IOException, InterruptedException {
    assertWrong(plugin("--workload", "set"), ExitCode.USAGE, "workloads: register, register-local");
    assertWrong(
        plugin("--stop-early", "--workload", "register-local"),
        ExitCode.USAGE,
        "workloads register, set, ");
    assertWrong(
        AssayProcess.run(place(), "run", "--cluster", "sim", "--stop-early"),
        ExitCode.USAGE,
        "does not work in the simulator");
    assertWrong(plugin("--faults", "kill-leader"), ExitCode.USAGE, "which one is the leader");
    assertWrong(
        plugin("--system", "other"), ExitCode.USAGE, "no system other; it has http-registers");
    assertWrong(
        plugin("--bug", "sync-skipped"), ExitCode.USAGE, "http-registers has no seeded bugs");
    Path other = AssayProcess.distribution().resolve("lib/picocli-4.7.7.jar");
    assertWrong(
        AssayProcess.run(place(), "run", "--plugin", other.toString()),
        ExitCode.USAGE,
        "names no system");
    assertWrong(
        AssayProcess.run(place(), "run", "--plugin", "none.jar"),
        ExitCode.NO_INPUT,
        "it does not exist");
    assertWrong(
        AssayProcess.run(place(), "run", "--plugin", folder.resolve("own/README.md").toString()),
        ExitCode.NO_INPUT,
        "cannot read");
    assertWrong(AssayProcess.run(place(), "run", "--client", "cat"), ExitCode.USAGE, "--endpoints");
  }

  private static void assertWrong(AssayProcess run, int code, String message) {
    assertThat(run.exitCode()).as(run.err()).isEqualTo(code);
    assertThat(run.err().lines()).singleElement().asString().contains(message);
  }

  /** Against the server of the example, started here, by a client program. */
  private AssayProcess byProgram(Path place, String client, String... more)
      throws IOException, InterruptedException {
    int port = AssayProcess.freePort();
    Path data = Files.createDirectory(place.resolve("data"));
    Process server =
        AssayProcess.server(
            data,
            port,
            List.of(
                AssayProcess.java(),
                "-cp",
                jar,
                "own.Server",
                "127.0.0.1:" + port,
                "data.log",
                "none"));
    try {
      List<String> arguments =
          new ArrayList<>(
              List.of(
                  "run",
                  "--endpoints",
                  "127.0.0.1:" + port,
                  "--client",
                  client,
                  "--concurrency",
                  "3",
                  "--rate",
                  RATE,
                  "--seed",
                  "5"));
      arguments.addAll(List.of(more));
      return AssayProcess.run(place, arguments.toArray(String[]::new));
    } finally {
      server.destroyForcibly();
    }
  }

  private static String program(String habit) {
    Path classes = SourceTree.ofProject().root().resolve("harness/cli/target/test-classes");
    return "exec '%s' -Xshare:auto -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '%s' %s %s"
        .formatted(AssayProcess.java(), classes, RegisterProgram.class.getName(), habit);
  }

  @ParameterizedTest
  @ValueSource(strings = {"dies", "rubbish", "strange-id"})
  void aMisbehavingProgramNeverCausesAFalseVerdict(String habit)
      throws IOException, InterruptedException {
    Path place = place();
    String client = program(habit) + " '" + place.resolve("first-cas") + "'";
    AssayProcess run = byProgram(place, client, "--time-limit", "8s", "--faults", "none");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(place.resolve("results/latest/history.jsonl"))
        .content()
        .contains("the client program " + RegisterProgram.reason(habit));
  }

  @Test
  void aProgramThatCannotStartIsReportedInOneLine() throws IOException, InterruptedException {
    assertWrong(
        byProgram(place(), "nosuchprogram"), ExitCode.ENVIRONMENT, "exited with status 127");
  }

  @Test
  void aClientMayBeAProgram() throws IOException, InterruptedException {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "command -v python3").start().waitFor() == 0,
        "python3 is not installed");
    String client = "exec python3 '" + folder.resolve("own/client.py") + "'";
    Path place = place();
    AssayProcess run = byProgram(place, client, "--time-limit", "15s", "--json");
    assertThat(run.exitCode()).as(run.err() + run.out()).isZero();
    assertThat(run.out())
        .contains("\"verdict\":\"valid\"", "[\"bandwidth\",\"delay\",\"isolate-clients\"");
    AssayProcess report = AssayProcess.run(place, "report", "results/latest");
    assertThat(report.exitCode()).as(report.err()).isZero();
  }
}
