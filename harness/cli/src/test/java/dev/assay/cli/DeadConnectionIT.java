package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The fault {@code dead-connection}, on a server whose nodes forward requests to n1. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class DeadConnectionIT {
  private static final String UNTIL_SERVED =
      "millis=1\ndead-connection 0 10 stretch=1 roles=n2 peers=n1 await=usual+writes:3"
          + " until=reconnect\n";

  @TempDir private Path folder;
  private ForwardingServer server;

  @BeforeEach
  void needsVirtualTime() throws IOException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    server = ForwardingServer.in(folder);
  }

  @Test
  void aServerThatNeverNoticesViolatesProgressAndTheRunReplays()
      throws IOException, InterruptedException {
    AssayProcess run = server.run("virtual", "waits-forever", UNTIL_SERVED);
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
    assertThat(run.out().replaceAll("\\s+", " "))
        .contains("The clients of n2 got no answer to any of", "in 180 s", "was never closed by")
        .contains("recovers valid");
    assertThat(server.proofs().getFirst()).containsPattern("has died silently, and lost [1-9]");
    // At the full rate, the other nodes alone would serve 7,000 operations meanwhile.
    assertThat(Files.readAllLines(folder.resolve("results/latest/history.jsonl")))
        .hasSizeLessThan(4_000);

    AssayProcess replay = AssayProcess.run(folder, "run", "--replay", "results/latest");
    assertThat(replay.out() + replay.err()).contains("equal to the replayed run's");
  }

  @ParameterizedTest
  @ValueSource(strings = {"correct", "keep-alive"})
  void aServerThatNoticesByItsOwnOrItsKernelsTimeoutIsValid(String variant)
      throws IOException, InterruptedException {
    AssayProcess run = server.run("virtual", variant, UNTIL_SERVED);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(server.proofs().getLast()).contains("was still open at n1, and is now reset");
  }

  @Test
  void aBriefOneDemandsNothingAndLeavesNothingBehind() throws IOException, InterruptedException {
    AssayProcess run = server.run("virtual", "waits-forever", "dead-connection 300 900 roles=n2\n");
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
  }

  @Test
  void behindThePacketFilterTheKernelTimesItOut() throws IOException, InterruptedException {
    assumeTrue(Backends.named("namespace").unavailable().isEmpty(), "it needs namespaces");
    AssayProcess run = server.run("namespace", "keep-alive", "dead-connection 500 4000 roles=n2\n");
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(server.proofs())
        .satisfiesExactly(
            begun -> assertThat(begun).containsPattern("lost [1-9]\\d* packets with data"),
            healed -> assertThat(healed).contains("was still open at n1, and"));
  }
}
