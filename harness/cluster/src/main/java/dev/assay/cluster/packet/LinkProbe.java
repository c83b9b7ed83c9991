package dev.assay.cluster.packet;

import dev.assay.cluster.fault.EvidenceText;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;

/** The time to connect over a link, send a token and see it received; -1 if it did not arrive. */
record LinkProbe(Link link, long nanos) implements EvidenceText.Timed {
  private record Result(long nanos, int arrived) {}

  /** Sends {@code padding} bytes and then a token over a new connection. */
  static LinkProbe of(Link link, LinkEnd from, LinkEnd to, Duration limit, int padding)
      throws IOException, InterruptedException {
    Result result = run(from, to, false, limit, padding);
    return new LinkProbe(link, result.arrived() > 0 ? result.nanos() : -1);
  }

  private static Result run(
      LinkEnd from, LinkEnd to, boolean datagrams, Duration limit, int padding)
      throws IOException, InterruptedException {
    int port = to.stack().receive(to.probe(datagrams, limit, padding));
    long nanos;
    int arrived;
    try {
      nanos = from.stack().send(from.probe(datagrams, limit, padding), to.address(), port);
    } finally {
      arrived = to.stack().received(port);
    }
    return new Result(nanos, arrived);
  }

  /** How many of {@link #SENT} datagrams crossed a link. Unlike TCP, UDP shows every loss. */
  record DatagramLossProbe(Link link, int arrived) {
    static final int SENT = ProbeSockets.DATAGRAMS;

    boolean whole() {
      return arrived == SENT;
    }

    static DatagramLossProbe of(Link link, LinkEnd from, LinkEnd to)
        throws IOException, InterruptedException {
      return new DatagramLossProbe(link, run(from, to, true, Duration.ZERO, 0).arrived());
    }
  }
}
