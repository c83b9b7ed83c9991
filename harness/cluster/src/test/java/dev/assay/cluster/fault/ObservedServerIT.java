package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.process.FakeSystem;
import dev.assay.cluster.process.ProcessCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.system.SystemAdapter;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A proof must observe the server itself, and not a process that stands beside it. */
@Timeout(300)
@Tag("runs")
@Tag("slow")
final class ObservedServerIT {
  private static final Path RESOURCES = Path.of("src/test/resources").toAbsolutePath();
  private static final String PYTHON = "/usr/bin/python3";
  private static final String SERVER = PYTHON + " -S " + RESOURCES.resolve("observed.py");

  @TempDir Path folder;
  private final List<AutoCloseable> opened = new ArrayList<>();

  @BeforeEach
  void needsPython() {
    assumeTrue(Files.exists(Path.of(PYTHON)), "it needs python3");
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  private static <T> T await(Consumer<Consumer<T>> call) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    call.accept(answer::complete);
    return answer.orTimeout(60, TimeUnit.SECONDS).join();
  }

  /** One node, whose shell script is a function of its port. */
  private ProcessCluster start(ActionKind planned, IntFunction<String> script) throws IOException {
    assumeTrue(planned != ActionKind.CLOCK_JUMP || NodeClocks.lack().isEmpty(), NodeClocks.lack());
    FakeSystem system =
        new FakeSystem() {
          @Override
          public Command command(NodePlan plan) {
            return new Command(List.of("sh", "-c", script.apply(plan.clientPort())), Map.of());
          }
        };
    Topology one = Topology.of(new SystemAdapter(system), 1, Map.of());
    ProcessCluster cluster = ProcessCluster.open(one, folder, Set.of(planned), OptionalInt.empty());
    opened.add(cluster);
    assertThat(ObservedServerIT.<String>await(cluster::start)).isEmpty();
    return cluster;
  }

  private Evidence inject(ActionKind kind, IntFunction<String> script) throws IOException {
    ProcessCluster cluster = start(kind, script);
    FaultAction action =
        new FaultAction(0, kind, List.of("n1"), List.of(), Map.of("offsetMillis", -90_000L));
    return await(done -> cluster.inject(action, done));
  }

  @ParameterizedTest
  @ValueSource(strings = {"reads", "forks"})
  void aClockJumpIsProvenWhenTheServerOrItsWorkerReadsTheClock(String manner) throws IOException {
    Evidence seen =
        inject(ActionKind.CLOCK_JUMP, port -> SERVER + " " + port + " " + manner + "; :");
    assertThat(seen.proof()).matches("python.* on n1 read the wall clock .* of -90000 ms");
    assertThat(seen.proven()).isTrue();
  }

  @Test
  void aWrapperThatReadsTheClockProvesNothing() throws IOException {
    String wrapper =
        " plain & exec "
            + PYTHON
            + " -c 'import os,time\nwhile time.time(): os.system(\"sleep 1\")'";
    Evidence seen = inject(ActionKind.CLOCK_JUMP, port -> SERVER + " " + port + wrapper);
    assertThat(seen.proof()).contains("the server of n1 has not read the wall clock");
    assertThat(seen.proven()).isFalse();
    assertThat(seen.wasInapplicable()).isTrue();
  }

  @Test
  void aServerWithoutTheLibraryIsPatchedAlthoughItsWrapperHasIt() throws IOException {
    assumeTrue(System.getProperty("os.arch").equals("amd64"), "it needs x86-64");
    Evidence seen =
        inject(ActionKind.CLOCK_JUMP, port -> "LD_PRELOAD= " + SERVER + " " + port + " reads; :");
    assertThat(seen.proof()).matches("python.* on n1 read the wall clock .* of -90000 ms");
    assertThat(seen.proven()).isTrue();
  }

  @Test
  void aStopDoesNotApplyToAServerThatIgnoresSigterm() throws IOException {
    assertThat(inject(ActionKind.STOP, port -> "exec " + SERVER + " " + port + " deaf"))
        .isEqualTo(Evidence.inapplicable("the server ignores SIGTERM"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"KILL", "PAUSE"})
  void aSignalThatReachesOnlyTheClientOfAServiceManagerProvesNothing(ActionKind kind)
      throws IOException {
    Evidence seen = inject(kind, port -> "exec sleep " + startElsewhere(port));
    assertThat(seen.proof()).startsWith("n1 still responds");
    assertThat(seen.proven()).isFalse();
  }

  /** Starts the server as a child of the test, and returns the seconds that it may be needed. */
  private int startElsewhere(int port) {
    try {
      String script = "until " + SERVER + " " + port + " plain; do sleep 0.1; done";
      Process manager = new ProcessBuilder("sh", "-c", script).start();
      opened.add(() -> {
        List<ProcessHandle> servers = manager.children().toList();
        manager.destroyForcibly();
        servers.forEach(ProcessHandle::destroyForcibly);
      });
      return 300;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
