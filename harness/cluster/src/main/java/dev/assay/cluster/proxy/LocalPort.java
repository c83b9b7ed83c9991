package dev.assay.cluster.proxy;

import dev.assay.cluster.linux.OwnSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A listening port on the loopback network. */
final class LocalPort implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalPort.class);
  private static final int BACKLOG = 256;

  private final String name;
  private final ServerSocket listener;

  /** Serves a connection; the next one waits until it returns. */
  interface Service {
    void serve(Socket socket) throws IOException;
  }

  LocalPort(String name, Service service) throws IOException {
    this(name, new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), service);
  }

  LocalPort(String name, InetSocketAddress address, Service service) throws IOException {
    this(name, new ServerSocket(address.getPort(), BACKLOG, address.getAddress()), service);
  }

  LocalPort(String name, ServerSocket listener, Service service) {
    this.name = name;
    this.listener = listener;
    Thread.ofVirtual().name(name).start(() -> accept(service));
  }

  int number() {
    return listener.getLocalPort();
  }

  /** Drops the packets of new connections, or ends that. Returns whether the kernel has agreed. */
  synchronized boolean dropPackets(boolean on) {
    try {
      return listener.isClosed() || OwnSocket.of(listener).dropPackets(on);
    } catch (IOException _) {
      return false;
    }
  }

  private void accept(Service service) {
    while (!listener.isClosed()) {
      try {
        service.serve(listener.accept());
      } catch (IOException e) {
        if (!listener.isClosed()) {
          LOG.warn("cannot accept a connection for {}: {}", name, e.toString());
        }
      }
    }
  }

  @Override
  public synchronized void close() {
    try {
      listener.close();
    } catch (IOException e) {
      LOG.warn("cannot close port {} of {}: {}", number(), name, e.toString());
    }
  }
}
