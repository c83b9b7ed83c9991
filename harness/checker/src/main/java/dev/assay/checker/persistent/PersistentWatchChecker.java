package dev.assay.checker.persistent;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the {@code persistent-watches} guarantee, which the package describes. Each entry takes
 * time in proportion to the changes since its process last read its position. The limits are
 * ignored.
 */
public final class PersistentWatchChecker implements Checker {
  /** The error of a removal that found no watch. */
  public static final String NO_WATCH = "no such watch";

  static final String MISSED = "missed";
  static final String INVENTED = "invented";
  static final String UNWATCHED = "unwatched";
  static final String FORGOTTEN = "forgotten";
  static final String POSITIONS = "positions";

  /** Counts the events that were matched with changes. */
  static final String EVENTS = "events";

  private static final String NAME = "persistent-watches";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> evaluate(history));
  }

  private static Guarantee evaluate(List<Entry> history) {
    Tally tally =
        new Tally(NAME, List.of(MISSED, INVENTED, UNWATCHED, FORGOTTEN, POSITIONS), EVENTS);
    ChangeOrder changes = new ChangeOrder(Operations.ofClients(history), tally);
    // Without one order of the changes, the events cannot be compared with it.
    if (!tally.violated()) {
      Map<Integer, Receiver> receivers = new HashMap<>();
      for (Entry entry : history) {
        if (entry.actor() instanceof Actor.Client(int process, _)) {
          receivers.computeIfAbsent(process, _ -> new Receiver(changes, tally)).receive(entry);
        }
      }
    }
    tally.doubtIf(tally.count(EVENTS) == 0, "No connected session received a watch event.");
    return tally.conclude(
        Map.of(),
        "Connected sessions got each event that was due, once and in order (%d events)."
            .formatted(tally.count(EVENTS)));
  }
}
