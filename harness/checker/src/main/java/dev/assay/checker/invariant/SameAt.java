package dev.assay.checker.invariant;

import dev.assay.checker.verdict.Guarantee;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** States with an equal position have an equal digest, whatever their nodes and times. */
final class SameAt extends Rule {
  private final String position;
  private final String digest;
  private final Map<String, NodeState> first = new TreeMap<>();

  SameAt(String position, String digest) {
    this.position = position;
    this.digest = digest;
  }

  @Override
  String claim() {
    return "%s is equal wherever %s is".formatted(digest, position);
  }

  @Override
  String needs() {
    return position + " together with " + digest;
  }

  @Override
  List<String> names() {
    return List.of(position, digest);
  }

  @Override
  Optional<String> problem(NodeState state) {
    return state.tooLong(position);
  }

  @Override
  Optional<Guarantee> accept(NodeState state) {
    String at = state.whole(position);
    if (at.isEmpty() || state.text(digest).isEmpty()) {
      return Optional.empty();
    }
    readable++;
    NodeState other = first.putIfAbsent(at, state);
    if (other == null) {
      return Optional.empty();
    }
    boolean alone = other.node().equals(state.node());
    compared += alone ? 0 : 1;
    if (other.text(digest).equals(state.text(digest))) {
      return Optional.empty();
    }
    return violation(
        "diverged",
        "At %s=%s, %s had %s=%s, but %s had %s."
            .formatted(
                position,
                at,
                other.node(),
                digest,
                other.text(digest),
                alone ? "later it" : state.node(),
                state.text(digest)),
        List.of(other, state));
  }
}
