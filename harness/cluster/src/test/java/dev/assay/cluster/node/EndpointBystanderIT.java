package dev.assay.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.command.FaultCommands;
import dev.assay.cluster.process.FakeSystem;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Connection faults on a running cluster affect only Assay's own clients. */
@Timeout(300)
class EndpointBystanderIT {
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final List<Link> LINKS =
      List.of(new Link("clients", "n1"), new Link("n1", "clients"));

  static Set<ActionKind> actions() {
    return EndpointCluster.ACTIONS;
  }

  @ParameterizedTest
  @MethodSource("actions")
  void anotherClientOfTheNodeKeepsItsConnection(ActionKind kind, @TempDir Path run)
      throws Exception {
    try (ServerSocket node = new ServerSocket(0, 50, LOOPBACK);
        Socket bystander = new Socket(LOOPBACK, node.getLocalPort());
        Socket accepted = node.accept();
        EndpointCluster cluster = cluster(node, run);
        Socket client = new Socket(LOOPBACK, Endpoint.parse(cluster.address("n1")).port());
        Socket proxied = node.accept()) {
      assertConnected(client, proxied);
      FaultAction action = new FaultAction(1, kind, List.of("n1"), LINKS, Map.of());
      CompletableFuture<Evidence> injected = new CompletableFuture<>();
      cluster.inject(action, injected::complete);
      assertThat(injected.get()).matches(Evidence::proven);
      assertConnected(bystander, accepted);
      CompletableFuture<Evidence> healed = new CompletableFuture<>();
      cluster.heal(action, healed::complete);
      assertThat(healed.get()).matches(Evidence::proven);
      assertConnected(accepted, bystander);
    }
  }

  private static EndpointCluster cluster(ServerSocket node, Path run) throws IOException {
    node.setSoTimeout(60_000);
    return EndpointCluster.open(
        FakeSystem.server(new FakeSystem()),
        List.of(new Endpoint("127.0.0.1", node.getLocalPort())),
        run,
        new FaultCommands(Map.of()),
        List.of("a"),
        Duration.ofMinutes(1),
        _ -> {});
  }

  private static void assertConnected(Socket from, Socket to) throws IOException {
    to.setSoTimeout(60_000);
    from.getOutputStream().write(7);
    assertThat(to.getInputStream().read()).isEqualTo(7);
  }
}
