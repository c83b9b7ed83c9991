package dev.assay.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nil, empty results and unobserved histories get one verdict on every path. */
final class RecordedVerdictsTest {
  private static final List<String> VERDICTS = List.of("valid", "invalid", "unknown");

  @TempDir private Path folder;

  /**
   * Sequential operations, separated by ";": {@code f argument}, or {@code f argument > result}.
   */
  private Path history(String operations) throws IOException {
    StringBuilder edn = new StringBuilder();
    for (String operation : operations.split("; ", -1)) {
      String[] halves = operation.split(" > ", -1);
      String[] call = halves[0].split(" ", 2);
      String asked = call.length > 1 ? call[1] : "nil";
      String result = halves.length > 1 ? halves[1] : asked;
      String line = "{:process 0, :f :" + call[0] + ", :type :%s, :value %s}\n";
      edn.append(line.formatted("invoke", asked));
      edn.append(line.formatted(result.startsWith("!") ? "fail" : "ok", result.replace("!", "")));
    }
    return Files.writeString(folder.resolve("history.edn"), edn);
  }

  private record Result(int exitCode, String out) {}

  private static Result assay(String... words) {
    PrintStream before = System.out;
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
    try {
      return new Result(Main.execute(words), out.toString(StandardCharsets.UTF_8));
    } finally {
      System.setOut(before);
    }
  }

  private static Result check(String options, Path file) {
    return assay(("check " + options + " " + file).split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          set | add 1; add 2 | unknown
          set | add 1; read > !nil | unknown
          set | read > []; add 1 | unknown
          set | read > nil; add 1; read > #{1} | valid
          set | add 1; read > #{1}; read > nil | invalid
          set --nil unknown | add 1; read > #{1}; read > nil | valid
          set --nil unknown | add 1; read > nil | unknown
          set --independent | add [:a 1]; add [:b 2]; read [:a nil] > [:a [1]] | unknown
          set --independent | add [:a 1]; add [:b 2]; read [:a nil] > [:a nil] | invalid
          register | write 1; read > 1; read > nil | valid
          register --nil absent | write 1; read > 1; read > nil | invalid
          """)
  void followingAConvertedHistoryGivesTheSameVerdict(
      String model, String operations, String verdict) throws IOException {
    Path edn = history(operations);
    Path jsonl = folder.resolve("history.jsonl");
    assertThat(assay("convert", edn.toString(), jsonl.toString()).exitCode()).isZero();
    assertThat(
            List.of(
                check("--model " + model, edn),
                check("--model " + model, jsonl),
                check("--follow --idle 1ms --model " + model, jsonl)))
        .allSatisfy(call -> assertThat(call.out()).contains(": " + verdict + " ("));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          counter | add 2 | unknown
          counter | read > nil; add 2; read > 2 | valid
          counter | add 2; read > 2; read > nil | invalid
          counter --nil unknown | add 2; read > 2; read > nil | valid
          register | write 4 > !nil; read > 4 | invalid
          register | read > 4; write 4 > !nil | unknown
          kv | put "a" | unknown
          queue | enqueue 1 | unknown
          queue | enqueue nil; dequeue > nil | unknown
          queue | enqueue 1; dequeue > !:exhausted; dequeue > 1 | invalid
          queue --failed-ops drop | enqueue 1; dequeue > !:exhausted; dequeue > 1 | valid
          queue --failed-ops mismatch | enqueue 1; dequeue > !:empty; dequeue > 1 | invalid
          queue | enqueue 1; dequeue > 1; dequeue > :exhausted | valid
          queue | enqueue :empty; enqueue 1; dequeue > :empty | valid
          list-append | txn [[:append 1 1]] | unknown
          rw-register | txn [[:w 1 1]]; txn [[:r 1 nil]] > nil | unknown
          multi-register --nil absent | txn [[:w 1 1] [:r 1 1]]; txn [[:r 1 nil]] > nil | valid
          rw-register --initial 0 | txn [[:r 1 0] [:w 2 5]]; txn [[:r 2 5] [:r 3 0]] | valid
          rw-register --initial 0 | txn [[:w 2 5]]; txn [[:r 2 0]] | invalid
          rw-register --initial 0 | txn [[:r 1 0]]; txn [[:r 1 nil]] | invalid
          rw-register --initial 0 | txn [[:w 1 0]] > !nil; txn [[:r 1 0]] | valid
          rw-register --initial 0 | txn [[:r 1 0]]; txn [[:r 1 0] [:w 1 0]]; txn [[:r 1 0]] | valid
          rw-register --initial 0 | txn [[:w 1 0]]; txn [[:w 1 2]]; txn [[:r 1 0]] | unknown
          fenced-mutex | acquire > {:fence 4}; release; acquire > {:token 5} | valid
          fenced-mutex | acquire > {:fence 4}; release; acquire > {:fence 4} | invalid
          fenced-mutex | acquire > {:client 4} | unknown
          """)
  void aModelGivesThisVerdict(String model, String operations, String verdict) throws IOException {
    Result call = check("--model " + model, history(operations));
    assertThat(call.exitCode()).as(call.out()).isEqualTo(VERDICTS.indexOf(verdict));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bank --total 9 | transfer; read > {0 -1, 1 10} | invalid
          bank --total 9 --negative-balances | transfer; read > {0 -1, 1 10} | valid
          bank --total 9 | transfer; read > {nil 4, 1 5} | invalid
          set | add 1; read > nil | invalid
          set --nil unknown | add 1; read > nil | unknown
          queue | enqueue 1; dequeue > !:exhausted | invalid
          queue --failed-ops drop | enqueue 1; dequeue > !:exhausted | unknown
          register | read > 3 | unknown
          register --initial null | read > 3 | invalid
          register --initial 3 | read > 3 | valid
          """)
  void optionsApplyToWorkloadsToo(String workload, String operations, String verdict)
      throws IOException {
    Result call = check("--workload " + workload, history(operations));
    assertThat(call.exitCode()).as(call.out()).isEqualTo(VERDICTS.indexOf(verdict));
  }

  @Test
  void aDrainMayLogItsDequeuesWhileItIsOpen() throws IOException {
    Path file = history("enqueue 1; enqueue 2; dequeue > 1; dequeue > 2; drain > :exhausted");
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.add(4, lines.remove(8));
    assertThat(check("--model queue", Files.write(file, lines)).exitCode()).isZero();
    lines.subList(7, 9).clear();
    assertThat(check("--model queue", Files.write(file, lines)).exitCode()).isOne();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          set-full | add 1; read > []; read > [1] | valid
          set-full --fail-on-stale | add 1; read > []; read > [1] | invalid
          broadcast --fail-on-stale | broadcast 1; read > []; read > [1] | invalid
          set-full | add 1; read > [1]; read > nil | invalid
          set-full --nil unknown | add 1; read > [1]; read > nil | valid
          total-queue | enqueue 1; dequeue > !:exhausted | invalid
          total-queue --failed-ops drop | enqueue 1; dequeue > !:exhausted | unknown
          g-counter | add 1; read > 0; read > 1 | valid
          g-counter | add 1; read > 1; read > 0 | unknown
          """)
  void modelsThatAllowLagTakeTheOptions(String model, String operations, String verdict)
      throws IOException {
    assertThat(check("--model " + model, history(operations)).out())
        .contains(": " + verdict + " (");
  }

  @Test
  void failOnStaleAppliesToTheWorkloadTooAndToNoOtherModel() throws IOException {
    Path file = history("add 1; read > []; read > [1]");
    assertThat(check("--workload set-full --fail-on-stale", file).exitCode()).isOne();
    assertThat(check("--workload set-full", file).exitCode()).isZero();
    assertThat(check("--model set --fail-on-stale", file).exitCode()).isEqualTo(64);
  }

  @Test
  void completionsAloneNeedNoFunctionName() throws IOException {
    String edn =
        """
        {:process 0, :type :fail, :value [[:w :k 8]]}
        {:process 1, :type :ok, :value [[:r :k 8]]}
        """;
    Path file = Files.writeString(folder.resolve("completions.edn"), edn);
    assertThat(check("--model rw-register", file).out()).contains("invalid", "G1a");
  }

  @Test
  void theHintAtInitialValuesIsShortHoweverManyKeysThereAre() throws IOException {
    for (String value : List.of("0", "%1$d")) {
      String reads =
          IntStream.range(0, 500)
              .mapToObj(("txn [[:r %d " + value + "]]")::formatted)
              .collect(Collectors.joining("; "));
      String out = check("--model rw-register", history(reads)).out();
      assertThat(out.substring(out.indexOf("The verdict depends")))
          .hasSizeLessThan(3 * 80)
          .contains(value.equals("0") ? "pass --initial 0;" : "pass --initial {\"0\":0,\"1\":1,");
    }
  }

  @Test
  void aRegisterThatWasNeverReadIsValidWithAHint() throws IOException {
    assertThat(check("--model register", history("write 1; read > nil")).out())
        .contains(": valid (", "hint: no read returned a value");
  }
}
