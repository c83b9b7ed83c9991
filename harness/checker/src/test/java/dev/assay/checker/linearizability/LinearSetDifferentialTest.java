package dev.assay.checker.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.checker.judge.ModelCheckers;
import dev.assay.checker.play.Histories;
import dev.assay.checker.play.Orders;
import dev.assay.checker.play.RandomSet;
import dev.assay.checker.play.Recording;
import dev.assay.checker.verdict.Verdict;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The model {@code set} against all orders. */
class LinearSetDifferentialTest {
  private static final Checker SET = ModelCheckers.of("set", CheckRegistry.OF_RUN).orElseThrow();
  private static final long SEED = 20_261_130;
  private static final Limits LIMITS = new Limits(600_000, 256 << 20);

  @Test
  void theCheckerAgreesWithAllOrders() {
    for (int round = 0; round < Histories.count(8_000); round++) {
      long seed = SEED + round;
      List<Entry> history = RandomSet.history(seed, shape(round, 2 + round % 7));
      assertThat(SET.check(history, LIMITS).getFirst().verdict())
          .as(() -> "seed %d: %s".formatted(seed, Recording.text(history)))
          .isEqualTo(allOrders(history));
    }
  }

  private static RandomSet.Shape shape(int round, int operations) {
    return new RandomSet.Shape(
        operations,
        1 + round % 7,
        round % 5 == 0 ? 2 : 1,
        round % 3 == 0 ? 0 : round % 3 == 1 ? 0.05 : 0.3,
        round % 4 == 0 ? 0 : 3.0 / operations,
        /* repeats= */ false);
  }

  private static Verdict allOrders(List<Entry> history) {
    boolean said = true;
    boolean explained = true;
    for (List<OperationRecord> set : Operations.byKey(Operations.ofClients(history)).values()) {
      List<OperationRecord> telling =
          set.stream().filter(LinearSetDifferentialTest::tells).toList();
      long firstAdd =
          set.stream()
              .filter(each -> each.invoke().f().equals("add"))
              .mapToLong(each -> each.invoke().index())
              .min()
              .orElse(-1);
      said &=
          telling.stream()
              .anyMatch(each -> each.invoke().f().equals("read") && each.returnIndex() > firstAdd);
      explained &= Orders.explain(telling, Set.of(), LinearSetDifferentialTest::after);
    }
    return !explained ? Verdict.INVALID : said ? Verdict.VALID : Verdict.UNKNOWN;
  }

  private static boolean tells(OperationRecord operation) {
    return operation.invoke().f().equals("add")
        ? operation.outcome() != EntryType.FAIL
        : operation.outcome() == EntryType.OK;
  }

  private static @Nullable Set<Object> after(Set<Object> there, OperationRecord next) {
    if (next.invoke().f().equals("add")) {
      Set<Object> more = new HashSet<>(there);
      more.add(Objects.requireNonNull(next.invoke().value()));
      return more;
    }
    List<?> shown = Values.completion(next).value() instanceof List<?> list ? list : List.of();
    boolean all = shown.size() == there.size() && there.equals(new HashSet<Object>(shown));
    return all ? there : null;
  }
}
