package dev.assay.checker.bank;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.KnownSteps;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Good, bad and boundary histories of banks. */
class BankCheckerTest {
  private static final String OPENED =
      """
      1/n1 - invoke open - {"accounts":["a","b"],"balance":100}
      1/n1 - ok open - {"accounts":["a","b"],"balance":100}
      """;
  private static final String TRANSFERRED =
      """
      1/n1 - invoke transfer - {"from":"a","to":"b","amount":5}
      1/n1 - ok transfer - {"from":"a","to":"b","amount":5}
      """;

  private static Guarantee judge(String table) {
    return new BankChecker().check(HistoryTable.of(table), Limits.DEFAULT).getFirst();
  }

  private static void expect(Guarantee guarantee, Verdict verdict, String anomaly) {
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(verdict);
    assertThat(guarantee.anomaly()).isEqualTo(anomaly);
    KnownSteps.lead(guarantee);
  }

  private static String read(String balances) {
    return "2/n2 - invoke read -\n2/n2 - ok read - %s\n".formatted(balances);
  }

  @Test
  void aConstantTotalIsValidHoweverStaleTheReadIs() {
    expect(judge(OPENED + TRANSFERRED + read("{'a':95,'b':105}")), Verdict.VALID, "");
    expect(judge(OPENED + TRANSFERRED + read("{'a':100,'b':100}")), Verdict.VALID, "");
  }

  @Test
  void anIndeterminateTransferDoesNotAffectTheVerdict() {
    String lost =
        """
        3 - invoke transfer - {"from":"a","to":"b","amount":50}
        3 - info transfer - {"from":"a","to":"b","amount":50}
        4 - invoke transfer - {"from":"a","to":"b","amount":7}
        """;
    String table = OPENED + TRANSFERRED + lost;
    expect(judge(table + read("{'a':45,'b':155}")), Verdict.VALID, "");
    expect(judge(table + read("{'a':95,'b':105}")), Verdict.VALID, "");
    expect(judge(table + read("{'a':45,'b':105}")), Verdict.INVALID, "wrong-total");
  }

  @Test
  void halfATransferIsAWrongTotal() {
    Guarantee guarantee =
        judge(
            OPENED
                + """
                1 - invoke transfer - {"from":"a","to":"b","amount":5,"doomed":true}
                1 - fail transfer - {"from":"a","to":"b","amount":5,"doomed":true}
                """
                + read("{'a':95,'b':100}"));
    expect(guarantee, Verdict.INVALID, "wrong-total");
    assertThat(guarantee.reason()).isEqualTo("The accounts total 195 instead of 200.");
    assertThat(guarantee.story())
        .containsExactly(
            "Process 1 on n1 opened the accounts a, b atomically, from 0.0000 s to 0.0010 s, with a"
                + " balance of 100 each.",
            "A transfer either moves money between accounts or has no effect.",
            "However, the read by process 2 on n2, from 0.0040 s to 0.0050 s, showed"
                + " {\"a\":95,\"b\":100}: the total was 195 instead of 200.");
    assertThat(guarantee.evidence()).extracting(Entry::index).containsExactly(0L, 1L, 4L, 5L);
  }

  @Test
  void accountsThatAreMissingAreTorn() {
    Guarantee guarantee = judge(OPENED + TRANSFERRED + read("{'b':105}"));
    expect(guarantee, Verdict.INVALID, "torn");
    assertThat(guarantee.reason()).isEqualTo("A read shows no account named a.");
    expect(judge(OPENED + TRANSFERRED + read("{'a':95,'b':105,'c':1}")), Verdict.INVALID, "torn");
  }

  @Test
  void anEmptyReadIsWrongOnceTheBankIsKnownToBeOpen() {
    String right = read("{'a':1,'b':199}");
    expect(judge(read("{}") + OPENED + TRANSFERRED + right), Verdict.VALID, "");
    expect(judge(read("{}") + OPENED + TRANSFERRED), Verdict.UNKNOWN, "");
    for (String before : List.of(OPENED, TRANSFERRED, right)) {
      expect(judge(before + read("{}")), Verdict.INVALID, "wrong-total");
      expect(judge(before + read("null")), Verdict.INVALID, "wrong-total");
    }
    String overlapping = "3 - invoke read -\n" + OPENED + "3 - ok read - {}\n";
    expect(judge(overlapping + TRANSFERRED + right), Verdict.VALID, "");
  }

  @Test
  void aSessionMayLagUntilItHasSeenTheBankOrTheFinalPhaseBegins() {
    String before = OPENED + TRANSFERRED + read("{'a':1,'b':199}");
    String empty = "3/n3 s3 invoke read -\n3/n3 s3 ok read - {}\n";
    expect(judge(before + empty), Verdict.VALID, "");
    String seen = empty.replace("{}", "{'a':1,'b':199}");
    expect(judge(before + seen + empty), Verdict.INVALID, "wrong-total");
    String last = "nemesis - event phase - 'final'\n";
    expect(judge(before + last + empty), Verdict.INVALID, "wrong-total");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{'0':7,'1':3} | {'0':10} | VALID | \"\"",
        "{'0':10} | {'0':5,'1':5} | VALID | \"\"",
        "{'0':10} | {'0':10,'9':0} | VALID | \"\"",
        "{'0':10} | {'0':5,'9':5} | INVALID | torn",
        "{'0':7,'1':3} | {'0':7} | INVALID | wrong-total",
        "[7,3] | [2,8] | VALID | \"\"",
        "[7,3] | [2,7] | INVALID | wrong-total",
        "[7,3] | [[0,2],[1,8]] | VALID | \"\"",
        "[7,3] | [-1,11] | INVALID | negative-balance",
        "[7,3] | [null,10] | INVALID | nil-balance",
        "[7,3] | {'0':10,'1':null} | INVALID | nil-balance",
        "[7,3] | [[null,2],[1,8]] | INVALID | nil-balance",
        "[7,3] | [] | INVALID | wrong-total",
        "['x',3] | [-1,11] | INVALID | negative-balance",
        "{} | [7,3] | UNKNOWN | \"\"",
      })
  void aBankWithoutAnOpeningIsCheckedAgainstItsFirstRead(
      String first, String second, Verdict verdict, String anomaly) {
    String transfer = TRANSFERRED.replace("\"a\"", "0").replace("\"b\"", "1");
    expect(judge(read(first) + transfer + read(second)), verdict, anomaly);
  }

  @Test
  void aDoomedTransferThatIsAcknowledgedWasNotRefused() {
    Guarantee guarantee =
        judge(
            OPENED
                + """
                1 - invoke transfer - {"from":"a","to":"b","amount":5,"doomed":true}
                1 - ok transfer - {"from":"a","to":"b","amount":5,"doomed":true}
                """
                + read("{'a':95,'b':105}"));
    expect(guarantee, Verdict.INVALID, "not-refused");
  }

  @Test
  void theOpeningMayBeIndeterminateIfAllOpeningsAreEqual() {
    String unknown =
        """
        3 - invoke open - {"accounts":["a","b"],"balance":%d}
        3 - info open - {"accounts":["a","b"],"balance":100}
        """;
    String wrong = TRANSFERRED + read("{'a':1,'b':1}");
    String alike = unknown.formatted(100).repeat(2);
    expect(judge(alike + wrong), Verdict.INVALID, "wrong-total");
    expect(judge(unknown.formatted(100) + unknown.formatted(50) + wrong), Verdict.UNKNOWN, "");
    expect(judge(unknown.formatted(50) + OPENED + wrong), Verdict.INVALID, "wrong-total");
    expect(judge(unknown.replace("info", "fail").formatted(100) + wrong), Verdict.UNKNOWN, "");
  }

  @Test
  void banksUnderDifferentKeysAreCheckedIndependently() {
    String other = OPENED.replace("open -", "open y").replace("100", "7");
    String read = "2 - invoke read y\n2 - ok read y {'a':14,'b':0}";
    expect(judge(OPENED + TRANSFERRED + other + read), Verdict.VALID, "");
    expect(
        judge(OPENED + TRANSFERRED + other + read.replace("14", "15")),
        Verdict.INVALID,
        "wrong-total");
  }

  @Test
  void withoutReadsOrTransfersItIsUnknown() {
    expect(judge(""), Verdict.UNKNOWN, "");
    expect(judge(OPENED + TRANSFERRED), Verdict.UNKNOWN, "");
    expect(judge(OPENED + read("{'a':100,'b':100}")), Verdict.UNKNOWN, "");
    expect(judge(OPENED + read("{'a':100,'b':1}")), Verdict.INVALID, "wrong-total");
  }

  @Test
  void aMalformedHistoryIsUnknownWithItsIndex() {
    assertThat(judge(OPENED + read("{'a':'x','b':1}")).reason())
        .contains("line 4: the balance a of read is not a number");
    assertThat(judge(OPENED + read("{'a':9223372036854775807,'b':1}")).reason())
        .contains("the balances exceed 64 bits");
    assertThat(judge("1 - invoke deposit - 4").reason())
        .contains("line 1: unknown operation deposit; a bank supports open");
    assertThat(judge("1 - invoke open - {'accounts':[]}\n" + read("{'a':1}")).reason())
        .contains("line 1: the field accounts of an open must be a non-empty list");
  }
}
