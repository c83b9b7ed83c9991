package dev.assay.cluster.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

final class SocketTableTest {
  @Test
  void seesBothEndsOfAnEstablishedConnection() throws IOException {
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    try (ServerSocket listener = new ServerSocket(0, 1, loopback);
        Socket socket = new Socket(loopback, listener.getLocalPort())) {
      SocketTable.Pair near = new SocketTable.Pair(socket.getLocalPort(), socket.getPort());
      SocketTable.Pair far = new SocketTable.Pair(socket.getPort(), socket.getLocalPort());
      assertThat(SocketTable.established()).contains(near, far);
    }
  }
}
