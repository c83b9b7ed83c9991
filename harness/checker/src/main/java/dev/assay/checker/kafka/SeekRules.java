package dev.assay.checker.kafka;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Tally;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks that the first poll after an assign with offsets skips nothing, such as a log's start. */
record SeekRules(LogHistory history, Tally tally) {
  void check() {
    Map<Actor, Map<String, Long>> pending = new HashMap<>();
    for (Transaction each : history.transactions) {
      Entry invoke = each.operation().invoke();
      if (each.blind
          || (each.outcome != EntryType.FAIL && OrderRules.REASSIGNING.contains(invoke.f()))) {
        pending.remove(invoke.actor());
      }
      if (each.ok() && !each.seeks.isEmpty()) {
        pending.put(invoke.actor(), new HashMap<>(each.seeks));
      }
      Map<String, Long> starts = pending.get(invoke.actor());
      if (each.ok() && starts != null) {
        each.polled.forEach(message -> checkFirst(each, message, starts.remove(message.key)));
      }
    }
  }

  private void checkFirst(Transaction poller, Message message, @Nullable Long start) {
    Map.Entry<Long, Message> due =
        start == null ? null : history.log(message.key).ceilingEntry(start);
    if (due != null && !message.offsets.isEmpty() && due.getKey() < message.offsets.firstKey()) {
      tally.violation(
          "poll-skip",
          poller.index(),
          () ->
              Explanation.of("a poll from offset %d skips %s", start, due.getValue())
                  .then(
                      "In %s, the client first polls %s at offset %d.",
                      poller.operation(), message, message.offsets.firstKey())
                  .then(
                      "However, it was assigned offset %d, and offset %d holds %s.",
                      start, due.getKey(), due.getValue())
                  .showing(due.getValue().offsets.getOrDefault(due.getKey(), poller).operation())
                  .broken(poller.operation(), "this poll skips offset %d", due.getKey()));
    }
  }
}
