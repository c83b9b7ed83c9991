package dev.assay.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.play.RandomRegister;
import dev.assay.checker.play.RandomSet;
import dev.assay.checker.verdict.Verdict;
import dev.assay.generate.GeneratedModel;
import dev.assay.generate.GeneratedWorkload;
import dev.assay.generate.HistoryGenerator;
import dev.assay.generate.HistorySettings;
import dev.assay.generate.Subject;
import dev.assay.history.formats.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every check that is declared prefix-closed is so, and finds violations before the end. */
class PrefixCheckTest {
  private static final int SEEDS = 8;
  private static final int NOISY_HISTORIES = 400;
  private static final Limits LIMITS = new Limits(600_000, 256 << 20, false, false);

  static Stream<Subject> subjects() {
    return Stream.<Subject>concat(
            Stream.of(GeneratedModel.values()), Stream.of(GeneratedWorkload.values()))
        .filter(subject -> CheckRegistry.named(subject.word()).orElseThrow().isPrefixClosed());
  }

  private static PrefixCheck of(Subject subject) {
    if (subject instanceof GeneratedWorkload) {
      return PrefixCheck.ofRun(subject.word(), LIMITS);
    }
    NamedCheck check = CheckRegistry.named(subject.word()).orElseThrow();
    return new PrefixCheck(
        check, check.ofRecorded(CheckRegistry.OF_RUN, Meaning.ASSAY, false), LIMITS);
  }

  @Test
  void everyPrefixClosedCheckHasAGeneratorForEachOfItsRules() {
    assertThat(subjects().map(Subject::word))
        .containsAll(CheckRegistry.names(NamedCheck::isPrefixClosed));
    assertThat(GeneratedWorkload.names())
        .containsAll(CheckRegistry.names(check -> check.isPrefixClosed() && check.takesRules()));
  }

  @ParameterizedTest
  @MethodSource("subjects")
  @Tag("runs")
  void noPrefixOfAValidHistoryIsInvalid(Subject subject) {
    PrefixCheck check = of(subject);
    for (int seed = 1; seed <= SEEDS; seed++) {
      int values = subject.repeats() && seed % 4 == 0 ? 3 : 0;
      HistorySettings settings =
          new HistorySettings(seed, 50, 2 + seed % 5, seed % 4, seed % 3, values, seed % 2 == 0);
      List<Entry> history = HistoryGenerator.generate(subject, settings);
      for (int length = 0; length <= history.size(); length++) {
        assertThat(check.violationIn(history.subList(0, length)).map(Judgement::reason))
            .as("%s, %d lines", settings, length)
            .isEmpty();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("subjects")
  void aPlantedViolationIsFoundAtItsLastLine(Subject subject) {
    PrefixCheck check = of(subject);
    for (String plant : subject.plants().keySet()) {
      for (int seed = 1; seed <= SEEDS; seed++) {
        List<Entry> history = new ArrayList<>();
        HistorySettings settings = HistorySettings.of(seed, 50, 3, 0);
        HistoryGenerator.Planted planted =
            HistoryGenerator.generate(subject, settings, List.of(plant), history::add)
                .planted()
                .getFirst();
        assertThat(check.violationIn(history.subList(0, (int) planted.lastIndex() + 1)))
            .as("%s, seed %d", plant, seed)
            .isPresent();
      }
    }
  }

  @Test
  void aViolationOfARegisterOutlastsEveryLaterLine() {
    var shape = new RandomRegister.Shape(12, 4, true, 0.15, 0.2, 0.2);
    assertViolationsLast(GeneratedModel.CAS_REGISTER, seed -> RandomRegister.history(seed, shape));
  }

  @Test
  void aViolationOfASetOutlastsEveryLaterLine() {
    var shape = new RandomSet.Shape(12, 4, 1, 0.15, 0.25, true);
    assertViolationsLast(GeneratedModel.SET, seed -> RandomSet.history(seed, shape));
    assertViolationsLast(GeneratedWorkload.SET, seed -> RandomSet.history(seed, shape));
  }

  private static void assertViolationsLast(Subject subject, LongFunction<List<Entry>> histories) {
    PrefixCheck check = of(subject);
    int invalid = 0;
    for (long seed = 1; seed <= NOISY_HISTORIES; seed++) {
      List<Entry> history = histories.apply(seed);
      boolean violated = false;
      for (int length = 1; length <= history.size(); length++) {
        boolean now = check.violationIn(history.subList(0, length)).isPresent();
        assertThat(violated && !now).as("seed %d, %d lines", seed, length).isFalse();
        violated = now;
      }
      invalid += violated ? 1 : 0;
    }
    assertThat(invalid).isBetween(NOISY_HISTORIES / 10, NOISY_HISTORIES * 9 / 10);
  }

  @Test
  void anUnrelatedOperationMayYetExplainAViolation() {
    List<Entry> history =
        HistoryTable.of(
            """
            0 - invoke add - 1
            0 - ok add - 1
            1 - invoke evict -
            0 - invoke read -
            0 - ok read - []
            1 - ok evict - 1
            """);
    PrefixCheck check = of(GeneratedModel.SET);
    List<Entry> prefix = history.subList(0, 5);
    assertThat(Judge.judge(prefix, check.checkers(), LIMITS).verdict()).isEqualTo(Verdict.INVALID);
    assertThat(Judge.judge(history, check.checkers(), LIMITS).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(check.violationIn(prefix)).isEmpty();
  }

  @Test
  void aCheckThatNeedsACompleteHistoryIsRefused() {
    assertThatThrownBy(() -> PrefixCheck.ofRun("total-queue", LIMITS))
        .hasMessage("this check needs a complete history");
  }
}
