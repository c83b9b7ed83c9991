package dev.assay.cluster.ssh;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Ports;
import dev.assay.cluster.linux.SocketTable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;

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
    Deadline deadline = Deadline.in(LIMIT);
    long self = ProcessHandle.current().pid();
    var _ = deadline.poll(() -> !ssh.process().isAlive() || SocketTable.listens(self, port));
    try (Socket _ = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
      var _ = deadline.poll(() -> !ssh.process().isAlive() || ssh.errors().contains(REFUSED));
    } catch (IOException _) {
      throw host.problem("port forwarding failed: " + ssh.failure("no answer"));
    }
    if (ssh.errors().contains(REFUSED + "administratively")) {
      throw host.problem("its SSH server forbids port forwarding: set AllowTcpForwarding local");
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
