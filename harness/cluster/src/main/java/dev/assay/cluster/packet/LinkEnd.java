package dev.assay.cluster.packet;

import dev.assay.cluster.fault.LinkProbe;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;

/** One end of a link: a node's network stack, a process that uses it, and its address. */
public record LinkEnd(NetworkStack stack, long pid, String address) {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  private record Result(long nanos, int arrived) {}

  /** Whether a probe from here arrives at the other end. */
  public boolean reaches(LinkEnd to) throws IOException, InterruptedException {
    return send(to, false, LIMIT, 0).arrived() > 0;
  }

  /** Times how long it takes to connect, send {@code padding} bytes and see a token received. */
  LinkProbe probe(Link link, LinkEnd to, Duration limit, int padding)
      throws IOException, InterruptedException {
    Result result = send(to, false, limit, padding);
    boolean arrived = result.arrived() > 0;
    return new LinkProbe(link, "", arrived, arrived ? result.nanos() : -1, 0);
  }

  /** Sends datagrams. Unlike TCP, UDP shows every loss. */
  LinkProbe.Series probeLoss(Link link, LinkEnd to) throws IOException, InterruptedException {
    int arrived = send(to, true, Duration.ZERO, 0).arrived();
    return new LinkProbe.Series(
        link, ProbeSockets.DATAGRAMS, ProbeSockets.DATAGRAMS - arrived, arrived == 0);
  }

  private Result send(LinkEnd to, boolean datagrams, Duration limit, int padding)
      throws IOException, InterruptedException {
    int port = to.stack.receive(to.end(datagrams, limit, padding));
    long nanos;
    int arrived;
    try {
      nanos = stack.send(end(datagrams, limit, padding), to.address, port);
    } finally {
      arrived = to.stack.received(port);
    }
    return new Result(nanos, arrived);
  }

  private NetworkStack.ProbeEnd end(boolean datagrams, Duration limit, int padding) {
    return new NetworkStack.ProbeEnd(pid, address, datagrams, (int) limit.toMillis(), padding);
  }
}
