package dev.assay.checker.recorded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.History;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.checker.judge.ModelSettings;
import dev.assay.checker.judge.Remarks;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.txn.Consistency;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.history.formats.HistoryFiles;
import dev.assay.history.formats.HistoryFormat;
import dev.assay.history.formats.Meaning;
import dev.assay.history.formats.RecordedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Small histories as others record them, with the verdict that their own tools would give. */
class RecordedChecksTest {
  private static final String NOTHING = "";

  @TempDir private Path folder;

  private static String operation(int process, String f, String asked, String completion) {
    return "{:process %d, :type :invoke, :f :%s, :value %s}\n{:process %d, :f :%s, %s}\n"
        .formatted(process, f, asked, process, f, completion);
  }

  private static String ok(int process, String f, String asked, String found) {
    return operation(process, f, asked, ":type :ok, :value " + found);
  }

  private static String ok(int process, String f, String value) {
    return ok(process, f, value, value);
  }

  private RecordedHistory read(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("history"), text);
    return HistoryFiles.recorded(file, HistoryFormat.AUTO);
  }

  private Guarantee judge(String model, String text, String initial) throws IOException {
    RecordedHistory recorded = read(text);
    Meaning meaning = recorded.meaning();
    Optional<Object> first =
        initial.equals(NOTHING) ? Optional.empty() : Optional.of(Long.valueOf(initial));
    return new ClockDoubt(
            CheckRegistry.named(model)
                .orElseThrow()
                .ofRecorded(settings(meaning, first), meaning, false)
                .getFirst())
        .check(recorded.history().entries(), Limits.DEFAULT)
        .getFirst();
  }

  private static ModelSettings settings(Meaning meaning, Optional<Object> initial) {
    ModelSettings usual = ModelSettings.of(meaning, Consistency.STRICT_SERIALIZABLE);
    return initial.map(usual::beginningWith).orElse(usual);
  }

  private Verdict verdict(String model, String text) throws IOException {
    return judge(model, text, NOTHING).verdict();
  }

  @Test
  void whereValuesRecurALaterOrFailedWriteDoesNotRuleOutAnInitialValue() throws IOException {
    String failed = operation(2, "cas", "[3 0]", ":type :fail, :value [3 0]");
    String early = ok(0, "read", "nil", "0") + ok(1, "write", "0") + ok(1, "write", "1");
    for (String start : List.of("", failed)) {
      String history = start + early + ok(1, "write", "1");
      assertThat(verdict("cas-register", history)).isEqualTo(Verdict.UNKNOWN);
      assertThat(judge("cas-register", history, "0").verdict()).isEqualTo(Verdict.VALID);
      assertThat(verdict("cas-register", history + ok(0, "read", "nil", "0")))
          .isEqualTo(Verdict.INVALID);
    }
    assertThat(verdict("cas-register", early)).isEqualTo(Verdict.INVALID);
  }

  @Test
  void withoutTimesOnlyAMarkedReadOfACounterIsFinal() throws IOException {
    String added = ok(0, "add", "5") + ok(1, "read", "nil", "0");
    assertThat(verdict("pn-counter", added)).isEqualTo(Verdict.UNKNOWN);
    assertThat(verdict("pn-counter", added + ok(2, "read", "nil", "5, :final? true")))
        .isEqualTo(Verdict.VALID);
    assertThat(verdict("pn-counter", added + ok(2, "read", "nil", "4, :final? true")))
        .isEqualTo(Verdict.INVALID);
  }

  @Test
  void theMeaningOfAFailedCasDependsOnTheRecordingTool() throws IOException {
    String refused =
        ok(0, "write", "1") + operation(1, "cas", "[1 2]", ":type :fail, :value [1 2]");
    assertThat(verdict("cas-register", refused)).isEqualTo(Verdict.VALID);
    String log =
        """
        INFO jepsen.util - 0 :invoke :write 1
        INFO jepsen.util - 0 :ok :write 1
        INFO jepsen.util - 1 :invoke :cas [1 2]
        INFO jepsen.util - 1 :fail :cas [1 2]
        """;
    assertThat(verdict("cas-register", log)).isEqualTo(Verdict.INVALID);
    assertThat(verdict("cas-register", log.replace(":fail :cas [1 2]", ":fail :cas :not-leader")))
        .isEqualTo(Verdict.VALID);
    String ours =
        """
        {"index":0,"type":"invoke","process":0,"f":"write","value":1}
        {"index":1,"type":"ok","process":0,"f":"write"}
        {"index":2,"type":"invoke","process":1,"f":"cas","value":[1,2]}
        {"index":3,"type":"fail","process":1,"f":"cas","error":"mismatch"}
        """;
    assertThat(verdict("cas-register", ours)).isEqualTo(Verdict.INVALID);
    assertThat(verdict("cas-register", ours.replace("mismatch", "not leader")))
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void nilMeansUnknownInJepsenAndAbsentInAssay() throws IOException {
    String edn = ok(0, "write", "1") + ok(1, "read", "nil", "nil");
    assertThat(verdict("register", edn)).isEqualTo(Verdict.VALID);
    String ours =
        """
        {"index":0,"type":"invoke","process":0,"f":"write","value":1}
        {"index":1,"type":"ok","process":0,"f":"write"}
        {"index":2,"type":"invoke","process":1,"f":"read"}
        {"index":3,"type":"ok","process":1,"f":"read","value":null}
        """;
    assertThat(verdict("register", ours)).isEqualTo(Verdict.INVALID);
    assertThat(verdict("register", ours.replace(",\"value\":null", ""))).isEqualTo(Verdict.VALID);
  }

  @Test
  void aPossibleInitialValueLeavesDoubt() throws IOException {
    String history = ok(0, "read", "nil", "0") + ok(1, "cas", "[0 3]") + ok(0, "read", "nil", "3");
    Guarantee guarantee = judge("cas-register", history, NOTHING);
    assertThat(guarantee.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(guarantee.reason())
        .contains("read", "shows 0, which no client had written", "--initial 0");
    assertThat(judge("cas-register", history, "0").verdict()).isEqualTo(Verdict.VALID);
    assertThat(judge("cas-register", history, "5").verdict()).isEqualTo(Verdict.INVALID);
    String late = ok(0, "write", "1") + ok(0, "read", "nil", "0");
    assertThat(verdict("register", late)).isEqualTo(Verdict.INVALID);
    String wrongAnyway = history + ok(1, "write", "8") + ok(0, "read", "nil", "3");
    assertThat(verdict("cas-register", wrongAnyway)).isEqualTo(Verdict.INVALID);
  }

  @Test
  void countersAndSeveralRegistersMayBeginAnywhere() throws IOException {
    String count = ok(0, "read", "nil", "5") + ok(0, "add", "2") + ok(0, "read", "nil", "7");
    assertThat(judge("counter", count, NOTHING).reason()).contains("--initial 5");
    assertThat(judge("counter", count, "5").verdict()).isEqualTo(Verdict.VALID);
    assertThat(judge("counter", count, "4").verdict()).isEqualTo(Verdict.INVALID);
    String registers = ok(0, "txn", "[[:r :x nil] [:r 2 nil]]", "[[:r :x 1] [:r 2 9]]");
    assertThat(judge("multi-register", registers, NOTHING).reason())
        .contains("--initial {\"x\":1,\"2\":9}");
    assertThat(judge("rw-register", registers, NOTHING).reason()).contains("--initial {\"x\":1");
    assertThat(verdict("rw-register", ok(0, "txn", "[[:w :x 2]]") + registers))
        .isEqualTo(Verdict.INVALID);
  }

  @Test
  void ourOwnRegistersAreAbsentAtFirst() throws IOException {
    Guarantee guarantee =
        judge(
            "register",
            """
            {"index":0,"type":"invoke","process":1,"f":"read"}
            {"index":1,"type":"ok","process":1,"f":"read","value":4}
            """,
            NOTHING);
    assertThat(guarantee.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(guarantee.story().getLast()).contains("--initial 4");
  }

  @Test
  void concatenatedLogsLeaveDoubt() throws IOException {
    String first =
        """
        {:process 0, :type :invoke, :f :write, :value 1, :time 100}
        {:process 0, :type :ok, :f :write, :value 1, :time 500}
        {:process 0, :type :invoke, :f :read, :time 600}
        {:process 0, :type :ok, :f :read, :value %d, :time 700}
        """;
    String second =
        """
        {:process 1, :type :invoke, :f :write, :value 2, :time 200}
        {:process 1, :type :ok, :f :write, :value 2, :time 550}
        """;
    RecordedHistory recorded = read(first.formatted(2) + second);
    assertThat(recorded.history().notices())
        .containsExactly(
            "the timestamps (:time) first run backwards at line 5; the worst jump is 500 ns");
    Guarantee guarantee = judge("register", first.formatted(2) + second, NOTHING);
    assertThat(guarantee.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(guarantee.reason()).contains("invalid in line order, valid in timestamp order");
    assertThat(verdict("register", second + first.formatted(7))).isEqualTo(Verdict.INVALID);
    assertThat(verdict("register", first.formatted(1) + second)).isEqualTo(Verdict.VALID);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "unordered-queue | dequeue | :type :fail, :error :empty | INVALID",
        "unordered-queue | dequeue | :type :fail, :error :timeout | UNKNOWN",
        "unordered-queue | dequeue | :type :fail, :error :exhausted | INVALID",
        "unordered-queue | dequeue | :type :fail, :value :exhausted | INVALID",
        "queue | dequeue | :type :fail, :value :empty | INVALID",
        "queue | dequeue | :type :ok, :value 1 | VALID",
        "queue | drain | :type :ok, :value :exhausted | INVALID",
        "queue | drain | :type :ok, :value nil | INVALID",
        "unordered-queue | drain | :type :ok, :value [1 2] | VALID",
        "unordered-queue | drain | :type :ok, :value [2 1] | VALID",
        "unordered-queue | drain | :type :ok, :value [2] | INVALID",
        "unordered-queue | drain | :type :ok, :value [1 2 2] | INVALID",
        "unordered-queue | drain | :type :info | UNKNOWN",
        "unordered-queue | drain | :type :fail | UNKNOWN",
        "queue | drain | :type :ok, :value [1 2] | VALID",
        "queue | drain | :type :ok, :value [2 1] | INVALID",
      })
  void queuesAreEmptiedInSeveralWays(String model, String f, String completion, Verdict verdict)
      throws IOException {
    String enqueued = ok(0, "enqueue", "1") + ok(1, "enqueue", "2");
    assertThat(verdict(model, enqueued + operation(2, f, "nil", completion))).isEqualTo(verdict);
  }

  @Test
  void assumptionsAreReported() throws IOException {
    RecordedHistory recorded =
        read(operation(1, "cas", "[1 2]", ":type :fail") + ok(1, "read", "nil", "nil"));
    List<Entry> entries = recorded.history().entries();
    ModelSettings settings = settings(recorded.meaning(), Optional.empty());
    assertThat(Remarks.assumed("cas-register", entries, recorded.meaning(), settings))
        .hasValue(
            "that a failed compare-and-set is ignored (--failed-ops), and that a read of nil is"
                + " ignored (--nil); the defaults follow Jepsen's conventions");
    assertThat(Remarks.assumed("queue", entries, recorded.meaning(), settings)).isEmpty();
    ModelSettings other =
        new ModelSettings(
            FailedOps.CONSTRAIN,
            NilReads.ABSENT,
            Consistency.STRICT_SERIALIZABLE,
            Optional.empty());
    assertThat(Remarks.assumed("cas-register", entries, recorded.meaning(), other).orElseThrow())
        .contains("found a different value", "found no value");
  }

  @Test
  void hintsNameWhatWasProbablyMeant() throws IOException {
    History pairs = read(ok(0, "write", "[0 1]") + ok(1, "read", "[0 nil]", "[0 1]")).history();
    assertThat(Remarks.hints("register", pairs.entries()))
        .singleElement()
        .asString()
        .contains("--independent");
    assertThat(Remarks.hints("list-append", pairs.entries())).isEmpty();
    History texts = read(ok(0, "write", "7") + ok(1, "read", "nil", "\"7\"")).history();
    assertThat(Remarks.hints("register", texts.entries()))
        .singleElement()
        .asString()
        .contains("\"7\" was read and 7 was written");
    History plain = read(ok(0, "write", "7") + ok(1, "read", "nil", "7")).history();
    assertThat(Remarks.hints("register", plain.entries())).isEmpty();
  }
}
