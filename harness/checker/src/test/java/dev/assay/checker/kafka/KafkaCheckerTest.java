package dev.assay.checker.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.generate.GeneratedModel;
import dev.assay.generate.HistoryGenerator;
import dev.assay.generate.HistorySettings;
import dev.assay.history.formats.HistoryFiles;
import dev.assay.history.formats.HistoryFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios in Jepsen's EDN. An operation is written "process outcome f value". */
class KafkaCheckerTest {
  private static final String SENT =
      "0 ok send [[:send 1 [0 :a]] [:send 1 [2 :b]] [:send 1 [5 :c]]]";
  private static final String ALL = "9 ok poll [[:poll {1 [[0 :a] [2 :b] [5 :c]]}]]";
  private static final String A = "1 ok poll [[:poll {1 [[0 :a]]}]]";
  private static final String C = "1 ok poll [[:poll {1 [[5 :c]]}]]";

  private static List<Entry> history(String... operations) throws IOException {
    StringBuilder edn = new StringBuilder();
    for (String operation : operations) {
      String[] words = operation.split(" ", 4);
      for (String type : List.of("invoke", words[1])) {
        edn.append(
            "{:process %s :type :%s :f :%s :value %s}\n"
                .formatted(words[0], type, words[2], words[3]));
      }
    }
    byte[] bytes = edn.toString().getBytes(UTF_8);
    return HistoryFiles.read(new ByteArrayInputStream(bytes), HistoryFormat.EDN).entries();
  }

  private static Guarantee check(String... operations) throws IOException {
    return new KafkaChecker().check(history(operations), Limits.DEFAULT).getFirst();
  }

  @Test
  void aPollAfterAnAssignWithOffsetsMustStartThere() throws IOException {
    assertThat(check(SENT, "1 ok assign {1 3}", C, "1 ok assign {1 0}", A, ALL).verdict())
        .isEqualTo(Verdict.VALID);
    assertThat(check(SENT, "1 ok assign {1 1}", C, ALL).anomaly()).isEqualTo("poll-skip");
  }

  /** The reference closes the relation "has a message before one of" transitively. */
  @Test
  void writeCyclesAreFoundExactlyIfClaimed() throws IOException {
    int count = 4;
    int cyclic = 0;
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      boolean[][] before = new boolean[count][count];
      String[] operations = new String[count + 1];
      Arrays.setAll(operations, process -> process + " ok txn [");
      for (int key = 0; key < 3; key++) {
        int[] senders = random.ints(2L + random.nextInt(2), 0, count).toArray();
        for (int at = 0; at < senders.length; at++) {
          operations[senders[at]] += "[:send %d [%d %d]]".formatted(key, at, at);
          operations[count] += "[:poll {%d [[%d %d]]}]".formatted(key, at, at);
          for (int earlier = 0; earlier < at; earlier++) {
            before[senders[earlier]][senders[at]] |= senders[earlier] != senders[at];
          }
        }
      }
      Arrays.setAll(operations, process -> operations[process] + "]");
      boolean cycle = hasCycle(before);
      cyclic += cycle ? 1 : 0;
      assertThat(
              new KafkaChecker(true)
                  .check(history(operations), Limits.DEFAULT)
                  .getFirst()
                  .anomaly())
          .as("seed %d", seed)
          .isEqualTo(cycle ? "G0" : "");
      assertThat(check(operations).verdict()).as("seed %d", seed).isEqualTo(Verdict.VALID);
    }
    assertThat(cyclic).isBetween(30, 270);
  }

  private static boolean hasCycle(boolean[][] edge) {
    for (int via = 0; via < edge.length; via++) {
      for (boolean[] from : edge) {
        for (int to = 0; to < edge.length; to++) {
          from[to] |= from[via] && edge[via][to];
        }
      }
    }
    return IntStream.range(0, edge.length).anyMatch(node -> edge[node][node]);
  }

  @Test
  void gapsBetweenOffsetsAreValid() throws IOException {
    assertThat(check(SENT, "9 info crash nil", "8 ok debug-topic-partitions [1]", ALL).verdict())
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void aSkipShowsBothPollsAndTheSkippedMessage() throws IOException {
    Guarantee result = check(SENT, A, "1 ok poll [[:poll {1 []}]]", C, ALL);

    assertThat(result.anomaly()).isEqualTo("poll-skip");
    assertThat(result.reason())
        .isEqualTo("A poll of message \"c\" of key \"1\" at offset 5 skips offset 2.");
    assertThat(result.story().get(2)).contains("which holds message \"b\"");
    assertThat(result.story().getLast()).isEqualTo("Anomalies: poll-skip (1).");
    assertThat(result.evidence()).extracting(Entry::index).containsExactly(0L, 1L, 2L, 3L, 6L, 7L);
  }

  @ParameterizedTest
  @CsvSource({
    "1 ok assign [2], VALID",
    "1 info assign [2], VALID",
    "1 info crash nil, VALID",
    "7 ok subscribe [1], VALID",
    "1 ok poll [[:poll]], VALID",
    "1 fail poll [[:poll]], INVALID",
    "1 ok assign [1 2], INVALID",
    "1 fail assign [2], INVALID",
    "7 ok assign [2], INVALID",
    "1 fail txn [[:poll {1 [[2 :b]]}]], INVALID",
    "1 ok txn [[:poll {1 [[2 :b]]}]], VALID"
  })
  void onlySomeOperationsExcuseAJump(String between, Verdict verdict) throws IOException {
    assertThat(check(SENT, A, between, C, ALL).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"[:rebalance [1]], VALID", "[:rebalance [2]], INVALID", "[:poll {}], UNKNOWN"})
  void aJumpWithinASubscribersTransactionNeedsARebalance(String step, Verdict verdict)
      throws IOException {
    String jump = "1 ok txn [[:poll {1 [[0 :a]]}] %s [:poll {1 [[5 :c]]}]]".formatted(step);

    assertThat(check(SENT, "1 ok subscribe [1]", jump, ALL).verdict()).isEqualTo(verdict);
  }

  @Test
  void anUnknownTransactionLosesAWriteOnlyIfItCommitted() throws IOException {
    String unknown = "2 info txn [[:send 1 [1 :x]] [:send 2 [0 :y]]]";

    assertThat(check(SENT, unknown, ALL).verdict()).isEqualTo(Verdict.VALID);
    assertThat(check(SENT, unknown, ALL, "3 ok poll [[:poll {2 [[0 :y]]}]]").anomaly())
        .isEqualTo("lost-write");
  }

  @Test
  void aPollWithoutARecordedResultMayHaveReturnedAnyMessage() throws IOException {
    Guarantee result = check(SENT, C, "2 ok poll [[:poll]]");

    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.reason()).contains("have no recorded result");
    assertThat(check(SENT, C, "2 info poll [[:poll]]").anomaly()).isEqualTo("lost-write");
  }

  @Test
  void aMessageIsUnseenOnlyIfAPollFollowedIt() throws IOException {
    String late = "0 ok send [[:send 1 [6 :d]]]";

    assertThat(check(SENT, late, ALL).anomaly()).isEqualTo("unseen");
    assertThat(check(SENT, ALL, late).reason()).startsWith("No successful poll began after");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0 ok poll [[:poll {}]] | No successful poll returned a message",
        "0 ok read 1 | a log supports send, poll",
        "0 ok txn [[:append 1 2]] | a micro-operation must be",
        "0 ok txn [[]] | a micro-operation must be",
        "0 ok poll [[:poll [1 2]]] | a micro-operation must be",
        "0 ok poll [[:poll {1 2}]] | a list of messages",
        "0 ok poll [[:poll {1 [[:a 2]]}]] | expected [offset message]",
        "0 ok assign 1 | is not a list",
        "0 ok send [[:send 1 2] [:send 1 2]] | is sent twice"
      })
  void anEmptyOrMalformedHistoryIsUnknown(String operation, String reason) throws IOException {
    Guarantee result = check(operation);

    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.reason()).contains(reason);
  }

  @Test
  void theMemoryLimitMakesTheVerdictUnknown() throws IOException {
    Guarantee result =
        new KafkaChecker().check(history(SENT, ALL), new Limits(60_000, 1_000)).getFirst();

    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(result.reason()).contains("memory");
  }

  @Test
  void eachPlantedAnomalyIsReportedUnderItsOwnName() {
    for (String plant : GeneratedModel.KAFKA.plants().keySet()) {
      List<Entry> history = new ArrayList<>();
      HistorySettings settings = HistorySettings.of(1, 50, 3, 2);
      HistoryGenerator.generate(GeneratedModel.KAFKA, settings, List.of(plant), history::add);

      assertThat(new KafkaChecker().check(history, Limits.DEFAULT).getFirst().anomaly())
          .isEqualTo(plant);
    }
  }

  @Test
  void aLongCycleNeedsNoRecursionAndIsShownInPart() {
    int count = 20_000;
    List<Entry> history = new ArrayList<>();
    for (EntryType type : List.of(EntryType.INVOKE, EntryType.OK)) {
      for (long at = 0; at < count; at++) {
        long next = (at + 1) % count;
        List<Object> steps =
            List.of(
                List.of("send", "x", List.of(at, at)),
                List.of("poll", Map.of("x", List.of(List.of(next, next)))));
        history.add(Entry.line(history.size(), type, new Actor.Client((int) at), "txn", steps));
      }
    }

    Guarantee result = new KafkaChecker().check(history, Limits.DEFAULT).getFirst();

    assertThat(result.anomaly()).isEqualTo("G1c");
    assertThat(result.story()).hasSize(23);
  }

  @Test
  void inARunAMessageIsLostOnlyIfTheFinalPollsReachedALaterOne() throws IOException {
    String sent = "0 ok send [[:send 1 [0 :a]] [:send 1 [2 :b]]]";
    String marker = "1 ok send [[:send 1 [5 :c]]]";

    assertThat(checkRun(sent, marker, ALL).verdict()).isEqualTo(Verdict.VALID);
    assertThat(checkRun(sent, marker, "9 ok poll [[:poll {1 [[0 :a] [5 :c]]}]]").verdict())
        .isEqualTo(Verdict.INVALID);
    assertThat(checkRun(sent, marker, A).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(checkRun(sent, marker, A).reason()).contains("did not reach the end of log 1");
  }

  /** The final phase begins after the first operation. */
  private static Guarantee checkRun(String... operations) throws IOException {
    List<Entry> entries = new ArrayList<>(history(operations));
    Actor nemesis = new Actor.Nemesis();
    Map<String, Object> run = Map.of("workload", "kafka", "nodes", List.of("n1"));
    entries.add(2, Entry.line(0, EntryType.EVENT, nemesis, Events.PHASE, Events.FINAL));
    entries.addFirst(Entry.line(0, EntryType.EVENT, nemesis, Events.RUN, run));
    return new KafkaChecker()
        .check(
            IntStream.range(0, entries.size())
                .mapToObj(at -> entries.get(at).withIndex(at).withNode("n1"))
                .toList(),
            Limits.DEFAULT)
        .getFirst();
  }
}
