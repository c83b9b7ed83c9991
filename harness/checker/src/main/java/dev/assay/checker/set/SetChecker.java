package dev.assay.checker.set;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.model.SetModel;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.LimitReached;
import dev.assay.checker.verdict.Tally;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code durable} guarantee on sets with {@code add} (value: the element) and {@code
 * read} (value: the list of elements): every acknowledged element is in the final reads of every
 * node, none appears twice or without an add, and no read misses an element that was known before
 * it began (reads must be linearizable). Keys are checked independently.
 *
 * <p>Final reads are those invoked after the {@code phase} event with the value {@code final}. The
 * nodes come from the {@code nodes} field of the {@code run} event, or else from the operations.
 */
public final class SetChecker implements Checker {
  static final String NAME = "durable";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> evaluate(history, limits));
  }

  private static Guarantee evaluate(List<Entry> history, Limits limits) {
    List<OperationRecord> operations = Operations.ofClients(history);
    Map<String, ElementLedger> ledgers = new LinkedHashMap<>();
    long finalPhase = Events.finalPhase(history);
    Set<String> nodes = NodesAsked.required(history, operations);
    for (OperationRecord operation : operations) {
      String key = Objects.requireNonNullElse(operation.invoke().key(), "");
      ElementLedger ledger = ledgers.computeIfAbsent(key, _ -> new ElementLedger(finalPhase));
      switch (operation.f()) {
        case "add" -> ledger.add(operation);
        case "read" -> ledger.read(operation);
        default -> throw HistoryException.unknown(operation.invoke(), "expected add or read");
      }
    }
    long reads = ledgers.values().stream().mapToLong(ledger -> ledger.reads.size()).sum();
    Meter meter = Meter.start(limits, reads, "reads");
    Tally tally =
        new Tally(
            NAME,
            List.of("lost", "resurrected", "phantom", "duplicated", "stale"),
            "acknowledged reads");
    List<String> gaps = new ArrayList<>();
    try {
      for (Map.Entry<String, ElementLedger> ledger : ledgers.entrySet()) {
        gaps.addAll(Checks.unread(nodes, ledger.getValue().audit(ledger.getKey(), tally, meter)));
      }
    } catch (LimitReached e) {
      gaps.add("not all reads were compared: " + e.getMessage());
    }
    tally.doubt(Checks.missing(gaps));
    return tally.conclude(
        Map.of(),
        "All %d acknowledged elements are in the final reads%s."
            .formatted(
                tally.count("acknowledged"),
                NodesAsked.followLeader(history) ? "" : " of every node"));
  }

  /** The adds and reads of one set. */
  static final class ElementLedger {
    /** Estimated memory per element, per read, and per element of a read's result. */
    private static final long ELEMENT_BYTES = 200;

    private static final long READ_BYTES = 50;
    private static final long SHOWN_BYTES = 60;

    private final long finalPhase;
    private final Map<Object, Element> elements = new LinkedHashMap<>();
    private final List<OperationRecord> reads = new ArrayList<>();

    ElementLedger(long finalPhase) {
      this.finalPhase = finalPhase;
    }

    void add(OperationRecord operation) {
      Object value = SetModel.element(operation.invoke());
      elements.computeIfAbsent(value, Element::new).addedBy(operation);
    }

    void read(OperationRecord operation) {
      if (operation.ok()) {
        reads.add(operation);
      }
    }

    /**
     * Checks every read and returns the nodes that were read in the final phase. Throws {@code
     * LimitReached} at a limit; violations found until then are kept.
     */
    Set<String> audit(String key, Tally tally, Meter meter) {
      meter.hold(elements.size() * ELEMENT_BYTES + reads.size() * READ_BYTES);
      reads.sort(Comparator.comparingLong(OperationRecord::returnIndex));
      Map<String, Set<Object>> finals = new TreeMap<>();
      Map<String, OperationRecord> lastFinal = new TreeMap<>();
      for (OperationRecord read : reads) {
        long bytes = listOf(read).size() * SHOWN_BYTES;
        meter.hold(bytes);
        Set<Object> shown = shown(key, read, tally);
        compare(read, shown);
        String node = read.node();
        if (read.invokeIndex() > finalPhase && node != null) {
          Set<Object> known = finals.computeIfAbsent(node, _ -> new HashSet<>());
          int before = known.size();
          known.addAll(shown);
          meter.hold((known.size() - before) * SHOWN_BYTES);
          lastFinal.put(node, read);
        }
        meter.hold(-bytes);
        meter.look();
        meter.step();
      }
      tally.add("acknowledged", elements.values().stream().filter(Element::acknowledged).count());
      tally.add("reads", reads.size());
      for (Element element : elements.values()) {
        conclude(key, element, finals, lastFinal, tally);
      }
      return finals.keySet();
    }

    /** The elements of a read; reports duplicates and those that were never added. */
    private Set<Object> shown(String key, OperationRecord read, Tally tally) {
      Set<Object> shown = new HashSet<>();
      for (Object value : listOf(read)) {
        if (!shown.add(value)) {
          tally.violation("duplicated", read, () -> SetFindings.duplicated(key, value, read));
        }
        Element element = elements.get(value);
        long end = read.returnIndex();
        if (element != null && element.addBegunBefore(end)) {
          element.seenIn(read);
          continue;
        }
        OperationRecord failed = element == null ? null : element.failedBefore(end);
        if (element == null || failed == null) {
          tally.violation("phantom", read, () -> SetFindings.phantom(key, value, read));
        } else {
          tally.violation(
              "resurrected", read, () -> SetFindings.resurrected(key, value, failed, read));
          element.seenIn(read);
        }
      }
      return shown;
    }

    private static List<?> listOf(OperationRecord read) {
      return SetModel.elements(Values.completion(read));
    }

    private void compare(OperationRecord read, Set<Object> shown) {
      for (Element element : elements.values()) {
        if (element.knownAt(read.invokeIndex()) && !shown.contains(element.value)) {
          element.missedIn = element.missedIn == null ? read : element.missedIn;
        }
      }
    }

    private static void conclude(
        String key,
        Element element,
        Map<String, Set<Object>> finals,
        Map<String, OperationRecord> lastFinal,
        Tally tally) {
      OperationRecord missed = element.missedIn;
      if (missed == null) {
        return;
      }
      for (Map.Entry<String, OperationRecord> node : lastFinal.entrySet()) {
        boolean had = element.knownAt(node.getValue().invokeIndex());
        Set<Object> shown = finals.getOrDefault(node.getKey(), Set.of());
        if (had && !shown.contains(element.value)) {
          OperationRecord end = lastFinal.containsValue(missed) ? missed : node.getValue();
          tally.violation("lost", missed, () -> SetFindings.lost(key, element, missed, end));
          return;
        }
      }
      OperationRecord last = element.lastWith;
      if (last != null && last.returnIndex() > missed.returnIndex()) {
        tally.violation("stale", missed, () -> SetFindings.stale(key, element, missed, last));
      } else {
        tally.violation("lost", missed, () -> SetFindings.lost(key, element, missed, missed));
      }
    }
  }

  /** The adds and observations of one element. */
  static final class Element {
    final Object value;
    @Nullable OperationRecord add;
    private @Nullable OperationRecord failed;
    private long firstInvoked = Long.MAX_VALUE;
    private long knownIndex = Long.MAX_VALUE;
    @Nullable OperationRecord lastWith;

    /** The first read that should have returned the element and did not. */
    @Nullable OperationRecord missedIn;

    Element(Object value) {
      this.value = value;
    }

    /** Records an add, keeping the strongest: acknowledged, then unknown, then failed. */
    void addedBy(OperationRecord operation) {
      if (!operation.failed()) {
        firstInvoked = Math.min(firstInvoked, operation.invokeIndex());
      } else if (failed == null) {
        failed = operation;
      }
      if (add == null || rank(operation) > rank(add)) {
        add = operation;
      }
      if (operation.ok()) {
        knownIndex = Math.min(knownIndex, operation.returnIndex());
      }
    }

    private static int rank(OperationRecord operation) {
      return switch (operation.outcome()) {
        case OK -> 2;
        case INFO -> 1;
        case FAIL, INVOKE, EVENT -> 0;
      };
    }

    boolean acknowledged() {
      return add != null && add.ok();
    }

    /** Whether an add that did not fail was invoked before this index. */
    boolean addBegunBefore(long index) {
      return firstInvoked < index;
    }

    /** The first failed add, if it was invoked before this index. */
    @Nullable OperationRecord failedBefore(long index) {
      return failed != null && failed.invokeIndex() < index ? failed : null;
    }

    /** Whether a read invoked at this index must return the element. */
    boolean knownAt(long index) {
      return knownIndex < index;
    }

    void seenIn(OperationRecord read) {
      knownIndex = Math.min(knownIndex, read.returnIndex());
      lastWith = read;
    }
  }
}
