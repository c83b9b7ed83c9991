package dev.assay.checker.txn;

import static dev.assay.checker.txn.Txns.append;
import static dev.assay.checker.txn.Txns.read;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The names of the models, their hierarchy, and the anomalies that separate them. */
class ConsistencyTest {
  private static final Txns LOST_UPDATE =
      concurrent(List.of(List.of(read("x"), append("x", 1)), List.of(read("x"), append("x", 2))));
  private static final Txns FRACTURED_READ =
      concurrent(
          List.of(List.of(append("x", 1), append("y", 1)), List.of(read("x", 1L), read("y"))));
  private static final Txns G_SINGLE =
      concurrent(
          List.of(
              List.of(append("x", 1)),
              List.of(read("x", 1L), append("y", 1)),
              List.of(read("y", 1L), read("x"))));

  private static Txns concurrent(List<List<Object>> transactions) {
    return new Txns().together(0, transactions);
  }

  private static Guarantee check(Txns txns, String model) {
    return TxnChecker.ofLists(Consistency.of(model).orElseThrow())
        .check(txns.entries(), Limits.DEFAULT)
        .getFirst();
  }

  @ParameterizedTest
  @CsvSource({
    "monotonic-view, VALID, VALID, VALID",
    "monotonic-snapshot-read, VALID, VALID, VALID",
    "monotonic-atomic-view, VALID, VALID, VALID",
    "cursor-stability, INVALID, VALID, VALID",
    "causal-cerone, VALID, INVALID, VALID",
    "prefix, VALID, INVALID, VALID",
    "update-atomic, INVALID, INVALID, VALID",
    "parallel-snapshot-isolation, INVALID, INVALID, VALID",
    "forward-consistent-view, INVALID, INVALID, INVALID",
    "update-serializable, INVALID, INVALID, INVALID",
  })
  void aPartlyCheckedModelProhibitsItsAnomaliesAndAPassNamesItsScope(
      String model, Verdict lostUpdate, Verdict fracturedRead, Verdict single) {
    assertThat(check(LOST_UPDATE, model).verdict()).isEqualTo(lostUpdate);
    assertThat(check(FRACTURED_READ, model).verdict()).isEqualTo(fracturedRead);
    assertThat(check(G_SINGLE, model).verdict()).isEqualTo(single);
    Txns serial = new Txns().alone(0, append("x", 1)).alone(0, read("x", 1L));
    assertThat(check(serial, model).reason()).contains(model + " Assay looks only for ");
    assertThat(check(serial, "read-committed").reason()).doesNotContain("only");
  }

  @ParameterizedTest
  @CsvSource({
    "PL-CS, CURSOR_STABILITY",
    "PL-2L, MONOTONIC_VIEW",
    "PL-MSR, MONOTONIC_SNAPSHOT_READ",
    "PL-FCV, FORWARD_CONSISTENT_VIEW",
    "PL-3U, UPDATE_SERIALIZABLE",
    "causal, CAUSAL_CERONE",
    "view-serializable, SERIALIZABLE",
    "session-serializable, STRONG_SESSION_SERIALIZABLE",
  })
  void anAliasNamesItsModel(String alias, Consistency model) {
    assertThat(Consistency.of(alias)).contains(model);
  }

  @Test
  void everyModelLiesBetweenReadUncommittedAndStrictSerializable() {
    for (Consistency model : Consistency.values()) {
      assertThat(Consistency.weakest(List.of(model, Consistency.STRICT_SERIALIZABLE)))
          .containsOnly(model);
      assertThat(Consistency.weakest(List.of(model, Consistency.READ_UNCOMMITTED)))
          .containsOnly(Consistency.READ_UNCOMMITTED);
    }
  }

  @Test
  void aLostUpdateBreaksTheModelsAboveCursorStabilityAndUpdateAtomic() {
    Guarantee guarantee = check(LOST_UPDATE, "cursor-stability");
    assertThat(guarantee.details())
        .containsEntry("notEven", List.of("cursor-stability", "update-atomic"));
    assertThat(String.valueOf(guarantee.details().get("not")))
        .contains("parallel-snapshot-isolation", "update-serializable", "repeatable-read")
        .doesNotContain("monotonic", "prefix", "causal", "read-atomic");
  }
}
