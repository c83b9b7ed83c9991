package dev.assay.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.spi.Operation;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.program.ClientProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What programs say, written in sh; {@code $id} is the operation's. */
@Timeout(60)
class ProgramClientTest {
  private static final long MILLIS = 10_000;

  private static ProgramClient client(String answer, long timeoutMillis) throws IOException {
    String loop =
        """
        while read -r line; do
          id=${line#*'"id":'}
          id=${id%%%%,*}
          %s
        done
        """
            .formatted(answer);
    return new ProgramClient(
        ClientProcess.start("127.0.0.1:1", List.of("sh", "-c", loop), timeoutMillis, true));
  }

  private static ProgramClient saying(String completion) throws IOException {
    return client("printf '%s\\n' '" + completion.replace("$id", "'\"$id\"'") + "'", MILLIS);
  }

  @Test
  void readsWritesAndComparesAndSets() throws Exception {
    try (ProgramClient client = saying("{\"id\":$id,\"type\":\"ok\",\"value\":-7}")) {
      assertThat(client.read("k")).isEqualTo(-7);
      client.write("k", 5);
      assertThat(client.cas("k", 5, 6)).isTrue();
    }
    try (ProgramClient client = saying("{\"id\":$id,\"type\":\"ok\",\"value\":null}")) {
      assertThat(client.read("k")).isNull();
    }
  }

  @Test
  void receivesTheOperationAsAJsonLineAndTheAddressFromItsEnvironment() throws Exception {
    String echo =
        "{\"id\":$id,\"type\":\"info\",\"error\":\"'\"$ASSAY_ADDRESS $(echo \"$line\" | tr '\\\"'"
            + " _)\"'\"}";
    try (ProgramClient client = saying(echo)) {
      assertThatThrownBy(() -> client.cas("run-r0", 5, 6))
          .hasMessage(
              "the client reports: 127.0.0.1:1 {_id_:1,_f_:_cas_,_key_:_run-r0_,_value_:[5,6],"
                  + "_timeoutMillis_:10000}");
    }
  }

  @Test
  void aUsersOperationAndItsResultPassUnchangedButForTheKeysPrefix() throws Exception {
    try (ProgramClient echo = saying("{\"id\":$id,\"type\":\"ok\",\"value\":'\"$line\"'}")) {
      Object value = Map.of("a", List.of("7", 1.5, true, 8L));
      assertThat(
              WorkloadCalls.of("mine", "run", 0).execute(echo, new Operation("read", "k", value)))
          .isEqualTo(
              Map.of(
                  "id", 1L, "f", "read", "key", "run-k", "value", value, "timeoutMillis", MILLIS));
    }
  }

  private static @Nullable Object generated(OperationClient client) throws Exception {
    return WorkloadCalls.of("unique-ids", "run", 0)
        .execute(client, new Operation("generate", null, null));
  }

  @Test
  void idsThatDifferStayDifferentAndEqualOnesStayEqual() throws Exception {
    List<String> ids =
        List.of(
            "1",
            "\"1\"",
            "18446744073709551616",
            "18446744073709551617",
            "1700000000.000000001",
            "1700000000.000000002",
            "[1,2]",
            "{\"node\":1,\"time\":2}");
    List<@Nullable Object> recorded = new ArrayList<>();
    for (String id : ids) {
      try (ProgramClient client = saying("{\"id\":$id,\"type\":\"ok\",\"value\":" + id + "}")) {
        recorded.add(generated(client));
        assertThat(generated(client)).isEqualTo(recorded.getLast());
      }
    }
    assertThat(recorded).doesNotHaveDuplicates();
  }

  @Test
  void neitherAMissingValueNorAJavaArrayIsAnId() throws Exception {
    try (ProgramClient client = saying("{\"id\":$id,\"type\":\"ok\"}")) {
      assertThatThrownBy(() -> generated(client)).hasMessageContaining("an id, such as");
    }
    assertThatThrownBy(() -> generated((_, _, _) -> new byte[1]))
        .hasMessageContaining("an id, such as");
    assertThat(generated((_, _, _) -> new UUID(0, 1))).isEqualTo(new UUID(0, 1).toString());
  }

  @Test
  void aRepeatedOrNestedValueOfTheStateIsUnclear() throws Exception {
    String state = "{\"a\":1,\"a\":2,\"b\":{\"c\":9},\"c\":3}";
    try (ProgramClient client = saying("{\"id\":$id,\"type\":\"ok\",\"state\":" + state + "}")) {
      client.write("k", 1);
      assertThat(client.process().state()).isEqualTo(Map.of("a", "?", "b", "?", "c", "3"));
    }
  }

  @Test
  void aMismatchIsAnAnswerAndAnyOtherFailureMeansNoEffect() throws Exception {
    String mismatch = "{\"id\":$id,\"type\":\"fail\",\"error\":\"mismatch\"}";
    try (ProgramClient client = saying(mismatch)) {
      assertThat(client.cas("k", 1, 2)).isFalse();
      assertThatThrownBy(() -> client.write("k", 1)).isInstanceOf(NotDoneException.class);
    }
    try (ProgramClient client = saying("{\"id\":$id,\"type\":\"fail\",\"error\":\"full\"}")) {
      assertThatThrownBy(() -> client.cas("k", 1, 2))
          .isInstanceOf(NotDoneException.class)
          .hasMessageContaining("full");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\0',
      textBlock =
          """
          rubbish                               | a line that is not JSON: rubbish
          {"id":99,"type":"ok","value":1}       | the operation 99, which is not pending
          {"id":$id,"type":"done"}              | a line that is not a completion
          {"id":"$id","type":"ok","value":1}    | a line that is not a completion
          {"id":$id,"type":"ok","value":{}}     | a line that is not a completion
          {"id":$id,"type":"ok","value":1.5}    | a line that is not a completion
          {"id":$id,"type":"ok","value":1} x    | a line that is not JSON
          {"id":$id,"type":"ok"}                | completed a read without a value
          [1]                                   | a line that is not a completion
          """)
  void aMalformedCompletionMakesTheOutcomeUnknown(String said, String why) throws Exception {
    try (ProgramClient client = saying(said)) {
      assertThatThrownBy(() -> client.read("k"))
          .isInstanceOf(IOException.class)
          .isNotInstanceOf(NotDoneException.class)
          .hasMessageContaining(why);
      assertThatThrownBy(() -> client.write("k", 1)).hasMessageContaining(why);
    }
  }

  @Test
  void aProgramThatExitsTimesOutOrPrintsEndlesslyIsReported() throws Exception {
    try (ProgramClient client = client("echo no disk >&2; exit 3", MILLIS)) {
      assertThatThrownBy(() -> client.write("k", 1)).hasMessageContaining("exited with status 3");
    }
    try (ProgramClient client = client("sleep 60", 300)) {
      assertThatThrownBy(() -> client.write("k", 1)).hasMessageContaining("within 300 ms");
    }
    try (ProgramClient client = client("exec tr '\\0' x < /dev/zero", MILLIS)) {
      assertThatThrownBy(() -> client.write("k", 1))
          .hasMessageContaining("more than 16777216 bytes");
    }
  }

  @ParameterizedTest
  @CsvSource({"yes $(printf %099d 0) | head -c 100000000", "head -c 100000000 /dev/zero"})
  @Tag("runs")
  void aProgramThatFloodsItsStandardErrorIsKilledAndNamed(String flood) throws Exception {
    try (ProgramClient client = client(flood + " >&2; sleep 50", 50_000)) {
      assertThatThrownBy(() -> client.write("k", 1))
          .hasMessageContaining("flooded its standard error with more than 64 MiB");
    }
  }

  @Test
  void aProgramThatNeverReadsItsInputAndIgnoresSigtermIsKilledAndNamed() throws Exception {
    List<String> words = List.of("sh", "-c", "trap '' TERM; sleep 100; true");
    try (ProgramClient client =
        new ProgramClient(ClientProcess.start("127.0.0.1:0", words, 300, true))) {
      // The write returns only when no process holds the pipe any more.
      assertThatThrownBy(() -> client.call("enqueue", "q", "x".repeat(1 << 20)))
          .hasMessage("the client program did not read its input for 300 ms");
    }
  }

  @Test
  void aFinishedLongLineLeavesRoomForThoseOfOtherPrograms() throws Exception {
    String answer = "printf '{\"id\":%s,\"type\":\"ok\",\"value\":\"%01000000d\"}\\n' $id 0";
    for (int program = 0; program < 6; program++) {
      try (ProgramClient client = client(answer, MILLIS)) {
        assertThat(String.valueOf(client.call("dequeue", "q", null))).hasSize(1_000_000);
      }
    }
  }

  @Test
  void anEmptyErrorIsSaidToBeEmpty() throws Exception {
    try (ProgramClient client = saying("{\"id\":$id,\"type\":\"info\",\"error\":\"\"}")) {
      assertThatThrownBy(() -> client.process().awaitReady(MILLIS, Map.of()))
          .hasMessage("the client program answered info and left its error empty");
    }
  }

  @Test
  void nothingIsLeftOfAProgramThatWasClosed() throws Exception {
    ProgramClient client =
        client("sleep 60 & printf '{\"id\":%s,\"type\":\"ok\",\"value\":%s}\\n' $id $!", MILLIS);
    long child = Objects.requireNonNull(client.read("k"));
    Optional<ProcessHandle> sleeper = ProcessHandle.of(child);
    assertThat(sleeper).isPresent();
    client.close();
    sleeper.get().onExit().get(10, TimeUnit.SECONDS);
    assertThatThrownBy(() -> client.write("k", 1)).hasMessage("the client was closed");
  }

  @Test
  void aProgramDeclaresItsOperationsAndMayRequestTextValues() throws Exception {
    String script =
        """
        echo '{"operations":["enqueue","dequeue"],"text":true}'
        read -r line; echo '{"id":1,"type":"fail","error":"unknown"}'
        read -r line; value=${line#*'"value":'}
        echo '{"id":2,"type":"ok","value":'"${value%%,*}}"
        """;
    List<String> words = List.of("sh", "-c", script);
    assertThat(ProgramClient.operations(words)).containsExactly("dequeue", "enqueue");
    assertThat(WorkloadCalls.unsupported(ProgramClient.operations(words)))
        .doesNotContainKey("queue")
        .containsEntry("set", "the client does not declare the operations elements, add");
    try (ProgramClient client = ProgramClient.start("127.0.0.1:0", words)) {
      assertThat(client.call("enqueue", "q", 5L)).isEqualTo("5");
    }
  }
}
