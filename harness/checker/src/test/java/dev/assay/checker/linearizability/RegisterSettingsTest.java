package dev.assay.checker.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Nil;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.model.RegisterModel;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories of a register that are right or wrong by what a failure and a read of nil say. */
class RegisterSettingsTest {
  private static void judge(
      HistoryBuilder history, FailedOps failedOps, NilReads nilReads, boolean valid) {
    RegisterModel model = new RegisterModel(failedOps, nilReads);
    assertThat(
            LinearizabilityChecker.linearizable(model)
                .check(history.build(), Limits.DEFAULT)
                .getFirst()
                .verdict())
        .isEqualTo(valid ? Verdict.VALID : Verdict.INVALID);
  }

  @ParameterizedTest
  @CsvSource({"CONSTRAIN, ABSENT", "CONSTRAIN, UNKNOWN", "DROP, ABSENT", "DROP, UNKNOWN"})
  void eachSettingDecidesItsOwnQuestion(FailedOps failedOps, NilReads nilReads) {
    boolean drops = failedOps == FailedOps.DROP;
    boolean unknown = nilReads == NilReads.UNKNOWN;
    HistoryBuilder refusedFromTheValueThatIsThere =
        new HistoryBuilder()
            .did(0, "write", 1L)
            .invoke(1, "cas", List.of(1L, 2L))
            .fail(1, "cas", List.of(1L, 2L))
            .did(2, "read", 1L);
    judge(refusedFromTheValueThatIsThere, failedOps, nilReads, drops);
    HistoryBuilder nilAfterAWrite =
        new HistoryBuilder().did(0, "write", 1L).did(1, "read", Nil.NIL);
    judge(nilAfterAWrite, failedOps, nilReads, unknown);
    HistoryBuilder both =
        new HistoryBuilder()
            .did(0, "write", 1L)
            .invoke(1, "cas", List.of(1L, 2L))
            .invoke(2, "read", null)
            .fail(1, "cas", List.of(1L, 2L))
            .ok(2, "read", Nil.NIL);
    judge(both, failedOps, nilReads, drops && unknown);
  }

  @ParameterizedTest
  @CsvSource({"CONSTRAIN, ABSENT", "CONSTRAIN, UNKNOWN", "DROP, ABSENT", "DROP, UNKNOWN"})
  void anAbsentRegisterRefusesAndReadsAsNil(FailedOps failedOps, NilReads nilReads) {
    HistoryBuilder history =
        new HistoryBuilder()
            .did(0, "read", Nil.NIL)
            .invoke(1, "cas", List.of(1L, 2L))
            .fail(1, "cas", List.of(1L, 2L))
            .invoke(0, "write", 3L)
            .invoke(2, "cas", List.of(3L, 4L))
            .fail(2, "cas", List.of(3L, 4L))
            .ok(0, "write", 3L)
            .did(2, "read", 3L);
    judge(history, failedOps, nilReads, true);
  }
}
