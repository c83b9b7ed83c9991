package dev.assay.checker.stream;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Values;
import dev.assay.checker.model.SetModel;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Explanation.Violation;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The state of one set that still matters; {@link StreamingLinearSet} has the proof. */
final class SetStream extends StreamingObjects.ObjectStream {
  private static final long ELEMENT_BYTES = 150;
  private static final long OWN_BYTES = 1000;
  private static final String PHANTOM =
      "%2$s appears in %1$s, but no client had added it, or its add had failed";

  /** A begin that precedes everything. */
  private static final long EVER = -1;

  /**
   * The interval in which an element's presence was unknown.
   *
   * @param begin when its add began, or {@link #EVER} if that no longer matters
   * @param end when it was acknowledged or first read, or when the add became indeterminate
   */
  private record Span(long begin, long end) {}

  private final String key;

  /** The inclusion order of the sets read; null unless linearizability is checked. */
  private final @Nullable ReadChain chain;

  /** Elements that every future read must show. */
  private final ElementSet settled = new ElementSet();

  /** Known elements that some open read may still lack, ordered by end. */
  private final Map<Object, Span> recent = new LinkedHashMap<>();

  /** Unseen elements of open adds, with the index of the invocation. */
  private final Map<Object, Long> trying = new HashMap<>();

  /** Unseen elements of indeterminate adds, ordered by end. */
  private final Map<Object, Span> givenUp = new LinkedHashMap<>();

  /** Unseen elements whose adds became indeterminate before all open and future reads. */
  private final ElementSet adrift = new ElementSet();

  private final LinkedHashSet<Long> reads = new LinkedHashSet<>();

  /** The nodes that were read in the final phase. */
  final Set<String> finalNodes = new TreeSet<>();

  long acknowledged;

  /** Unless {@code linearizable}, a read may show a later element without an earlier one. */
  SetStream(String key, boolean linearizable) {
    this.key = key;
    this.chain = linearizable ? new ReadChain() : null;
  }

  @Override
  OpenState openState() {
    return new OpenState(
        0,
        settled.size() + recent.size(),
        adrift.size() + givenUp.size() + trying.size(),
        OWN_BYTES
            + settled.bytes()
            + adrift.bytes()
            + (chain == null ? 0 : chain.bytes())
            + (recent.size() + givenUp.size() + trying.size()) * ELEMENT_BYTES);
  }

  /**
   * Records an invocation. Returns null, or why the set can no longer be checked: the element was
   * added before. Throws {@code HistoryException} if this is not a set operation.
   */
  @Nullable String begin(Entry invoke) {
    return switch (invoke.f()) {
      case "read" -> {
        reads.add(invoke.index());
        yield null;
      }
      case "add" ->
          beginAdd(invoke.index(), SetModel.element(invoke))
              ? null
              : "The %s is added a second time at index %d: --follow needs unique elements."
                  .formatted(name(SetModel.element(invoke)), invoke.index());
      default -> throw HistoryException.unknown(invoke, "a set supports add and read");
    };
  }

  private boolean beginAdd(long index, Object element) {
    if (recent.containsKey(element)
        || settled.contains(element)
        || givenUp.containsKey(element)
        || adrift.contains(element)) {
      return false;
    }
    return trying.putIfAbsent(element, index) == null;
  }

  /** Records the end of an operation; {@code last} is whether it began in the final phase. */
  void end(OperationRecord done, boolean last) {
    if (done.f().equals("add")) {
      added(done, SetModel.element(done.invoke()));
    } else if (done.ok()) {
      read(done, SetModel.elements(Values.completion(done)), last);
    } else {
      reads.remove(done.invokeIndex());
      settle();
    }
  }

  private void added(OperationRecord add, Object element) {
    boolean unseen = trying.remove(element) != null;
    long begin = add.invokeIndex();
    switch (add.outcome()) {
      case OK -> {
        acknowledged++;
        if (unseen) {
          recent.put(element, new Span(begin, add.returnIndex()));
        }
      }
      case FAIL -> {
        if (!unseen) {
          violation = of("resurrected", "%2$s was shown by a read, but %1$s failed", add, element);
        }
      }
      case INFO, INVOKE, EVENT -> {
        if (unseen) {
          givenUp.put(element, new Span(begin, Values.completion(add).index()));
        }
      }
    }
    settle();
  }

  private void read(OperationRecord read, List<?> elements, boolean last) {
    reads.remove(read.invokeIndex());
    Set<Object> shown = new HashSet<>();
    Map<Object, Span> open = new LinkedHashMap<>();
    for (Object element : elements) {
      if (!shown.add(element)) {
        violation = of("duplicated", "%2$s appears twice in %1$s", read, element);
        return;
      }
      if (!settled.contains(element)) {
        Span span = known(read, element);
        if (span == null) {
          violation = of("phantom", PHANTOM, read, element);
          return;
        }
        open.put(element, span);
      }
    }
    String node = read.node();
    if (last && node != null) {
      finalNodes.add(node);
    }
    violation = misplaced(read, shown, open);
    settle();
  }

  /** The span of an element that a read shows; null if the element cannot be in the set. */
  private @Nullable Span known(OperationRecord read, Object element) {
    Span known = recent.get(element);
    if (known != null) {
      return known;
    }
    Long begin = trying.remove(element);
    Span tried = givenUp.remove(element);
    if (tried != null) {
      begin = tried.begin();
    } else if (adrift.remove(element)) {
      begin = EVER;
    }
    if (begin == null) {
      return null;
    }
    Span span = new Span(begin, read.returnIndex());
    recent.put(element, span);
    return span;
  }

  /** The read's violation, or null; {@code open} holds the unsettled elements it shows. */
  private @Nullable Violation misplaced(
      OperationRecord read, Set<Object> shown, Map<Object, Span> open) {
    long begin = read.invokeIndex();
    Object missing = missing(shown, shown.size() - open.size(), begin);
    if (missing != null) {
      return missing(read, missing);
    }
    if (chain == null) {
      return null;
    }
    Object latest = null;
    for (Map.Entry<Object, Span> element : open.entrySet()) {
      if (element.getValue().begin() > begin) {
        begin = element.getValue().begin();
        latest = element.getKey();
      }
    }
    Object before = missing(shown, settled.size(), begin);
    if (latest != null && before != null) {
      return turned(read, latest, before);
    }
    return chain
        .place(read.returnIndex(), shown.size(), open.keySet())
        .map(apart -> apart(read, apart))
        .orElse(null);
  }

  /**
   * An element known before {@code moment} that is not shown, or null. {@code ofSettled} is the
   * number of settled elements shown.
   */
  private @Nullable Object missing(Set<Object> shown, long ofSettled, long moment) {
    if (ofSettled < settled.size()) {
      return settled.first(element -> !shown.contains(element)).orElseThrow();
    }
    return recent.entrySet().stream()
        .takeWhile(element -> element.getValue().end() < moment)
        .map(Map.Entry::getKey)
        .filter(element -> !shown.contains(element))
        .findFirst()
        .orElse(null);
  }

  private void settle() {
    long oldest = reads.isEmpty() ? Long.MAX_VALUE : reads.getFirst();
    takeEndedBefore(oldest, givenUp).forEach(adrift::add);
    List<Object> known = takeEndedBefore(oldest, recent);
    known.forEach(settled::add);
    if (chain != null && !known.isEmpty()) {
      for (Object element : chain.settle(known)) {
        recent.remove(element);
        settled.add(element);
      }
    }
  }

  private static List<Object> takeEndedBefore(long moment, Map<Object, Span> elements) {
    List<Object> taken = new ArrayList<>();
    Iterator<Map.Entry<Object, Span>> each = elements.entrySet().iterator();
    while (each.hasNext()) {
      Map.Entry<Object, Span> element = each.next();
      if (element.getValue().end() >= moment) {
        break;
      }
      taken.add(element.getKey());
      each.remove();
    }
    return taken;
  }

  private Violation missing(OperationRecord read, Object element) {
    return Explanation.of("%s, which was in the set, is missing from %s", name(element), read)
        .then("The add of %s was acknowledged, or a read showed the element.", name(element))
        .then("However, %s, which began later, did not show the element.", read)
        .showing(read)
        .violation("missing");
  }

  private Violation turned(OperationRecord read, Object late, Object early) {
    return Explanation.of(
            "%s shows %s but not %s, which was in the set before the add of %s began",
            read, name(late), text(early), text(late))
        .then("The add of %s was acknowledged, or a read showed the element.", name(early))
        .then("Then the add of %s began.", text(late))
        .then("However, %s showed %s but not %s.", read, text(late), text(early))
        .showing(read)
        .violation("turned");
  }

  private Violation apart(OperationRecord read, ReadChain.Apart apart) {
    String one = text(apart.one());
    String other = text(apart.other());
    return Explanation.of(
            "two reads%s disagree: each shows an element that the other lacks", Words.of(key))
        .then("The read that ended at line %d showed %s but not %s.", apart.line() + 1, other, one)
        .then(
            "However, %s showed %s but not %s, although elements are never removed.",
            read, one, other)
        .showing(read)
        .violation("apart");
  }

  private Violation of(String anomaly, String sentence, OperationRecord operation, Object element) {
    return Explanation.of(sentence, operation, name(element))
        .then("A read showed %s, which no add can have put in the set.", name(element))
        .showing(operation)
        .violation(anomaly);
  }

  private String name(Object element) {
    return "element " + text(element) + Words.of(key);
  }

  private static String text(Object element) {
    return EntryJson.valueText(element);
  }

  /**
   * The distinct sets read, as a chain under inclusion, as far as future reads may still differ
   * from them. The settled elements, which every future read must show, are part of each set and
   * are not stored here.
   */
  static final class ReadChain {
    private static final long STEP_BYTES = 200;

    /** The step of an element that no read has shown. */
    private static final long UNSEEN = Long.MAX_VALUE;

    /** A set read: the first such read's completion index, and the set's new elements. */
    private record Step(long line, Set<Object> added) {}

    /**
     * Two incomparable sets: {@code one} is only in the first and {@code other} only in the second,
     * which was read by the completion at index {@code line}.
     */
    record Apart(Object one, Object other, long line) {}

    /** Keyed by set size, so that key order is inclusion order. */
    private final NavigableMap<Long, Step> steps = new TreeMap<>();

    /** For each element, the size of the smallest set that contains it. */
    private final Map<Object, Long> stepOf = new HashMap<>();

    long bytes() {
      return stepOf.size() * ELEMENT_BYTES + steps.size() * STEP_BYTES;
    }

    /**
     * Inserts a read's set into the chain, or returns the conflict.
     *
     * @param line the index of the read's completion
     * @param size the number of elements that it shows, including all settled ones
     * @param open the unsettled elements among them
     */
    Optional<Apart> place(long line, long size, Set<Object> open) {
      Map.Entry<Long, Step> below = steps.floorEntry(size);
      Map.Entry<Long, Step> above = steps.higherEntry(size);
      long shownBelow = size - open.size();
      List<Object> added = new ArrayList<>();
      for (Object element : open) {
        long step = stepOf.getOrDefault(element, UNSEEN);
        if (above != null && step > above.getKey()) {
          return Optional.of(apart(above, open));
        }
        if (below != null && step <= below.getKey()) {
          shownBelow++;
        } else {
          added.add(element);
        }
      }
      if (below != null && shownBelow < below.getKey()) {
        return Optional.of(apart(below, open));
      }
      if (!added.isEmpty()) {
        for (Object element : added) {
          take(element);
          stepOf.put(element, size);
        }
        steps.put(size, new Step(line, new HashSet<>(added)));
      }
      return Optional.empty();
    }

    /** The conflict between a set and the incomparable set of a step. */
    private Apart apart(Map.Entry<Long, Step> from, Set<Object> open) {
      long step = from.getKey();
      Object one =
          open.stream()
              .filter(element -> stepOf.getOrDefault(element, UNSEEN) > step)
              .findFirst()
              .orElseThrow();
      Object other =
          steps.headMap(step, /* inclusive */ true).values().stream()
              .flatMap(each -> each.added().stream())
              .filter(element -> !open.contains(element))
              .findFirst()
              .orElseThrow();
      return new Apart(one, other, from.getValue().line());
    }

    /**
     * Settles these elements and those of all sets below the largest step that they come from,
     * since a read that shows them must contain those sets. Returns the additional settled
     * elements.
     */
    List<Object> settle(Collection<Object> elements) {
      long highest = 0;
      for (Object element : elements) {
        highest = Math.max(highest, take(element));
      }
      List<Object> more =
          steps.headMap(highest).values().stream().flatMap(step -> step.added().stream()).toList();
      stepOf.keySet().removeAll(new HashSet<>(more));
      steps.headMap(highest).clear();
      return more;
    }

    /** Removes an element from its step and returns the step's key. */
    private long take(Object element) {
      Long step = stepOf.remove(element);
      if (step == null) {
        return UNSEEN;
      }
      Objects.requireNonNull(steps.get(step)).added().remove(element);
      return step;
    }
  }
}
