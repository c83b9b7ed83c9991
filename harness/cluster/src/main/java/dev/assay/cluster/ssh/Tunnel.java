package dev.assay.cluster.ssh;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Ports;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A port of 127.0.0.1 that leads to a port of a host, so that clients need no route to it. */
final class Tunnel implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Tunnel.class);
  private static final Duration LIMIT = Duration.ofSeconds(15);

  private final Ports ports = Ports.anywhere();
  private final int port = ports.take();
  private final SshMaster master;
  private final String forwarding;

  /** Opens it; nothing may listen on {@code target} yet. */
  Tunnel(HostConnection to, int target) throws IOException, InterruptedException {
    ports.release(port);
    this.master = to.survey.master();
    this.forwarding = "127.0.0.1:" + port + ":" + to.survey.address() + ":" + target;
    try {
      open(to, target);
    } catch (IOException | InterruptedException e) {
      close();
      throw e;
    }
  }

  private void open(HostConnection to, int target) throws IOException, InterruptedException {
    AtomicReference<String> failure = new AtomicReference<>("");
    // A process that is being forked can briefly keep the listener that reserved the port.
    Deadline.Condition listens =
        () -> {
          String why = master.control("forward", forwarding);
          failure.set(why);
          return why.isEmpty();
        };
    if (!Deadline.in(LIMIT).poll(listens)) {
      throw to.host().problem("port forwarding failed: " + failure.get());
    }
    // Only a connection shows whether the SSH server forwards ports.
    if (PortTrial.source(to, target, "127.0.0.1", port).isEmpty()) {
      throw to.host()
          .problem(
              "its SSH server does not forward connections to port %d: set AllowTcpForwarding local"
                  .formatted(target));
    }
  }

  int port() {
    return port;
  }

  @Override
  public void close() {
    try {
      var _ = master.control("cancel", forwarding);
    } catch (IOException e) {
      LOG.debug("the tunnel ended with its connection: {}", e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      ports.close();
    }
  }
}
