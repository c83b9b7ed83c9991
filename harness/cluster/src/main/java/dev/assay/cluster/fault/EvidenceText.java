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

/** Puts evidence into words and figures. */
public final class EvidenceText {
  private static final double NANOS_PER_MILLI = 1e6;

  private EvidenceText() {}

  /** The time that something took over a link; -1 when nothing arrived. */
  public interface Timed {
    Link link();

    long nanos();

    default boolean arrived() {
      return nanos() >= 0;
    }

    /** The link in words. */
    default String words() {
      return link().from() + " to " + link().to();
    }

    /** The link among the details of evidence. */
    default String name() {
      return link().from() + "->" + link().to();
    }
  }

  /** {@code n1 to n2, n3; n2 to n1}. */
  public static String links(Collection<Link> links) {
    Map<String, TreeSet<String>> targets = new TreeMap<>();
    links.forEach(
        link -> targets.computeIfAbsent(link.from(), _ -> new TreeSet<>()).add(link.to()));
    return targets.entrySet().stream()
        .map(e -> e.getKey() + " to " + String.join(", ", e.getValue()))
        .collect(Collectors.joining("; "));
  }

  /** What the links that were left alone did meanwhile. */
  static String control(List<LinkProbes.Result> control) {
    if (control.isEmpty()) {
      return "; every link is cut, so there is none to compare with";
    }
    List<Link> dead = control.stream().filter(r -> !r.arrived()).map(Timed::link).toList();
    return dead.isEmpty()
        ? ", while %s took %s"
            .formatted(control.getFirst().words(), millis(control.getFirst().nanos()))
        : ", but neither from " + links(dead) + ", which are not cut";
  }

  /** What became of a server that was to end. */
  static String end(FaultyNode.Life life, boolean gone) {
    if (!gone) {
      return "still runs";
    }
    return life.exit().isPresent()
        ? "ended with exit status " + life.exit().getAsInt()
        : "ended, and no process of it is left";
  }

  /** {@code (at most 0.4 ms)}, or nothing. */
  public static String slowest(Collection<? extends Timed> seen) {
    return seen.stream()
        .filter(Timed::arrived)
        .max(Comparator.comparingLong(Timed::nanos))
        .map(slowest -> " (at most " + millis(slowest.nanos()) + ")")
        .orElse("");
  }

  /** What was measured before and after, link by link. */
  static String times(
      List<Link> links, List<LinkProbes.Result> before, List<LinkProbes.Result> after, String now) {
    if (links.isEmpty()) {
      return "every one of these links is cut by another fault: nothing to measure";
    }
    return "%s took at most %s before, and at least %s %s"
        .formatted(
            links(links),
            millis(before.stream().mapToLong(LinkProbes.Result::nanos).max().orElse(-1)),
            millis(after.stream().mapToLong(LinkProbes.Result::nanos).min().orElse(-1)),
            now);
  }

  /** For each link the milliseconds, or that nothing arrived. */
  public static Map<String, Object> matrix(Collection<? extends Timed> seen) {
    Map<String, Object> matrix = new TreeMap<>();
    seen.forEach(
        one -> matrix.put(one.name(), one.arrived() ? one.nanos() / NANOS_PER_MILLI : "nothing"));
    return matrix;
  }

  /** In milliseconds; of what did not arrive, for ever. */
  public static String millis(long nanos) {
    return nanos < 0 ? "for ever" : String.format(Locale.ROOT, "%.1f ms", nanos / NANOS_PER_MILLI);
  }
}
