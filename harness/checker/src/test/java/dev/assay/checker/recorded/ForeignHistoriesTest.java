package dev.assay.checker.recorded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.bank.BankChecker;
import dev.assay.checker.history.Entry;
import dev.assay.checker.linearizability.LinearizabilityChecker;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.KeyValueModel;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.model.RegisterModel;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.txn.TxnChecker;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.history.formats.HistoryFiles;
import dev.assay.history.formats.HistoryFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Short histories in the forms in which other tools write them, from the text to the verdict. Each
 * ends with a read, and what it shows decides.
 */
class ForeignHistoriesTest {
  private static final Checker REGISTER =
      LinearizabilityChecker.linearizable(new RegisterModel(FailedOps.CONSTRAIN, NilReads.ABSENT));

  /** Tabs or blanks; a read that failed without a value; outcomes that are unknown, or not told. */
  private static final String JEPSEN_LOG =
      """
      INFO  jepsen.util - 0\t:invoke\t:read\tnil
      INFO  jepsen.util - 0\t:ok\t:read\tnil
      INFO  jepsen.util - 0\t:invoke\t:write\t1
      INFO  jepsen.util - 1\t:invoke\t:read\tnil
      INFO  jepsen.util - 0\t:ok\t:write\t1
      INFO  jepsen.util - 1\t:fail\t:read\t:timed-out
      INFO  jepsen.util - 2\t:invoke\t:cas\t[1 2]
      INFO  jepsen.util - 2\t:info\t:cas\t:timed-out
      INFO  jepsen.util - 3   :invoke :cas    [7 8]
      INFO  jepsen.util - 3   :fail   :cas    [7 8]
      INFO  jepsen.util - 12  :invoke :write  5
      INFO  jepsen.util - 0   :invoke :read   nil
      INFO  jepsen.util - 0   :ok     :read   LAST
      """;

  private static final String KEY_VALUE =
      """
      {:process 0, :type :invoke, :f :get, :key "4", :value nil}
      {:process 0, :type :ok, :f :get, :key "4", :value ""}
      {:process 1, :type :invoke, :f :put, :key "4", :value "x 1 y"}
      {:process 2, :type :invoke, :f :append, :key "4", :value "x 2 y"}
      {:process 2, :type :ok, :f :append, :key "4", :value "x 2 y"}
      {:process 1, :type :ok, :f :put, :key "4", :value "x 1 y"}
      {:process 1, :type :invoke, :f :append, :key "5", :value "x 3 y"}
      {:process 1, :type :ok, :f :append, :key "5", :value "x 3 y"}
      {:process 0, :type :invoke, :f :get, :key "4", :value nil}
      {:process 0, :type :ok, :f :get, :key "4", :value "LAST"}
      """;

  /** A list with comments, without indexes and times; a read may say at once what it will see. */
  private static final String KNOSSOS =
      """
      ({:type :invoke, :f :write, :value 1, :process 0}
       {:type :ok, :f :write, :value 1, :process 0}
       ; The next one did not happen,
       {:type :invoke, :f :write, :value 2, :process 1}
       {:type :fail, :f :write, :value 2, :process 1}
       ; and of this one nobody knows.
       {:type :invoke, :f :write, :value 3, :process 2}
       {:type :info, :f :write, :value 3, :process 2}
       {:type :invoke, :f :read, :value LAST, :process 3}
       {:type :ok, :f :read, :value LAST, :process 3}
      )
      """;

  /** Indexes with gaps, and times that say nothing. */
  private static final String ELLE =
      """
      ; Both are open at once.
      {:index 10, :time 0, :type :invoke, :process 2, :f :txn, :value [[:r 6 nil] [:append 8 1]]}
      {:index 20, :time 0, :type :invoke, :process 4, :f :txn, :value [[:r 8 nil] [:append 6 1]]}
      {:index 11, :time 0, :type :ok, :process 2, :f :txn, :value [[:r 6 nil] [:append 8 1]]}
      {:index 21, :time 0, :type :ok, :process 4, :f :txn, :value [[:r 8 LAST] [:append 6 1]]}
      """;

  /** Neither a process nor an f. */
  private static final String ELLE_BY_POSITION =
      """
      {:index 0 :type :invoke, :value [[:append 30 1] [:append 31 1]]}
      {:index 1 :type :ok      :value [[:append 30 1] [:append 31 1]]}
      {:index 2 :type :invoke, :value [[:r 30 nil] [:r 31 nil]]}
      {:index 3 :type :ok,     :value [[:r 30 [1]] [:r 31 LAST]]}
      """;

  private static final String MAPS =
      """
      {:type :invoke, :process 0, :f :write, :value {1 2, 3 4}}
      {:type :ok, :process 0, :f :write, :value {1 2, 3 4}}
      {:type :invoke, :process 0, :f :read, :value nil}
      {:type :ok, :process 0, :f :read, :value LAST}
      """;

  private static final String BANK =
      """
      {:type :invoke, :process 0, :f :open, :value {:accounts [0 1], :balance 10}}
      {:type :ok, :process 0, :f :open, :value {:accounts [0 1], :balance 10}}
      {:type :invoke, :process 0, :f :transfer, :value {:from 0, :to 1, :amount 4}}
      {:type :ok, :process 0, :f :transfer, :value {:from 0, :to 1, :amount 4}}
      {:type :invoke, :process 0, :f :read}
      {:type :ok, :process 0, :f :read, :value {1 14, 0 LAST}}
      """;

  private static void judge(
      Checker checker, String history, HistoryFormat format, String last, String verdict)
      throws IOException {
    for (HistoryFormat asked : new HistoryFormat[] {format, HistoryFormat.AUTO}) {
      Guarantee guarantee =
          checker.check(read(history.replace("LAST", last), asked), Limits.DEFAULT).getFirst();
      assertThat(guarantee.verdict().word()).as("%s", guarantee).isEqualTo(verdict);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, valid", "2, valid", "5, valid", "8, invalid", "nil, invalid"})
  void linesThatJepsenLogs(String last, String verdict) throws IOException {
    judge(REGISTER, JEPSEN_LOG, HistoryFormat.JEPSEN_LOG, last, verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "x 1 yx 2 y, valid",
    "x 1 y, valid",
    "x 2 yx 1 y, invalid",
    "x 1 yx 3 y, invalid",
    "'', invalid"
  })
  void aKeyValueStoreOfPorcupine(String last, String verdict) throws IOException {
    judge(
        LinearizabilityChecker.linearizable(new KeyValueModel()),
        KEY_VALUE,
        HistoryFormat.KV_EDN,
        last,
        verdict);
  }

  @ParameterizedTest
  @CsvSource({"1, valid", "3, valid", "2, invalid"})
  void aListOrAVectorOfKnossos(String last, String verdict) throws IOException {
    judge(REGISTER, KNOSSOS, HistoryFormat.EDN, last, verdict);
    String vector = KNOSSOS.replace("({", "[{").replace("\n)", "]");
    judge(REGISTER, vector, HistoryFormat.EDN, last, verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "nil, snapshot-isolation, valid",
    "nil, serializable, invalid",
    "[1], serializable, valid"
  })
  void transactionsOfElle(String last, String consistency, String verdict) throws IOException {
    judge(lists(consistency), ELLE, HistoryFormat.EDN, last, verdict);
  }

  @ParameterizedTest
  @CsvSource({"[1], valid", "nil, invalid"})
  void transactionsThatArePairedByPosition(String last, String verdict) throws IOException {
    judge(lists("serializable"), ELLE_BY_POSITION, HistoryFormat.EDN, last, verdict);
  }

  private static Checker lists(String consistency) {
    return TxnChecker.ofLists(Consistency.of(consistency).orElseThrow());
  }

  /** What is equal in EDN is equal for a register. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"{3 4, 1 2} | valid", "{3 4, 1 3} | invalid"})
  void aRegisterHoldsAMapHoweverItIsPrinted(String last, String verdict) throws IOException {
    judge(REGISTER, MAPS, HistoryFormat.EDN, last, verdict);
  }

  @ParameterizedTest
  @CsvSource({"6, valid", "7, invalid"})
  void aBankOfNumberedAccounts(String last, String verdict) throws IOException {
    judge(new BankChecker(), BANK, HistoryFormat.EDN, last, verdict);
  }

  private static List<Entry> read(String text, HistoryFormat format) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return HistoryFiles.read(new ByteArrayInputStream(bytes), format).entries();
  }
}
