package dev.assay.search.trial;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The nodes without a vote: those that the system names, and those that trials have shown. */
public final class NonVoters {
  private final Set<String> known = ConcurrentHashMap.newKeySet();

  public void add(Collection<String> nodes) {
    known.addAll(nodes);
  }

  /** Those of a cluster's nodes that do not vote; never all of them. */
  public List<String> among(List<String> nodes) {
    return known.containsAll(nodes) ? List.of() : nodes.stream().filter(known::contains).toList();
  }
}
