package dev.assay.checker.append;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Judging;
import dev.assay.checker.verdict.Story;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Guarantee {@code append}, of lists with {@code append} (value: an element that is appended once)
 * and {@code read} (result: the list). Lists under different keys are judged one by one. The
 * anomalies:
 *
 * <ul>
 *   <li>{@code lost}: an acknowledged element is in no later read, or not before an element that
 *       was begun to be appended afterwards;
 *   <li>{@code incompatible-order}: neither of two reads is a prefix of the other;
 *   <li>{@code duplicated}: an element comes twice in a read;
 *   <li>{@code phantom}: a read shows an element whose append had not begun, or whose append had
 *       failed;
 *   <li>{@code out-of-order}: an element comes before another one whose append was over before its
 *       own began;
 *   <li>{@code stale}: a read does not show what was acknowledged, or what another read had shown,
 *       before it began, and others do show it.
 * </ul>
 *
 * A worked example, time going down:
 *
 * <pre>
 *   process 1   append a, acknowledged
 *   process 2   append b, unknown
 *   process 3   read -> a b
 *   process 3   read -> a               stale: b was there before
 * </pre>
 *
 * <p>An append of unknown outcome may take effect at any time from its invocation on, once, or
 * never. Operations that overlap may have happened in either order.
 *
 * <p>The check is exact: reads that are prefixes of the longest one say which element is the v-th.
 * It was appended after its append was begun, and after every read began that does not show it; and
 * before its append was over, and before any read was over that does show it. There is an order
 * that explains all if and only if such moments can be chosen one after the other, so that what
 * holds an element back holds back all after it. It takes n log n time and memory for what is
 * shown; the limits have no bearing on it.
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
    return Judging.of(NAME, () -> judge(history));
  }

  private static Guarantee judge(List<Entry> history) {
    Tally tally =
        new Tally(NAME, LOST, INCOMPATIBLE_ORDER, DUPLICATED, PHANTOM, OUT_OF_ORDER, STALE);
    long acknowledged = 0;
    long reads = 0;
    List<OperationRecord> operations = Operations.ofClients(history);
    for (Map.Entry<String, List<OperationRecord>> key : Operations.byKey(operations).entrySet()) {
      Appended list = Appended.of(key.getKey(), key.getValue());
      if (new ReadAudit(list, tally).audit()) {
        new OrderAudit(list, tally).audit();
      }
      acknowledged += list.acknowledged().size();
      reads += list.reads().size();
    }
    tally.doubtIf(acknowledged == 0, "No append was acknowledged.");
    tally.doubt(NodesAsked.gap(history, operations, "read"));
    return tally.conclude(
        Map.of("acknowledged", acknowledged, "reads", reads),
        "All %d reads show the same order of elements, and the %d acknowledged ones in time."
            .formatted(reads, acknowledged));
  }

  /** Looks at each read of a list by itself, and next to the longest one. */
  record ReadAudit(Appended list, Tally tally) {
    /** Whether all reads are prefixes of the longest one, without what cannot be explained. */
    boolean audit() {
      @Nullable Read longest = list.longest();
      boolean fine = true;
      for (Read read : list.reads()) {
        fine &= auditElements(read);
        if (longest != null
            && !longest.shown().subList(0, read.shown().size()).equals(read.shown())) {
          tally.violation(INCOMPATIBLE_ORDER, () -> incompatible(longest, read));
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
          tally.violation(DUPLICATED, () -> duplicated(element, read));
          fine = false;
        }
        @Nullable OperationRecord append = list.appends().get(element);
        if (append == null
            || append.outcome() == EntryType.FAIL
            || append.invoke().index() > read.end()) {
          tally.violation(PHANTOM, () -> phantom(element, append, read));
          fine = false;
        }
      }
      return fine;
    }

    private Story duplicated(Object element, Read read) {
      String name = Appended.name(element);
      return Story.of("%s%s comes twice in %s", name, Words.of(list.key()), read.operation())
          .then("Let %s be appended once.", name)
          .then("However, %s shows it twice.", read.operation())
          .known(list.appends().get(element), "%s is in the list once", name)
          .broken(read.operation(), "it shows %s twice", name);
    }

    private Story phantom(Object element, @Nullable OperationRecord append, Read read) {
      String name = Appended.name(element);
      String what =
          append == null
              ? "nobody appends " + name
              : append.outcome() == EntryType.FAIL
                  ? "the append of %s fail, %s".formatted(name, Words.when(append))
                  : "the append of %s begin at %s".formatted(name, Words.begin(append));
      return Story.of(
              "%s%s is shown by %s, and nobody can have appended it",
              name, Words.of(list.key()), read.operation())
          .then("Let %s.", what)
          .then("However, %s shows it.", read.operation())
          .showing(append)
          .broken(read.operation(), "%s cannot be there", name);
    }

    private Story incompatible(Read longest, Read read) {
      int place = 0;
      while (longest.shown().get(place).equals(read.shown().get(place))) {
        place++;
      }
      String one = Appended.name(longest.shown().get(place));
      String other = Appended.name(read.shown().get(place));
      return Story.of(
              "two reads%s show different orders: after %d elements one has %s and the other has"
                  + " %s",
              Words.of(list.key()), place, one, other)
          .then("Let %s show %s after %d elements.", longest.operation(), one, place)
          .then(
              "However, %s shows %s there: a list grows at its end only.", read.operation(), other)
          .known(longest.operation(), "place %d: %s", place + 1, one)
          .broken(read.operation(), "place %d: %s", place + 1, other);
    }
  }

  /**
   * Goes along a list whose reads are all prefixes of the longest one, and asks of each element
   * whether there is a moment at which it can have been appended.
   */
  record OrderAudit(Appended list, Tally tally) {
    /**
     * Something that bounds the moment of an element.
     *
     * @param index the moment is after (or before) that of this index
     * @param operation an append, or a read
     * @param element what is appended, or the one that the read does not show (or does)
     */
    private record Bound(long index, OperationRecord operation, @Nullable Object element) {
      boolean ofRead() {
        return operation.invoke().f().equals("read");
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
        if (append != null) {
          after = later(after, new Bound(append.invoke().index(), append, element));
          compare(after, new Bound(append.returnIndex(), append, element), true);
        }
        @Nullable Read first = firstWith[place];
        if (first != null) {
          compare(after, new Bound(first.end(), first.operation(), element), true);
        }
      }
      after = later(after, without(lastWith[order.size()], null));
      Set<Object> shown = new HashSet<>(order);
      for (OperationRecord append : list.acknowledged()) {
        Object element = append.invoke().value();
        if (!shown.contains(element)) {
          compare(after, new Bound(append.returnIndex(), append, element), false);
        }
      }
    }

    private static @Nullable Bound without(@Nullable Read read, @Nullable Object element) {
      return read == null ? null : new Bound(read.begin(), read.operation(), element);
    }

    private static @Nullable Bound later(@Nullable Bound one, @Nullable Bound other) {
      return one == null || (other != null && other.index() > one.index()) ? other : one;
    }

    private void compare(@Nullable Bound after, Bound before, boolean shown) {
      if (after != null && after.index() >= before.index()) {
        tally.violation(anomaly(after, before, shown), () -> counterexample(after, before, shown));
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

    private Story counterexample(Bound after, Bound before, boolean shown) {
      String name = Appended.name(before.element());
      String other = Appended.name(after.element());
      String element = name + Words.of(list.key());
      String cause =
          after.ofRead()
              ? Words.operation(after.operation()) + " does not show it"
              : other + " comes before it, which was begun later";
      String end = Words.end(before.operation());
      return Story.of(
              "%s, %s at %s, %s, and %s",
              element,
              before.ofRead() ? "seen" : "acknowledged",
              end,
              shown ? "is shown" : "is lost",
              cause)
          .then(
              before.ofRead()
                  ? "Let %1$s show %2$s."
                  : "Let %2$s be appended by %3$s, acknowledged at %4$s.",
              before.operation(),
              element,
              Words.who(before.operation()),
              end)
          .then("However, %s.", cause)
          .known(before.operation(), "%s is in the list", name)
          .broken(
              after.operation(),
              after.ofRead() ? "%s must be in it, and is not" : "%2$s must come after %1$s",
              name,
              other);
    }
  }

  /** An acknowledged read and its result. */
  record Read(OperationRecord operation, List<?> shown) {
    long begin() {
      return operation.invoke().index();
    }

    long end() {
      return operation.returnIndex();
    }
  }

  /**
   * What a history says of one list.
   *
   * @param appends by element
   * @param reads the acknowledged ones
   */
  record Appended(String key, Map<Object, OperationRecord> appends, List<Read> reads) {

    static Appended of(String key, List<OperationRecord> operations) {
      Appended list = new Appended(key, new LinkedHashMap<>(), new ArrayList<>());
      for (OperationRecord operation : operations) {
        Entry invoke = operation.invoke();
        switch (invoke.f()) {
          case "append" -> {
            Object element = invoke.value();
            if (element == null || list.appends.put(element, operation) != null) {
              throw HistoryException.at(invoke, "an append has an element of its own");
            }
          }
          case "read" -> {
            if (operation.outcome() == EntryType.OK) {
              list.reads.add(new Read(operation, Values.list(Values.completion(operation))));
            }
          }
          default -> throw HistoryException.unknown(invoke, "a list knows append and read");
        }
      }
      return list;
    }

    List<OperationRecord> acknowledged() {
      return appends.values().stream().filter(each -> each.outcome() == EntryType.OK).toList();
    }

    /** Of the reads that show most the first one; null when there is none. */
    @Nullable Read longest() {
      return reads.stream().max(Comparator.comparingInt(read -> read.shown.size())).orElse(null);
    }

    static String name(@Nullable Object element) {
      return "element " + (element == null ? "null" : EntryJson.valueText(element));
    }
  }
}
