package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Selects the links on which a proof can measure while other faults are in effect. */
record LinkOverlap(FaultyLinks links) {
  /** A heal that has nothing to measure. The heals of the other faults will probe the links. */
  static final Evidence NOT_MEASURED =
      new Evidence(true, "not measured: each link has another fault, or a node down", Map.of());

  /** How long a test message may take on a link that should work. */
  static final Duration PROBE_LIMIT = Duration.ofSeconds(5);

  /** How long to keep measuring a link that should be healthy; a busy machine is often late. */
  static final Duration HEALTHY_LIMIT = Duration.ofSeconds(10);

  private static final int CONTROLS = 6;

  /** Those on which a delay or a loss can be seen. */
  List<Link> measurable(List<Link> some) {
    return links.active().freeOf(links.isEmulated() ? Set.of() : Set.of(ActionKind.CUT), some);
  }

  /** Those on which a test message must arrive, however late. */
  List<Link> reachable(List<Link> some) {
    return links.isEmulated() ? healthy(some) : measurable(some);
  }

  /** Those that a probe must find healthy, and that have no fault of these kinds either. */
  List<Link> healthy(List<Link> some, ActionKind... without) {
    Set<ActionKind> kinds = EnumSet.of(ActionKind.CUT, without);
    kinds.addAll(links.masking());
    return links.active().freeOf(kinds, some);
  }

  /** Those to measure before a fault begins. */
  List<Link> baseline(List<Link> some, ActionKind... without) {
    return links.isEmulated() ? List.of() : healthy(some, without);
  }

  /** A few other links, which show that probes work at all. */
  List<Link> controls(List<Link> cut) {
    List<Link> others = links.all().stream().filter(link -> !cut.contains(link)).toList();
    return baseline(others, ActionKind.LOSS).stream().limit(CONTROLS).toList();
  }

  /**
   * Probes each selected link until it has passed once, or time runs out. A link that another fault
   * takes out of the selection meanwhile need not pass. Returns the latest results.
   */
  static <T> List<T> untilPassed(
      Supplier<List<Link>> selection,
      Parallel.Query<List<Link>, List<T>> probe,
      Function<T, Link> linkOf,
      Predicate<T> passes,
      Duration limit)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(limit);
    List<T> results = new ArrayList<>();
    List<Link> pending = new ArrayList<>(selection.get());
    do {
      results.removeIf(result -> pending.contains(linkOf.apply(result)));
      results.addAll(probe.of(List.copyOf(pending)));
      List<Link> selected = selection.get();
      results.removeIf(result -> !passes.test(result) && !selected.contains(linkOf.apply(result)));
      pending.clear();
      results.stream().filter(passes.negate()).map(linkOf).distinct().forEach(pending::add);
    } while (!pending.isEmpty() && !deadline.passed());
    return results;
  }
}
