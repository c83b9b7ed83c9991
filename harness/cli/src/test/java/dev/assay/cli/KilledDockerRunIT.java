package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.docker.ContainerEngine;
import dev.assay.cluster.docker.ContainerReaper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A harness that is killed in the middle of a run in containers leaves much behind, and {@code
 * doctor --clean} nothing of it. Skipped where there is no engine, but in CI.
 */
@Timeout(300)
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Order(8)
@Tag("slow")
final class KilledDockerRunIT {
  private static final String REQUIRED = "ASSAY_REQUIRE_DOCKER";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @TempDir private Path folder;

  private static ContainerEngine engine() throws IOException {
    try {
      return ContainerEngine.open();
    } catch (EnvironmentException missing) {
      assumeTrue(System.getenv(REQUIRED) != null, String.valueOf(missing.getMessage()));
      throw missing;
    }
  }

  /** Mounts of the run, as the kernel tells them. */
  private List<String> mounts() throws IOException {
    return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
        .filter(line -> line.contains(folder.toString()))
        .toList();
  }

  @Test
  void aContainerIsKilledWhileItsDiskCallIsHeld() throws Exception {
    engine().close();
    assumeTrue(NodeDisk.lack(true).isEmpty(), NodeDisk.lack(true));
    Files.writeString(
        folder.resolve("s"),
        """
        workload=set
        rate=100
        millis=1500
        disk-slow 400 30 roles=f1 at=write:log.*
        kill 410 30 roles=f1 rejoin=leader+f1+f2
        """);
    AssayProcess run = AssayProcess.run(folder, "run", "--cluster", "docker", "--schedule", "s");
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.out()).contains("2 asked, 2 proven");
  }

  /** Whether clients work already. */
  private boolean works() throws IOException {
    return folder.resolve("results/latest/history.jsonl").toFile().length() > 50_000;
  }

  @Test
  void nothingIsLeftOfARunWhoseHarnessWasKilled() throws IOException, InterruptedException {
    try (ContainerEngine engine = engine()) {
      boolean disks = NodeDisk.lack(true).isEmpty();
      String faults = disks ? "partition,disk-full,kill" : "partition,kill";
      String[] run = {"run", "--cluster", "docker", "--time-limit", "90s", "--faults", faults};
      Process harness = AssayProcess.begin(folder, run);
      try (LocalBystander bystander = LocalBystander.start()) {
        assertThat(Deadline.in(LIMIT).poll(this::works)).as("the run has begun").isTrue();
        assertThat(ContainerReaper.ownedBy(engine, harness.pid())).hasSize(4);
        assertThat(mounts()).hasSize(disks ? 3 : 0);
        assertThat(harness.destroyForcibly().waitFor(30, TimeUnit.SECONDS)).isTrue();

        AssayProcess clean = AssayProcess.run(folder, "doctor", "--clean");
        assertThat(clean.exitCode()).as(clean.err()).isZero();
        assertThat(ContainerReaper.ownedBy(engine, harness.pid())).as(clean.err()).isEmpty();
        assertThat(mounts()).as(clean.err()).isEmpty();
        bystander.assertUnharmed();
      } finally {
        harness.destroyForcibly();
      }
    }
  }
}
