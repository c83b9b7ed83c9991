package dev.assay.checker.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.play.Histories;
import dev.assay.checker.play.Recording;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.assertj.core.description.Description;
import org.assertj.core.description.TextDescription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The check of transactions against the definition of every model, on random histories. */
@Tag("judges")
class TxnModelsDifferentialTest {
  private static final long SEED = 20_261_201;

  /** How many: more with {@code -Dassay.histories=1000000}. */
  private static final int HISTORIES = Histories.count(2_000);

  /** All models, by Adya's phenomena, and what is said of those that are broken. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void agreesWithTheDefinitionsOfAllModels(boolean lists) {
    Map<Consistency, Integer> kept = new EnumMap<>(Consistency.class);
    for (long seed = SEED; seed < SEED + HISTORIES; seed++) {
      Random random = new Random(seed);
      List<Entry> history =
          seed % 4 == 0
              ? new RandomTxns(random, lists).generate()
              : new RandomReads(random, lists).generate();
      if (history.stream().anyMatch(entry -> entry.type() == EntryType.OK)) {
        Set<Consistency> satisfied = AdyaOracle.satisfied(history, lists);
        for (Consistency model : Consistency.values()) {
          judge(history, lists, model, satisfied, seed);
          kept.merge(model, satisfied.contains(model) ? 1 : 0, Integer::sum);
        }
      }
    }
    assertThat(kept.get(Consistency.STRICT_SERIALIZABLE)).isGreaterThan(HISTORIES / 50);
    assertThat(kept.get(Consistency.READ_COMMITTED)).isLessThan(HISTORIES * 49 / 50);
    assertThat(kept.get(Consistency.CURSOR_STABILITY))
        .isLessThan(kept.get(Consistency.READ_COMMITTED));
    assertThat(kept.get(Consistency.UPDATE_ATOMIC)).isLessThan(kept.get(Consistency.READ_ATOMIC));
  }

  private static void judge(
      List<Entry> history,
      boolean lists,
      Consistency model,
      Set<Consistency> satisfied,
      long seed) {
    TxnChecker checker = lists ? TxnChecker.ofLists(model) : TxnChecker.ofRegisters(model);
    Guarantee guarantee = checker.check(history, Limits.DEFAULT).getFirst();
    Description about =
        new TextDescription(
            "seed %d, %s: %s%n%s", seed, model.word(), Recording.text(history), guarantee);
    assertThat(guarantee.verdict())
        .as(about)
        .isEqualTo(satisfied.contains(model) ? Verdict.VALID : Verdict.INVALID);
    if (guarantee.verdict() == Verdict.INVALID && !satisfied.isEmpty()) {
      assertThat(String.valueOf(guarantee.details().get("not")).split("[^a-z-]+"))
          .as(about)
          .doesNotContainAnyElementsOf(satisfied.stream().map(Consistency::word).toList());
    }
  }
}
