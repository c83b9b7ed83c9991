package dev.assay.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.run.RunHistory;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault that a real machine could not have had never counts against the server. */
final class LimitsOfFaultsTest {
  private static RunHistory twoWrites() {
    return new RunHistory()
        .run(List.of("read", "write"), List.of())
        .operation("write", 1L, EntryType.OK)
        .operation("write", 2L, EntryType.OK);
  }

  private static Verdict linearizable(RunHistory run) {
    var checkers = WorkloadCheckers.of("register").orElseThrow();
    return Judge.judge(run.ending().build(), checkers, Limits.DEFAULT)
        .guarantees()
        .getFirst()
        .verdict();
  }

  @ParameterizedTest
  @CsvSource({"true, UNKNOWN", "false, INVALID"})
  void aWriteIsLostOnlyIfTheDiskCannotHaveMissedItsSync(boolean missed, Verdict expected) {
    RunHistory run = twoWrites().endOfFault("power-loss", Map.of(Events.MISSED_SYNCS, missed));
    assertThat(linearizable(run.operation("read", 1L, EntryType.OK))).isEqualTo(expected);
  }

  @Test
  void aMissedSyncExcusesNoEarlierViolation() {
    RunHistory run = twoWrites().operation("read", 1L, EntryType.OK);
    assertThat(linearizable(run.endOfFault("power-loss", Map.of(Events.MISSED_SYNCS, true))))
        .isEqualTo(Verdict.INVALID);
  }

  @ParameterizedTest
  @CsvSource({"true, UNKNOWN", "false, INVALID"})
  void aDeadlineThatAClockFaultCouldNotShiftExcusesAStall(boolean unshifted, Verdict expected) {
    RunHistory run =
        twoWrites().endOfFault("clock-jump", Map.of(Events.UNSHIFTED_DEADLINES, unshifted));
    Guarantee missed = Guarantee.invalid("progress", "no-progress", "Late.", List.of(), List.of());
    assertThat(new GapExcuses(run.build()).stall(missed, 0, 1).verdict()).isEqualTo(expected);
  }
}
