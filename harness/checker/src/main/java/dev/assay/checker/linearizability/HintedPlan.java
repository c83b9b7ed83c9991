package dev.assay.checker.linearizability;

import dev.assay.checker.arrays.IntStack;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/**
 * An order of all mandatory operations that always respects real time. It starts in hint order, as
 * far as the hints agree with real time.
 */
final class HintedPlan<C> {
  private final List<HintedItem<C>> items;

  /** For each position, the earliest completion among the items from there on. */
  private final long[] endsLeft;

  private HintedPlan(List<HintedItem<C>> items) {
    this.items = items;
    this.endsLeft = new long[items.size() + 1];
    endsLeft[items.size()] = Long.MAX_VALUE;
    note(0, items.size() - 1);
  }

  static <C> HintedPlan<C> of(List<HintedItem<C>> items) {
    List<HintedItem<C>> sorted = new ArrayList<>();
    List<HintedItem<C>> without = new ArrayList<>();
    items.forEach(item -> (item.hinted() ? sorted : without).add(item));
    sorted.sort(HintedItem::compare);
    List<HintedItem<C>> credible = new CredibleHints<>(sorted, without::add).order();
    return new HintedPlan<>(without.isEmpty() ? credible : merged(credible, without));
  }

  /** Places the items without a hint as late as real time allows. */
  private static <C> List<HintedItem<C>> merged(
      List<HintedItem<C>> credible, List<HintedItem<C>> without) {
    without.sort(Comparator.comparingLong(HintedItem::end));
    List<HintedItem<C>> all = new ArrayList<>();
    long begun = -1;
    int next = 0;
    for (HintedItem<C> item : credible) {
      begun = Math.max(begun, item.start());
      while (next < without.size() && without.get(next).end() < begun) {
        all.add(without.get(next++));
      }
      all.add(item);
    }
    all.addAll(without.subList(next, without.size()));
    return all;
  }

  int size() {
    return items.size();
  }

  HintedItem<C> at(int place) {
    return items.get(place);
  }

  void forEach(Consumer<HintedItem<C>> action) {
    items.forEach(action);
  }

  /** The item's position in [{@code from}, {@code until}), or -1. */
  int find(HintedItem<C> item, int from, int until) {
    for (int at = from; at < until; at++) {
      if (items.get(at).place() == item.place()) {
        return at;
      }
    }
    return -1;
  }

  /** The index before which anything ordered ahead of this position must be invoked. */
  long firstEnd(int place) {
    return endsLeft[place];
  }

  /** Moves an item, shifting those in between. Does not check real-time order. */
  void move(int from, int to) {
    Collections.rotate(
        items.subList(Math.min(from, to), Math.max(from, to) + 1), from < to ? -1 : 1);
    note(Math.min(from, to), Math.max(from, to));
  }

  List<HintedItem<C>> copy(int from, int until) {
    return new ArrayList<>(items.subList(from, until));
  }

  /** Restores a range saved by {@code copy}. */
  void restore(int from, List<HintedItem<C>> copy) {
    Collections.copy(items.subList(from, from + copy.size()), copy);
    note(from, from + copy.size() - 1);
  }

  private void note(int first, int last) {
    for (int at = last; at >= first; at--) {
      endsLeft[at] = Math.min(endsLeft[at + 1], items.get(at).end());
    }
  }

  /**
   * Finds the operations whose hints agree with real time. If two hints contradict real time,
   * either may be wrong; an operation that contradicts many others loses its hint.
   */
  static final class CredibleHints<C> {
    /** A hint that contradicts more than this many earlier hints is wrong. */
    private static final int MOST_CONTRADICTED = 2;

    /** A hint that this many later hints contradict is wrong. */
    private static final int MOST_CONTRADICTING = 2;

    private final List<HintedItem<C>> sorted;
    private final Consumer<HintedItem<C>> unhinted;
    private final boolean[] wrong;
    private final int[] contradicting;

    /** For each position, the latest invocation among the credible items up to there. */
    private final long[] begun;

    /** Takes the items in hint order; {@code unhinted} receives each that loses its hint. */
    CredibleHints(List<HintedItem<C>> sorted, Consumer<HintedItem<C>> unhinted) {
      this.sorted = sorted;
      this.unhinted = unhinted;
      this.wrong = new boolean[sorted.size()];
      this.contradicting = new int[sorted.size()];
      this.begun = new long[sorted.size()];
    }

    /** The items that keep their hints, in hint order. */
    List<HintedItem<C>> order() {
      boolean all = true;
      for (int at = 0; at < sorted.size(); at++) {
        begun[at] = begunBefore(at);
        if (sorted.get(at).end() < begun[at]) {
          all = false;
          contradict(at);
        }
        begun[at] = wrong[at] ? begunBefore(at) : Math.max(begunBefore(at), sorted.get(at).start());
      }
      return all ? sorted : credible();
    }

    private long begunBefore(int at) {
      return at == 0 ? -1 : begun[at - 1];
    }

    private void contradict(int at) {
      long end = sorted.get(at).end();
      IntStack contradicted = new IntStack();
      for (int before = at - 1;
          before >= 0 && begun[before] > end && contradicted.size() <= MOST_CONTRADICTED;
          before--) {
        if (!wrong[before] && sorted.get(before).start() > end) {
          contradicted.push(before);
        }
      }
      wrong[at] = true;
      if (contradicted.size() > MOST_CONTRADICTED) {
        return;
      }
      for (int before : contradicted.toArray()) {
        if (++contradicting[before] >= MOST_CONTRADICTING) {
          forget(before, at);
        }
      }
    }

    private void forget(int place, int until) {
      wrong[place] = true;
      for (int at = place; at < until; at++) {
        begun[at] = wrong[at] ? begunBefore(at) : Math.max(begunBefore(at), sorted.get(at).start());
      }
    }

    private List<HintedItem<C>> credible() {
      List<HintedItem<C>> credible = new ArrayList<>();
      for (int at = 0; at < wrong.length; at++) {
        if (wrong[at]) {
          unhinted.accept(sorted.get(at).withoutHint());
        } else {
          credible.add(sorted.get(at));
        }
      }
      return credible;
    }
  }
}
