package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.LinkFaults.ProxyBypass;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.BufferedReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class ProxyBypassIT {
  private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
  private static final Link LINK = new Link("n1", "n2");
  private static final Link CLIENTS = new Link(FaultAction.CLIENTS, "n2");

  @Test
  void aConnectionCountsOnlyWhenItDoesNotPassTheProxy() throws Exception {
    try (ServerSocket node = new ServerSocket(0, 9, LOOPBACK);
        LinkProxy proxy = LinkProxy.open(List.of(new Route(LINK, "peer", node.getLocalPort())))) {
      ProxyBypass bypass = new ProxyBypass(proxy);
      try (Socket _ = new Socket(LOOPBACK, proxy.port(LINK, "peer"))) {
        assertThat(Deadline.in(Duration.ofSeconds(5)).poll(() -> proxy.ends().size() == 1))
            .isTrue();
        assertThat(bypass.count()).isZero();
        try (Socket _ = new Socket(LOOPBACK, node.getLocalPort())) {
          assertThat(bypass.count()).isEqualTo(1);
        }
      }
      assertThat(bypass.count()).isZero();
    }
  }

  @Test
  void whatANodeSaysToItselfDoesNotCount(@TempDir Path folder) throws Exception {
    String source =
        """
        void main() throws Exception {
          var node = new ServerSocket(0, 9, InetAddress.ofLiteral("127.0.0.1"));
          try (var _ = new Socket(node.getInetAddress(), node.getLocalPort());
              var _ = node.accept()) {
            IO.println(node.getLocalPort());
            try (var _ = node.accept()) {
              IO.readln();
            }
          }
        }
        """;
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path program = Files.writeString(folder.resolve("Node.java"), source);
    Process node = new ProcessBuilder(java.toString(), program.toString()).start();
    try (BufferedReader said = node.inputReader(StandardCharsets.UTF_8)) {
      assertThat(Deadline.in(Duration.ofSeconds(30)).poll(said::ready)).isTrue();
      int port = Integer.parseInt(String.valueOf(said.readLine()));
      try (LinkProxy proxy = LinkProxy.open(List.of(new Route(LINK, "peer", port)))) {
        ProxyBypass bypass = new ProxyBypass(proxy);
        assertThat(bypass.count()).isZero();
        try (Socket _ = new Socket(LOOPBACK, port)) {
          assertThat(bypass.count()).isEqualTo(1);
        }
      }
    } finally {
      node.destroyForcibly();
    }
  }

  @Test
  void whoAsksANodeHowItIsDoesNotCount() throws Exception {
    try (ServerSocket node = new ServerSocket(0, 9, LOOPBACK);
        LinkProxy proxy =
            LinkProxy.open(List.of(new Route(CLIENTS, "client", node.getLocalPort())));
        Socket _ = new Socket(LOOPBACK, node.getLocalPort())) {
      assertThat(new ProxyBypass(proxy).count()).isZero();
    }
  }
}
