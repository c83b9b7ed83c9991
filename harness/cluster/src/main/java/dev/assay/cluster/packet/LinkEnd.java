package dev.assay.cluster.packet;

import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;

/** One end of a link: a node's network stack, a process that uses it, and its address. */
public record LinkEnd(NetworkStack stack, long pid, String address) {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /** Whether a probe from here arrives at the other end. */
  public boolean reaches(LinkEnd to) throws IOException, InterruptedException {
    return LinkProbe.of(new Link(address, to.address), this, to, LIMIT, 0).arrived();
  }

  NetworkStack.ProbeEnd probe(boolean datagrams, Duration limit, int padding) {
    return new NetworkStack.ProbeEnd(pid, address, datagrams, (int) limit.toMillis(), padding);
  }
}
