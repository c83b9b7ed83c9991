package dev.assay.checker.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.model.RegisterModel;
import dev.assay.checker.play.Histories;
import dev.assay.checker.play.RandomRegister;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Registers with deletes: the checker against all orders. */
class DeletesDifferentialTest {
  private static final long SEED = 20_270_103;
  private static final Limits LIMITS = new Limits(600_000, 64 << 20);

  private final Map<String, Integer> counts = new TreeMap<>();

  @Test
  void theCheckerAgreesWithAllOrders() {
    compare(2_000);
  }

  @Test
  @Tag("judges")
  void theCheckerAgreesWithAllOrdersOnManyHistories() {
    compare(Histories.count(40_000));
  }

  private void compare(int rounds) {
    for (int round = 0; round < rounds; round++) {
      RandomRegister.Shape shape =
          new RandomRegister.Shape(
              4 + round % 11,
              1 + round % 4,
              round % 7 < 2,
              round % 3 == 0 ? 0.2 : 0,
              round % 5 == 0 ? 0 : 0.2,
              0.4);
      compare(SEED + round, RandomRegister.history(SEED + round, shape));
    }
    assertThat(counts.get("VALID")).as("%s", counts).isGreaterThan(rounds / 4);
    assertThat(counts.get("revived-key")).as("%s", counts).isGreaterThan(rounds / 100);
  }

  private void compare(long seed, List<Entry> history) {
    String where = "seed %d: %s".formatted(seed, history);
    boolean legal = hasOrder(Nil.NIL, Operations.ofClients(history));
    Guarantee result =
        LinearizabilityChecker.linearizable(new RegisterModel(FailedOps.CONSTRAIN, NilReads.ABSENT))
            .check(history, LIMITS)
            .getFirst();
    assertThat(result.verdict() != Verdict.INVALID).as(where).isEqualTo(legal);
    counts.merge(result.verdict().name(), 1, Integer::sum);
    if (result.anomaly().equals(AnomalyNames.REVIVED_KEY)) {
      counts.merge(result.anomaly(), 1, Integer::sum);
      assertThat(result.evidence()).as(where).anyMatch(it -> it.f().equals("delete"));
    }
  }

  /** Tries each operation that no other must precede. */
  private static boolean hasOrder(Object state, List<OperationRecord> left) {
    if (left.stream().allMatch(OperationRecord::indeterminate)) {
      return true;
    }
    for (OperationRecord next : left) {
      Object after = after(state, next);
      if (after != null && left.stream().noneMatch(it -> it.returnIndex() < next.invokeIndex())) {
        List<OperationRecord> rest = new ArrayList<>(left);
        rest.remove(next);
        if (hasOrder(after, rest)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Null if the operation is illegal in this state. */
  private static @Nullable Object after(Object state, OperationRecord operation) {
    Object argument = operation.invoke().value();
    if (argument instanceof List<?> pair) {
      boolean matches = state.equals(pair.getFirst());
      return matches == operation.failed() ? null : matches ? pair.getLast() : state;
    }
    if (operation.f().equals("read")) {
      return operation.ok() && state.equals(operation.lastEntry().value()) ? state : null;
    }
    return operation.failed() ? state : Objects.requireNonNullElse(argument, Nil.NIL);
  }
}
