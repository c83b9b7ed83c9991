package dev.assay.checker.eventual;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.model.SetModel;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Guarantee {@code converges}, of grow-only sets with {@code add} (or {@code broadcast}) and {@code
 * read}. An element is <em>known</em> once its add was acknowledged or a read returned it. It is
 *
 * <ul>
 *   <li><em>stable</em> if the read that began last returned it, and also <em>stale</em> if an
 *       earlier read missed it although it was known;
 *   <li><em>lost</em> if the read that began last missed it although it was known;
 *   <li><em>never read</em> otherwise.
 * </ul>
 *
 * <p>The time is linear in the total size of the reads.
 *
 * @param ofRun whether the workload's stricter rules apply: the last final read of every node
 *     decides what is lost, and elements that were never added or are returned twice are violations
 * @param failOnStale whether a stale element is a violation
 */
public record SetFullChecker(boolean ofRun, boolean failOnStale) implements Checker {
  private static final long ELEMENT_BYTES = 160;

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    Tally tally =
        new Tally(
            "converges",
            List.of("lost", "unexpected", "duplicated", "stale"),
            "attempted stable stale never-read");
    Meter meter = Meter.start(limits, history.size(), "lines");
    FinalPhase phase = FinalPhase.of(history);
    if (ofRun) {
      tally.doubt(NodesAsked.gap(history, Operations.ofClients(history), "read"));
    }
    return tally.check(
        history,
        (of, operations) -> new OneSet(of, phase, tally, meter).check(operations),
        () ->
            String.format(
                Locale.ROOT,
                "No element was lost: %,d elements were in the set at the end%s.",
                tally.count("stable"),
                Words.aside(
                    tally.counted("stale", "of them missed by a stale read"),
                    tally.counted("never-read", "more not confirmed by a read"),
                    tally.counted("unexpected", "unexpected"),
                    tally.counted("duplicated", "duplicated"))));
  }

  private static long begin(@Nullable OperationRecord operation) {
    return operation == null ? -1 : operation.invokeIndex();
  }

  private static final class Element {
    final Object value;
    final long firstAdd;
    boolean mayBeAdded;

    /** The add or read whose completion first proved that the element is in the set. */
    @Nullable OperationRecord proof;

    long knownAt = Long.MAX_VALUE;
    @Nullable OperationRecord lastPresent;
    @Nullable OperationRecord lastAbsent;

    /** The first read that missed it although it was known; null where reads may be stale. */
    @Nullable OperationRecord firstAbsent;

    /** The number of the latest scan of a read that returned it. */
    int scan;

    Element(Object value, long firstAdd) {
      this.value = value;
      this.firstAdd = firstAdd;
    }

    void provenBy(OperationRecord operation, long end) {
      if (end < knownAt) {
        knownAt = end;
        proof = operation;
      }
    }
  }

  private final class OneSet {
    private final String of;
    private final FinalPhase phase;
    private final Tally tally;
    private final Meter meter;
    private final Map<Object, Element> elements = new LinkedHashMap<>();
    private final List<OperationRecord> reads = new ArrayList<>();
    private final Set<Object> unexpected = new HashSet<>();
    private final Set<Object> duplicated = new HashSet<>();
    private int scan;

    OneSet(String of, FinalPhase phase, Tally tally, Meter meter) {
      this.of = of;
      this.phase = phase;
      this.tally = tally;
      this.meter = meter;
    }

    void check(List<OperationRecord> operations) {
      operations.forEach(this::collect);
      reads.stream()
          .sorted(Comparator.comparingLong(OperationRecord::returnIndex))
          .forEach(this::notePresent);
      noteAbsent();
      if (failOnStale) {
        noteFirstAbsent();
      }
      Map<Element, OperationRecord> missed = ofRun ? missedAtTheEnd() : Map.of();
      long before = tally.count("stable");
      for (Element element : elements.values()) {
        classify(element, missed.get(element));
      }
      tally.add("attempted", elements.size());
      tally.doubtIf(
          tally.count("stable") == before,
          "No added element%s was read back at the end, so a loss could not be detected."
              .formatted(of));
      meter.hold(-ELEMENT_BYTES * (elements.size() + unexpected.size()));
    }

    private void collect(OperationRecord operation) {
      meter.step();
      Entry invoke = operation.invoke();
      switch (invoke.f()) {
        case "add", "broadcast" -> {
          Object value = SetModel.element(invoke);
          meter.hold(elements.containsKey(value) ? 0 : ELEMENT_BYTES);
          Element element =
              elements.computeIfAbsent(value, _ -> new Element(value, invoke.index()));
          element.mayBeAdded |= !operation.failed();
          if (operation.ok()) {
            element.provenBy(operation, operation.returnIndex());
          }
        }
        case "read" -> {
          if (operation.ok()) {
            reads.add(operation);
          }
        }
        default -> throw HistoryException.unknown(invoke, "set-full supports add, broadcast, read");
      }
    }

    private void notePresent(OperationRecord read) {
      meter.look();
      scan++;
      long begin = begin(read);
      long end = read.returnIndex();
      for (Object value : SetModel.elements(Values.completion(read))) {
        Element element = elements.get(value);
        boolean early = element == null || end < element.firstAdd;
        if ((element == null || early || !element.mayBeAdded) && unexpected.add(value)) {
          meter.hold(ELEMENT_BYTES);
          oddity(
              "unexpected", value, read, "although no add of that element can have taken effect");
        }
        if (element != null && !early) {
          if (element.scan == scan && duplicated.add(value)) {
            oddity("duplicated", value, read, "more than once");
          }
          element.scan = scan;
          element.lastPresent = begin(element.lastPresent) > begin ? element.lastPresent : read;
          element.provenBy(read, end);
        }
      }
    }

    /** Jepsen's checker accepts these anomalies, so outside a run they are only counted. */
    private void oddity(String anomaly, Object value, OperationRecord read, String how) {
      if (!ofRun) {
        tally.add(anomaly, 1);
        return;
      }
      String name = Words.value(value);
      tally.violation(
          anomaly,
          read,
          () ->
              Explanation.of("a read%s returned the element %s %s", of, name, how)
                  .then("%s returned the element %s %s.", read, name, how)
                  .broken(read, "returns %s %s", name, how));
    }

    /** Marks the elements of a read with a new scan number. */
    private void mark(OperationRecord read) {
      meter.look();
      scan++;
      for (Object value : SetModel.elements(Values.completion(read))) {
        Element element = elements.get(value);
        if (element != null) {
          element.scan = scan;
        }
      }
    }

    /**
     * Finds the last read that missed each element. Going backwards, an element stays in the list
     * only while reads return it, so a read costs about its own size.
     */
    private void noteAbsent() {
      List<Element> open = new ArrayList<>(elements.values());
      for (OperationRecord read : reads.reversed()) {
        if (open.isEmpty()) {
          return;
        }
        mark(read);
        long begin = begin(read);
        long end = read.returnIndex();
        open.removeIf(element -> {
          if (end < element.firstAdd) {
            // This read does not count. Earlier ones matter only if one of them returned it.
            return element.lastPresent == null || begin(element.lastPresent) > begin;
          }
          element.lastAbsent = element.scan == scan ? null : read;
          return element.scan != scan;
        });
      }
    }

    /** Goes forwards. An element stays in the list only while reads return it. */
    private void noteFirstAbsent() {
      Deque<Element> waiting = new ArrayDeque<>();
      elements.values().stream()
          .filter(element -> element.knownAt < begin(element.lastAbsent))
          .sorted(Comparator.comparingLong(element -> element.knownAt))
          .forEach(waiting::add);
      List<Element> open = new ArrayList<>();
      List<OperationRecord> byEnd = new ArrayList<>(waiting.isEmpty() ? List.of() : reads);
      byEnd.sort(Comparator.comparingLong(OperationRecord::returnIndex));
      for (OperationRecord read : byEnd) {
        while (!waiting.isEmpty() && waiting.element().knownAt < begin(read)) {
          open.add(waiting.remove());
        }
        mark(read);
        for (Element element : open) {
          element.firstAbsent = element.scan != scan && element.knownAt < begin(read) ? read : null;
        }
        open.removeIf(element -> element.firstAbsent != null);
      }
    }

    /** For each known element that the last final read of some node missed, that read. */
    private Map<Element, OperationRecord> missedAtTheEnd() {
      Map<String, OperationRecord> last = new TreeMap<>();
      reads.stream()
          .filter(phase::includes)
          .forEach(read -> last.put(String.valueOf(read.node()), read));
      Map<Element, OperationRecord> missed = new HashMap<>();
      for (OperationRecord read : last.values()) {
        mark(read);
        long begin = begin(read);
        for (Element element : elements.values()) {
          if (element.scan != scan && element.knownAt < begin) {
            missed.merge(element, read, this::decisive);
          }
        }
      }
      return missed;
    }

    /** Of two final reads, the first that proves a loss, or else the one that began last. */
    private OperationRecord decisive(OperationRecord one, OperationRecord other) {
      boolean both = phase.converged(one) && phase.converged(other);
      return (both ? one.returnIndex() < other.returnIndex() : begin(one) > begin(other))
          ? one
          : other;
    }

    private void classify(Element element, @Nullable OperationRecord finalMiss) {
      OperationRecord absent = element.lastAbsent;
      boolean missed = absent != null && element.knownAt < begin(absent);
      // In a run, a node that has not converged is read again, so an earlier miss is only stale.
      boolean stable = begin(element.lastPresent) > begin(absent) || (ofRun && missed);
      if (finalMiss != null && phase.converged(finalMiss)) {
        report(element, finalMiss, true);
      } else if (finalMiss != null) {
        tally.doubtIf(
            true,
            ("An element%s is missing on %s, but the node may only have been lagging: no read"
                    + " on it succeeded after the time allowed for convergence.")
                .formatted(
                    of, finalMiss.server() == null ? "a node" : "node " + finalMiss.server()));
      } else if (stable) {
        tally.add("stable", 1);
        if (absent != null && missed) {
          stale(element, absent);
        }
      } else if (absent != null && missed) {
        report(element, absent, true);
      } else {
        tally.add("never-read", 1);
      }
    }

    private void stale(Element element, OperationRecord absent) {
      tally.add("stale", 1);
      long known = Values.completion(Objects.requireNonNull(element.proof)).time();
      if (known >= 0) {
        tally.max("longestStaleMillis", (absent.invoke().time() - known) / 1_000_000);
      }
      if (failOnStale) {
        report(element, absent, false);
      }
    }

    /** {@code last} is the read that decided the element's fate. */
    private void report(Element element, OperationRecord last, boolean lost) {
      OperationRecord first = Objects.requireNonNullElse(element.firstAbsent, last);
      tally.violation(lost ? "lost" : "stale", first, () -> missing(element, first, last, lost));
    }

    private Explanation missing(
        Element element, OperationRecord read, OperationRecord end, boolean lost) {
      boolean again = lost && !end.equals(read);
      String name = Words.value(element.value);
      OperationRecord present = element.lastPresent;
      String last =
          ofRun
              ? "the last on its node, and began after the time allowed for convergence had passed"
              : "the last read of the set";
      return Explanation.of(
              "the element %s%s %s", name, of, lost ? "is lost" : "was missed by a stale read")
          .then("The element %s was in the set after %s.", name, element.proof)
          .then("However, %s, began later and did not return %s.", read, name)
          .thenIf(again, "Nor did %s.", end)
          .thenIf(lost, "That read was %s.", last)
          .thenIf(present == null, "No read returned the element.")
          .thenIf(present != null, "The element was last returned by %s.", present)
          .known(element.proof, "%s is in the set", name)
          .showing(present, again ? end : null)
          .broken(read, "%s is missing", name);
    }
  }
}
