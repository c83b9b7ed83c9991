package dev.assay.checker.invariant;

import dev.assay.checker.verdict.Guarantee;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * At most one node leads per term. A node may step down between reading its role and its term, so
 * it counts as a term's leader only if two successive answers say so: one of the two roles was then
 * read between two readings of the same term.
 */
final class OneLeader extends Rule {
  private final String term;
  private final String changing;
  private final Map<String, NodeState> latest = new TreeMap<>();
  private final Map<String, NodeState> leaders = new TreeMap<>();

  OneLeader(String term, String changing) {
    this.term = term;
    this.changing = changing;
  }

  @Override
  String claim() {
    return "at most one node leads per " + term;
  }

  @Override
  String needs() {
    return term;
  }

  @Override
  List<String> names() {
    return List.of(term);
  }

  @Override
  Optional<String> problem(NodeState state) {
    return state.tooLong(term);
  }

  @Override
  Optional<Guarantee> accept(NodeState state) {
    String now = state.whole(term);
    if (now.isEmpty()) {
      return Optional.empty();
    }
    readable++;
    NodeState before = latest.put(state.node(), state);
    if (before == null
        || !before.leads()
        || !state.leads()
        || !before.whole(term).equals(now)
        || (!changing.isEmpty() && before.text(changing).equals(state.text(changing)))) {
      return Optional.empty();
    }
    compared++;
    NodeState other = leaders.putIfAbsent(now, state);
    return other == null || other.node().equals(state.node())
        ? Optional.empty()
        : violation(
            "two-leaders",
            "Both %s and %s led in %s %s.".formatted(other.node(), state.node(), term, now),
            List.of(other, state));
  }

  @Override
  void restarted(String node, boolean erased) {
    latest.remove(node);
  }
}
