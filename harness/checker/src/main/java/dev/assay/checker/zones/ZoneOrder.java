package dev.assay.checker.zones;

import static dev.assay.checker.zones.RegisterHistory.NONE;

import dev.assay.checker.arrays.IntStack;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the order and linearization points of a linearizable history. {@link Fitting} then inserts
 * the operations that only exclude a value.
 */
public final class ZoneOrder {
  private final RegisterHistory history;
  private final Chains chains;
  private final Zones zones;

  /** The order, each operation's linearization point, and the value after it. */
  private final IntStack order = new IntStack();

  private final IntStack moments = new IntStack();
  private final IntStack held = new IntStack();

  private ZoneOrder(Zones zones) {
    this.history = zones.history;
    this.chains = zones.chains;
    this.zones = zones;
  }

  /**
   * A legal order of the operations that took effect.
   *
   * @param others operations that only exclude a value, as triples of start, end and value; they
   *     are numbered from {@code history.size()} on
   * @return null if the others do not fit this order, though they may fit another
   */
  public static int @Nullable [] find(Zones zones, int[] others) {
    ZoneOrder order = new ZoneOrder(zones);
    order.chains();
    return order.new Fitting(others).fit();
  }

  private void chains() {
    int[][] byValue = byValue();
    long[] blocks = blocks();
    for (long block : blocks) {
      int root = (int) block;
      int moment = (int) (block >> Integer.SIZE) - 1;
      for (int value = root; value != NONE; value = chains.next[value]) {
        if (chains.writer[value] != NONE) {
          moment = place(chains.writer[value], moment, value);
        }
        for (int operation : byValue[value]) {
          moment = place(operation, moment, value);
        }
      }
    }
  }

  private int place(int operation, int notBefore, int value) {
    int moment = Math.max(notBefore, history.start()[operation]);
    order.push(operation);
    moments.push(moment);
    held.push(value);
    return moment;
  }

  /** By value: the operations that only read it, in invocation order. */
  private int[][] byValue() {
    int[] counts = new int[history.values()];
    for (int operation = 0; operation < history.size(); operation++) {
      if (onlyRequires(operation)) {
        counts[history.requires()[operation]]++;
      }
    }
    int[][] byValue = new int[history.values()][];
    Arrays.setAll(byValue, value -> new int[counts[value]]);
    int[] filled = new int[history.values()];
    for (int operation = 0; operation < history.size(); operation++) {
      if (onlyRequires(operation)) {
        int value = history.requires()[operation];
        byValue[value][filled[value]++] = operation;
      }
    }
    return byValue;
  }

  private boolean onlyRequires(int operation) {
    return history.produces()[operation] == NONE
        && history.requires()[operation] != NONE
        && !history.optional(operation);
  }

  /** The chains in time order, each packed as its moment plus one and its first value. */
  private long[] blocks() {
    int[] until = new int[history.positions() + 1];
    int count = 0;
    for (int value = 0; value < history.values(); value++) {
      if (zones.counts(value)) {
        count++;
        if (zones.forward(value)) {
          until[zones.zoneEnd[value] + 1] = zones.zoneStart[value];
        }
      }
    }
    for (int position = 1; position < until.length; position++) {
      until[position] = Math.max(until[position], until[position - 1]);
    }
    long[] blocks = new long[count];
    int at = 0;
    for (int value = 0; value < history.values(); value++) {
      if (zones.counts(value)) {
        int moment =
            zones.forward(value)
                ? zones.zoneEnd[value]
                : Math.max(zones.zoneStart[value], until[zones.zoneStart[value] + 1]);
        blocks[at++] = (long) (moment + 1) << Integer.SIZE | value;
      }
    }
    Arrays.sort(blocks);
    return blocks;
  }

  /**
   * Inserts the operations that only exclude a value into an order. Most fit at their invocation or
   * after the next change of value. If the value stays until they complete, either the next change
   * is moved earlier or an unseen indeterminate write is inserted. Single-use, one thread.
   */
  private final class Fitting {

    /** Triples of start, end and excluded value. */
    private final int[] others;

    private final int[] nextChange;

    /** The others that fit the order as it is, packed as insertion position and number. */
    private long[] placed = {};

    /** The others that do not fit, by the position of the change that is too late for them. */
    private final Map<Integer, IntStack> late = new TreeMap<>();

    /** By the same position: the operation inserted there. */
    private final Map<Integer, Between> between = new HashMap<>();

    /**
     * Unseen indeterminate writes, packed as start and number, earliest first. The key is the value
     * that they require, or {@code NONE} for any.
     */
    private final Map<Integer, PriorityQueue<Long>> spares = new HashMap<>();

    /** An operation that replaces a value at a moment before the next change as placed. */
    private record Between(int operation, int moment) {}

    Fitting(int[] others) {
      this.others = others;
      this.nextChange = new int[order.size() + 1];
      nextChange[order.size()] = order.size();
      for (int at = order.size() - 1; at >= 0; at--) {
        nextChange[at] = held.at(at) != heldBefore(at) ? at : nextChange[at + 1];
      }

      for (int operation = 0; operation < history.size(); operation++) {
        int produced = history.produces()[operation];
        if (history.optional(operation) && produced != NONE && !chains.live(produced)) {
          spares
              .computeIfAbsent(history.requires()[operation], _ -> new PriorityQueue<>())
              .add((long) history.start()[operation] << Integer.SIZE | operation);
        }
      }
    }

    private int start(int other) {
      return others[3 * other];
    }

    private int end(int other) {
      return others[3 * other + 1];
    }

    private int value(int other) {
      return others[3 * other + 2];
    }

    private int heldBefore(int place) {
      return place == 0 ? history.initial() : held.at(place - 1);
    }

    /** The whole order, or null if the others do not fit; see {@code ZoneOrder.find}. */
    int @Nullable [] fit() {
      long[] places = new long[others.length / 3];
      int count = 0;
      for (int other = 0; other < places.length; other++) {
        int place = placeFor(other);
        if (place >= 0) {
          places[count++] = (long) place << Integer.SIZE | other;
        } else {
          late.computeIfAbsent(~place, _ -> new IntStack()).push(other);
        }
      }
      placed = Arrays.copyOf(places, count);
      Arrays.sort(placed);
      for (Map.Entry<Integer, IntStack> each : late.entrySet()) {
        if (!divide(each.getKey(), each.getValue())) {
          return null;
        }
      }
      return merged();
    }

    /** The insertion position where the value differs; else the complement of its change's. */
    private int placeFor(int other) {
      int low = 0;
      int high = order.size();
      while (low < high) {
        int middle = (low + high) >>> 1;
        if (moments.at(middle) <= start(other)) {
          low = middle + 1;
        } else {
          high = middle;
        }
      }
      if (heldBefore(low) != value(other)) {
        return low;
      }
      int change = nextChange[low];
      return change < order.size() && moments.at(change) <= end(other) ? change + 1 : ~change;
    }

    /** Replaces a value before any of the late operations completes; false if it cannot. */
    private boolean divide(int change, IntStack ofChange) {
      int moment = Arrays.stream(ofChange.toArray()).map(this::end).min().orElseThrow();

      if (change > 0 && moments.at(change - 1) > moment) {
        return false;
      }
      if (change < order.size()) {
        int changing = order.at(change);
        if (history.start()[changing] <= moment && notExcluded(change, moment, held.at(change))) {
          between.put(change, new Between(changing, moment));
          return true;
        }
        if (history.requires()[changing] != NONE) {
          return false;
        }
      }
      int spare = spare(heldBefore(change), change, moment);
      if (spare == NONE) {
        spare = spare(NONE, change, moment);
      }
      between.put(change, new Between(spare, moment));
      return spare != NONE;
    }

    private int spare(int replaced, int change, int moment) {
      PriorityQueue<Long> all = spares.getOrDefault(replaced, new PriorityQueue<>());
      List<Long> denied = new ArrayList<>();
      int found = NONE;
      while (found == NONE && !all.isEmpty() && all.element() >> Integer.SIZE <= moment) {
        long spare = all.remove();
        if (notExcluded(change, moment, history.produces()[(int) spare])) {
          found = (int) spare;
        } else {
          denied.add(spare);
        }
      }
      all.addAll(denied);
      return found;
    }

    /** Whether the value is excluded by nothing placed between the moment and the change. */
    private boolean notExcluded(int change, int moment, int value) {
      int from = Arrays.binarySearch(placed, (long) change << Integer.SIZE);
      for (int at = from < 0 ? ~from : from;
          at < placed.length && placed[at] >> Integer.SIZE == change;
          at++) {
        int other = (int) placed[at];
        if (start(other) > moment && value(other) == value) {
          return false;
        }
      }
      return true;
    }

    private int[] merged() {
      IntStack all = new IntStack();
      int next = 0;
      for (int at = 0; at <= order.size(); at++) {
        Between inserted = between.get(at);
        while (next < placed.length
            && placed[next] >> Integer.SIZE == at
            && (inserted == null || start((int) placed[next]) <= inserted.moment)) {
          all.push(history.size() + (int) placed[next++]);
        }
        if (inserted != null) {
          all.push(inserted.operation);
          next = afterwards(at, inserted.moment, next, all);
        }
        if (at < order.size() && (inserted == null || inserted.operation != order.at(at))) {
          all.push(order.at(at));
        }
      }
      return all.toArray();
    }

    /** Appends the others that follow the inserted operation, each as early as it can be. */
    private int afterwards(int change, int moment, int from, IntStack all) {
      int next = from;
      IntStack ofChange = late.getOrDefault(change, new IntStack());
      long[] coming = new long[ofChange.size()];
      for (int at = 0; at < coming.length; at++) {
        int other = ofChange.at(at);
        coming[at] = (long) Math.max(start(other), moment) << Integer.SIZE | other;
      }
      Arrays.sort(coming);
      for (long each : coming) {
        while (next < placed.length
            && placed[next] >> Integer.SIZE == change
            && start((int) placed[next]) < each >> Integer.SIZE) {
          all.push(history.size() + (int) placed[next++]);
        }
        all.push(history.size() + (int) each);
      }
      while (next < placed.length && placed[next] >> Integer.SIZE == change) {
        all.push(history.size() + (int) placed[next++]);
      }
      return next;
    }
  }
}
