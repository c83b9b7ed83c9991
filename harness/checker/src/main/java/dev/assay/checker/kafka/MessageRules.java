package dev.assay.checker.kafka;

import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Tally;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Checks that each message has one offset of its own, and is polled if and only if committed. */
record MessageRules(LogHistory history, FinalPolls ends, Tally tally) {
  /** For one log, the first ok transaction to poll each offset or a higher one. */
  private record Reach(NavigableMap<Long, Transaction> pollers) {
    /** Keeps only the pollers that got further than all that completed earlier. */
    void add(long offset, Transaction poller) {
      Map.Entry<Long, Transaction> other = pollers.ceilingEntry(offset);
      if (other == null || poller.index() < other.getValue().index()) {
        pollers.put(offset, poller);
        for (other = pollers.lowerEntry(offset);
            other != null && other.getValue().index() >= poller.index();
            other = pollers.lowerEntry(offset)) {
          pollers.remove(other.getKey());
        }
      }
    }
  }

  void check() {
    history.messages.forEach(this::checkOffsets);
    for (Transaction poller : history.transactions) {
      history.meter.step();
      poller.polled.forEach(message -> checkRead(poller, message));
    }
    Map<String, Reach> reached = null;
    for (Transaction sender : history.transactions) {
      for (Message message : sender.committed() ? sender.sent : List.<Message>of()) {
        if (!message.delivered) {
          reached = reached == null ? reached() : reached;
          checkUndelivered(sender, message, reached);
        }
      }
    }
  }

  private Map<String, Reach> reached() {
    Map<String, Reach> reached = new HashMap<>();
    for (Transaction poller : history.transactions) {
      for (Message message : poller.polled) {
        if (poller.ok() && !message.offsets.isEmpty()) {
          reached
              .computeIfAbsent(message.key, _ -> new Reach(new TreeMap<>()))
              .add(message.offsets.firstKey(), poller);
        }
      }
    }
    return reached;
  }

  private void checkOffsets(Message message) {
    for (long offset : message.offsets.keySet()) {
      Message other = history.log(message.key).getOrDefault(offset, message);
      if (!other.equals(message)) {
        tally.violation(
            "inconsistent-offsets",
            index(other, offset, message, offset),
            () -> conflict(other, offset, message, offset));
      }
      long first = message.offsets.firstKey();
      if (offset != first) {
        tally.violation(
            "duplicate",
            index(message, first, message, offset),
            () -> conflict(message, first, message, offset));
      }
    }
  }

  private static long index(Message first, long at, Message second, long also) {
    return Math.max(
        Objects.requireNonNull(first.offsets.get(at)).index(),
        Objects.requireNonNull(second.offsets.get(also)).index());
  }

  /** Two messages at one offset, or one message at two. */
  private static Explanation conflict(Message first, long at, Message second, long also) {
    OperationRecord one = Objects.requireNonNull(first.offsets.get(at)).operation();
    OperationRecord two = Objects.requireNonNull(second.offsets.get(also)).operation();
    return Explanation.of(
            at == also
                ? "offset %2$d holds two messages: %1$s and %3$s"
                : "%1$s is at two offsets: %2$d and %4$d",
            first,
            at,
            second,
            also)
        .then("In %s, %s has offset %d.", one, first, at)
        .then("However, in %s, %s has offset %d.", two, second, also)
        .known(one, "offset %d holds %s", at, first)
        .broken(two, "offset %d holds %s", also, second);
  }

  private void checkRead(Transaction poller, Message message) {
    Transaction sender = message.sender;
    if (sender == null) {
      tally.violation(
          "phantom",
          poller.index(),
          () -> badRead(poller, message, "no operation sent that message"));
    } else if (sender.id == poller.id) {
      String flaw = "the polling transaction itself sent that message and had not yet committed";
      tally.violation("precommitted-read", poller.index(), () -> badRead(poller, message, flaw));
    } else if (poller.ok() && sender.outcome == EntryType.FAIL) {
      tally.violation(
          "G1a", poller.index(), () -> badRead(poller, message, "the send of that message failed"));
    }
  }

  private static Explanation badRead(Transaction poller, Message message, String flaw) {
    OperationRecord send = message.sender == null ? null : message.sender.operation();
    return Explanation.of("a poll returned %s, although %s", message, flaw)
        .thenIf(send != null, "In %s, the producer sends %s.", send, message)
        .then("In %s, the consumer receives %s.", poller.operation(), message)
        .then("However, %s.", flaw)
        .showing(send)
        .broken(poller.operation(), "%s", flaw);
  }

  private void checkUndelivered(Transaction sender, Message message, Map<String, Reach> reached) {
    if (history.hasBlindPolls) {
      tally.doubtIf(
          true,
          "It is unknown whether %s was lost: some successful polls have no recorded result."
              .formatted(message));
      return;
    }
    Reach reach = reached.get(message.key);
    Map.Entry<Long, Transaction> past =
        reach == null || message.offsets.isEmpty()
            ? null
            : reach.pollers.ceilingEntry(message.offsets.lastKey());
    if (past != null) {
      Transaction poller = past.getValue();
      long index = Math.max(poller.index(), sender.operation().invokeIndex());
      String proof =
          "%%s reached offset %d, so the message, at offset %d, should have been polled."
              .formatted(past.getKey(), message.offsets.lastKey());
      tally.violation("lost-write", index, () -> missing(sender, message, poller, proof));
    }
    if (!ends.passed(message)) {
      tally.doubtIf(
          sender.ok(), "The final polls ended before they reached %s.".formatted(message));
      return;
    }
    Transaction last = history.lastPoll;
    if (last != null && sender.precedes(last)) {
      String proof = "%s began after that send, and was the test's last successful poll.";
      tally.violation("unseen", last.index(), () -> missing(sender, message, last, proof));
    } else if (sender.ok()) {
      tally.doubtIf(
          true,
          ("No successful poll began after %s was sent, so its loss could not be"
                  + " detected. End the test by polling every key.")
              .formatted(message));
    }
  }

  private static Explanation missing(
      Transaction sender, Message message, Transaction by, String proof) {
    return Explanation.of("%s was committed, but no successful poll returned it", message)
        .then("In %s, the producer sends %s.", sender.operation(), message)
        .thenIf(
            !sender.ok(),
            "That indeterminate transaction committed: one of its messages was polled.")
        .then(proof, by.operation())
        .then("However, no successful poll returns the message.")
        .known(sender.operation(), "%s is in the log", message)
        .broken(by.operation(), "%s is missing", message);
  }
}
