package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AnsweredOperationsTest {
  @ParameterizedTest
  @CsvSource({
    "queue, empty, true",
    "lock, it is held, true",
    "lock, not connected: refused, false",
    "lock, session expired, false",
    "lock, the client has given the session up, false",
    "set, not done: the read has no result: timed out, false",
    "set, nothing was seen: CONNECTIONLOSS, false",
    "set, the read has no result: CONNECTIONLOSS, false",
    "set, too many requests are waiting, false",
    "set, etcdserver: too many requests, false",
    "session, nothing was done: NotDone[reason=not connected], false",
    "session, nothing was done: Refused[why=NO_NODE], true",
    "register, mismatch, true",
    "register, the client has given the session up, false"
  })
  void aRefusalIsAnAnswerAndAConnectionFailureIsNot(String workload, String error, boolean is) {
    Actor client = new Actor.Client(1);
    List<Entry> history =
        List.of(
            Entry.line(
                0, EntryType.EVENT, new Actor.Nemesis(), "run", Map.of("workload", workload)),
            Entry.line(1, EntryType.INVOKE, client, "take", null).withNode("n1"),
            Entry.line(2, EntryType.FAIL, client, "take", null).withNode("n1").withError(error));
    AnsweredOperations answers = AnsweredOperations.of(history);
    assertThat(answers.asked(List.of("n1"), Long.MAX_VALUE))
        .singleElement()
        .matches(operation -> answers.isAnswered(operation) == is);
  }

  @ParameterizedTest
  @CsvSource({"ok, true", "info, false", "fail, false"})
  void aBurstIsAnAnswerOnlyIfOneOfItsRequestsSucceeded(String outcome, boolean is) {
    List<?> requests = List.of(List.of("sync", "info"), List.of("w", "k0", 5L, outcome, 1L));
    Entry burst = Entry.line(2, EntryType.OK, new Actor.Client(1), "burst", requests);
    assertThat(AnsweredOperations.isAnswer(burst, false)).isEqualTo(is);
  }

  @ParameterizedTest
  @CsvSource({"overloaded, false", "mismatch, false", "closed for writes, true"})
  void theClientsStatementOverridesTheErrorText(String error, boolean stated) {
    Entry fail =
        Entry.line(2, EntryType.FAIL, new Actor.Client(1), "cas", null)
            .withError(error)
            .withAnswer(stated, null);
    assertThat(AnsweredOperations.isAnswer(fail, false)).isEqualTo(stated);
    assertThat(AnsweredOperations.isAnswer(fail, true)).isEqualTo(stated);
  }
}
