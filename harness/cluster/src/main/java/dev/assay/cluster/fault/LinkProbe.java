package dev.assay.cluster.fault;

import dev.assay.core.fault.FaultAction.Link;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The fate of a test message on a link.
 *
 * @param port the port that was probed, if a link has several; else empty
 * @param nanos the time until it arrived or was seen to be stopped; -1 if neither happened
 * @param slackNanos how much of that time other delays may account for
 */
public record LinkProbe(Link link, String port, boolean arrived, long nanos, long slackNanos) {
  /**
   * The fate of a series of test messages.
   *
   * @param dead whether the link behaved as if it were cut, and not just lossy
   */
  public record Series(Link link, int sent, int lost, boolean dead) {}

  /** Whether it arrived in less than this time, apart from other delays. */
  boolean isBelow(long boundNanos) {
    return arrived && nanos - slackNanos < boundNanos;
  }

  static String links(Collection<LinkProbe> probes) {
    return EvidenceText.links(probes.stream().map(LinkProbe::link).toList());
  }

  /** Formats the highest latency as {@code (the slowest took 0.4 ms)}, or "" if none. */
  static String slowest(Collection<LinkProbe> probes) {
    long nanos =
        probes.stream().filter(LinkProbe::arrived).mapToLong(LinkProbe::nanos).max().orElse(-1);
    return nanos < 0 ? "" : " (the slowest took " + EvidenceText.millis(nanos) + ")";
  }

  /** Maps each link to its latency in milliseconds, or to "nothing" if nothing arrived. */
  static Map<String, Object> matrix(List<LinkProbe> probes) {
    Map<String, Object> matrix = new TreeMap<>();
    for (LinkProbe probe : probes) {
      String name = (probe.link.from() + "->" + probe.link.to() + " " + probe.port).strip();
      matrix.put(name, probe.arrived ? probe.nanos / 1e6 : "nothing");
    }
    return matrix;
  }
}
