package dev.assay.cli.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.Main;
import dev.assay.output.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code check} with folders, with Maelstrom's names, and without a model. */
final class CheckFolderTest {
  private static final String EARLY = "20260101T100000.000Z";
  private static final String LATE = "20260102T100000.000Z";
  private static final String TWO_KEYS =
      ok("write", "[0 1]", "[0 1]")
          + ok("write", "[1 2]", "[1 2]")
          + ok("read", "[0 nil]", "[0 1]");
  private static final String STALE_KEY = TWO_KEYS + ok("read", "[1 nil]", "[1 1]");
  private static final String LOST_UPDATE =
      ok("txn", "[[:r 1 nil] [:append 1 1]]", "[[:r 1 nil] [:append 1 1]]")
          + ok("txn", "[[:r 1 nil] [:append 1 2]]", "[[:r 1 nil] [:append 1 2]]")
          + ok("txn", "[[:r 1 nil]]", "[[:r 1 [1 2]]]");

  @TempDir private Path store;

  private record Result(int code, String output) {
    void is(int expected, String... texts) {
      assertThat(code).as(output).isEqualTo(expected);
      assertThat(output).contains(texts);
    }

    void isOneLine(int expected, String... texts) {
      is(expected, texts);
      assertThat(output).hasLineCount(1);
    }
  }

  private static String ok(String f, String argument, String result) {
    String line = "{:process 0, :type :%s, :f :%s, :value %s}\n";
    return line.formatted("invoke", f, argument) + line.formatted("ok", f, result);
  }

  private static Result assay(Object... arguments) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (PrintStream both = new PrintStream(bytes, true, UTF_8)) {
      System.setOut(both);
      System.setErr(both);
      int code = Main.execute(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
      return new Result(code, bytes.toString(UTF_8));
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }

  /** Writes a file of a test, and returns the test's folder. */
  private Path write(String test, String started, String file, String text) throws IOException {
    Path folder = Files.createDirectories(store.resolve(test).resolve(started));
    try (OutputStream plain = Files.newOutputStream(folder.resolve(file));
        OutputStream out = file.endsWith(".gz") ? new GZIPOutputStream(plain) : plain) {
      out.write(text.getBytes(UTF_8));
    }
    return folder;
  }

  private Path maelstromLists(String started, String models) throws IOException {
    String log =
        """
        INFO jepsen.core: Running test:
        {:args []
         :db
         #object[maelstrom.db$db "0x1"]
         :nested {:name "lin-kv"
                  :consistency-models [:serializable]}
         :name "txn-list-append"
         :consistency-models %s}
        """
            .formatted(models);
    write("renamed", started, "jepsen.log", log);
    return write("renamed", started, "history.edn", LOST_UPDATE);
  }

  @Test
  void aStoreMeansItsLatestTest() throws IOException {
    Path early = write("lin-kv", EARLY, "history.edn", STALE_KEY);
    write("lin-kv", LATE, "history.edn.gz", TWO_KEYS);
    assay("check", early).is(ExitCode.INVALID, "from the folder: --model lin-kv");
    assay("check", store).is(ExitCode.VALID, LATE);
    assay("check", store.resolve("lin-kv")).is(ExitCode.VALID, LATE);
    Path alias = Files.createSymbolicLink(store.resolve("alias"), store.resolve("lin-kv"));
    assay("check", alias).is(ExitCode.VALID, LATE);
    Path link = Files.createSymbolicLink(store.resolve("latest"), store.relativize(early));
    assay("check", store).is(ExitCode.INVALID, "latest");
    assay("check", link, "--json").is(ExitCode.INVALID, "\"assumed\":\"from the folder");
  }

  @Test
  void theLogNamesTheWorkloadAndTheConsistencyOfEachFolder() throws IOException {
    Path weak = maelstromLists(EARLY, "(:read-committed)");
    Path strong = maelstromLists(LATE, "[:cursor-stability]");
    assay("check", weak).is(ExitCode.VALID, "--model txn-list-append --consistency read-committed");
    assay("check", strong, weak).is(ExitCode.INVALID, "Not cursor-stability", ": valid");
    assay("check", weak, "--consistency", "PL-CS").is(ExitCode.INVALID, "Not cursor-stability");
    assay("check", weak, "--model", "list-append").is(ExitCode.VALID, "read-committed");
  }

  @Test
  void aConsistencyThatTheFolderDoesNotSettleIsReported() throws IOException {
    Path two = maelstromLists(EARLY, "[:read-committed :prefix]");
    assay("check", two).isOneLine(ExitCode.USAGE, "read-committed, prefix", "--consistency");
    assay("check", two, "--consistency", "prefix").is(ExitCode.VALID, "prefix Assay looks only");
    assay("check", write("txn-list-append", LATE, "history.edn", LOST_UPDATE))
        .is(ExitCode.INVALID, "strict-serializable (the default; the folder names none)");
  }

  @Test
  void theNameOfAJepsenTestIsNoWorkload() throws IOException {
    Path folder = write("kafka", EARLY, "history.edn", TWO_KEYS);
    assay("check", folder)
        .isOneLine(ExitCode.USAGE, ", try --model register|cas-register --independent");
    Files.createDirectory(folder.resolve("independent"));
    assay("check", folder, "--model", "register").is(ExitCode.VALID, "folder: --independent");
    write("lin-kv", LATE, "jepsen.log", "{:name \"lin-kv\"}\n");
    assay("check", write("lin-kv", LATE, "history.edn", TWO_KEYS))
        .isOneLine(ExitCode.USAGE, ", try --model");
  }

  @Test
  void aFailedCompareAndSetInJepsensTextImpliesNothing() throws IOException {
    String text =
        """
        0\t:invoke\t:write\t1
        0\t:ok\t:write\t1
        0\t:invoke\t:cas\t[1 2]
        0\t:fail\t:cas\t[1 2]
        """;
    Path folder = write("etcd", EARLY, "history.txt", text);
    assay("check", folder, "--model", "cas-register").is(ExitCode.VALID, "Jepsen's conventions");
  }

  @Test
  void aFolderWithoutAHistoryGetsOneLineAndHidesNoViolation() throws IOException {
    assay("check", store).isOneLine(ExitCode.NO_INPUT, "no history.edn");
    Path invalid = write("lin-kv", EARLY, "history.edn", STALE_KEY);
    Path binary = write("lin-kv", LATE, "test.jepsen", "JEPSEN");
    assay("check", store).isOneLine(ExitCode.NO_INPUT, LATE, "test.jepsen", "write-history!");
    Path echo = write("echo", EARLY, "history.edn", ok("echo", "1", "1"));
    assay("check", echo).isOneLine(ExitCode.USAGE, "nothing to check");
    assay("check", binary, echo, invalid).is(ExitCode.INVALID, ": invalid");
  }

  @Test
  void putsThatReturnRevisionsSuggestTheirWorkload() throws IOException {
    String put = "{\"type\":\"%s\",\"process\":1,\"f\":\"put\",\"key\":\"a\",\"value\":{%s}}\n";
    Path file = store.resolve("h.jsonl");
    Files.writeString(file, put.formatted("invoke", "") + put.formatted("ok", "\"revision\":2"));
    assay("check", file).isOneLine(ExitCode.USAGE, ", try --workload revisions");
  }

  @Test
  void anAssayRunIsCheckedAsItsWorkload() throws IOException {
    Path run = Files.createDirectories(store.resolve("set-none").resolve("20260101T100000Z-1"));
    Path history = run.resolve("history.jsonl");
    assay("generate", "--workload", "set", history).is(ExitCode.VALID, "set");
    assay("check", store).is(ExitCode.VALID, "from the folder: --workload set");
    assay("check", history).isOneLine(ExitCode.USAGE, ", try --workload set");
  }

  @ParameterizedTest
  @CsvSource({
    "broadcast, broadcast, 1, read, nil, [1], []",
    "g-set, add, 1, read, nil, [1], []",
    "lin-kv, write, [0 1], read, [0 nil], [0 1], [0 7]",
    "txn-list-append, txn, [[:append 0 1]], txn, [[:r 0 nil]], [[:r 0 [1]]], [[:r 0 [7]]]",
    "txn-rw-register, txn, [[:w 0 1]], txn, [[:r 0 nil]], [[:r 0 1]], [[:r 0 7]]",
  })
  void maelstromsWorkloadsAreModels(
      String name, String f, String value, String read, String asked, String good, String bad)
      throws IOException {
    Path file = store.resolve("h.edn");
    Files.writeString(file, ok(f, value, value) + ok(read, asked, good));
    assay("check", "--model", name, file).is(ExitCode.VALID, ": valid");
    Files.writeString(file, ok(f, value, value) + ok(read, asked, good) + ok(read, asked, bad));
    assay("check", "--model", name, file).is(ExitCode.INVALID, ": invalid");
  }

  @ParameterizedTest
  @CsvSource({
    "lin-kv, read, [0 7]",
    "txn-rw-register, txn, [[:r 0 7]]",
  })
  void maelstromsStoresStartEmpty(String name, String f, String seen) throws IOException {
    Path file = Files.writeString(store.resolve("h.edn"), ok(f, seen.replace("7", "nil"), seen));
    assay("check", "--model", name, file).is(ExitCode.INVALID, ": invalid");
    assay("check", "--model", name, "--initial", "7", file).is(ExitCode.VALID, ": valid");
  }

  @Test
  void aGrowOnlyCounterIsCheckedByItsFinalReads() throws IOException {
    String last = ok("read", "nil, :final? true", "%d, :final? true");
    String history = ok("add", "2", "2") + ok("read", "nil", "0") + last;
    assay("check", write("g-counter", EARLY, "history.edn", history.formatted(2)))
        .is(ExitCode.VALID, "--model g-counter");
    assay("check", write("g-counter", LATE, "history.edn", history.formatted(1)))
        .is(ExitCode.INVALID, "--model g-counter");
  }

  @ParameterizedTest
  @CsvSource({
    "cas, [1 2], 1, --model cas-register",
    "cas, [0 [1 2]], [0 1], --model cas-register --independent",
    "add, 1, #{1}, --model set|set-full",
    "add, 1, 1, --model counter|pn-counter",
    "add, [0 1], [0 1], --model counter|pn-counter --independent",
    "broadcast, 1, [1], --model set-full",
    "enqueue, 1, nil, --model queue|unordered-queue|total-queue",
    "generate, nil, nil, --model unique-ids",
    "send, [[:send 1 1]], nil, --model kafka",
    "txn, [[:r 1 nil] [:append 1 1]], nil, --model list-append",
    "txn, [0 [[:w 1 1]]], nil, --model rw-register|multi-register --independent",
    "transfer, {:amount 1}, {0 1}, --workload bank",
  })
  void withoutAModelThoseThatFitAreSuggested(String f, String value, String read, String options)
      throws IOException {
    Path file = store.resolve("h.edn");
    Files.writeString(file, ok(f, value, value) + ok("read", "nil", read));
    assay("check", file).isOneLine(ExitCode.USAGE, ", try " + options + "\n");
  }

  @Test
  void aSuggestionNeedsOnlyTheStartOfAFile() throws IOException {
    String large = ok("write", "\"" + "x".repeat(10_000) + "\"", "nil").repeat(200) + "{:broken";
    assay("check", Files.writeString(store.resolve("large.edn"), large))
        .isOneLine(ExitCode.USAGE, ", try --model register");
    assay("check", Files.writeString(store.resolve("prose.txt"), "no history"))
        .isOneLine(ExitCode.USAGE, "--workload", "--model");
    assay("check", store.resolve("absent.edn")).isOneLine(ExitCode.USAGE, "--workload", "--model");
  }

  @Test
  void theHeadlineNamesALineAndTheGuaranteeBelowItDoesNotRepeatIt() throws IOException {
    String noAccounts = "{:accounts [], :balance 1}";
    Path file = Files.writeString(store.resolve("bank.edn"), ok("open", noAccounts, noAccounts));
    String place = "line 1: the field accounts of an open";
    Result result = assay("check", "--workload", "bank", file);
    result.is(ExitCode.UNKNOWN, place);
    assertThat(result.output().lines().filter(line -> line.contains(place)))
        .singleElement()
        .asString()
        .startsWith(file + ": unknown");
    assertThat(result.output()).containsPattern("atomic +unknown +\\(see above\\)");
    assertThat(result.output()).doesNotContain("index 0");
  }

  @Test
  void namesThatWouldCheckNothingAreRefused() {
    assay("check", "--model", "echo", "h.edn").isOneLine(ExitCode.USAGE, "nothing to check");
    assay("check", "--model", "list-append", "--consistency", "PRAM", "h.edn")
        .isOneLine(ExitCode.USAGE, "single objects");
  }

  private Result check(String model, String history) throws IOException {
    return assay("check", "--model", model, Files.writeString(store.resolve("h.edn"), history));
  }

  @ParameterizedTest
  @CsvSource({
    "unique-ids, generate, generate, 2, 1",
    "total-queue, enqueue, drain, [1], []",
    "unordered-queue, enqueue, drain, [1], []",
    "queue, enqueue, drain, [1], []",
    "set, add, read, [1], []",
    "set-full, add, read, [1], []",
    "counter, add, read, 1, 0",
    "pn-counter, add, read, 1 :final? true, 0 :final? true",
  })
  void unrelatedOperationsAreSkippedAndNamed(
      String model, String change, String read, String good, String bad) throws IOException {
    String start =
        ok("connect", ":a", ":a") + ok(read.equals("read") ? read : "size", "nil", "nil");
    String others = start + ok(change, "1", "1") + ok("size", "nil", "1");
    String note = "Skipped operations: connect, size.";
    check(model, others + ok(read, "nil", good)).is(ExitCode.VALID, note);
    check(model, others + ok(read, "nil", bad)).is(ExitCode.INVALID, note);
    check(model, ok("connect", "1", "1")).is(ExitCode.UNKNOWN, "unknown operation connect");
  }

  @ParameterizedTest
  @CsvSource({"poll, 1", "purgeQueue, nil", "grab, {:body 1}"})
  void anOperationThatMayHaveTakenTheElementRaisesNoFalseAlarm(String f, String result)
      throws IOException {
    check("total-queue", ok("enqueue", "1", "1") + ok(f, "nil", result) + ok("drain", "nil", "[]"))
        .is(ExitCode.UNKNOWN, "unknown operation " + f);
  }

  @Test
  void aReadWithAnotherNameIsNotSkipped() throws IOException {
    check(
            "set-full",
            ok("add", "1", "1") + ok("read", "nil", "[1]") + ok("final-read", "nil", "[]"))
        .is(ExitCode.UNKNOWN, "unknown operation final-read");
  }

  @ParameterizedTest
  @CsvSource({"poll", "send", "create"})
  void oneOperationOfAnotherModelDoesNotDecideTheSuggestion(String f) throws IOException {
    String history = ok(f, "nil", "1") + ok("enqueue", "1", "1") + ok("dequeue", "nil", "1");
    assay("check", Files.writeString(store.resolve("h.edn"), history))
        .isOneLine(ExitCode.USAGE, "try --model queue|");
  }

  @ParameterizedTest
  @CsvSource({
    "8, [[0 7] [1 8]], 0, 1 of 1 missing poll results",
    "8, [[1 8]], 1, lost-write",
    "8, [[0 7] ...], 2, 0 of 1 missing poll results",
    "8, [[0 7, 2, cannot supply",
    "9, [[0 7] [1 8]], 2, it lists other operations",
  })
  void missingPollResultsAreTakenFromAMatchingTextHistory(
      String sent, String polled, int code, String message) throws IOException {
    String sends = ok("send", "[[:send 1 7] [:send 1 8]]", "[[:send 1 [0 7]] [:send 1 [1 8]]]");
    write("kafka", EARLY, "history.edn", sends + ok("poll", "[[:poll]]", "[[:poll]]"));
    String text =
        """
        0\t:invoke\t:send\t[[:send 1 7] [:send 1 %1$s]]
        :nemesis\t:info\t:kill\tnil
        0\t:ok\t:send\t[[:send 1 [0 7]] [:send 1 [1 %1$s]]]
        0\t:invoke\t:poll\t[[:poll]]
        0\t:ok\t:poll\t[[:poll {1 %2$s}]]
        """
            .formatted(sent, polled);
    assay("check", write("kafka", EARLY, "history.txt", text)).is(code, message);
  }

  /** Jepsen rejects both histories, so the model that the page recommends must too. */
  @ParameterizedTest
  @CsvSource({"set, [], [1 9], [1 9]", "counter, 0, 5, 1 :final? true"})
  void theModelsRecommendedToJepsenUsersAreNotWeaker(
      String checker, String first, String second, String last) throws IOException {
    String row =
        Files.readAllLines(Path.of("../../docs/guides/jepsen.md")).stream()
            .filter(line -> line.startsWith("| `checker/" + checker + "`"))
            .findFirst()
            .orElseThrow();
    String model = row.replaceFirst(".*\\| `([a-z-]+)`[^|]*\\|$", "$1");
    String start = ok("read", "nil", first) + ok("add", "1", "1");
    check(model, start + ok("read", "nil", second) + ok("read", "nil", last))
        .is(ExitCode.INVALID, ": invalid");
  }
}
