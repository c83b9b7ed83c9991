package dev.assay.cluster.fault;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The faults that are in effect on a hosting's links, in the order of their ids. */
public record ActiveLinkFaults(List<FaultAction> all) {
  public static final ActiveLinkFaults NONE = new ActiveLinkFaults(List.of());

  public ActiveLinkFaults with(FaultAction fault) {
    return new ActiveLinkFaults(
        Stream.concat(without(fault.id()).all.stream(), Stream.of(fault))
            .sorted(Comparator.comparingInt(FaultAction::id))
            .toList());
  }

  public ActiveLinkFaults without(int id) {
    return new ActiveLinkFaults(all.stream().filter(fault -> fault.id() != id).toList());
  }

  public Stream<FaultAction> on(Link link, ActionKind kind) {
    return all.stream().filter(fault -> fault.kind() == kind && fault.links().contains(link));
  }

  public boolean has(Link link, ActionKind kind) {
    return on(link, kind).findAny().isPresent();
  }

  /** Those of the links that have no fault of these kinds. */
  public List<Link> freeOf(Collection<ActionKind> kinds, Collection<Link> links) {
    return links.stream()
        .distinct()
        .filter(link -> kinds.stream().noneMatch(kind -> has(link, kind)))
        .toList();
  }

  /** Delays on the same link add up. */
  long leastDelayNanos(Link link) {
    return on(link, ActionKind.DELAY).mapToLong(it -> LinkFaults.delayOf(it).leastNanos()).sum();
  }
}
