package dev.assay.checker.invariant;

import dev.assay.checker.verdict.Guarantee;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** An integer never falls: within one process, or for as long as the node keeps its data. */
final class Monotonic extends Rule {
  private final String name;
  private final boolean acrossRestarts;
  private final Map<String, NodeState> latest = new TreeMap<>();

  /** The nodes that have restarted since their latest state. */
  private final Set<String> restarted = new TreeSet<>();

  Monotonic(String name, boolean acrossRestarts) {
    this.name = name;
    this.acrossRestarts = acrossRestarts;
  }

  @Override
  String claim() {
    return name
        + " never falls"
        + (acrossRestarts ? ", even across restarts" : " within a process");
  }

  @Override
  String needs() {
    return name + " as an integer";
  }

  @Override
  List<String> names() {
    return List.of(name);
  }

  @Override
  Optional<String> problem(NodeState state) {
    return state.noInteger(name);
  }

  @Override
  Optional<Guarantee> accept(NodeState state) {
    Optional<BigInteger> now = state.integer(name);
    if (now.isEmpty()) {
      return Optional.empty();
    }
    readable++;
    NodeState before = latest.put(state.node(), state);
    boolean restart = restarted.remove(state.node());
    if (before == null) {
      return Optional.empty();
    }
    compared++;
    if (now.get().compareTo(before.integer(name).orElseThrow()) >= 0) {
      return Optional.empty();
    }
    return violation(
        restart ? "fell-at-restart" : "fell",
        "On %s, %s fell from %s to %s %s a restart."
            .formatted(
                state.node(),
                name,
                before.text(name),
                state.text(name),
                restart ? "across" : "without"),
        List.of(before, state));
  }

  @Override
  void restarted(String node, boolean erased) {
    restarted.add(node);
    if (erased || !acrossRestarts) {
      latest.remove(node);
    }
  }
}
