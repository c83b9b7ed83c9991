package dev.assay.checker.txn;

import static dev.assay.checker.txn.Txns.append;
import static dev.assay.checker.txn.Txns.read;
import static dev.assay.checker.txn.Txns.see;
import static dev.assay.checker.txn.Txns.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Guarantee;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which anomaly a result explains, and how. */
class TxnExplanationTest {
  private static Guarantee check(Txns txns) {
    return TxnChecker.ofLists(Consistency.SNAPSHOT_ISOLATION)
        .check(txns.entries(), Limits.DEFAULT)
        .getFirst();
  }

  private static Txns lostUpdate() {
    return new Txns().alone(0, read("x"), append("x", 1)).alone(1, read("x"), append("x", 2));
  }

  @Test
  void anAnomalyWithoutACycleHasACounterexample() {
    assertThat(check(lostUpdate()).story())
        .startsWith(
            "Let T1 be the transaction of process 0 from line 1 to 2: read key x as [], append 1 to"
                + " key x.",
            "Then let T2 be the transaction of process 1 from line 3 to 4: read key x as [], append"
                + " 2 to key x.",
            "T1 and T2 read the same version of key x, wrote to that key and committed, so the"
                + " later one missed the other's write.");
  }

  @Test
  void anAbortedReadNamesTheAbortedWriter() {
    Txns txns = new Txns().invoke(0, write("x", 1)).fail(0, write("x", 1)).alone(1, see("x", 1L));
    List<String> lines =
        TxnChecker.ofRegisters(Consistency.READ_COMMITTED)
            .check(txns.entries(), Limits.DEFAULT)
            .getFirst()
            .story();
    assertThat(lines.getFirst()).startsWith("Let T1 be the aborted transaction of process 0");
    assertThat(lines).contains("T2 read key x as 1, which T1 wrote, although T1 aborted.");
  }

  @Test
  void divergentReadsNameTheirFirstDifference() {
    Txns txns =
        new Txns()
            .alone(0, append("x", 1))
            .alone(0, append("x", 2))
            .alone(0, append("x", 3))
            .alone(1, read("x", 1L, 2L, 3L))
            .alone(2, read("x", 1L, 3L));
    assertThat(check(txns).story().get(2))
        .startsWith("At position 2 of key x, T1 saw 3 and T2 saw 2");
  }

  @Test
  void theEarliestAnomalyLeadsAndTheMostSeriousShortOneIsNamed() {
    Guarantee both = check(withReadCycle(lostUpdate(), 4));
    assertThat(both.anomaly()).isEqualTo("lost-update");
    assertThat(Earliest.worstAnomaly(both)).isEqualTo("G1c");
    assertThat(Earliest.worstAnomaly(check(withReadCycle(lostUpdate(), 5))))
        .isEqualTo("lost-update");
  }

  private static Txns withReadCycle(Txns txns, int length) {
    for (int at = 0; at < length; at++) {
      txns.alone(at, append("k" + at, 1), read("k" + ((at + 1) % length), 1L));
    }
    return txns;
  }

  @Test
  void eachFurtherKindGetsOneLine() {
    Txns txns = lostUpdate().alone(0, append("a", 1), append("b", 1));
    for (int reader = 0; reader < 3; reader++) {
      txns.alone(reader, read("a", 1L), read("b"));
    }
    assertThat(check(txns).story())
        .filteredOn(line -> line.startsWith("Also fractured-read"))
        .singleElement()
        .asString()
        .endsWith("(and 2 more like it).");
  }

  @Test
  void countsIncludeTheNumberOfAbortedTransactions() {
    Guarantee valid =
        check(
            new Txns()
                .alone(0, append("x", 1))
                .alone(0, read("x", 1L))
                .invoke(1, append("x", 2))
                .fail(1, append("x", 2))
                .invoke(2, append("x", 3)));
    assertThat(valid.reason())
        .startsWith("The 4 transactions (2 committed, 1 aborted, 1 with an unknown outcome) have");
    assertThat(valid.details()).containsEntry("transactions", 4L).containsEntry("aborted", 1L);
  }
}
