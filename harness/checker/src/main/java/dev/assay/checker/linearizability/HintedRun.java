package dev.assay.checker.linearizability;

import dev.assay.checker.model.Effect;
import dev.assay.checker.model.Model;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Follows a plan while its operations are legal, and can backtrack. A read without a hint is taken
 * ahead of its planned position as soon as it is legal. An indeterminate operation is taken when
 * the next operation is illegal without it.
 */
final class HintedRun<S, C> {
  private final Model.Walk<C> walk;
  private final HintedPlan<C> plan;
  private final UntakenOperations<S, C> helpers;

  /** Items that may be taken early, by invocation; {@code waiting} has those invoked so far. */
  private final List<HintedItem<C>> early = new ArrayList<>();

  private final TreeSet<HintedItem<C>> waiting =
      new TreeSet<>(Comparator.comparingLong(HintedItem::start));
  private int nextEarly;

  /** The items taken, in order, including indeterminate ones. */
  private final List<HintedItem<C>> trail = new ArrayList<>();

  /** For each position of the plan, the trail's length when that position was next. */
  private final int[] marks;

  private int at;
  private int longest;

  /** The number of steps tried so far. */
  long work;

  HintedRun(Model<S, C> model, HintedPlan<C> plan, List<HintedItem<C>> optional) {
    this.walk = model.walk();
    this.plan = plan;
    this.marks = new int[plan.size() + 1];
    this.helpers = new UntakenOperations<>(model, plan, optional);
    for (int place = 0; place < plan.size(); place++) {
      if (early(plan.at(place))) {
        early.add(plan.at(place));
      }
    }
    early.sort(waiting.comparator());
  }

  /** Whether only legality determines the item's position: a read without a hint. */
  private static boolean early(HintedItem<?> item) {
    return item.readOnly() && !item.hinted() && !item.optional();
  }

  /** The position in the plan of the next item. */
  int at() {
    return at;
  }

  /** The order taken, as indexes into the list of operations. */
  int[] order() {
    return trail.stream().mapToInt(HintedItem::place).toArray();
  }

  /** Advances until it reaches position {@code until} or the next item is illegal. */
  void run(int until) {
    while (at < until) {
      marks[at] = trail.size();
      if (!takeEarly(until) && !take(plan.at(at)) && !takeWithHelp()) {
        back(at);
        return;
      }
      at++;
    }
  }

  private boolean takeWithHelp() {
    return helpers.help(this, at) && take(plan.at(at));
  }

  /** Takes one read that is legal ahead of its planned position. */
  private boolean takeEarly(int until) {
    long firstEnd = plan.firstEnd(at);
    while (nextEarly < early.size() && early.get(nextEarly).start() < firstEnd) {
      waiting.add(early.get(nextEarly++));
    }
    for (HintedItem<C> item : waiting) {
      if (item.start() >= firstEnd) {
        return false;
      }
      if (step(item)) {
        int place = plan.find(item, at, until);
        if (place >= 0) {
          plan.move(place, at);
          taken(item);
          return true;
        }
        walk.back();
      }
    }
    return false;
  }

  /** Takes an item if it is legal. */
  boolean take(HintedItem<C> item) {
    boolean legal = step(item);
    if (legal) {
      taken(item);
    }
    return legal;
  }

  /** Whether taking {@code first} and then {@code second} would be legal. */
  boolean legal(HintedItem<C> first, HintedItem<C> second) {
    boolean legal = step(first);
    if (legal) {
      legal = step(second) && walk.back();
      walk.back();
    }
    return legal;
  }

  private boolean step(HintedItem<C> item) {
    work++;
    longest = Math.max(longest, trail.size() + 2);
    return walk.step(item.call());
  }

  private void taken(HintedItem<C> item) {
    trail.add(item);
    if (item.optional()) {
      helpers.remove(item);
    } else if (!item.hinted()) {
      waiting.remove(item);
    }
  }

  /** Returns to a position visited before; false if that is impossible. */
  boolean moveTo(int place) {
    if (at < place) {
      run(place);
      return at == place;
    }
    return back(place);
  }

  private boolean back(int place) {
    if (longest - marks[place] > Model.Walk.MOST_BACK) {
      return false;
    }
    while (trail.size() > marks[place]) {
      if (!walk.back()) {
        return false;
      }
      HintedItem<C> item = trail.removeLast();
      if (item.optional()) {
        helpers.add(item);
      } else if (early(item)) {
        waiting.add(item);
      }
    }
    at = place;
    return true;
  }

  /** The untaken indeterminate operations, used to make another operation legal. */
  static final class UntakenOperations<S, C> {
    /** The longest chain of operations that depend on each other. */
    private static final int MOST = 50;

    /** How many operations without a closed form are tried, latest invocation first. */
    private static final int MOST_TRIED = 1000;

    private final Model<S, C> model;
    private final HintedPlan<C> plan;

    /** Operations by the state that they produce. */
    private final Map<S, NavigableSet<HintedItem<C>>> leading = new HashMap<>();

    /** Operations that produce a state that no operation requires. */
    private final NavigableSet<HintedItem<C>> unseen = byStart();

    /** Operations whose effect has no closed form. */
    private final NavigableSet<HintedItem<C>> opaque = byStart();

    private final Set<S> required = new HashSet<>();

    UntakenOperations(Model<S, C> model, HintedPlan<C> plan, List<HintedItem<C>> optional) {
      this.model = model;
      this.plan = plan;
      if (!optional.isEmpty()) {
        plan.forEach(this::require);
        optional.forEach(this::require);
        optional.forEach(this::add);
      }
    }

    private static <C> NavigableSet<HintedItem<C>> byStart() {
      return new TreeSet<>(Comparator.comparingLong(HintedItem::start));
    }

    private void require(HintedItem<C> item) {
      Effect<S> effect = model.effect(item.call());
      if (effect != null && effect.requires() != null) {
        required.add(effect.requires());
      }
    }

    /** Makes an item available, initially or after backtracking. */
    void add(HintedItem<C> item) {
      Effect<S> effect = model.effect(item.call());
      if (effect == null) {
        opaque.add(item);
      } else if (effect.produces() != null) {
        leading.computeIfAbsent(effect.produces(), _ -> byStart()).add(item);
        if (!required.contains(effect.produces())) {
          unseen.add(item);
        }
      }
    }

    /** Marks an item as taken. */
    void remove(HintedItem<C> item) {
      Effect<S> effect = model.effect(item.call());
      if (effect == null) {
        opaque.remove(item);
      } else if (effect.produces() != null) {
        leading.getOrDefault(effect.produces(), byStart()).remove(item);
        unseen.remove(item);
      }
    }

    /** Takes operations invoked early enough to make the plan's item {@code at} legal. */
    boolean help(HintedRun<S, C> run, int at) {
      HintedItem<C> item = plan.at(at);
      Effect<S> effect = model.effect(item.call());
      long before = plan.firstEnd(at);
      if (effect == null) {
        return takeOpaque(run, item, before);
      }
      return effect.requires() != null
          ? bring(run, effect.requires(), before, MOST)
          : effect.excludes() != null && leave(run, at, before);
    }

    private boolean takeOpaque(HintedRun<S, C> run, HintedItem<C> item, long before) {
      int tried = 0;
      for (HintedItem<C> helper : opaque.descendingSet()) {
        if (helper.start() < before && run.legal(helper, item)) {
          return run.take(helper);
        }
        if (++tried == MOST_TRIED) {
          return false;
        }
      }
      return false;
    }

    /** Takes an operation that produces the state, after the operations that it needs. */
    private boolean bring(HintedRun<S, C> run, S state, long before, int most) {
      NavigableSet<HintedItem<C>> leadingThere = leading.get(state);
      if (leadingThere == null || leadingThere.isEmpty() || most == 0) {
        return false;
      }
      HintedItem<C> helper = leadingThere.first();
      if (helper.start() >= before) {
        return false;
      }
      Effect<S> effect = model.effect(helper.call());
      return run.take(helper)
          || (effect != null
              && effect.requires() != null
              && bring(run, effect.requires(), before, most - 1)
              && run.take(helper));
    }

    /**
     * Takes an operation that leaves the current state: one that produces the state observed next
     * if possible, otherwise any whose value was never observed.
     */
    private boolean leave(HintedRun<S, C> run, int at, long before) {
      S next = seenNext(at);
      if (next != null && bring(run, next, before, MOST)) {
        return true;
      }
      for (HintedItem<C> helper : unseen) {
        if (helper.start() >= before) {
          return false;
        }
        if (run.take(helper)) {
          return true;
        }
      }
      return false;
    }

    /** The next state that the plan requires; null if a write or opaque call comes first. */
    private @Nullable S seenNext(int at) {
      for (int next = at + 1; next < plan.size(); next++) {
        Effect<S> effect = model.effect(plan.at(next).call());
        if (effect == null || effect.requires() != null) {
          return effect == null ? null : effect.requires();
        }
        if (effect.produces() != null) {
          return null;
        }
      }
      return null;
    }
  }
}
