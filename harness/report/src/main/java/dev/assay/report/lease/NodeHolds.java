package dev.assay.report.lease;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.RoleAnswer;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.report.history.Interval;
import dev.assay.report.history.RunHistory;
import dev.assay.report.lease.HoldView.Ending;
import dev.assay.report.lease.HoldView.Held;
import dev.assay.report.lease.HoldView.Row;
import dev.assay.report.lease.HoldView.Source;
import dev.assay.report.lease.HoldView.Violation;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The terms of leadership that nodes have reported in {@code role} events. */
final class NodeHolds {
  private final RunHistory history;
  private final Map<String, List<Held>> terms =
      new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(name -> name));

  /** By leading node, the times of its answers in this term. */
  private final Map<String, List<Long>> leading = new HashMap<>();

  NodeHolds(RunHistory history) {
    this.history = history;
    for (Entry event : history.events()) {
      String node = event.actor().name();
      switch (event.f()) {
        case Events.ROLE -> answered(node, event);
        case Events.DIED, Events.STARTED -> end(node, event.time(), Ending.ENDED);
        case Events.CRASH -> endAll(event.time(), Ending.ENDED);
        default -> {}
      }
    }
    endAll(history.end(), Ending.OPEN);
  }

  private void answered(String node, Entry event) {
    terms.putIfAbsent(node, new ArrayList<>());
    switch (RoleAnswer.of(event).role()) {
      case LEADER -> leading.computeIfAbsent(node, _ -> new ArrayList<>()).add(event.time());
      case FOLLOWER -> end(node, event.time(), Ending.STEPPED_DOWN);
      case UNKNOWN -> end(node, event.time(), Ending.SILENT);
    }
  }

  private void endAll(long nanos, Ending ending) {
    List.copyOf(leading.keySet()).forEach(node -> end(node, nanos, ending));
  }

  private void end(String node, long nanos, Ending ending) {
    List<Long> answers = leading.remove(node);
    if (answers != null) {
      Held term = new Held(new Interval(answers.getFirst(), nanos), answers, ending);
      terms.computeIfAbsent(node, _ -> new ArrayList<>()).add(term);
    }
  }

  Optional<HoldView> around(Guarantee broken, List<Entry> lines) {
    Map<String, Held> rivals = new TreeMap<>();
    for (Entry answer : broken.evidence()) {
      String node = answer.actor().name();
      terms.getOrDefault(node, List.of()).stream()
          .filter(term -> term.confirmations().contains(answer.time()))
          .forEach(term -> rivals.put(node, term));
    }
    if (rivals.size() != 2) {
      return Optional.empty();
    }
    // The checker has excused any overlap before its evidence.
    long from = broken.evidence().getFirst().time();
    long to = Long.MAX_VALUE;
    for (Held term : rivals.values()) {
      from = Math.max(from, term.time().from());
      to = Math.min(to, term.confirmedNanos());
    }
    Violation overlap = overlap(rivals.keySet(), new Interval(from, Math.max(from, to)));
    return Optional.of(view(new HoldWindow(overlap, broken, lines, history), rivals.keySet()));
  }

  private static Violation overlap(Set<String> rivals, Interval time) {
    String length = Wording.lasting(time.to() - time.from());
    String caption =
        "For %s from %s on, %s both reported that they lead."
            .formatted(length, Wording.at(time.from()), String.join(" and ", rivals));
    return new Violation(time, "overlap: " + length, caption);
  }

  private HoldView view(HoldWindow window, Set<String> rivals) {
    List<Row> rows = new ArrayList<>();
    terms.forEach(
        (node, own) -> rows.add(window.row(node, List.of(), own, it -> it.nodes().contains(node))));
    Row others =
        window.row(
            "other faults",
            it -> !it.hitsClients() && Collections.disjoint(it.nodes(), terms.keySet()));
    return window.view(Source.NODES, rows, rivals, List.of(others));
  }
}
