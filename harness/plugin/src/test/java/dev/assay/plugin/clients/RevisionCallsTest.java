package dev.assay.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.history.Nil;
import dev.assay.core.spi.Operation;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The calls that a Java plugin's client gets for the workload {@code revisions}. */
final class RevisionCallsTest {
  private static final Operation MESSAGES = new Operation("messages", null, 8L);
  private static final Operation REPLAY = new Operation("replay", null, null);
  private static final Map<String, ?> STATE =
      Map.of("revision", 9, "items", List.of(List.of("run-z0", -1, 9)));

  private final List<String> calls = new ArrayList<>();

  /** The client gives these answers in turn; only requests on the stream need none. */
  private @Nullable Object execute(Operation operation, Object... answers) throws Exception {
    Iterator<Object> next = List.of(answers).iterator();
    OperationClient client =
        (f, key, value) -> {
          calls.add(f + " " + key + " " + value);
          return f.matches("watch|unwatch|progress") ? null : next.next();
        };
    return new RevisionCalls("run").execute(client, operation);
  }

  @Test
  void theClientSeesKeysWithTheRunsPrefixAndMayAnswerWithAnyNumbers() throws Exception {
    List<?> steps =
        List.of(List.of("put", "a0", 1L), List.of("delete", "b0"), List.of("range", "a", 0L));
    Map<String, ?> asked = Map.of("modified", 0L, "then", steps, "else", List.of());
    List<?> results = Arrays.asList(null, false, List.of(List.of("run-a0", "1", 5)));
    Object result =
        execute(
            new Operation("txn-if", "a0", asked),
            Map.of("revision", "5", "succeeded", true, "results", results));
    assertThat(calls)
        .containsExactly(
            "txn-if run-a0 {else=[], modified=0, then=[[put, run-a0, 1], [delete, run-b0], [range,"
                + " run-a, 0]]}");
    Map<String, Object> expected = new TreeMap<>(asked);
    expected.putAll(Map.of("revision", 5L, "succeeded", true));
    expected.put("results", List.of(Nil.NIL, false, List.of(List.of("a0", 1L, 5L))));
    assertThat(result).isEqualTo(expected);
  }

  @Test
  void repeatedEventsAndForeignKeysReachTheHistory() throws Exception {
    List<?> delete = Arrays.asList("run-a0", null, 5);
    List<?> sent = List.of(delete, delete, List.of("other", 1, 6));
    List<?> recorded = List.of("a0", Nil.NIL, 5L);
    assertThat(execute(MESSAGES, List.of(Map.of("watch", 1, "events", sent))))
        .isEqualTo(
            List.of(
                Map.of(
                    "watch",
                    1L,
                    "events",
                    List.of(recorded, recorded, List.of("?other", 1L, 6L)))));
  }

  @Test
  void aMalformedAnswerSaysWhatWasExpected() {
    assertThatThrownBy(() -> execute(new Operation("delete", "a0", null), Map.of("revision", 5)))
        .hasMessageContaining("a valid field deleted");
    for (Map<String, ?> message :
        List.of(
            Map.of("watch", 1),
            Map.of("created", 1),
            Map.of("watch", 1, "closed", true),
            Map.of("watch", 1, "created", 1, "progress", 1))) {
      assertThatThrownBy(() -> execute(MESSAGES, List.of(message)))
          .hasMessageContaining("one of the messages");
    }
  }

  @Test
  void aReplayStartsAgainAtTheCompactedRevision() throws Exception {
    Object result =
        execute(
            REPLAY,
            STATE,
            List.of(Map.of("watch", 1, "compacted", 9)),
            List.of(Map.of("watch", 2, "events", List.of(List.of("run-z0", -1, 9)))));
    assertThat(String.valueOf(result))
        .contains("from=9", "messages=[{watch=2, events=[[z0, -1, 9]]}]");
  }

  @Test
  void aReplayEndsIfOtherUsersHaveCompactedAllOurChanges() throws Exception {
    Object result = execute(REPLAY, STATE, List.of(Map.of("watch", 1, "compacted", 20)));
    assertThat(String.valueOf(result)).contains("from=20", "messages=[]");
  }

  @Test
  void aReplayFailsWhenItsStreamEnds() {
    assertThatThrownBy(() -> execute(REPLAY, STATE, List.of(Map.of("closed", true))))
        .isInstanceOf(NotDoneException.class)
        .hasMessageContaining("the watch ended early");
  }
}
