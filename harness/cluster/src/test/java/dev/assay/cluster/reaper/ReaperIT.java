package dev.assay.cluster.reaper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.Program;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
@Tag("runs")
final class ReaperIT {
  @TempDir Path results;
  private Path run;
  private Process harness;

  @BeforeEach
  void startAHarnessWithTwoNodes() throws IOException {
    start();
  }

  private void start(String... more) throws IOException {
    run = Files.createDirectories(results.resolve("register-none-fake/20260101T000000Z-1"));
    List<String> words =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.assay.cluster.process.KilledHarness",
                run.toString()));
    words.addAll(List.of(more));
    harness = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    BufferedReader said = harness.inputReader();
    assertThat(said.readLine()).isEqualTo("ready");
  }

  @AfterEach
  void end() throws IOException, InterruptedException {
    harness.getOutputStream().close();
    assertThat(harness.waitFor(30, TimeUnit.SECONDS)).isTrue();
    Reaper.clean(results);
  }

  private List<Long> children() throws IOException {
    return Files.readAllLines(run.resolve("run.pid")).stream()
        .skip(1)
        .map(line -> Long.parseLong(line.split(" ", -1)[1]))
        .toList();
  }

  private static boolean lives(long pid) {
    return ProcessTable.find(pid).filter(process -> !process.dead()).isPresent();
  }

  private void killHarness() throws InterruptedException {
    harness.destroyForcibly();
    assertThat(harness.waitFor(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void killsTheOrphansOfAKilledHarness() throws Exception {
    List<Long> children = children();
    assertThat(children).hasSize(2);
    killHarness();
    assertThat(children).allMatch(ReaperIT::lives);
    assertThat(Reaper.clean(results))
        .hasSize(2)
        .allMatch(line -> line.startsWith("killed leftover process"))
        .anyMatch(line -> line.contains("(n1)"))
        .anyMatch(line -> line.contains("(n2)"));
    assertThat(children).noneMatch(ReaperIT::lives);
    assertThat(run.resolve("run.pid")).doesNotExist();
    assertThat(Reaper.clean(results)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"DAEMON", "TITLED_DAEMON", "WRAPPER"})
  @Tag("slow")
  void killsDaemonizedServers(String way) throws Exception {
    assumeTrue(!way.startsWith("TITLED") || Program.isThere("perl"), "there is no perl");
    end();
    start(way);
    List<Long> servers = new ArrayList<>();
    assertThat(Deadline.in(Duration.ofSeconds(20)).poll(() -> children().size() >= 2)).isTrue();
    MarkedProcesses all = marked();
    all.living().forEach(process -> servers.add(process.pid()));
    servers.addAll(children());
    killHarness();
    assertThat(servers.stream().filter(ReaperIT::lives)).hasSizeGreaterThanOrEqualTo(2);
    assertThat(Reaper.clean(results)).allMatch(line -> line.startsWith("killed leftover process"));
    assertThat(servers).noneMatch(ReaperIT::lives);
    assertThat(run.resolve("run.pid")).doesNotExist();
  }

  private MarkedProcesses marked() throws IOException {
    String mark = Files.readAllLines(run.resolve("run.pid")).getFirst().split(" ", -1)[3];
    return new MarkedProcesses(Set.of(RunRecord.MARK_VARIABLE + "=" + mark), 0);
  }

  @Test
  @Tag("slow")
  void findsUnrecordedChildren() throws Exception {
    List<Long> children = children();
    List<String> lines = Files.readAllLines(run.resolve("run.pid"));
    killHarness();
    Files.writeString(run.resolve("run.pid"), lines.getFirst() + "\nn1 12");
    assertThat(Reaper.clean(results)).hasSize(2).allMatch(line -> line.contains("not recorded"));
    assertThat(children).noneMatch(ReaperIT::lives);
  }

  @Test
  void sparesALiveRun() throws Exception {
    assertThat(Reaper.clean(results)).isEmpty();
    assertThat(children()).hasSize(2).allMatch(ReaperIT::lives);
    harness.getOutputStream().close();
    assertThat(harness.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(run.resolve("run.pid")).doesNotExist();
  }

  @Test
  void sparesUnrelatedProcessesThatReuseARecordedPid() throws Exception {
    ProcessState self = ProcessTable.find(ProcessHandle.current().pid()).orElseThrow();
    Path other = Files.createDirectories(results.resolve("set-none-fake/20260101T000000Z-2"));
    Files.writeString(
        other.resolve("run.pid"),
        "harness %d 1 dead-mark\nn1 %d %d dead-mark\n"
            .formatted(self.pid(), self.pid(), self.startTicks()));
    assertThat(Reaper.clean(results)).isEmpty();
    assertThat(other.resolve("run.pid")).doesNotExist();
    assertThat(Deadline.in(Duration.ZERO).poll(() -> harness.isAlive())).isTrue();
  }

  @Test
  void aFolderThatIsNotThereIsClean() throws Exception {
    assertThat(Reaper.clean(results.resolve("nowhere"))).isEmpty();
  }
}
