package dev.assay.checker.linear;

import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.history.OperationRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The order within sessions, over the items of a {@link ProblemBuilder}. An operation comes after
 * those of its session that were completed when it was invoked; a session that has several open at
 * once leaves those in no order.
 */
final class Sessions {
  private final IntFunction<OperationRecord> operations;
  private final int[] invoked;
  private final int[] start;
  private final int[] end;

  /** {@link #bringForward} changes {@code start}. */
  Sessions(IntFunction<OperationRecord> operations, int[] start, int[] end) {
    this.operations = operations;
    this.invoked = start.clone();
    this.start = start;
    this.end = end;
  }

  /** The operation's session; without one, the process stands for it. */
  static String sessionOf(OperationRecord operation) {
    String session = operation.session();
    return session != null ? "session " + session : "process " + operation.invoke().actor();
  }

  private List<int[]> bySession(int[] items) {
    Map<String, IntStack> sessions = new LinkedHashMap<>();
    for (int item : items) {
      sessions.computeIfAbsent(sessionOf(operations.apply(item)), _ -> new IntStack()).push(item);
    }
    return sessions.values().stream()
        .map(session -> ProblemBuilder.sortedBy(session.toArray(), invoked))
        .toList();
  }

  /**
   * Lets the items that only observe begin as soon as the last one of their session before them
   * could begin: they may be late, that is, stand further ahead in the order than real time says,
   * though not ahead of their own session. Returns the items by their new starts.
   */
  int[] bringForward(int[] mandatory, BitSet observes) {
    IntStack moved = new IntStack(mandatory.length + 1);
    for (int[] session : bySession(mandatory)) {
      int[] completed = ProblemBuilder.sortedBy(session, end);
      int next = 0;
      int earliest = 0;
      for (int item : session) {
        while (end[completed[next]] < invoked[item]) {
          earliest = Math.max(earliest, start[completed[next++]]);
        }
        start[item] = observes.get(item) ? earliest : start[item];
        moved.push(item);
      }
    }
    return ProblemBuilder.sortedBy(moved.toArray(), start);
  }

  /**
   * By number, the mandatory operations of its session that come right before it.
   *
   * @param all the items by number
   */
  int[][] before(int[] all, int mandatory) {
    int[] number = new int[start.length];
    IntStream.range(0, all.length).forEach(at -> number[all[at]] = at);
    int[][] before = new int[all.length][];
    for (int[] session : bySession(all)) {
      int[] known = Arrays.stream(session).filter(item -> number[item] < mandatory).toArray();
      int[] completed = ProblemBuilder.sortedBy(known, end);
      List<Integer> last = new ArrayList<>();
      int next = 0;
      for (int item : session) {
        while (next < completed.length && end[completed[next]] < invoked[item]) {
          last.add(completed[next++]);
        }
        // What ended before the latest of these began comes before one that is listed.
        int covered = last.stream().mapToInt(each -> invoked[each]).max().orElse(-1);
        last.removeIf(each -> end[each] < covered);
        before[number[item]] = last.stream().mapToInt(each -> number[each]).sorted().toArray();
      }
    }
    return before;
  }
}
