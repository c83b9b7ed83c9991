package dev.assay.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.command.FaultCommands;
import dev.assay.cluster.process.FakeSystem;
import dev.assay.cluster.reaper.Reaper;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.StillBroken;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointTest {
  /** Without it nobody who looks at the results sees that the run is under way. */
  @Test
  void anEndpointRunCountsAsAliveUntilItIsClosed(@TempDir Path run) throws IOException {
    List<Endpoint> nodes = List.of(new Endpoint("127.0.0.1", 1));
    try (EndpointCluster _ =
        EndpointCluster.open(
            FakeSystem.server(new FakeSystem()),
            nodes,
            run,
            new FaultCommands(Map.of()),
            List.of("a"),
            Duration.ofSeconds(1),
            _ -> {})) {
      assertThat(Reaper.lives(run)).isTrue();
    }
    assertThat(Reaper.lives(run)).isFalse();
    assertThat(run).isEmptyDirectory();
  }

  @Test
  @Tag("runs")
  void aForwarderThatHangsUpAfterARestartIsAFailedHeal(@TempDir Path run) throws Exception {
    FaultCommands commands =
        new FaultCommands(
            Map.of(
                "kill", "touch {node}", "kill.heal", "rm {node}", "kill.proof", "test -e {node}"));
    FaultAction kill = new FaultAction(1, ActionKind.KILL, List.of("n1"), List.of(), Map.of());
    List<StillBroken> left = new ArrayList<>();
    try (ServerSocket forwarder = new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"));
        EndpointCluster cluster =
            EndpointCluster.open(
                FakeSystem.server(new FakeSystem()),
                List.of(new Endpoint("127.0.0.1", forwarder.getLocalPort())),
                run,
                commands,
                List.of(run.resolve("pod").toString()),
                Duration.ofSeconds(2),
                left::addAll)) {
      Thread.ofPlatform().daemon().start(() -> hangUp(forwarder));
      CompletableFuture<Evidence> healed = new CompletableFuture<>();
      cluster.inject(kill, _ -> cluster.heal(kill, healed::complete));
      assertThat(healed.get(1, TimeUnit.MINUTES).proof())
          .contains("is unreachable (closed at once)");
      CompletableFuture<Evidence> next = new CompletableFuture<>();
      cluster.inject(kill, next::complete);
      assertThat(next.get(1, TimeUnit.MINUTES).proof())
          .contains("an earlier fault could not be healed");
    }
    assertThat(left).extracting(StillBroken::node).containsExactly("n1");
  }

  private static void hangUp(ServerSocket forwarder) {
    try {
      while (true) {
        forwarder.accept().close();
      }
    } catch (IOException _) {
      // The test has ended.
    }
  }

  @Test
  void readsNamesAndAddressesOfBothKinds() {
    assertThat(Endpoint.parse("zk1.example.org:2181"))
        .isEqualTo(new Endpoint("zk1.example.org", 2181));
    assertThat(Endpoint.parse("127.0.0.1:65535")).isEqualTo(new Endpoint("127.0.0.1", 65_535));
    assertThat(Endpoint.parse("[::1]:2181")).isEqualTo(new Endpoint("::1", 2181));
    assertThat(Endpoint.parse("[fe80::1%eth0]:1").toString()).isEqualTo("[fe80::1%eth0]:1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ":",
        "host",
        "host:",
        ":2181",
        "host:0",
        "host:65536",
        "host:-1",
        "host:x",
        "::1:2181",
        "[::1]",
        "[host]:1",
        "a b:1",
        "[]:1",
        "host:123456",
        "http://host:1"
      })
  void refusesMalformedEndpoints(String text) {
    assertThatThrownBy(() -> Endpoint.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("host:port");
  }

  @Test
  @Timeout(30)
  void reportsWhichNodeIsUnreachable() throws IOException, InterruptedException {
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    int closed;
    try (ServerSocket free = new ServerSocket(0, 1, loopback)) {
      closed = free.getLocalPort();
      Endpoint open = new Endpoint("127.0.0.1", closed);
      EndpointCluster.require(List.of(open));
    }
    assertThatThrownBy(() -> EndpointCluster.require(List.of(new Endpoint("127.0.0.1", closed))))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("127.0.0.1:" + closed + " cannot be reached");
    assertThatThrownBy(
            () -> EndpointCluster.require(List.of(new Endpoint("no-such-host.invalid", 1))))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("no-such-host.invalid:1 cannot be reached");
  }
}
