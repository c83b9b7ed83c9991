package dev.assay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PortsTest {
  @Test
  void portsLieBelowTheEphemeralRange() throws IOException {
    Process cat =
        new ProcessBuilder("cat", "/proc/sys/net/ipv4/ip_local_port_range")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String range = new String(cat.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    int low = Integer.parseInt(range.strip().split("\\s+", 2)[0]);
    try (Ports ports = Ports.anywhere()) {
      for (int i = 0; i < 20; i++) {
        assertThat(ports.take()).isLessThan(low);
      }
    }
  }

  @Test
  void eachSearchBeginsElsewhere() throws IOException {
    Set<Integer> taken = new HashSet<>();
    for (int i = 0; i < 10; i++) {
      try (Ports ports = Ports.anywhere()) {
        assertThat(taken.add(ports.take())).isTrue();
      }
    }
  }

  @Test
  void keepsThePortOfNodesThatAreDownFromOtherHarnesses() throws IOException {
    int port;
    try (Ports first = Ports.anywhere()) {
      port = first.take();
      first.release(port);
      try (Ports second = Ports.from(port)) {
        assertThatThrownBy(second::take)
            .isInstanceOf(EnvironmentException.class)
            .hasMessageContaining("port " + port + " of 127.0.0.1 is taken");
      }
      try (ServerSocket node = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.1"))) {
        assertThat(node.isBound()).isTrue();
      }
    }
    try (Ports third = Ports.from(port)) {
      assertThat(third.take()).isEqualTo(port);
    }
  }
}
