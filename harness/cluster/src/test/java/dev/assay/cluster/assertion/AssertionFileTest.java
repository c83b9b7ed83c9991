package dev.assay.cluster.assertion;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.assertion.Assertion;
import dev.assay.checker.history.Overrun;
import dev.assay.cluster.linux.Program;
import dev.assay.core.spi.Cluster.NodeEvent;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AssertionFileTest {
  @TempDir private Path folder;
  private final List<NodeEvent> events = new ArrayList<>();
  private AssertionFile file;
  private Path path;

  @BeforeEach
  void start() {
    path = folder.resolve(AssertionFile.NAME);
    file = new AssertionFile("n1", folder, events::add);
    file.starting();
  }

  private static String line(String fields) {
    return "{'antithesis_assert':{%s}}\n".formatted(fields).replace('\'', '"');
  }

  private static String always(String message, boolean condition) {
    return line(
        "'assert_type':'always','message':'%s','hit':true,'condition':%s"
            .formatted(message, condition));
  }

  private static List<Assertion> parsed(String line) {
    List<Assertion> found = new ArrayList<>();
    SdkLine.parse(line, found::add, Assertions::fail);
    return found;
  }

  private void append(String text) throws IOException {
    Files.writeString(path, text, CREATE, APPEND);
    file.read();
  }

  private List<String> details(String kind) {
    return events.stream().filter(it -> it.kind().equals(kind)).map(NodeEvent::detail).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "always, true, true, true, false",
    "always, true, true, false, true",
    "always, false, true, false, true",
    "always, true, false, false, false",
    "sometimes, true, true, false, false",
    "reachability, true, true, true, false",
    "reachability, false, true, false, true",
    "reachability, false, false, false, false"
  })
  void onlyAFalseAlwaysAndAReachedUnreachableFail(
      String type, boolean mustHit, boolean hit, boolean condition, boolean fails) {
    String fields =
        "'assert_type':'%s','message':'m','must_hit':%s,'hit':%s,'condition':%s"
            .formatted(type, mustHit, hit, condition);
    assertThat(parsed(line(fields)).getFirst().failed()).isEqualTo(fails);
  }

  @Test
  void aFailureKeepsItsSourceAndAnyNumbersAndItsMessageFitsAWaiver() {
    String fields =
        "'assert_type':'always','message':' a|b\\n c','hit':true,'condition':false,"
            + "'location':{'file':'raft.go','begin_line':7,'function':'vote'},"
            + "'details':{'crc':18446744073709551615,'rate':NaN,'stack':'%s'}"
                .formatted("x".repeat(9_000));
    Assertion parsed = parsed(line(fields)).getFirst();
    assertThat(parsed.message()).isEqualTo("a/b c");
    assertThat(parsed.source()).isEqualTo("raft.go:7, in vote");
    assertThat(parsed.details())
        .contains("18446744073709551615", "NaN")
        .hasSize(SdkLine.LONGEST_DETAILS);
  }

  @Test
  void theGoSdksComplaintAboutABuildWithoutCgoIsNoAssertionOfTheServer() {
    assertThat(parsed(always("Go application under test compiled with CGO enabled", false)))
        .isEmpty();
  }

  @Test
  void aLineCountsOnceItIsCompleteAndRepeatsAreDropped() throws IOException {
    String failure = always("m", false);
    append(always("m", true).repeat(3) + failure.substring(0, 30));
    assertThat(events).hasSize(1);
    append(failure.substring(30) + failure + "{\"antithesis_sdk\":{}}\n");
    file.finish();
    assertThat(events).hasSize(2).last().asString().contains("\"condition\":false");
  }

  @Test
  void eachStartHasANewFileAndReportsItsFailuresAgain() throws IOException {
    Files.writeString(path, always("m", true) + always("m", false).strip());
    file.starting();
    assertThat(events).hasSize(2);
    assertThat(path).doesNotExist();
    assertThat(folder.resolve("assertions.1.jsonl")).isNotEmptyFile();
    append(always("m", true) + always("m", false));
    assertThat(details(Assertion.EVENT)).hasSize(3);
  }

  @Test
  void aFileThatASecondProcessHasTruncatedIsReadFromItsStart() throws IOException {
    append(always("first", true));
    Files.writeString(path, always("the second process", false));
    file.finish();
    assertThat(details(Assertion.EVENT)).hasSize(2).last().asString().contains("second process");
    assertThat(details(Assertion.MALFORMED)).singleElement().asString().contains("overwritten");
  }

  @Test
  void aFailureThatASecondProcessWritesOverEarlierRecordsIsRead() throws IOException {
    append(always("early", true) + always("later", true).repeat(9));
    Files.writeString(path, always("over", false), StandardOpenOption.WRITE);
    file.finish();
    assertThat(details(Assertion.EVENT)).last().asString().contains("over", "\"condition\":false");
    assertThat(details(Assertion.MALFORMED)).singleElement().asString().contains("overwritten");
  }

  @Test
  void aRecordThatEndsWithAFullBufferIsNotTakenForOneThatAnExitHasCut() throws IOException {
    append(always("m", true).repeat(100).substring(0, 4096));
    file.finish();
    assertThat(details(Assertion.MALFORMED))
        .singleElement()
        .asString()
        .contains("does not flush", "\"unfinished\":false");
  }

  @Test
  void tornAndMalformedLinesAreOnlyCounted() throws IOException {
    append("[1]\n" + always("m", false).replace("false", "\"no\"") + line("'hit':true"));
    append(always("x".repeat(AssertionEvents.LONGEST_LINE), false) + "[".repeat(5_000) + "\n");
    append(always("sound", true) + always("m", false).substring(0, 70));
    file.finish();
    assertThat(details(Assertion.EVENT)).singleElement().asString().contains("sound");
    assertThat(details(Assertion.MALFORMED))
        .containsExactly(
            "{\"detail\":\"is not a JSON object: “[1]”\",\"lines\":6,\"unfinished\":true}");
  }

  @Test
  void recordsThatShareALineAreAllRead() throws IOException {
    append(always("one", true).strip() + always("two", false).strip() + "\n\n");
    file.finish();
    assertThat(events).hasSize(2).last().asString().contains("two", "\"condition\":false");
  }

  @Test
  void aRecordAfterATornOneOnTheSameLineIsRead() throws IOException {
    append(
        always("one", true).strip()
            + always("torn", true).substring(0, 40)
            + always("last", false));
    file.finish();
    assertThat(details(Assertion.EVENT)).hasSize(2).last().asString().contains("last");
    assertThat(details(Assertion.MALFORMED))
        .singleElement()
        .asString()
        .contains("\"unfinished\":false");
  }

  @Test
  void aRecordWithTwoConditionsIsMalformedButItsDetailsMayRepeatAName() throws IOException {
    String fields = "'assert_type':'always','message':'m','hit':true,";
    append(line(fields + "'condition':true,'condition':false"));
    file.finish();
    assertThat(events).singleElement().asString().contains("repeats condition");
    assertThat(parsed(line(fields + "'condition':false,'details':{'a':1,'a':2}"))).hasSize(1);
  }

  @Test
  void theBoundAppliesToTheFilesSizeBeforeItIsParsed() throws IOException {
    Files.writeString(path, always("m", true).repeat(20_000) + always("beyond", false));
    try (RandomAccessFile sparse = new RandomAccessFile(path.toFile(), "rw")) {
      sparse.setLength(AssertionFile.MOST_BYTES + 1);
    }
    file.read();
    assertThat(events).extracting(NodeEvent::kind).containsExactly(Assertion.EVENT, Overrun.EVENT);
  }

  @Test
  @Timeout(30)
  void aFifoOrALinkIsNotOpened() throws IOException, InterruptedException {
    var _ = Program.run("", List.of("mkfifo", path.toString()));
    file.starting();
    Path other = Files.writeString(folder.resolve("other"), always("m", false));
    Files.createSymbolicLink(path, other);
    file.starting();
    assertThat(events).hasSize(2).allMatch(it -> it.detail().contains("not in a regular file"));
    assertThat(other).isNotEmptyFile();
  }

  @Test
  void aHugeFileEndsTheRunAfterItsFirstLinesHaveCounted() throws IOException {
    Files.writeString(path, always("m", false));
    try (RandomAccessFile sparse = new RandomAccessFile(path.toFile(), "rw")) {
      sparse.setLength(4 * AssertionFile.MOST_BYTES);
    }
    file.read();
    file.read();
    assertThat(events).extracting(NodeEvent::kind).containsExactly(Assertion.EVENT, Overrun.EVENT);
  }

  @Test
  void tooManyDifferentFailuresEndTheRun() throws IOException {
    for (int number = 0; number < 2 * AssertionEvents.MOST_FAILED; number++) {
      append(always("entry " + number, false));
    }
    assertThat(details(Assertion.EVENT)).hasSize(AssertionEvents.MOST_FAILED);
    assertThat(details(Overrun.EVENT)).singleElement().asString().contains("a fixed message");
  }

  @Test
  void aValueThatTheUserGaveTheVariableStays() {
    Map<String, String> own = Map.of(AssertionFile.VARIABLE, "");
    assertThat(AssertionFile.environment(folder, own)).isEqualTo(own);
    assertThat(AssertionFile.environment(folder, Map.of())).containsValue(path.toString());
  }
}
