package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The fault {@code hold-thread}, on a server whose threads race. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class HeldThreadIT {
  private static final String HOLD =
      "hold-thread 200 800 roles=n1 calls=log nth=2 onReturn=false holdMillis=600\n";

  @TempDir private Path folder;
  private ForwardingServer server;

  @BeforeEach
  void needsVirtualTime() throws IOException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    server = ForwardingServer.in(folder);
  }

  @Test
  void aHeldThreadExposesARaceThatAPauseDoesNotAndTheRunReplays()
      throws IOException, InterruptedException {
    AssayProcess paused = server.run("virtual", "assumes-applied", "pause 200 800 roles=n1\n");
    assertThat(paused.exitCode()).as(paused.out() + paused.err()).isZero();

    AssayProcess held = server.run("virtual", "assumes-applied", HOLD);
    assertThat(held.exitCode()).as(held.out() + held.err()).isEqualTo(1);
    assertThat(held.out()).containsPattern("linearizable +invalid");
    assertThat(server.proofs())
        .satisfiesExactly(
            begun -> assertThat(begun).endsWith("600 ms, before its call write on its log"),
            healed ->
                assertThat(healed)
                    .containsPattern("held for 600.0 ms, and has gone on.* [2-9] other threads"));

    AssayProcess replay = AssayProcess.run(folder, "run", "--replay", "results/latest");
    assertThat(replay.out() + replay.err()).contains("equal to the replayed run's");
  }

  @Test
  void theCorrectServerIsValidAlsoIfItIsPausedDuringTheHold()
      throws IOException, InterruptedException {
    AssayProcess run = server.run("virtual", "correct", HOLD + "pause 400 900 roles=n1\n");
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
  }

  @Test
  void aHoldWhoseCallNeverComesIsNotProven() throws IOException, InterruptedException {
    AssayProcess run =
        server.run("virtual", "correct", "hold-thread 200 100 roles=n1 calls=sync waitMillis=50\n");
    assertThat(run.out()).containsPattern("exercised +unknown").contains("of the class sync");
  }

  @Test
  void realTimeRefusesIt() throws IOException, InterruptedException {
    assertThat(server.run("namespace", "correct", HOLD).err().lines())
        .singleElement()
        .asString()
        .contains("hold-thread", "it needs --cluster virtual");
  }
}
