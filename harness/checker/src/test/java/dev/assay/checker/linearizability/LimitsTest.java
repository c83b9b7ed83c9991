package dev.assay.checker.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Operations;
import dev.assay.checker.linearizability.Search.SearchResult;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.model.RegisterModel;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The limits hold, and easy keys are judged though others are hopeless. */
class LimitsTest {
  private static final RegisterModel REGISTER =
      new RegisterModel(FailedOps.CONSTRAIN, NilReads.ABSENT);

  /** Many concurrent chains of compare-and-sets among which no order exists, but a late read. */
  private static HistoryBuilder hopeless() {
    HistoryBuilder history = new HistoryBuilder();
    for (int process = 0; process < 40; process++) {
      history.invoke(process, "cas", List.of((long) process % 7, (long) (process * 3 + 1) % 7));
    }
    history.did(100, "write", 0L);
    for (int process = 0; process < 40; process++) {
      history.ok(process, "cas", List.of((long) process % 7, (long) (process * 3 + 1) % 7));
    }
    return history.did(100, "read", 6L).did(100, "read", 99L).did(100, "write", 99L);
  }

  @Test
  void givesUpWhenTheMemoryIsUsedUp() {
    Budget budget = Budget.start(new Limits(60_000, 4 << 20), System::nanoTime, Long.MAX_VALUE);
    Problem problem = Problem.of(REGISTER, Operations.pair(hopeless().build()), Order.REAL_TIME);
    assertThat(Search.run(problem, budget))
        .isInstanceOfSatisfying(
            SearchResult.GaveUp.class,
            gaveUp -> assertThat(gaveUp.why()).isEqualTo("the memory limit was reached"));
  }

  @Test
  void givesUpWhenTheTimeIsUp() {
    AtomicLong clock = new AtomicLong();
    Budget budget =
        Budget.start(
            new Limits(1_000, 1 << 30), () -> clock.addAndGet(100_000_000), Long.MAX_VALUE);
    Problem problem = Problem.of(REGISTER, Operations.pair(hopeless().build()), Order.REAL_TIME);
    assertThat(Search.run(problem, budget))
        .isInstanceOfSatisfying(
            SearchResult.GaveUp.class,
            gaveUp -> assertThat(gaveUp.why()).isEqualTo("the time limit was reached"));
  }

  @Test
  void decidesTenThousandOperationsOfTwentyClients() {
    long seed = 20;
    List<Entry> history = new RandomHistories(seed, 10_000, 20, 0, 0.02).generate(0);
    Guarantee guarantee =
        LinearizabilityChecker.linearizable(REGISTER)
            .check(history, new Limits(600_000, 128 << 20))
            .getFirst();
    assertThat(guarantee.verdict())
        .as("seed %d: %s", seed, guarantee.reason())
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void withoutExplanationsTheVerdictStaysAndNamesTheKey() {
    HistoryBuilder history = new HistoryBuilder().did(0, "write", 1L).did(0, "write", 2L);
    LinearizabilityChecker<?, ?> checker = LinearizabilityChecker.linearizable(REGISTER);
    Limits brief = new Limits(60_000, 1 << 30, true, false);
    assertThat(checker.check(history.build(), brief).getFirst().verdict()).isEqualTo(Verdict.VALID);
    Guarantee stale = checker.check(history.did(1, "read", 1L).build(), brief).getFirst();
    assertThat(stale.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(stale.reason()).isEqualTo("Not linearizable on key x.");
    assertThat(stale.evidence()).isEmpty();
  }

  @Test
  void aHopelessKeyDoesNotHideAViolationElsewhere() {
    HistoryBuilder history = hopeless();
    // The memory ends it, however slow the machine is.
    Limits limits = new Limits(3_600_000, 4 << 20);
    Guarantee unknown =
        LinearizabilityChecker.linearizable(REGISTER).check(history.build(), limits).getFirst();
    assertThat(unknown.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(unknown.reason()).contains("key x", "memory limit was reached", "of 44 operations");
    history.add(EntryType.INVOKE, 200, "read", "y", null, null);
    history.add(EntryType.OK, 200, "read", "y", 5L, null);
    Guarantee invalid =
        LinearizabilityChecker.linearizable(REGISTER).check(history.build(), limits).getFirst();
    assertThat(invalid.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(invalid.reason()).contains("key y");
  }

  @Test
  void aViolationIsReportedWithoutWaitingForAHardKey() {
    HistoryBuilder history = hopeless();
    for (String key : List.of("y", "z")) {
      history.add(EntryType.INVOKE, 200, "read", key, null, null);
      history.add(EntryType.OK, 200, "read", key, 5L, null);
    }
    LinearizabilityChecker<?, ?> checker = LinearizabilityChecker.linearizable(REGISTER);
    Guarantee first =
        checker.check(history.build(), new Limits(600_000, 4 << 20, false, true)).getFirst();
    assertThat(first.reason()).contains("key y");
    assertThat(first.story()).contains(Earliest.DOUBT);
    assertThat(first.details()).containsEntry("keysInvalid", 1L).containsEntry("keysUnchecked", 2L);
    Guarantee all =
        checker.check(history.build(), new Limits(600_000, 4 << 20, true, true)).getFirst();
    assertThat(all.details()).containsEntry("keysInvalid", 2L).containsEntry("keysUnchecked", 1L);
  }
}
