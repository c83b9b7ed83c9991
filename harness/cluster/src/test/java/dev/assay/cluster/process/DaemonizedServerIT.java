package dev.assay.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.Program;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.system.SystemAdapter;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Servers that leave the process that they were started as, or its session. */
@Timeout(120)
@Tag("runs")
final class DaemonizedServerIT {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @TempDir Path folder;
  private final BlockingQueue<NodeEvent> events = new LinkedBlockingQueue<>();

  private ProcessCluster started(LeftServer server) throws IOException {
    assumeTrue(!server.needsPerl() || Program.isThere("perl"), "there is no perl");
    ProcessCluster cluster =
        ProcessCluster.open(
            Topology.of(new SystemAdapter(server), 1, Map.of()),
            folder,
            Set.of(),
            OptionalInt.empty());
    cluster.listen(events::add);
    assertThat(DaemonizedServerIT.<String>await(cluster::start)).isEmpty();
    return cluster;
  }

  private static <T> T await(Consumer<Consumer<T>> call) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    call.accept(answer::complete);
    return answer.orTimeout(60, TimeUnit.SECONDS).join();
  }

  /** Nobody can listen where somebody else does. */
  private static boolean isFree(int port) {
    try (ServerSocket free = new ServerSocket()) {
      free.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  private static Evidence inject(ProcessCluster cluster, FaultAction action) {
    return await(done -> cluster.inject(action, done));
  }

  private static NodeStatus status(ProcessCluster cluster) {
    return await(done -> cluster.status("n1", done));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void aDaemonIsKilledRestartedPausedAndStopped(LeftServer.Way way) throws Exception {
    LeftServer server = new LeftServer(way);
    try (ProcessCluster cluster = started(server)) {
      assertThat(status(cluster).serves()).isTrue();
      for (String kind : List.of("kill", "stop")) {
        FaultAction down =
            new FaultAction(
                0, ActionKind.of(kind).orElseThrow(), List.of("n1"), List.of(), Map.of());
        Evidence killed = inject(cluster, down);
        assertThat(killed.proven()).as(killed.proof()).isTrue();
        assertThat(isFree(server.port())).as("%s: %s", kind, killed.proof()).isTrue();
        Evidence healed = await(done -> cluster.heal(down, done));
        assertThat(healed.proven()).as(healed.proof()).isTrue();
        assertThat(status(cluster).serves()).isTrue();
      }
      FaultAction pause = new FaultAction(1, ActionKind.PAUSE, List.of("n1"), List.of(), Map.of());
      Evidence paused = inject(cluster, pause);
      assertThat(paused.proven()).as(paused.proof()).isTrue();
      assertThat(status(cluster).reachable()).as(paused.proof()).isFalse();
      assertThat(DaemonizedServerIT.<Evidence>await(done -> cluster.heal(pause, done)).proven())
          .isTrue();
      assertThat(status(cluster).serves()).isTrue();
    }
    assertThat(isFree(server.port())).isTrue();
    assertThat(folder.resolve("run.pid")).doesNotExist();
    assertThat(events).filteredOn(e -> e.kind().equals("died")).allMatch(NodeEvent::provoked);
  }

  @Test
  void aPauseReachesADaemonThatRespondedBeforeItsStartScriptEnded() throws Exception {
    try (ProcessCluster cluster = started(new LeftServer(LeftServer.Way.TITLED_SCRIPT))) {
      Evidence paused =
          inject(cluster, new FaultAction(0, ActionKind.PAUSE, List.of("n1"), List.of(), Map.of()));
      assertThat(paused.proven()).as(paused.proof()).isTrue();
      assertThat(status(cluster).reachable()).as(paused.proof()).isFalse();
    }
  }

  /** The process that was written down last. */
  private static long last(Path record) throws IOException {
    return Long.parseLong(Files.readAllLines(record).getLast().split(" ", -1)[1]);
  }

  private static boolean isServer(long pid) {
    String program = String.join(" ", ProcessTable.command(pid));
    return program.startsWith("titled") || program.contains("/bin/java ");
  }

  @ParameterizedTest
  @EnumSource(names = {"DAEMON", "SCRIPT", "TITLED_DAEMON"})
  void theExitOfADaemonIsDetected(LeftServer.Way way) throws Exception {
    LeftServer server = new LeftServer(way);
    try (ProcessCluster cluster = started(server)) {
      assertThat(cluster.nodes()).containsExactly("n1");
      Path record = folder.resolve("run.pid");
      assertThat(Deadline.in(LIMIT).poll(() -> isServer(last(record)))).isTrue();
      assertThat(ProcessHandle.of(last(record)).orElseThrow().destroyForcibly()).isTrue();
      NodeEvent event = events.poll(20, TimeUnit.SECONDS);
      while (event != null && !event.kind().equals("died")) {
        event = events.poll(20, TimeUnit.SECONDS);
      }
      assertThat(event).isNotNull();
      assertThat(event.provoked()).isFalse();
    }
  }

  @Test
  void aServerThatExitsSilentlyIsNotADaemonEvenIfAChildRemains() throws Exception {
    FakeSystem quitting =
        new FakeSystem() {
          @Override
          public Command command(NodePlan plan) {
            return new Command(
                List.of("sh", "-c", "setsid sleep 300 & exit 0"), Map.of("A_NAME", "value"));
          }

          @Override
          public long recoveryMillis() {
            return 2_000;
          }
        };
    Path run = folder.resolve("quits");
    try (ProcessCluster cluster =
        ProcessCluster.open(
            Topology.of(new SystemAdapter(quitting), 1, Map.of()),
            run,
            Set.of(),
            OptionalInt.empty())) {
      assertThat(DaemonizedServerIT.<String>await(cluster::start))
          .contains("n1", "it had daemonized: run the server in the foreground");
    }
    assertThat(run.resolve("run.pid")).doesNotExist();
  }
}
