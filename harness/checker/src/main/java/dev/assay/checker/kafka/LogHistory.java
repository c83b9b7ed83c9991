package dev.assay.checker.kafka;

import dev.assay.checker.Meter;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads operations into transactions and logs. Offsets come from committed sends and from all
 * polls: a consumer must return only committed messages, even in a transaction that aborts.
 */
final class LogHistory {
  private static final int BYTES_PER_OBJECT = 400;
  private static final int BYTES_PER_MENTION = 8;

  final List<Transaction> transactions = new ArrayList<>();
  final List<Message> messages = new ArrayList<>();
  final Meter meter;
  boolean subscribes;
  boolean recordsRebalances;
  boolean hasBlindPolls;

  /** Of the ok transactions with a poll, the last one to begin. */
  @Nullable Transaction lastPoll;

  private final Map<String, Map<Object, Message>> byValue = new HashMap<>();
  private final Map<String, NavigableMap<Long, Message>> logs = new HashMap<>();

  LogHistory(Meter meter) {
    this.meter = meter;
  }

  /** The known offsets of a key, each with the first message that was reported there. */
  NavigableMap<Long, Message> log(String key) {
    return logs.computeIfAbsent(key, _ -> new TreeMap<>());
  }

  void read(List<OperationRecord> operations) {
    for (int id = 0; id < operations.size(); id++) {
      meter.step();
      meter.hold(BYTES_PER_OBJECT);
      transactions.add(new Transaction(operations, id));
      read(transactions.getLast(), operations.get(id));
    }
    for (Transaction sender : transactions) {
      if (sender.committed()) {
        sender.sent.forEach(message -> place(message, message.sentAt, sender));
      }
    }
  }

  private void read(Transaction transaction, OperationRecord operation) {
    Entry invoke = operation.invoke();
    Entry done = operation.lastEntry();
    Entry line = done.value() == null || done.value() == Nil.NIL ? invoke : done;
    if (invoke.key() != null) {
      throw HistoryException.at(invoke, "remove the \"key\" field: a log's keys go in \"value\"");
    }
    subscribes |= invoke.f().equals("subscribe");
    switch (invoke.f()) {
      case "send", "poll", "txn" -> Values.list(line).forEach(s -> step(transaction, s, line));
      case "assign", "subscribe" -> assign(transaction, invoke);
      case "crash", "debug-topic-partitions" -> {}
      default ->
          throw HistoryException.unknown(
              invoke, "a log supports send, poll, txn, assign, subscribe and crash");
    }
  }

  private void assign(Transaction transaction, Entry invoke) {
    if (invoke.f().equals("assign") && invoke.value() instanceof Map<?, ?> offsets) {
      meter.hold((long) BYTES_PER_OBJECT * offsets.size());
      for (Object key : offsets.keySet()) {
        transaction.seeks.put(key.toString(), Values.number(invoke, key.toString()));
      }
    } else {
      addKeys(transaction, Values.list(invoke));
    }
  }

  private void addKeys(Transaction transaction, List<?> keys) {
    meter.hold(12L * BYTES_PER_MENTION * keys.size());
    keys.forEach(key -> transaction.keys.add(String.valueOf(key)));
  }

  private void step(Transaction transaction, @Nullable Object value, Entry line) {
    List<?> step = value instanceof List<?> list && !list.isEmpty() ? list : List.of("");
    Object f = step.getFirst();
    Object argument = step.size() > 1 ? step.getLast() : Nil.NIL;
    if ("send".equals(f) && step.size() == 3) {
      Object pair = argument instanceof List ? argument : List.of(Nil.NIL, argument);
      send(transaction, pair(step.get(1), pair, line), line);
    } else if ("poll".equals(f) && (argument == Nil.NIL || argument instanceof Map)) {
      lastPoll = transaction.ok() ? transaction : lastPoll;
      if (argument instanceof Map<?, ?> byKey) {
        byKey.forEach((key, pairs) -> poll(transaction, key, pairs, line));
      } else if (transaction.ok()) {
        transaction.blind = true;
        hasBlindPolls = true;
      }
    } else if ("rebalance".equals(f) && argument instanceof List<?> keys) {
      recordsRebalances = true;
      addKeys(transaction, keys);
    } else if (!"abort".equals(f) || transaction.ok()) {
      throw HistoryException.at(
          line,
          "a micro-operation must be [send key message], [poll {key messages}] or"
              + " [rebalance keys]");
    }
  }

  private static void send(Transaction sender, Pair pair, Entry line) {
    Message message = pair.message();
    if (message.sender != null) {
      throw HistoryException.at(line, "%s is sent twice; send unique messages", message);
    }
    message.sender = sender;
    message.sentAt = pair.offset();
    sender.sent.add(message);
  }

  private void poll(Transaction poller, Object key, Object pairs, Entry line) {
    if (pairs instanceof List<?> list) {
      meter.hold((long) BYTES_PER_MENTION * list.size());
      for (Object each : list) {
        Pair pair = pair(key, each, line);
        pair.message().delivered |= poller.ok();
        poller.polled.add(pair.message());
        place(pair.message(), pair.offset(), poller);
      }
    } else if (pairs != Nil.NIL) {
      throw HistoryException.at(line, "a poll must return a list of messages for each key");
    }
  }

  private record Pair(@Nullable Long offset, Message message) {}

  /** Map keys in a history are strings, so the key 1 of a send is the key "1" of a poll. */
  private Pair pair(Object key, Object value, Entry line) {
    if (!(value instanceof List<?> pair)
        || pair.size() != 2
        || !(pair.getFirst() instanceof Long || pair.getFirst() == Nil.NIL)) {
      throw HistoryException.at(line, "expected [offset message] with an integer offset");
    }
    Map<Object, Message> known = byValue.computeIfAbsent(key.toString(), _ -> new HashMap<>());
    Message message = known.get(pair.getLast());
    if (message == null) {
      meter.hold(BYTES_PER_OBJECT);
      message = new Message(key.toString(), pair.getLast());
      known.put(message.value, message);
      messages.add(message);
    }
    return new Pair(pair.getFirst() instanceof Long offset ? offset : null, message);
  }

  private void place(Message message, @Nullable Long offset, Transaction witness) {
    if (offset == null) {
      return;
    }
    Transaction other = message.offsets.putIfAbsent(offset, witness);
    if (other == null) {
      meter.hold(BYTES_PER_OBJECT / 2);
      log(message.key).putIfAbsent(offset, message);
    } else if (witness.id < other.id && witness.ok()) {
      message.offsets.put(offset, witness);
    }
  }
}
