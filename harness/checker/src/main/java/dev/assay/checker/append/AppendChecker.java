package dev.assay.checker.append;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code append} guarantee on lists with {@code append} (value: a unique element) and
 * {@code read} (result: the list). Keys are checked independently. Anomalies:
 *
 * <ul>
 *   <li>{@code lost}: an acknowledged element is in no later read, or does not precede an element
 *       whose append began after the acknowledgement;
 *   <li>{@code incompatible-order}: neither of two reads is a prefix of the other;
 *   <li>{@code duplicated}: an element appears twice in a read;
 *   <li>{@code phantom}: a read returns an element whose append had not begun, or failed;
 *   <li>{@code out-of-order}: an element precedes one whose append completed before its own began;
 *   <li>{@code stale}: a read misses an element that was acknowledged or read before it began, and
 *       that other reads return.
 * </ul>
 *
 * <p>An append of unknown outcome may take effect once at any time after its invocation, or never.
 * Concurrent operations may take effect in either order.
 *
 * <p>The check is exact. If all reads are prefixes of the longest, they fix each element's
 * position. An element took effect after the invocation of its append and of every read that misses
 * it, and before the completion of its append and of any read that returns it. A linearization
 * exists if and only if such points can be chosen in list order, so a lower bound on one element
 * applies to all later ones. Time and memory are O(n log n) in the size of the reads; the limits
 * are ignored.
 */
public final class AppendChecker implements Checker {
  static final String NAME = "append";
  static final String LOST = "lost";
  static final String INCOMPATIBLE_ORDER = "incompatible-order";
  static final String DUPLICATED = "duplicated";
  static final String PHANTOM = "phantom";
  static final String OUT_OF_ORDER = "out-of-order";
  static final String STALE = "stale";

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> evaluate(history));
  }

  private static Guarantee evaluate(List<Entry> history) {
    Tally tally =
        new Tally(NAME, LOST, INCOMPATIBLE_ORDER, DUPLICATED, PHANTOM, OUT_OF_ORDER, STALE);
    long acknowledged = 0;
    long reads = 0;
    List<OperationRecord> operations = Operations.ofClients(history);
    for (Map.Entry<String, List<OperationRecord>> key : Operations.byKey(operations).entrySet()) {
      Appended list = Appended.of(key.getKey(), key.getValue());
      tally.narrowing((end, into) -> {
        Appended prefix = list.upTo(end);
        if (new ReadAudit(prefix, into).audit()) {
          new OrderAudit(prefix, list, into).audit();
        }
      });
      acknowledged += list.acknowledged().size();
      reads += list.reads().size();
    }
    tally.doubtIf(acknowledged == 0, "No append was acknowledged.");
    tally.doubt(NodesAsked.gap(history, operations, "read"));
    return tally.conclude(
        Map.of("acknowledged", acknowledged, "reads", reads),
        ("All %d reads agree on the order of the elements, and none is stale (%d acknowledged"
                + " appends).")
            .formatted(reads, acknowledged));
  }

  /** Checks each read of a list on its own and against the longest read. */
  record ReadAudit(Appended list, Tally tally) {
    /** Whether all reads are prefixes of the longest and have no duplicate or phantom. */
    boolean audit() {
      @Nullable Read longest = list.longest();
      boolean fine = true;
      for (Read read : list.reads()) {
        fine &= auditElements(read);
        if (longest != null
            && !longest.shown().subList(0, read.shown().size()).equals(read.shown())) {
          tally.violation(
              INCOMPATIBLE_ORDER,
              Math.max(longest.end(), read.end()),
              () -> incompatible(longest, read));
          fine = false;
        }
      }
      return fine;
    }

    private boolean auditElements(Read read) {
      Set<Object> seen = new HashSet<>();
      boolean fine = true;
      for (Object element : read.shown()) {
        if (!seen.add(element)) {
          tally.violation(DUPLICATED, read.end(), () -> duplicated(element, read));
          fine = false;
        }
        @Nullable OperationRecord append = list.appends().get(element);
        if (append == null || append.failed() || append.invokeIndex() > read.end()) {
          tally.violation(PHANTOM, read.end(), () -> phantom(element, append, read));
          fine = false;
        }
      }
      return fine;
    }

    private Explanation duplicated(Object element, Read read) {
      String name = Appended.name(element);
      return Explanation.of(
              "%s%s appears twice in %s", name, Words.of(list.key()), read.operation())
          .then("%s was appended at most once.", name)
          .then("However, %s showed %s twice.", read.operation(), name)
          .known(list.appends().get(element), "%s is in the list once", name)
          .broken(read.operation(), "this read shows %s twice", name);
    }

    private Explanation phantom(Object element, @Nullable OperationRecord append, Read read) {
      String name = Appended.name(element);
      String what =
          append == null
              ? "no client appended " + name
              : append.failed()
                  ? "the append of %s, %s, failed".formatted(name, Words.when(append))
                  : "the append of %s did not begin until %s".formatted(name, Words.begin(append));
      return Explanation.of(
              "%s%s appears in %s, but no client can have appended the element by then",
              name, Words.of(list.key()), read.operation())
          .then("%s.", what)
          .then("However, %s showed %s.", read.operation(), name)
          .showing(append)
          .broken(read.operation(), "%s cannot be in the list", name);
    }

    private Explanation incompatible(Read longest, Read read) {
      int place = 0;
      while (longest.shown().get(place).equals(read.shown().get(place))) {
        place++;
      }
      String one = Appended.name(longest.shown().get(place));
      String other = Appended.name(read.shown().get(place));
      return Explanation.of(
              "two reads%s show different orders: at position %d, one has %s and the other has %s",
              Words.of(list.key()), place + 1, one, other)
          .then("%s showed %s at position %d.", longest.operation(), one, place + 1)
          .then(
              "However, %s showed %s at that position, although elements never move.",
              read.operation(), other)
          .known(longest.operation(), "position %d: %s", place + 1, one)
          .broken(read.operation(), "position %d: %s", place + 1, other);
    }
  }

  /**
   * Checks that each element has a possible append time. Reads must be prefixes of the longest.
   *
   * @param whole the list with its later reads too, which decide whether an element is lost
   */
  record OrderAudit(Appended list, Appended whole, Tally tally) {
    /**
     * A lower or upper bound, as a history index, on when an element took effect. It comes from the
     * append of {@code element}, or from a read that misses or returns it. {@code known} is the
     * completion of the read from which it follows.
     */
    private record Bound(
        long index, OperationRecord operation, @Nullable Object element, long known) {
      boolean ofRead() {
        return operation.f().equals("read");
      }
    }

    void audit() {
      @Nullable Read longest = list.longest();
      List<?> order = longest == null ? List.of() : longest.shown();
      @Nullable Read[] lastWith = new Read[order.size() + 1];
      @Nullable Read[] firstWith = new Read[order.size() + 1];
      for (Read read : list.reads()) {
        int length = read.shown().size();
        @Nullable Read last = lastWith[length];
        lastWith[length] = last == null || read.begin() > last.begin() ? read : last;
        @Nullable Read first = firstWith[length];
        firstWith[length] = first == null || read.end() < first.end() ? read : first;
      }
      for (int length = order.size() - 1; length > 0; length--) {
        @Nullable Read longer = firstWith[length + 1];
        @Nullable Read first = firstWith[length];
        boolean sooner = longer != null && (first == null || longer.end() < first.end());
        firstWith[length] = sooner ? longer : first;
      }
      go(order, lastWith, firstWith);
    }

    private void go(List<?> order, @Nullable Read[] lastWith, @Nullable Read[] firstWith) {
      Bound after = null;
      for (int place = 1; place <= order.size(); place++) {
        Object element = order.get(place - 1);
        OperationRecord append = list.appends().get(element);
        after = later(after, without(lastWith[place - 1], element));
        Read first = Objects.requireNonNull(firstWith[place]);
        if (append != null) {
          after = later(after, new Bound(append.invokeIndex(), append, element, first.end()));
          compare(after, new Bound(append.returnIndex(), append, element, first.end()), true);
        }
        compare(after, new Bound(first.end(), first.operation(), element, first.end()), true);
      }
      after = later(after, without(lastWith[order.size()], null));
      Set<Object> shown = new HashSet<>(order);
      @Nullable Read last = whole.longest();
      Set<Object> ever =
          last == null || last.shown().equals(order) ? shown : new HashSet<>(last.shown());
      for (OperationRecord append : list.acknowledged()) {
        Object element = append.invoke().value();
        if (!shown.contains(element)) {
          compare(
              after, new Bound(append.returnIndex(), append, element, -1), ever.contains(element));
        }
      }
    }

    private static @Nullable Bound without(@Nullable Read read, @Nullable Object element) {
      return read == null ? null : new Bound(read.begin(), read.operation(), element, read.end());
    }

    private static @Nullable Bound later(@Nullable Bound one, @Nullable Bound other) {
      return one == null || (other != null && other.index() > one.index()) ? other : one;
    }

    private void compare(@Nullable Bound after, Bound before, boolean shown) {
      if (after != null && after.index() >= before.index()) {
        tally.violation(
            anomaly(after, before, shown),
            Math.max(after.known(), before.known()),
            () -> counterexample(after, before, shown));
      }
    }

    private static String anomaly(Bound after, Bound before, boolean shown) {
      if (!shown) {
        return LOST;
      }
      if (after.ofRead()) {
        return STALE;
      }
      return before.ofRead() ? PHANTOM : OUT_OF_ORDER;
    }

    private Explanation counterexample(Bound after, Bound before, boolean shown) {
      String name = Appended.name(before.element());
      String other = Appended.name(after.element());
      String element = name + Words.of(list.key());
      String later = shown ? "comes after %s, %s" : "a read shows %s, %s, but not %s";
      String cause =
          after.ofRead()
              ? Words.operation(after.operation()) + ", does not show it"
              : later.formatted(other, "whose append began later", name);
      String end = Words.end(before.operation());
      return Explanation.of(
              "%s, %s at %s, %s %s",
              element,
              before.ofRead() ? "seen" : "acknowledged",
              end,
              shown ? "is in the list, but" : "is lost:",
              cause)
          .then(
              before.ofRead()
                  ? "%1$s showed %2$s."
                  : "%3$s appended %2$s; the append was acknowledged at %4$s.",
              before.operation(),
              element,
              Words.who(before.operation()),
              end)
          .then(
              after.ofRead()
                  ? "However, %1$s, which began later, did not show %2$s."
                  : "However, a read showed %3$s, which was appended later, and no %2$s before it.",
              after.operation(),
              name,
              other)
          .known(before.operation(), "%s is in the list", name)
          .broken(
              after.operation(),
              after.ofRead() ? "%s is missing" : "%2$s must come after %1$s",
              name,
              other);
    }
  }

  /** An acknowledged read and its result. */
  record Read(OperationRecord operation, List<?> shown) {
    long begin() {
      return operation.invokeIndex();
    }

    long end() {
      return operation.returnIndex();
    }
  }

  /** One list's appends, by element, and its acknowledged reads. */
  record Appended(String key, Map<Object, OperationRecord> appends, List<Read> reads) {

    static Appended of(String key, List<OperationRecord> operations) {
      Appended list = new Appended(key, new LinkedHashMap<>(), new ArrayList<>());
      for (OperationRecord operation : operations) {
        Entry invoke = operation.invoke();
        switch (invoke.f()) {
          case "append" -> {
            Object element = invoke.value();
            if (element == null || list.appends.put(element, operation) != null) {
              throw HistoryException.at(invoke, "each append needs a unique element as its value");
            }
          }
          case "read" -> {
            if (operation.ok()) {
              list.reads.add(new Read(operation, Values.list(Values.completion(operation))));
            }
          }
          default -> throw HistoryException.unknown(invoke, "a list supports append and read");
        }
      }
      return list;
    }

    /** Without the reads that completed after this index. */
    Appended upTo(long end) {
      return new Appended(key, appends, reads.stream().filter(read -> read.end() <= end).toList());
    }

    List<OperationRecord> acknowledged() {
      return appends.values().stream().filter(OperationRecord::ok).toList();
    }

    /** The first of the longest reads; null if there is no read. */
    @Nullable Read longest() {
      return reads.stream().max(Comparator.comparingInt(read -> read.shown.size())).orElse(null);
    }

    static String name(@Nullable Object element) {
      return "element " + Words.value(element);
    }
  }
}
