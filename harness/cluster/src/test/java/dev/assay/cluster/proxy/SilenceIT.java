package dev.assay.cluster.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.OwnSocket;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What TCP sees at both ends of a connection that passes a client's proxy and the shared one. */
@Tag("runs")
@Timeout(60)
@SuppressWarnings("NullAway.Init")
final class SilenceIT {
  private static final InetAddress HERE = InetAddress.ofLiteral("127.0.0.1");
  private static final Link TO_NODE = new Link(FaultAction.CLIENTS, "n1");
  private static final List<Link> BOTH_WAYS = List.of(TO_NODE, new Link("n1", FaultAction.CLIENTS));

  private LinkProxy shared;
  private ClientProxy own;
  private Socket client;
  private Socket server;

  @BeforeEach
  void connect() throws IOException {
    try (ServerSocket node = new ServerSocket(0, 1, HERE)) {
      shared = LinkProxy.open(List.of(Route.ofClients("n1", "127.0.0.1", node.getLocalPort())));
      shared.dropPacketsInCuts();
      own = new ClientProxy(Optional.of(shared));
      ServerSocket entrance = new ServerSocket(0, 1, HERE);
      own.forward(entrance, new InetSocketAddress(HERE, shared.clientPort("n1")));
      client = new Socket(HERE, entrance.getLocalPort());
      server = node.accept();
    }
    client.setSoTimeout(20_000);
    server.setSoTimeout(20_000);
    sendBothWays();
    assertBothArrive();
  }

  @AfterEach
  void close() throws IOException {
    own.close();
    shared.close();
    client.close();
    server.close();
  }

  private void sendBothWays() throws IOException {
    client.getOutputStream().write(1);
    server.getOutputStream().write(2);
  }

  private void assertBothArrive() throws IOException {
    assertThat(server.getInputStream().read()).isEqualTo(1);
    assertThat(client.getInputStream().read()).isEqualTo(2);
  }

  private void cut(boolean ofOneClient) {
    if (ofOneClient) {
      assertThat(own.cut(1)).isTrue();
    } else {
      shared.cut(1, BOTH_WAYS);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void neitherEndGetsAnAcknowledgementUntilTheHeal(boolean ofOneClient) throws Exception {
    cut(ofOneClient);
    sendBothWays();
    Deadline.in(Duration.ofMillis(300)).sleep();
    assertThat(OwnSocket.of(client).isUnacknowledged()).isTrue();
    assertThat(OwnSocket.of(server).isUnacknowledged()).isTrue();
    own.heal(1);
    shared.heal(1);
    assertBothArrive();
  }

  @Test
  void theHealOfOneCutLeavesThePacketsOfAnotherDropped() throws Exception {
    cut(true);
    shared.cut(2, BOTH_WAYS);
    own.heal(1);
    sendBothWays();
    Deadline.in(Duration.ofMillis(300)).sleep();
    assertThat(OwnSocket.of(client).isUnacknowledged()).isTrue();
    assertThat(OwnSocket.of(server).isUnacknowledged()).isTrue();
    shared.heal(2);
    assertBothArrive();
  }

  @Test
  void keepAliveEndsTheConnectionAtBothEnds() throws Exception {
    for (Socket end : List.of(client, server)) {
      end.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 1);
      end.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
      end.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 1);
      end.setKeepAlive(true);
    }
    cut(true);
    for (Socket end : List.of(client, server)) {
      assertThatThrownBy(() -> end.getInputStream().read()).hasMessage("Connection timed out");
    }
  }

  @Test
  void aServerLearnsAfterTheHealThatItsClientHasGivenUp() throws Exception {
    cut(true);
    Connection.close(client, true);
    own.heal(1);
    assertThatThrownBy(() -> server.getInputStream().read()).hasMessageContaining("reset");
  }

  @Test
  @Tag("slow")
  void aConnectionThatHasLostDataForLongIsResetAtTheHeal() throws Exception {
    cut(true);
    sendBothWays();
    Deadline.in(Silence.LONG.plusMillis(100)).sleep();
    own.heal(1);
    assertThatThrownBy(() -> client.getInputStream().read()).hasMessageContaining("reset");
    assertThatThrownBy(() -> server.getInputStream().read()).hasMessageContaining("reset");
  }
}
