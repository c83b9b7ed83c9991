package dev.assay.checker.history;

import java.util.List;
import java.util.Optional;

/**
 * A node's or a client program's use of more processes, memory, log or disk than its bound, which
 * ends a run. The harness records it before it kills the offender.
 */
public record Overrun(Entry event) {
  /** The name of the node's event; value: {@code detail}, in whole sentences. */
  public static final String EVENT = "overrun";

  /** The earliest one in a history. */
  public static Optional<Overrun> in(List<Entry> history) {
    return Events.of(history, EVENT)
        .filter(event -> event.actor() instanceof Actor.Node)
        .findFirst()
        .map(Overrun::new);
  }

  /** The lines that the kill cannot have affected. */
  public List<Entry> before(List<Entry> history) {
    return history.stream().takeWhile(entry -> entry.index() < event.index()).toList();
  }

  public String reason() {
    return "%s Only the run's first %d ms were checked."
        .formatted(Events.fields(event).get("detail"), event.time() / 1_000_000);
  }
}
