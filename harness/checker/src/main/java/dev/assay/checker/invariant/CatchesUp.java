package dev.assay.checker.invariant;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.run.RecordedFault;
import dev.assay.checker.verdict.Guarantee;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** After the last heal, every node reaches the {@linkplain CatchUpTracker target} in time. */
public final class CatchesUp extends Rule {
  private final String name;

  CatchesUp(String name) {
    this.name = name;
  }

  @Override
  String claim() {
    return "every node catches up in " + name + " after the last heal";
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
    readable += state.integer(name).isPresent() ? 1 : 0;
    return Optional.empty();
  }

  @Override
  Optional<Guarantee> finish(List<Entry> history) {
    CatchUpTracker nodes = follow(name, history).orElse(null);
    if (nodes == null) {
      return Optional.empty();
    }
    Entry heal = nodes.heal().orElseThrow();
    if (!nodes.late().isEmpty()) {
      CatchUpTracker.Lag lag = nodes.late().getFirst();
      Guarantee violated = violated(lag, heal, recoveryMillis(history));
      return Optional.of(
          new GapExcuses(history).stall(violated, heal.time(), lag.own().entry().time()));
    }
    if (!nodes.undecided().isEmpty()) {
      return ClaimedInvariants.in(history).builtIn()
          ? Optional.empty()
          : Optional.of(
              Guarantee.unknown(
                  ClaimedInvariants.NAME,
                  "%s stopped reporting %s before catching up after the last heal."
                      .formatted(String.join(" and ", nodes.undecided()), name)));
    }
    compared = nodes.target().isPresent() ? nodes.nodes().size() : 0;
    return Optional.empty();
  }

  private Guarantee violated(CatchUpTracker.Lag lag, Entry heal, long recoveryMillis) {
    String reason =
        "%s The claimed recovery time is %d ms."
            .formatted(sentence(name, lag, lag.own().entry(), heal), recoveryMillis);
    List<String> story =
        List.of(
            reason,
            NodeState.of(lag.target().entry()).sentence(),
            "The recovery time counts from %s.".formatted(heal.moment()),
            NodeState.of(lag.own().entry()).sentence(),
            "The server claims that " + claim() + ".");
    List<Entry> evidence = List.of(lag.target().entry(), lag.own().entry());
    return Guarantee.invalid(ClaimedInvariants.NAME, "stays-behind", reason, story, evidence);
  }

  /** Sentences about a node that ends a run far behind, if the run does not claim this rule. */
  public static Optional<String> remark(List<Entry> history) {
    if (!ClaimedInvariants.in(history).catchesUp().isEmpty()) {
      return Optional.empty();
    }
    String name = Positions.in(history).map(Positions::name).orElse("");
    CatchUpTracker nodes = name.isEmpty() ? null : follow(name, history).orElse(null);
    if (nodes == null) {
      return Optional.empty();
    }
    Entry heal = nodes.heal().orElseThrow();
    return nodes.behind().stream()
        .filter(_ -> history.getLast().time() - heal.time() >= CatchUpTracker.ANSWER_NANOS)
        .findFirst()
        .map(lag ->
            "%s If the nodes' positions are comparable, claim \"%s: %s\" (%s)."
                .formatted(
                    sentence(name, lag, history.getLast(), heal),
                    ClaimedInvariants.CATCHES_UP,
                    name,
                    "docs/reference/invariants.md"));
  }

  private static String sentence(String name, CatchUpTracker.Lag lag, Entry seen, Entry heal) {
    return "%s was still at %s=%s %d ms after the last heal, but %s had reached %s before the heal."
        .formatted(
            lag.node(),
            name,
            lag.own().text(),
            TimeUnit.NANOSECONDS.toMillis(seen.time() - heal.time()),
            lag.target().entry().actor(),
            lag.target().text());
  }

  /** Empty unless the run is complete, and its cluster was left whole and served. */
  private static Optional<CatchUpTracker> follow(String name, List<Entry> history) {
    long recovery = recoveryMillis(history);
    boolean harnessFailed =
        Events.besideOperations(history)
            .anyMatch(it -> Boolean.TRUE.equals(Events.fields(it).get(Events.HARNESS_FAILED)));
    if (recovery <= 0
        || harnessFailed
        || Events.of(history, Events.END).findAny().isEmpty()
        || RecordedFault.faults(history).stream().anyMatch(it -> !it.isOver())) {
      return Optional.empty();
    }
    CatchUpTracker nodes = new CatchUpTracker(name, TimeUnit.MILLISECONDS.toNanos(recovery));
    Events.besideOperations(history).forEach(nodes::accept);
    return nodes.heal().map(_ -> nodes);
  }

  private static long recoveryMillis(List<Entry> history) {
    return Events.of(history, Events.HEALED)
        .mapToLong(it -> Events.fields(it).get("deadlineMillis") instanceof Long ms ? ms : 0)
        .max()
        .orElse(0);
  }
}
