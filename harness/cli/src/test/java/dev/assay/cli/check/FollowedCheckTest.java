package dev.assay.cli.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.history.Events;
import dev.assay.cli.Main;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A history is checked while it grows, through the command line. */
final class FollowedCheckTest {
  @TempDir private Path folder;
  private Path history = Path.of("");
  private int lines;

  @BeforeEach
  void create() throws IOException {
    history = Files.createFile(folder.resolve("history.jsonl"));
  }

  private String line(String type, String f, String value) {
    return "{\"index\":%d,\"type\":\"%s\",\"process\":%s,\"f\":\"%s\",\"value\":%s}\n"
        .formatted(lines++, type, type.equals("event") ? "\"nemesis\"" : "0", f, value);
  }

  private String did(String f, String value) {
    return line("invoke", f, f.equals("read") ? "null" : value) + line("ok", f, value);
  }

  private void append(String text) throws IOException {
    Files.writeString(history, text, StandardOpenOption.APPEND);
  }

  private CompletableFuture<Integer> follow(String... options) {
    String[] words =
        Stream.concat(Stream.of("check", "--follow", history.toString()), Stream.of(options))
            .toArray(String[]::new);
    return CompletableFuture.supplyAsync(() -> Main.execute(words));
  }

  private static int result(CompletableFuture<Integer> future) throws Exception {
    return future.get(30, TimeUnit.SECONDS);
  }

  private static void assertWaits(CompletableFuture<Integer> code) {
    assertThatThrownBy(() -> code.get(300, TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
  }

  @Test
  void waitsForTheRestOfALineAndForTheEnd() throws Exception {
    CompletableFuture<Integer> code = follow("--model", "register");
    append(did("write", "1"));
    String read = did("read", "1");
    append(read.substring(0, 30));
    assertWaits(code);
    append(read.substring(30) + line("event", "end", "null"));
    assertThat(result(code)).isEqualTo(ExitCode.VALID);
  }

  @Test
  void endsAtTheFirstViolation() throws Exception {
    CompletableFuture<Integer> code = follow("--workload", "register", "--json");
    append(did("write", "1") + did("write", "2"));
    append(did("read", "1"));
    assertThat(result(code)).isEqualTo(ExitCode.INVALID);
  }

  @Test
  void followsAQueueAndWritesItsReport() throws Exception {
    Path page = folder.resolve("report.html");
    CompletableFuture<Integer> code = follow("--workload", "queue", "--report", page.toString());
    append(did("enqueue", "1") + did("enqueue", "2"));
    assertWaits(code);
    append(line("invoke", "dequeue", "null") + line("ok", "dequeue", "2"));
    assertThat(result(code)).isEqualTo(ExitCode.INVALID);
    assertThat(page).isNotEmptyFile();
  }

  @Test
  void anOpenWriteMayExplainARead() throws Exception {
    append(of("invoke", 1, "write", "2") + did("read", "1") + did("read", "2"));
    CompletableFuture<Integer> code = follow("--model", "register", "--initial", "1");
    assertWaits(code);
    append(of("ok", 1, "write", "2") + line("event", "end", "null"));
    assertThat(result(code)).isEqualTo(ExitCode.VALID);
  }

  @Test
  void waitsForTheKeyOfAnOpenDequeue() throws Exception {
    append(did("enqueue", "[7,1]") + did("enqueue", "[7,2]") + of("invoke", 1, "dequeue", "null"));
    append(line("invoke", "dequeue", "null") + line("ok", "dequeue", "[7,2]"));
    CompletableFuture<Integer> code = follow("--model", "queue", "--independent");
    assertWaits(code);
    append(of("ok", 1, "dequeue", "[7,1]") + line("event", "end", "null"));
    assertThat(result(code)).isEqualTo(ExitCode.VALID);
  }

  @Test
  void waitsForACompletionThatMayReplaceItsArgument() throws Exception {
    append(line("event", Events.RECORDED, "{\"meaning\":\"jepsen\"}") + did("write", "1"));
    append(of("invoke", 1, "write", "2") + did("read", "3"));
    CompletableFuture<Integer> code = follow("--model", "register");
    assertWaits(code);
    append(of("ok", 1, "write", "3") + line("event", "end", "null"));
    assertThat(result(code)).isEqualTo(ExitCode.VALID);
  }

  @Test
  void treatsAnIdleFileAsComplete() throws Exception {
    append(did("add", "1") + did("add", "1"));
    assertThat(result(follow("--model", "set", "--idle", "100ms"))).isEqualTo(ExitCode.UNKNOWN);
    append("{\"index\":");
    assertThat(result(follow("--workload", "set", "--idle", "100ms"))).isEqualTo(ExitCode.UNKNOWN);
  }

  /** Each of two reads misses what the other one shows, while both elements are being added. */
  @Test
  void aSetIsLinearizableUnlessTheWorkloadRulesAreSelected() throws Exception {
    append(
        of("invoke", 0, "add", "1")
            + of("invoke", 1, "add", "2")
            + of("invoke", 2, "read", "null")
            + of("invoke", 3, "read", "null")
            + of("ok", 2, "read", "[1]")
            + of("ok", 3, "read", "[2]"));
    assertThat(result(follow("--model", "set", "--idle", "100ms"))).isEqualTo(ExitCode.INVALID);
    assertThat(result(follow("--workload", "set", "--idle", "100ms"))).isEqualTo(ExitCode.INVALID);
    assertThat(result(follow("--workload", "set", "--rules", "workload", "--idle", "100ms")))
        .isEqualTo(ExitCode.UNKNOWN);
  }

  private String of(String type, int process, String f, String value) {
    return "{\"index\":%d,\"type\":\"%s\",\"process\":%d,\"f\":\"%s\",\"value\":%s}\n"
        .formatted(lines++, type, process, f, value);
  }

  /** Three changes of unknown outcome, and a read that sees the last one. */
  private String unknownChanges(int version) {
    StringBuilder all = new StringBuilder();
    int process = 0;
    for (String f : new String[] {"create", "set", "set"}) {
      String value = "{\"path\":\"/a\",\"data\":\"%d\"}".formatted(process);
      all.append(of("invoke", process, f, value)).append(of("info", process++, f, value));
    }
    return all
        + of("invoke", process, "get", "{\"path\":\"/a\"}")
        + of(
            "ok",
            process,
            "get",
            "{\"path\":\"/a\",\"data\":\"2\",\"version\":%d}".formatted(version));
  }

  @Test
  void aTreeNeedsNoHints() throws Exception {
    append(unknownChanges(2) + line("event", "end", "null"));
    assertThat(result(follow("--model", "znodes"))).isEqualTo(ExitCode.VALID);
  }

  @Test
  void aTreeViolationEndsTheCheck() throws Exception {
    CompletableFuture<Integer> code = follow("--model", "znodes", "--json");
    append(unknownChanges(3));
    assertThat(result(code)).isEqualTo(ExitCode.INVALID);
  }

  @Test
  void anUnsupportedUseOfFollowIsAUsageError() throws Exception {
    assertThat(result(follow("--model", "set-full"))).isEqualTo(ExitCode.USAGE);
    assertThat(result(follow("--workload", "lock"))).isEqualTo(ExitCode.USAGE);
    assertThat(result(follow("--model", "set", "--format", "edn"))).isEqualTo(ExitCode.USAGE);
    assertThat(result(follow("--model", "set", history.toString()))).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void aMalformedHistoryIsAnInputError() throws Exception {
    append(did("write", "1") + line("ok", "read", "1"));
    assertThat(result(follow("--model", "register"))).isEqualTo(ExitCode.NO_INPUT);
    append("nonsense\n");
    assertThat(result(follow("--model", "set"))).isEqualTo(ExitCode.NO_INPUT);
    Files.delete(history);
    assertThat(result(follow("--model", "set"))).isEqualTo(ExitCode.NO_INPUT);
  }
}
