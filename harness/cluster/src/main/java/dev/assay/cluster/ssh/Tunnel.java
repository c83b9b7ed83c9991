package dev.assay.cluster.ssh;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Ports;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/** A port of 127.0.0.1 that leads to a port of a host, so that clients need no route to it. */
final class Tunnel implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(15);
  private static final String REFUSED = "open failed: ";

  private final Ports ports = Ports.anywhere();
  private final int port = ports.take();
  private final Ssh ssh;

  /** Opens it; nothing may listen on {@code target} yet. */
  Tunnel(HostConnection to, int target) throws IOException, InterruptedException {
    ports.release(port);
    this.ssh = Ssh.tunnel(to.host(), port, to.survey.address() + ":" + target, to.pid);
    try {
      requireForwarding(to.host());
    } catch (IOException | InterruptedException e) {
      close();
      throw e;
    }
  }

  /** Only a connection shows whether the SSH server forwards ports. */
  private void requireForwarding(Host host) throws IOException, InterruptedException {
    AtomicBoolean connected = new AtomicBoolean();
    var _ =
        Deadline.in(LIMIT)
            .poll(() -> {
              connected.set(connect());
              return !ssh.process().isAlive()
                  || (connected.get() && ssh.errors().contains(REFUSED));
            });
    if (!connected.get() || !ssh.process().isAlive()) {
      throw host.problem("port forwarding failed: " + ssh.failure("no answer"));
    }
    if (ssh.errors().contains(REFUSED + "administratively")) {
      throw host.problem("its SSH server forbids port forwarding: set AllowTcpForwarding local");
    }
  }

  /**
   * Connects, and waits until the other side closes. One attempt is not enough: a process that is
   * being forked can briefly keep the listener that reserved the port.
   */
  private boolean connect() {
    try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
      socket.setSoTimeout((int) LIMIT.toMillis());
      var _ = socket.getInputStream().read();
      return true;
    } catch (IOException e) {
      return !(e instanceof ConnectException);
    }
  }

  int port() {
    return port;
  }

  Ssh ssh() {
    return ssh;
  }

  @Override
  public void close() {
    ssh.close();
    ports.close();
  }
}
