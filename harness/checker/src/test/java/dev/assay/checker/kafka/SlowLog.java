package dev.assay.checker.kafka;

import dev.assay.checker.history.EntryType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The rules of docs/reference/models.md#kafka-style-logs, each by a search through all operations.
 * Every item has an offset.
 */
record SlowLog(List<Op> ops) {
  /** A message of a key at an offset. */
  record Item(String key, long offset, long message) {
    boolean same(Item other) {
      return key.equals(other.key) && message == other.message;
    }
  }

  /** An operation; those of a history are in the order of their beginnings. */
  record Op(
      int process,
      String f,
      EntryType outcome,
      int begin,
      int end,
      List<Item> sent,
      List<Item> polled,
      List<String> keys) {
    boolean ok() {
      return outcome == EntryType.OK;
    }

    boolean failed() {
      return outcome == EntryType.FAIL;
    }
  }

  /** All anomalies, allowed or not, and {@code unpolled} for a send that no poll followed. */
  Set<String> anomalies() {
    Set<String> found = new TreeSet<>();
    for (Item one : known()) {
      for (Item other : known()) {
        boolean oneSlot = one.key.equals(other.key) && one.offset == other.offset;
        add(found, "inconsistent-offsets", oneSlot && !one.same(other));
        add(found, "duplicate", !oneSlot && one.same(other));
      }
    }
    for (Op op : ops) {
      reads(op, found);
      writes(op, found);
      moves(op, "poll", Op::polled, found);
      moves(op, "send", Op::sent, found);
    }
    add(found, "G1c", cyclic(false));
    add(found, "G1c-realtime", !cyclic(false) && cyclic(true));
    return found;
  }

  private static void add(Set<String> found, String anomaly, boolean present) {
    if (present) {
      found.add(anomaly);
    }
  }

  private static boolean has(List<Item> items, Item item) {
    return items.stream().anyMatch(item::same);
  }

  private boolean delivered(Item item) {
    return ops.stream().anyMatch(op -> op.ok() && has(op.polled, item));
  }

  private boolean committed(Op op) {
    return op.ok() || (!op.failed() && op.sent.stream().anyMatch(this::delivered));
  }

  private List<Item> known() {
    return Stream.concat(
            ops.stream().flatMap(op -> op.polled.stream()),
            ops.stream().filter(this::committed).flatMap(op -> op.sent.stream()))
        .toList();
  }

  private List<Long> offsets(Item item) {
    return known().stream().filter(item::same).map(Item::offset).sorted().toList();
  }

  private void reads(Op op, Set<String> found) {
    for (Item item : op.polled) {
      add(found, "phantom", ops.stream().noneMatch(any -> has(any.sent, item)));
      add(found, "precommitted-read", has(op.sent, item));
      add(found, "G1a", op.ok() && ops.stream().anyMatch(it -> it.failed() && has(it.sent, item)));
    }
  }

  private void writes(Op op, Set<String> found) {
    for (Item item : op.sent) {
      if (committed(op) && !delivered(item)) {
        long last = offsets(item).getLast();
        for (Item other : known()) {
          boolean beyond = other.key.equals(item.key) && offsets(other).getFirst() >= last;
          add(found, "lost-write", beyond && delivered(other));
        }
        boolean followed =
            ops.stream().anyMatch(any -> any.ok() && any.f.equals("txn") && any.begin > op.end);
        add(found, followed ? "unseen" : "unpolled", op.ok());
      }
    }
  }

  private void moves(Op op, String f, Function<Op, List<Item>> items, Set<String> found) {
    boolean polls = f.equals("poll");
    for (String key : List.of("x", "y")) {
      List<Item> own = items.apply(op).stream().filter(item -> item.key.equals(key)).toList();
      for (int at = 1; at < own.size() && !(polls && op.keys.contains(key)); at++) {
        move(own.get(at - 1), own.get(at), "int-", f, found);
      }
      List<Item> before = new ArrayList<>();
      for (Op earlier : ops.subList(0, ops.indexOf(op))) {
        if (earlier.process != op.process || earlier.failed()) {
          continue;
        }
        if (!Set.of("txn", "send").contains(earlier.f) && !earlier.keys.contains(key)) {
          before.clear();
        } else if (earlier.ok() || !polls) {
          items.apply(earlier).stream().filter(item -> item.key.equals(key)).forEach(before::add);
        }
      }
      if (!before.isEmpty() && !own.isEmpty() && (polls || !op.failed())) {
        move(before.getLast(), own.getFirst(), "", f, found);
      }
    }
    found.remove("send-skip");
  }

  private void move(Item from, Item to, String prefix, String f, Set<String> found) {
    if (!offsets(from).isEmpty() && !offsets(to).isEmpty()) {
      long start = offsets(from).getLast();
      long end = offsets(to).getLast();
      add(found, prefix + "nonmonotonic-" + f, end <= start);
      for (Item item : known()) {
        boolean between = item.key.equals(to.key) && start < item.offset && item.offset < end;
        add(found, prefix + f + "-skip", between);
      }
    }
  }

  private boolean cyclic(boolean realTime) {
    int size = ops.size();
    boolean[][] reaches = new boolean[size][size];
    for (int from = 0; from < size; from++) {
      for (int to = 0; to < size; to++) {
        Op first = ops.get(from);
        Op second = ops.get(to);
        reaches[from][to] =
            (from != to && first.sent.stream().anyMatch(item -> has(second.polled, item)))
                || (realTime && first.ok() && first.end < second.begin);
      }
    }
    boolean cyclic = false;
    for (int via = 0; via < size; via++) {
      for (int from = 0; from < size; from++) {
        for (int to = 0; to < size; to++) {
          reaches[from][to] |= reaches[from][via] && reaches[via][to];
        }
        cyclic |= reaches[from][from];
      }
    }
    return cyclic;
  }
}
