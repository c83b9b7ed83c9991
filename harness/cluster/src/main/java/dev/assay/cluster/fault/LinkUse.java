package dev.assay.cluster.fault;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.util.Collection;
import java.util.function.Predicate;

/**
 * The second half of the proof of a link fault. Probes show that the links are broken; this
 * requires that they are the links which the servers use.
 */
public final class LinkUse {
  private LinkUse() {}

  public static boolean betweenNodes(Link link) {
    return !link.from().equals(FaultAction.CLIENTS) && !link.to().equals(FaultAction.CLIENTS);
  }

  /** Adds to the probes' evidence a path between nodes that the fault does not affect. */
  static Evidence bypassed(Evidence probes, boolean proven, String path) {
    return with(probes, proven, path + ", bypassing the proxy", Events.BYPASS, path);
  }

  /**
   * A link fault's evidence, unproven if none of its links was used; {@code all} lists every link.
   */
  public static Evidence requireUsed(
      Evidence probes, Collection<Link> cut, Collection<Link> all, Predicate<Link> used) {
    if (cut.stream().anyMatch(used)) {
      return probes;
    }
    boolean peers = cut.stream().anyMatch(LinkUse::betweenNodes);
    if (all.stream().filter(link -> betweenNodes(link) == peers).anyMatch(used)) {
      return with(probes, false, "the system never used these links", Events.IDLE, Events.IDLE_CUT);
    }
    String why = "Assay never saw traffic %s".formatted(peers ? "between nodes" : "from clients");
    return with(probes, false, why, Events.IDLE, Events.IDLE_ALL);
  }

  private static Evidence with(
      Evidence probes, boolean proven, String why, String field, String value) {
    return new Evidence(
            proven, why + ", so the fault tested nothing; " + probes.proof(), probes.details())
        .with(field, value);
  }
}
