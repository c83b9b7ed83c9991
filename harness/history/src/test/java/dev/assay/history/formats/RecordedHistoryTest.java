package dev.assay.history.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.History;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.HistoryReader;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What others record differently, and what they mean by it. */
class RecordedHistoryTest {
  private static final String WRITTEN =
      """
      {:process 0, :type :invoke, :f :write, :value 1}
      {:process 0, :type :ok, :f :write, :value 1}
      """;

  private static List<OperationRecord> operations(String text) throws IOException {
    return Operations.ofClients(Reading.entries(text));
  }

  @Test
  void clientsWithNamesAreClients() throws IOException {
    History history =
        Reading.history(
            WRITTEN
                + """
                {:process :setup, :type :invoke, :f :read}
                {:process "b", :type :invoke, :f :read}
                {:process :setup, :type :ok, :f :read, :value 1}
                {:process :logger, :type :info, :f :rotated}
                {:process :nemesis, :type :info, :f :cut}
                """,
            HistoryFormat.AUTO);
    assertThat(Operations.ofClients(history.entries()))
        .extracting(operation -> operation.invoke().actor().toString())
        .containsExactly("0", "1", "2");
    assertThat(history.notices())
        .containsExactly(
            "processes that have names are reported by number: setup is process 1, b is process 2",
            "lines that are not client operations are not checked (2 in all, from logger,"
                + " nemesis)");
  }

  @Test
  void completionsAloneClaimNoOrder() throws IOException {
    History history =
        Reading.history(
            """
            {:process 0, :type :ok, :f :txn, :value [[:append :x 1]]}
            {:process 0, :type :fail, :f :txn, :value [[:append :x 2]]}
            """,
            HistoryFormat.AUTO);
    List<OperationRecord> operations = Operations.ofClients(history.entries());
    assertThat(operations)
        .extracting(OperationRecord::outcome)
        .containsExactly(EntryType.OK, EntryType.FAIL);
    assertThat(operations.getLast().invoke().index())
        .isLessThan(operations.getFirst().returnIndex());
    assertThat(operations).extracting(each -> each.invoke().actor()).doesNotHaveDuplicates();
    assertThat(history.notices()).singleElement().asString().contains("only completions");
    assertThat(operations("{:type :ok, :value [[:r :x nil]]}")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{:process 9, :type :ok, :f :read} | this completion has no open invocation",
        "{:process 1, :type :invoke, :f :read}{:process 1, :type :invoke, :f :read} | while"
            + " another",
        "{:process 1, :type :invoke, :f :read}{:process 1, :type :ok, :f :w} | this completion has"
            + " :f w, but its invocation has :f read",
      })
  void aContradictionIsReportedWithItsLine(String text, String message) {
    assertThatThrownBy(() -> Reading.entries(WRITTEN + "; a comment\n\n" + text))
        .isInstanceOf(HistoryException.class)
        .hasMessageStartingWith("line 5: ")
        .hasMessageContaining(message);
  }

  @Test
  void aLateInvocationAfterCompletionsAloneIsNamed() {
    assertThatThrownBy(() ->
            Reading.entries(
                "{:process 1, :type :ok, :f :read}\n{:process 1, :type :invoke, :f :read}"))
        .hasMessageStartingWith(
            "line 2: this line is an invocation, but earlier lines are completions");
  }

  @Test
  void anAcknowledgedChangeWasMadeWithTheValueOfItsCompletion() throws IOException {
    String history =
        """
        {:process 0, :type :invoke, :f :write, :value "a"}
        {:process 0, :type :ok, :f :write, :value ["a" 1]}
        {:process 0, :type :invoke, :f :write, :value "b"}
        {:process 0, :type :info, :f :write, :value ["b" 2]}
        {:process 1, :type :invoke, :f :write, :value "c"}
        {:process 1, :type :ok, :f :write}
        """;
    assertThat(operations(history))
        .extracting(operation -> operation.invoke().value())
        .containsExactly(List.of("a", 1L), "b", "c");
  }

  @Test
  void theMeaningFollowsFromTheFormatAndGoesWithTheHistory() throws IOException {
    byte[] edn = WRITTEN.getBytes(StandardCharsets.UTF_8);
    assertThat(meaning(edn)).isEqualTo(Meaning.JEPSEN);
    byte[] log = "INFO jepsen.util - 0 :invoke :read nil".getBytes(StandardCharsets.UTF_8);
    assertThat(meaning(log)).isEqualTo(Meaning.PORCUPINE);
    for (byte[] original : List.of(edn, log)) {
      byte[] lines = converted(original, HistoryFormat.JSONL);
      assertThat(meaning(lines)).isEqualTo(meaning(original));
      assertThat(meaning(converted(lines, HistoryFormat.BINARY))).isEqualTo(meaning(original));
      assertThat(meaning(converted(lines, HistoryFormat.EDN))).isEqualTo(meaning(original));
    }
    byte[] ours =
        "{\"index\":0,\"type\":\"invoke\",\"process\":1,\"f\":\"read\"}\n"
            .getBytes(StandardCharsets.UTF_8);
    assertThat(meaning(ours)).isEqualTo(Meaning.ASSAY);
    assertThat(meaning(converted(ours, HistoryFormat.EDN))).isEqualTo(Meaning.ASSAY);
    assertThat(converted(ours, HistoryFormat.JSONL)).isEqualTo(ours);
  }

  private static Meaning meaning(byte[] bytes) throws IOException {
    return HistoryFiles.recorded(new ByteArrayInputStream(bytes), HistoryFormat.AUTO).meaning();
  }

  private static byte[] converted(byte[] bytes, HistoryFormat target) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    var source = HistoryFiles.open(new ByteArrayInputStream(bytes), HistoryFormat.AUTO, target);
    try (EntrySink sink = HistorySinks.open(out, target, false)) {
      for (Entry entry = source.next(); entry != null; entry = source.next()) {
        sink.write(entry);
      }
    }
    return out.toByteArray();
  }

  private static final String JSON =
      """
      [{"process": 0, "type": "invoke", "f": "write", "value": "grün"},
       {"process": 0, "type": "ok", "f": "write", "value": "grün"}]
      """;

  private static final String LINES =
      """
      {"index":0,"process":0,"type":"invoke","f":"write","value":"grün"}
      {"index":1,"process":0,"type":"ok","f":"write","value":"grün"}
      """;

  /** As editors, Windows and spreadsheets save them. */
  @ParameterizedTest
  @ValueSource(strings = {"edn", "json", "lines"})
  void textIsReadHoweverItWasSaved(String form) throws IOException {
    String text = text(form);
    List<Entry> entries = Reading.entries(text);
    assertThat(entries).extracting(Entry::value).containsExactly("grün", "grün");
    List<byte[]> saved = new ArrayList<>();
    for (Charset charset :
        List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      for (String ends : List.of("\n", "\r\n", "\r")) {
        String other = text.replace("\n", ends);
        saved.add(other.getBytes(StandardCharsets.UTF_8));
        saved.add(("\ufeff" + other).getBytes(charset));
        saved.add(("\ufeff" + ends + other.stripTrailing()).getBytes(charset));
      }
    }
    for (byte[] bytes : saved) {
      assertThat(Reading.history(bytes, HistoryFormat.AUTO).entries()).isEqualTo(entries);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"edn", "json", "lines", "log"})
  void otherEncodingsAreRefusedWithAdvice(String form) {
    for (String charset : List.of("ISO-8859-1", "UTF-16LE", "UTF-16BE")) {
      byte[] bytes = text(form).getBytes(Charset.forName(charset));
      assertThatThrownBy(() -> Reading.history(bytes, HistoryFormat.AUTO))
          .hasMessageContaining(charset.startsWith("UTF") ? "byte order mark" : "valid UTF-8")
          .hasMessageEndingWith("; save the file as UTF-8");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void aGrowingTextIsReadWithoutWaitingForMore(Charset charset) throws IOException {
    InputStream unwritten =
        new InputStream() {
          @Override
          public int read() {
            throw new AssertionError("this read would block");
          }

          @Override
          public int read(byte[] target, int offset, int length) {
            return read();
          }
        };
    InputStream written = new ByteArrayInputStream(("\ufeff" + LINES).getBytes(charset));
    HistoryReader reader =
        new HistoryReader(TextInput.utf8(new SequenceInputStream(written, unwritten)));
    assertThat(Arrays.asList(reader.next(), reader.next()))
        .extracting(Entry::value)
        .containsExactly("grün", "grün");
  }

  private static String text(String form) {
    return switch (form) {
      case "edn" -> WRITTEN.replace("1", "\"grün\"");
      case "json" -> JSON;
      case "log" -> "0 :invoke :write \"grün\"\n";
      default -> LINES;
    };
  }

  @Test
  void extraCommasAndCommentsInJsonAreAccepted() throws IOException {
    String edited = "// by hand\n" + JSON.replace("}]", "},\n]").replace("},\n {", "},# one\n {");
    assertThat(Reading.entries(edited)).isEqualTo(Reading.entries(JSON));
    String lines = "# by hand\n" + LINES.replace("\"}\n", "\",}, \n// and\n\n");
    assertThat(Reading.history(lines, HistoryFormat.AUTO))
        .isEqualTo(Reading.history(LINES, HistoryFormat.AUTO));
    assertThat(Reading.entries(lines.stripTrailing())).hasSize(2);
    String oneLess = LINES.stripTrailing() + ",";
    assertThat(Reading.history(oneLess, HistoryFormat.AUTO))
        .isEqualTo(Reading.history(LINES, HistoryFormat.AUTO));
  }

  @Test
  void aCommentEndsWithItsLineHoweverThatEnds() throws IOException {
    List<Entry> entries = Reading.entries(WRITTEN);
    String longer = "; " + "long ".repeat(2_000) + "\r" + WRITTEN.replace('\n', '\r');
    assertThat(Reading.entries(longer)).isEqualTo(entries);
    assertThat(Reading.entries("\r\n; a\r" + WRITTEN.replace("\n", "; b\r"))).isEqualTo(entries);
    assertThatThrownBy(() -> Reading.entries("\n; a\r; b\r\n{:type :ok, :type :ok}"))
        .hasMessageStartingWith("line 4: ");
  }

  @Test
  void whitespaceAroundWordsIsIgnored() throws IOException {
    for (String text : List.of(WRITTEN, JSON, LINES)) {
      String blanks =
          text.replace(", :", ",\u00a0:")
              .replace(":ok", "\" OK \"")
              .replace("\"ok\"", "\" OK \"")
              .replace("\"write\"", "\"write \"");
      assertThat(Reading.entries(blanks)).isEqualTo(Reading.entries(text));
    }
  }

  @Test
  void timesAndProcessesMayBeTexts() throws IOException {
    String timed = JSON.replace("{", "{\"time\": 7, ");
    assertThat(Reading.entries(timed.replaceAll("([07]),", "\"$1\",")))
        .isEqualTo(Reading.entries(timed));
  }

  @ParameterizedTest
  @ValueSource(strings = {"'", "\u201c"})
  void otherQuotesThanThoseOfJsonAreNamed(String quote) {
    for (String text : List.of(JSON, LINES)) {
      assertThatThrownBy(() -> Reading.entries(text.replace("\"", quote)))
          .hasMessageContaining("the field names are quoted with " + quote);
    }
  }

  @Test
  void aJsonSyntaxErrorIsReportedWithoutParserAdvice() {
    assertThatThrownBy(() -> Reading.entries(LINES.replace("\"grün\"", "NaN")))
        .hasMessage("line 1: not JSON: Non-standard token 'NaN'");
  }

  @Test
  void aFileThatIsNotAHistoryIsReported() {
    for (String text : List.of("time,process,f\n1,2,read\n", "hello", "<html>", "process: 1\n")) {
      assertThatThrownBy(() -> Reading.entries(text))
          .isInstanceOf(HistoryException.class)
          .hasMessageContainingAll("unknown history format", "jsonl, edn", "--format");
    }
  }

  @Test
  void oneAndOnePointZeroAreOneValue() throws IOException {
    String decimal = LINES.replace("\"grün\"", "[1.0,{\"a\":2.0}]").replace("\":0,", "\":0.0,");
    assertThat(Reading.entries(decimal))
        .isEqualTo(Reading.entries(LINES.replace("\"grün\"", "[1,{\"a\":2}]")));
    assertThat(operations(WRITTEN.replace("value 1", "value 1.0"))).isEqualTo(operations(WRITTEN));
  }

  @Test
  void anErrorMayHaveParts() throws IOException {
    String failed =
        """
        {"index":0,"process":0,"type":"invoke","f":"read","error":null}
        {"index":1,"process":0,"type":"fail","f":"read","error":["timeout","x"]}
        """;
    assertThat(Reading.entries(failed).getLast().error()).isEqualTo("[\"timeout\",\"x\"]");
  }

  @Test
  void independentOperationsWithoutAKeyAreLeftOut() throws IOException {
    History history =
        Independent.split(
            Reading.history(
                """
                {:process 0, :type :invoke, :f :write, :value [:a 1]}
                {:process 1, :type :invoke, :f :refresh, :value nil}
                {:process 1, :type :ok, :f :refresh, :value 7}
                {:process 1, :type :invoke, :f :read}
                {:process 1, :type :ok, :f :read, :value [:a nil]}
                {:process 1, :type :invoke, :f :cas, :value [:a 1 2]}
                """,
                HistoryFormat.AUTO));
    assertThat(Operations.ofClients(history.entries()))
        .extracting(operation -> operation.invoke().f(), operation -> operation.invoke().key())
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("write", "a"),
            org.assertj.core.groups.Tuple.tuple("read", "a"),
            org.assertj.core.groups.Tuple.tuple("cas", "a"));
    assertThat(history.entries().getLast().value()).isEqualTo(List.of(1L, 2L));
    assertThat(history.entries()).extracting(Entry::value).contains(Nil.NIL);
    assertThat(history.notices())
        .containsExactly("refresh operations without a key are ignored (1 in all)");
  }
}
