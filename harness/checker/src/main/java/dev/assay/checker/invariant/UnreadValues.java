package dev.assay.checker.invariant;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the reported values that a rule cannot use, and the answers that they came from. */
final class UnreadValues {
  /** An answer may be torn if its node dies within this time. */
  private static final long EXIT_NANOS = 1_000_000_000;

  private final List<NodeState> states;
  private final List<Entry> refusals;
  private final Map<String, List<Entry>> exits;

  UnreadValues(List<Entry> history) {
    states = Events.of(history, Events.STATE).map(NodeState::of).toList();
    refusals = Events.of(history, NodeState.REFUSED).toList();
    exits =
        Events.of(history, Events.DIED).collect(Collectors.groupingBy(it -> it.actor().toString()));
  }

  /**
   * Whether one of the rule's names had two readings, so that its other values are doubtful too.
   */
  boolean spoils(Rule rule) {
    return states.stream().anyMatch(state -> unclear(rule, state).isPresent() && !isTorn(state));
  }

  /** A sentence about the first value that the rule could not use, unless an exit explains it. */
  Optional<String> of(Rule rule) {
    for (NodeState state : states) {
      Optional<String> unclear = unclear(rule, state);
      Optional<String> problem = unclear.isPresent() ? unclear : rule.problem(state);
      if (problem.isPresent() && !isTorn(state)) {
        String answer = unclear.isPresent() ? answer(state) : "";
        return Optional.of("On %s, %s.%s".formatted(state.node(), problem.get(), answer));
      }
    }
    return Optional.empty();
  }

  /**
   * A sentence, after a space, with the last answer that lacked a value; empty if there is none.
   */
  String lastAnswer() {
    return refusals.isEmpty() ? "" : sentence(refusals.getLast());
  }

  /** A refusal is recorded just before its state, but only for a node's first ones. */
  private String answer(NodeState state) {
    return refusals.reversed().stream()
        .filter(
            it -> it.index() < state.entry().index() && it.actor().equals(state.entry().actor()))
        .findFirst()
        .map(UnreadValues::sentence)
        .orElse("");
  }

  private static String sentence(Entry refusal) {
    return " " + Words.sentence(String.valueOf(Events.fields(refusal).get("detail")));
  }

  private static Optional<String> unclear(Rule rule, NodeState state) {
    return rule.names().stream()
        .filter(state::isUnclear)
        .findFirst()
        .map(name -> name + " was reported with different values, or with a malformed one");
  }

  private boolean isTorn(NodeState state) {
    return exits.getOrDefault(state.node(), List.of()).stream()
        .anyMatch(exit ->
            exit.index() > state.entry().index()
                && exit.time() - state.entry().time() <= EXIT_NANOS);
  }
}
