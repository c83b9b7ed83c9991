package dev.assay.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.eventual.SetFullChecker;
import dev.assay.checker.kafka.KafkaChecker;
import dev.assay.checker.linearizability.LinearizabilityChecker;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.model.RegisterModel;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.set.SetChecker;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which of several violations a result shows, and what it says about the others. */
class EarliestExamplesTest {
  private static final Checker REGISTER =
      LinearizabilityChecker.linearizable(new RegisterModel(FailedOps.CONSTRAIN, NilReads.ABSENT));

  private static final String OVERLAPPING_WRITES =
      """
      0 - invoke write k 7
      1 - invoke write k 8
      0 - ok write k 7
      1 - ok write k 8
      2 - invoke read k
      2 - ok read k 7
      3 - invoke read k
      3 - ok read k 8
      """;

  private static Guarantee check(Checker checker, String table) {
    return checker
        .check(HistoryTable.of(table), new Limits(600_000, 1 << 28, false, true))
        .getFirst();
  }

  @Test
  void theFirstStaleReadOfAllKeysIsShown() {
    Guarantee shown =
        check(
            REGISTER,
            """
            0 - invoke write a 1
            0 - ok write a 1
            0 - invoke write b 1
            0 - ok write b 1
            1/n2 - invoke read b
            1/n2 - ok read b null
            2/n1 - invoke read b
            2/n1 - ok read b null
            3/n3 - invoke read a
            3/n3 - ok read a null
            """);
    assertThat(shown.reason()).contains("key b", "process 1 on n2", "2 keys are affected");
    assertThat(shown.details()).containsEntry(Earliest.INDEX, 5L);
  }

  @Test
  void afterOverlappingWritesEitherReadMayBeTheWrongOne() {
    Guarantee shown = check(REGISTER, OVERLAPPING_WRITES);
    assertThat(shown.reason()).contains("both the read of 7", "and the read of 8");
    assertThat(String.join(" ", shown.story()))
        .contains("op2 and op1 overlap", "Either op3 or op4 may be the wrong one.")
        .doesNotContain("newer");
    assertThat(shown.details()).containsEntry("ambiguous", true);
  }

  @Test
  void aWorseAnomalyThatComesLaterIsStillNamed() {
    Guarantee shown =
        check(
            new SetChecker(),
            """
            0/n1 - invoke add - 1
            0/n1 - ok add - 1
            0/n1 - invoke read -
            0/n1 - ok read - []
            0/n1 - invoke add - 2
            0/n1 - ok add - 2
            0/n1 - invoke read -
            0/n1 - ok read - [1]
            """);
    assertThat(shown.anomaly()).isEqualTo("stale");
    assertThat(Earliest.worstAnomaly(shown)).isEqualTo("lost");
    assertThat(shown.story().getLast()).startsWith("Later, also lost: Element 2");
  }

  @Test
  void aSetThatMustNotLagShowsTheFirstReadThatMissedAnElement() {
    Guarantee shown =
        check(
            new SetFullChecker(false, true),
            """
            0 - invoke add - 1
            0 - ok add - 1
            1 - invoke read -
            1 - ok read - []
            2 - invoke read -
            2 - ok read - []
            3 - invoke read -
            3 - ok read - [1]
            """);
    assertThat(Earliest.index(shown)).isEqualTo(3);
    assertThat(String.join(" ", shown.story())).contains("However, the read by process 1");
  }

  @Test
  void aLostMessageIsShownWithTheFirstPollThatPassedIt() {
    Guarantee shown =
        check(
            new KafkaChecker(),
            """
            0 - invoke send - [['send','k',10]]
            0 - ok send - [['send','k',[0,10]]]
            0 - invoke send - [['send','k',11]]
            0 - ok send - [['send','k',[1,11]]]
            1 - invoke poll - [['poll']]
            1 - ok poll - [['poll',{'k':[[1,11]]}]]
            0 - invoke send - [['send','k',12]]
            0 - ok send - [['send','k',[2,12]]]
            1 - invoke poll - [['poll']]
            1 - ok poll - [['poll',{'k':[[2,12]]}]]
            """);
    assertThat(shown.anomaly()).isEqualTo("lost-write");
    assertThat(Earliest.index(shown)).isEqualTo(5);
  }

  @Test
  void aSingleViolationCostsOneMoreCheckAndAMillionCostFew() {
    List<Long> cuts = new ArrayList<>();
    assertThat(earliestOfAllFrom(1_000_000, cuts)).isEqualTo(1_000_000);
    assertThat(cuts).containsExactly(999_999L);
    for (long first : new long[] {0, 17, 500_000, 999_998}) {
      cuts.clear();
      assertThat(earliestOfAllFrom(first, cuts)).isEqualTo(first);
      assertThat(cuts).hasSizeLessThan(30);
    }
  }

  /** Every line from {@code first} on is a violation, and the check always finds the last. */
  private static long earliestOfAllFrom(long first, List<Long> cuts) {
    return Earliest.<Long>search(
        1_000_000L,
        index -> index,
        cut -> {
          cuts.add(cut);
          return cut >= first ? cut : null;
        });
  }
}
