package dev.assay.cluster.ssh;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Listens on a node's port before the node starts, and answers each caller with its address. That
 * tests a route from the harness, and shows the harness's address after any NAT.
 */
final class PortTrial {
  private static final int LIMIT_MILLIS = 15_000;
  private static final int ANSWER_BYTES = 15;

  private final ServerSocket listener;
  private final Thread server;

  /** The agent's side. */
  PortTrial(String address, int port) throws IOException {
    this.listener = new ServerSocket(port, 0, InetAddress.ofLiteral(address));
    this.server = Thread.startVirtualThread(this::serve);
  }

  private void serve() {
    while (!listener.isClosed()) {
      try (Socket caller = listener.accept()) {
        // A socket in TIME_WAIT could keep the server from binding its port.
        caller.setSoLinger(true, 0);
        caller.setSoTimeout(LIMIT_MILLIS);
        String source = caller.getInetAddress().getHostAddress();
        String padded = source + " ".repeat(ANSWER_BYTES - source.length());
        caller.getOutputStream().write(padded.getBytes(StandardCharsets.US_ASCII));
        var _ = caller.getInputStream().read();
      } catch (IOException _) {
        // The caller or the listener has closed.
      }
    }
  }

  /**
   * The harness's side: connects to {@code address} and {@code port}, which should lead to the port
   * {@code target} of a host. Returns the source address that the host saw, if it was reached.
   */
  static Optional<String> source(HostConnection to, int target, String address, int port)
      throws IOException, InterruptedException {
    try {
      to.agent.beginTrial(to.survey.address(), target);
    } catch (IOException e) {
      throw to.host().problem("cannot listen on port " + target + ": " + e.getMessage());
    }
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.ofLiteral(address), port), LIMIT_MILLIS);
      socket.setSoTimeout(LIMIT_MILLIS);
      byte[] answer = socket.getInputStream().readNBytes(ANSWER_BYTES);
      return Optional.of(new String(answer, StandardCharsets.US_ASCII).strip())
          .filter(text -> text.matches("(\\d{1,3}\\.){3}\\d{1,3}"));
    } catch (IOException _) {
      return Optional.empty();
    } finally {
      to.agent.endTrial();
    }
  }

  /** Returns when the port is free again. */
  void end() throws IOException, InterruptedException {
    listener.close();
    server.join(LIMIT_MILLIS);
  }
}
