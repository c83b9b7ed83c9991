package dev.assay.checker.zones;

import static dev.assay.checker.zones.RegisterHistory.NEVER;
import static dev.assay.checker.zones.RegisterHistory.NONE;

import dev.assay.checker.arrays.IntStack;
import java.util.Arrays;

/** The clusters and chains of a history, with each cluster's zone bounds. */
final class Chains {
  private final RegisterHistory history;

  /** By value: the operation that wrote it. */
  final int[] writer;

  /** By value: the first end and last start among the operations that wrote or required it. */
  final int[] firstEnd;

  final int[] lastStart;

  /** By value: the value that replaced it by compare-and-set. */
  final int[] next;

  /** By value: whether the register certainly held it. */
  private final boolean[] live;

  /** The operations that show the violation. */
  int[] conflict = {};

  /** Why there is no legal order; empty if no violation has been found. */
  String why = "";

  /** Whether no value was written twice, and the initial value never. */
  boolean unique = true;

  /** Builds the chains and checks rule 1. */
  Chains(RegisterHistory history) {
    this.history = history;
    this.writer = IntStack.filled(history.values(), NONE);
    this.firstEnd = IntStack.filled(history.values(), NEVER);
    this.lastStart = IntStack.filled(history.values(), NONE);
    this.next = IntStack.filled(history.values(), NONE);
    this.live = new boolean[history.values()];
    findWriters();
    if (unique) {
      findLive();
      touch();
    }
  }

  boolean live(int value) {
    return live[value];
  }

  /** Whether the value starts a chain: no compare-and-set wrote it. */
  boolean root(int value) {
    return writer[value] == NONE || history.requires()[writer[value]] == NONE;
  }

  private void findWriters() {
    int[] produces = history.produces();
    for (int operation = 0; operation < produces.length; operation++) {
      int value = produces[operation];
      if (value != NONE) {
        unique &= writer[value] == NONE && value != history.initial();
        writer[value] = operation;
      }
    }
  }

  private void findLive() {
    IntStack found = new IntStack();
    live[history.initial()] = true;
    for (int operation = 0; operation < history.size(); operation++) {
      if (!history.optional(operation)) {
        revive(history.requires()[operation], found);
        revive(history.produces()[operation], found);
      }
    }
    while (found.size() > 0) {
      int by = writer[found.pop()];
      if (by != NONE) {
        revive(history.requires()[by], found);
      }
    }
  }

  private void revive(int value, IntStack found) {
    if (value != NONE && !live[value]) {
      live[value] = true;
      found.push(value);
    }
  }

  private void touch() {
    int[] requires = history.requires();
    int[] produces = history.produces();
    for (int operation = 0; operation < requires.length && why.isEmpty(); operation++) {
      int required = requires[operation];
      int produced = produces[operation];
      boolean counts = !history.optional(operation) || (produced != NONE && live[produced]);
      if (!counts) {
        continue;
      }
      if (produced != NONE) {
        touch(produced, operation);
      }
      if (required != NONE) {
        require(operation, required, produced);
      }
    }
    firstEnd[history.initial()] = -1;
  }

  private void touch(int value, int operation) {
    firstEnd[value] = Math.min(firstEnd[value], history.end()[operation]);
    lastStart[value] = Math.max(lastStart[value], history.start()[operation]);
  }

  private void require(int operation, int required, int produced) {
    int by = writer[required];
    if (by == NONE && required != history.initial()) {
      fail("no operation wrote the observed value", operation);
    } else if (by != NONE && history.end()[operation] < history.start()[by]) {
      fail("a value was observed before it was written", by, operation);
    } else if (produced == NONE) {
      touch(required, operation);
    } else if (next[required] == NONE) {
      next[required] = produced;
    } else {
      int[] shown = {writer[next[required]], operation, by};
      fail("two operations replaced the same value", Arrays.copyOf(shown, by == NONE ? 2 : 3));
    }
  }

  void fail(String reason, int... operations) {
    why = reason;
    conflict = operations;
  }
}
