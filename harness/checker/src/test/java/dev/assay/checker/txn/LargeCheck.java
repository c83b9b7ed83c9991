package dev.assay.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import java.lang.management.ManagementFactory;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Compares the work for one large history with that for as many transactions in small ones. A
 * quadratic algorithm needs {@link #PARTS} times as much for the large one, on any machine.
 */
final class LargeCheck {
  static final Limits LIMITS = new Limits(600_000, Limits.DEFAULT.memoryBytes());

  private static final int PARTS = 200;

  private LargeCheck() {}

  static void assertValid(TxnChecker checker, int size, IntFunction<TxnHistory> histories) {
    assertScales(
        history -> assertThat(checker.verdict(history, LIMITS)).isEqualTo("valid"),
        size,
        histories);
  }

  static void assertScales(
      Consumer<TxnHistory> check, int size, IntFunction<TxnHistory> histories) {
    long small = work(check, histories.apply(size / PARTS), PARTS);
    long large = work(check, histories.apply(size), 1);
    assertThat((double) large / small).as("growth of the work per transaction").isLessThan(15);
  }

  private static long work(Consumer<TxnHistory> check, TxnHistory history, int times) {
    long before = cpuNanos();
    for (int time = 0; time < times; time++) {
      check.accept(history);
    }
    return cpuNanos() - before;
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }
}
