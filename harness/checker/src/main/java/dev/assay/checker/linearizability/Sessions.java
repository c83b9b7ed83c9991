package dev.assay.checker.linearizability;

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
 * Session order over the items of a {@link ProblemBuilder}. An operation follows those of its
 * session that completed before its invocation; concurrent operations of a session are unordered.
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

  /** The operation's session, or its process if it has none. */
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
   * Moves the start of each read-only item back to the latest start among its session predecessors.
   * A read may be stale, that is, ordered earlier than real time allows, but not before the earlier
   * operations of its own session. Returns the items sorted by their new starts.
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

  /** Each operation's immediate mandatory session predecessors; {@code all} is by number. */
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
        // An item that ended before the latest of these began is implied transitively.
        int covered = last.stream().mapToInt(each -> invoked[each]).max().orElse(-1);
        last.removeIf(each -> end[each] < covered);
        before[number[item]] = last.stream().mapToInt(each -> number[each]).sorted().toArray();
      }
    }
    return before;
  }
}
