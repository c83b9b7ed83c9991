package dev.assay.checker.invariant;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * How far each node has come in the replicated log, over time.
 *
 * @param name the reported value that is the position
 */
public record Positions(String name, Map<String, List<Sample>> byNode) {
  /** The names that are taken for a position although no claim says so, the likeliest first. */
  public static final List<String> USUAL_NAMES = List.of("applied", "commit", "zxid");

  /** A reported position; {@code text} is the node's own spelling. */
  public record Sample(Entry entry, BigInteger value, String text) {
    static Optional<Sample> of(NodeState state, String name) {
      return state.integer(name).map(value -> new Sample(state.entry(), value, state.text(name)));
    }

    boolean isBelow(Sample other) {
      return value.compareTo(other.value) < 0;
    }
  }

  /** The claimed position, or else the likeliest one; empty if no node has reported any. */
  public static Optional<Positions> in(List<Entry> history) {
    ClaimedInvariants claims = ClaimedInvariants.in(history);
    List<NodeState> states = Events.of(history, Events.STATE).map(NodeState::of).toList();
    Stream<String> names =
        claims.catchesUp().isEmpty()
            ? Stream.concat(USUAL_NAMES.stream(), claims.sameAt().keySet().stream())
            : Stream.of(claims.catchesUp());
    return names.map(name -> of(name, states)).filter(it -> !it.byNode.isEmpty()).findFirst();
  }

  private static Positions of(String name, List<NodeState> states) {
    Map<String, List<Sample>> byNode = new TreeMap<>();
    for (NodeState state : states) {
      Sample.of(state, name)
          .ifPresent(it -> byNode.computeIfAbsent(state.node(), _ -> new ArrayList<>()).add(it));
    }
    return new Positions(name, byNode);
  }
}
