package dev.assay.cluster.fault;

import dev.assay.core.fault.FaultAction.Link;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Formats the evidence of faults. */
public final class EvidenceText {
  private static final double NANOS_PER_MILLI = 1e6;

  private EvidenceText() {}

  /** A latency measured over a link; -1 if nothing arrived. */
  public interface Timed {
    Link link();

    long nanos();

    default boolean arrived() {
      return nanos() >= 0;
    }

    default String words() {
      return link().from() + " to " + link().to();
    }

    /** The link's key in the evidence details. */
    default String name() {
      return link().from() + "->" + link().to();
    }
  }

  /** Formats links as {@code n1 to n2, n3; n2 to n1}. */
  public static String links(Collection<Link> links) {
    Map<String, TreeSet<String>> targets = new TreeMap<>();
    links.forEach(
        link -> targets.computeIfAbsent(link.from(), _ -> new TreeSet<>()).add(link.to()));
    return targets.entrySet().stream()
        .map(e -> e.getKey() + " to " + String.join(", ", e.getValue()))
        .collect(Collectors.joining("; "));
  }

  /** Describes the control probes over the links that were not cut. */
  public static String control(List<? extends Timed> control) {
    if (control.isEmpty()) {
      return "; there was no uncut link to test as a control";
    }
    List<Link> dead = control.stream().filter(r -> !r.arrived()).map(Timed::link).toList();
    return dead.isEmpty()
        ? "; a test message on the uncut link %s took %s"
            .formatted(control.getFirst().words(), millis(control.getFirst().nanos()))
        : ", but test messages were also lost on uncut links (" + links(dead) + ")";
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

  /** Formats the highest latency as {@code (the slowest took 0.4 ms)}, or "" if none. */
  public static String slowest(Collection<? extends Timed> seen) {
    return seen.stream()
        .filter(Timed::arrived)
        .max(Comparator.comparingLong(Timed::nanos))
        .map(slowest -> " (the slowest took " + millis(slowest.nanos()) + ")")
        .orElse("");
  }

  /** Describes the latency of the links before and after a change. */
  static String times(
      List<Link> links, List<LinkProbes.Result> before, List<LinkProbes.Result> after, String now) {
    if (links.isEmpty()) {
      return "not measured: another fault has cut the same links";
    }
    return "test messages on the links (%s) took at most %s before the fault, and at least %s %s"
        .formatted(
            links(links),
            millis(before.stream().mapToLong(LinkProbes.Result::nanos).max().orElse(-1)),
            millis(after.stream().mapToLong(LinkProbes.Result::nanos).min().orElse(-1)),
            now);
  }

  /** Maps each link to its latency in milliseconds, or to "nothing" if nothing arrived. */
  public static Map<String, Object> matrix(Collection<? extends Timed> seen) {
    Map<String, Object> matrix = new TreeMap<>();
    seen.forEach(
        one -> matrix.put(one.name(), one.arrived() ? one.nanos() / NANOS_PER_MILLI : "nothing"));
    return matrix;
  }

  /** Formats a latency in milliseconds; a negative one means that nothing was measured. */
  public static String millis(long nanos) {
    return nanos < 0
        ? "? ms (no measurement)"
        : String.format(Locale.ROOT, "%.1f ms", nanos / NANOS_PER_MILLI);
  }

  /** Describes the probes over links whose cut was healed. */
  public static String reachable(Collection<Link> links, Collection<? extends Timed> seen) {
    boolean alive = seen.stream().allMatch(Timed::arrived);
    String fate = alive ? "arrive again" : "are still lost";
    return "test messages on the links (%s) %s%s".formatted(links(links), fate, slowest(seen));
  }
}
