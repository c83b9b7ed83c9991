package dev.assay.checker.zones;

import static dev.assay.checker.zones.RegisterHistory.NEVER;
import static dev.assay.checker.zones.RegisterHistory.NONE;

import dev.assay.checker.arrays.IntStack;
import java.util.Arrays;

/** Decides linearizability by zones; see the package comment. Single-use, one thread. */
public final class Zones {
  final RegisterHistory history;
  final Chains chains;

  /** By a chain's first value: the first end and last start in the whole chain. */
  final int[] zoneEnd;

  final int[] zoneStart;

  private Zones(RegisterHistory history, Chains chains) {
    this.history = history;
    this.chains = chains;
    this.zoneEnd = chains.firstEnd.clone();
    this.zoneStart = chains.lastStart.clone();
  }

  public sealed interface Answer {
    /** A legal order exists, which {@link ZoneOrder} builds from the zones. */
    record Possible(Zones zones) implements Answer {}

    /** No legal order exists: the rule violated, and operations that alone violate it. */
    record Impossible(String why, int[] operations) implements Answer {}

    /** A value is written twice, so zones do not apply. */
    record NotUnique() implements Answer {}
  }

  public static Answer decide(RegisterHistory history) {
    Chains chains = new Chains(history);
    if (!chains.unique) {
      return new Answer.NotUnique();
    }
    Zones zones = new Zones(history, chains);
    if (chains.why.isEmpty()) {
      zones.measure();
      if (chains.why.isEmpty()) {
        zones.sweep();
      }
    }
    return chains.why.isEmpty()
        ? new Answer.Possible(zones)
        : new Answer.Impossible(chains.why, justified(history, chains));
  }

  /** The conflicting operations, plus proof that each indeterminate one took effect. */
  private static int[] justified(RegisterHistory history, Chains chains) {
    IntStack shown = new IntStack();
    Arrays.stream(chains.conflict).forEach(shown::push);
    for (int at = 0; at < shown.size(); at++) {
      int produced = history.produces()[shown.at(at)];
      for (int other = 0; history.optional(shown.at(at)) && other < history.size(); other++) {
        int own = history.produces()[other];
        if (history.requires()[other] == produced
            && (!history.optional(other) || (own != NONE && chains.live(own)))) {
          shown.push(other);
          break;
        }
      }
    }
    return shown.toArray();
  }

  /** Whether a value is the first of a chain that has operations. */
  boolean counts(int value) {
    return chains.live(value)
        && chains.root(value)
        && (zoneStart[value] != NONE || chains.next[value] != NONE);
  }

  boolean forward(int value) {
    return zoneEnd[value] < zoneStart[value];
  }

  /** Computes each chain's zone and checks rule 2. */
  private void measure() {
    int inChains = 0;
    int living = 0;
    for (int value = 0; value < history.values() && chains.why.isEmpty(); value++) {
      living += chains.live(value) ? 1 : 0;
      if (chains.live(value) && chains.root(value)) {
        inChains += measure(value);
      }
    }
    if (chains.why.isEmpty() && inChains < living) {
      circle();
    }
  }

  private int measure(int root) {
    int length = 1;
    int value = root;
    while (chains.next[value] != NONE) {
      value = chains.next[value];
      length++;
      if (chains.firstEnd[value] < zoneStart[root]) {
        late(root, value);
        return length;
      }
      zoneEnd[root] = Math.min(zoneEnd[root], chains.firstEnd[value]);
      zoneStart[root] = Math.max(zoneStart[root], chains.lastStart[value]);
    }
    return length;
  }

  /** Reports an operation that completed before one on an earlier value of its chain began. */
  private void late(int root, int value) {
    IntStack shown = new IntStack();
    for (int at = root; ; at = chains.next[at]) {
      bounds(at, shown);
      if (at == value) {
        break;
      }
    }
    chains.fail("a value existed before its predecessor was last seen", shown.toArray());
  }

  private void circle() {
    boolean[] reached = new boolean[history.values()];
    for (int value = 0; value < history.values(); value++) {
      for (int at = value;
          chains.live(value) && chains.root(value) && at != NONE;
          at = chains.next[at]) {
        reached[at] = true;
      }
    }
    for (int value = 0; value < history.values(); value++) {
      if (chains.live(value) && !reached[value]) {
        IntStack shown = new IntStack();
        for (int at = value; !reached[at]; at = history.requires()[chains.writer[at]]) {
          reached[at] = true;
          bounds(at, shown);
        }
        chains.fail("values replaced each other in a cycle", shown.toArray());
        return;
      }
    }
  }

  /** Adds a value's writer and the operations of its cluster that end first and start last. */
  private void bounds(int value, IntStack into) {
    int writer = chains.writer[value];
    if (writer != NONE) {
      into.push(writer);
    }
    boolean first = writer == NONE || history.end()[writer] != chains.firstEnd[value];
    boolean last = writer == NONE || history.start()[writer] != chains.lastStart[value];
    for (int operation = 0; operation < history.size() && (first || last); operation++) {
      if (operation == writer || history.requires()[operation] != value) {
        continue;
      }
      boolean isFirst = first && history.end()[operation] == chains.firstEnd[value];
      boolean isLast = last && history.start()[operation] == chains.lastStart[value];
      if ((isFirst && chains.firstEnd[value] != NEVER) || isLast) {
        into.push(operation);
        first &= !isFirst;
        last &= !isLast;
      }
    }
  }

  /** Sweeps the zones in time order and checks rule 3. */
  private void sweep() {
    int[] at = new int[history.positions() + 1];
    for (int value = 0; value < history.values(); value++) {
      if (counts(value)) {
        at[(forward(value) ? zoneEnd[value] : zoneStart[value]) + 1] = value + 1;
      }
    }
    int current = NONE;
    int until = NONE;
    for (int position = 0; position < at.length; position++) {
      if (at[position] == 0) {
        continue;
      }
      int value = at[position] - 1;
      boolean within = position - 1 < until;
      if (forward(value)) {
        if (within) {
          clash(current, value, "two values must have been current at the same time");
          return;
        }
        current = value;
        until = zoneStart[value];
      } else if (within && zoneEnd[value] < until) {
        clash(current, value, "a value was written while another one must have been current");
        return;
      }
    }
  }

  private void clash(int root, int other, String reason) {
    IntStack shown = new IntStack();
    for (int value = root; value != NONE; value = chains.next[value]) {
      bounds(value, shown);
    }
    for (int value = other; value != NONE; value = chains.next[value]) {
      bounds(value, shown);
    }
    chains.fail(reason, shown.toArray());
  }
}
