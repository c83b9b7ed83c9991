package dev.assay.checker.txn;

import static dev.assay.checker.txn.Txns.append;
import static dev.assay.checker.txn.Txns.read;
import static dev.assay.checker.txn.Txns.see;
import static dev.assay.checker.txn.Txns.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.checker.txn.TxnHistory.TxnHistoryBuilder;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is known where others' histories say less than ours: no values, or no real time. */
class PartialCompletionsTest {
  private static Guarantee judge(boolean lists, List<Entry> entries) {
    Consistency strict = Consistency.STRICT_SERIALIZABLE;
    return (lists ? TxnChecker.ofLists(strict) : TxnChecker.ofRegisters(strict))
        .check(entries, Limits.DEFAULT)
        .getFirst();
  }

  /** The history with completions at these places that have no value, or nil. */
  private static List<Entry> silent(Txns txns, boolean nil, int... places) {
    List<Entry> entries = new ArrayList<>(txns.entries());
    for (int place : places) {
      Entry line = entries.get(place);
      assertThat(line.type()).isEqualTo(EntryType.OK);
      Object value = nil ? Nil.NIL : null;
      entries.set(place, Entry.line(place, line.type(), line.actor(), line.f(), value));
    }
    return entries;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void withoutAValueNothingIsKnownOfReads(boolean nil) {
    Txns lists = new Txns().alone(0, append("x", 1)).alone(1, read("x")).alone(1, read("x", 1L));
    assertThat(judge(true, lists.entries()).verdict()).isEqualTo(Verdict.INVALID);
    assertThat(judge(true, silent(lists, nil, 3)).verdict()).isEqualTo(Verdict.VALID);
    Txns registers =
        new Txns().alone(0, write("x", 1)).alone(1, see("x", Nil.NIL)).alone(1, see("x", 1L));
    assertThat(judge(false, registers.entries()).verdict()).isEqualTo(Verdict.INVALID);
    assertThat(judge(false, silent(registers, nil, 3)).verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void withoutAValueWritesHappenedAllTheSame() {
    Txns lists = new Txns().alone(0, append("x", 1)).alone(1, read("x"));
    assertThat(judge(true, silent(lists, false, 1)).anomaly()).isEqualTo("G-single-realtime");
    Txns registers = new Txns().alone(0, write("x", 1)).alone(1, see("x", Nil.NIL));
    assertThat(judge(false, silent(registers, false, 1)).anomaly()).isEqualTo("G-single-realtime");
  }

  /** All begin before any ends, each by a process of its own. */
  private static Txns withoutTime(List<List<Object>> transactions) {
    return new Txns().together(0, transactions);
  }

  @Test
  void withoutRealTimeTheOrderOfLinesImpliesNothing() {
    List<Object> late = List.of(append("x", 1));
    assertThat(
            judge(
                    true,
                    withoutTime(List.of(List.of(read("x", 1L)), List.of(read("x")), late))
                        .entries())
                .verdict())
        .isEqualTo(Verdict.VALID);
    assertThat(
            judge(
                    true,
                    withoutTime(
                            List.of(
                                List.of(read("x", 1L), append("y", 1)),
                                List.of(append("x", 1), read("y", 1L))))
                        .entries())
                .anomaly())
        .isEqualTo("G1c");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Timeout(600)
  void withoutRealTimeManyTransactionsAreCheckedQuickly(boolean lists) {
    TxnChecker checker = new TxnChecker(lists, Consistency.STRICT_SERIALIZABLE, false);
    LargeCheck.assertValid(checker, 200_000, size -> chained(lists, size));
  }

  private static TxnHistory chained(boolean lists, int transactions) {
    int ofKey = lists ? 50 : 100_000;
    TxnHistoryBuilder builder = new TxnHistoryBuilder();
    int[] written = new int[transactions];
    for (int txn = 0; txn < transactions; txn++) {
      int key = builder.key("k" + txn / ofKey);
      int before = txn % ofKey;
      written[txn] = builder.newElement(key, (long) txn);
      builder.begin(txn, txn);
      int shown = lists ? before : Math.min(before, 1);
      builder.read(key, written, txn - shown, shown);
      builder.write(key, written[txn]);
      builder.committed(transactions + txn);
    }
    return builder.build();
  }
}
