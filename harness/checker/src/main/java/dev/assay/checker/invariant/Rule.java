package dev.assay.checker.invariant;

import dev.assay.checker.history.Entry;
import dev.assay.checker.verdict.Guarantee;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** One claimed invariant. It receives the states and restarts of a history in order. */
abstract class Rule {
  /** How many states had the values that the rule needs. */
  long readable;

  /** How many of those could be compared with an earlier one. */
  long compared;

  /** The claim as a clause, such as "commit never falls within one process". */
  abstract String claim();

  /** The values that a state must have, as in "commit as an integer". */
  abstract String needs();

  /** The names of those values. */
  abstract List<String> names();

  /** A clause about a value of this state that the rule cannot use. */
  abstract Optional<String> problem(NodeState state);

  /** The violation that this state shows, if any. */
  abstract Optional<Guarantee> accept(NodeState state);

  /** The violation, or the doubt, that only the whole history shows. */
  Optional<Guarantee> finish(List<Entry> history) {
    return Optional.empty();
  }

  /** The node's next states come from another process, which may have lost its data. */
  void restarted(String node, boolean erased) {}

  final Optional<Guarantee> violation(String anomaly, String reason, List<NodeState> states) {
    List<NodeState> ordered =
        states.stream().sorted(Comparator.comparingLong(it -> it.entry().index())).toList();
    List<String> story = new ArrayList<>(List.of(reason));
    ordered.forEach(each -> story.add(each.sentence()));
    story.add("The server claims that " + claim() + ".");
    List<Entry> evidence = ordered.stream().map(NodeState::entry).toList();
    return Optional.of(Guarantee.invalid(ClaimedInvariants.NAME, anomaly, reason, story, evidence));
  }
}
