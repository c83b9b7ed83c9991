package dev.assay.cluster.fault;

import dev.assay.core.fault.FaultAction.Link;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Formats the evidence of faults. */
public final class EvidenceText {
  private static final double NANOS_PER_MILLI = 1e6;

  private EvidenceText() {}

  /** Formats links as {@code n1 to n2, n3; n2 to n1}. */
  public static String links(Collection<Link> links) {
    Map<String, TreeSet<String>> targets = new TreeMap<>();
    links.forEach(
        link -> targets.computeIfAbsent(link.from(), _ -> new TreeSet<>()).add(link.to()));
    return targets.entrySet().stream()
        .map(e -> e.getKey() + " to " + String.join(", ", e.getValue()))
        .collect(Collectors.joining("; "));
  }

  /** Describes the outcome for a server that should have exited. */
  static String end(FaultyNode.Life life, boolean gone) {
    if (!gone) {
      return "is still running";
    }
    return life.exit().isPresent()
        ? "exited with status " + life.exit().getAsInt()
        : "exited, and none of its processes remains";
  }

  /** Formats a latency in milliseconds; a negative one means that nothing was measured. */
  public static String millis(long nanos) {
    return nanos < 0
        ? "? ms (no measurement)"
        : String.format(Locale.ROOT, "%.1f ms", nanos / NANOS_PER_MILLI);
  }
}
