package dev.assay.plugin.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.checker.lock.MutualExclusionChecker;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.spi.Operation;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.program.Answers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WorkloadCallsTest {
  private static final OperationClient AGREES = (_, _, _) -> null;
  private static final OperationClient EXPIRED =
      (_, _, _) -> {
        throw new NotDoneException(NotDoneException.EXPIRED);
      };

  private final List<Entry> history = new ArrayList<>();
  private final List<WorkloadCalls> clients =
      List.of(WorkloadCalls.of("lock", "run", 0), WorkloadCalls.of("lock", "run", 1));

  private void does(int process, String f, OperationClient client) throws Exception {
    long op = history.size();
    Object asked = Map.of("item", op);
    write(op, process, EntryType.INVOKE, f, asked);
    try {
      Object result = clients.get(process).execute(client, new Operation(f, "l", asked));
      write(op, process, EntryType.OK, f, result == null ? asked : result);
    } catch (NotDoneException _) {
      write(op, process, EntryType.FAIL, f, asked);
    }
  }

  private void write(long op, int process, EntryType type, String f, Object value) {
    history.add(
        Entry.line(history.size(), type, new Actor.Client(process), f, value)
            .withOp(op)
            .withKey("l")
            .withSession(clients.get(process).session()));
  }

  private void bothAcquire() throws Exception {
    does(0, "acquire", AGREES);
    does(1, "acquire", AGREES);
    does(1, "alive", AGREES);
    does(1, "release", AGREES);
  }

  private Guarantee judged() {
    return new MutualExclusionChecker().check(history, Limits.DEFAULT).getFirst();
  }

  @Test
  void aLockWithoutTokensIsHeldTwiceWhenTheFirstLeaseIsStillAlive() throws Exception {
    bothAcquire();
    does(0, "alive", AGREES);
    assertThat(judged().anomaly()).isEqualTo("two-holders");
    assertThat(judged().story()).noneMatch(line -> line.contains("token"));
  }

  @Test
  void anExpiredLeaseHoldsNoLockEvenIfItsClientContinues() throws Exception {
    bothAcquire();
    does(0, "alive", EXPIRED);
    does(0, "acquire", AGREES);
    does(0, "alive", AGREES);
    assertThat(judged().verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void aSuccessfulReleaseDoesNotImplyALiveLease() throws Exception {
    bothAcquire();
    does(0, "release", AGREES);
    assertThat(judged().verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void aFencedLockNeedsItsToken() {
    Operation acquire = new Operation("acquire", "l", Map.of("item", 1L));
    assertThatThrownBy(() -> WorkloadCalls.of("lock-fenced", "run", 0).execute(AGREES, acquire))
        .hasMessageContaining("must answer with the token");
  }

  @Test
  void textIsANumberOnlyAsItWasWritten() {
    assertThat(Answers.plain(List.of("7", 8, "-9", "07", "7 ", "9223372036854775808")))
        .isEqualTo(List.of(7L, 8L, -9L, "07", "7 ", "9223372036854775808"));
  }

  @Test
  void ofATransactionsAnswerOnlyTheReadsAreTaken() throws Exception {
    WorkloadCalls calls = WorkloadCalls.of("list-append", "run", 0);
    Operation txn =
        new Operation("txn", null, List.of(List.of("append", "k", 1L), List.of("r", "k", Nil.NIL)));
    List<?> answer = List.of(List.of("append", "run-k", "2"), List.of("r", "run-k", List.of("1")));
    assertThat(calls.execute((_, _, _) -> answer, txn))
        .isEqualTo(List.of(List.of("append", "k", 1L), List.of("r", "k", List.of(1L))));
    assertThatThrownBy(() -> calls.execute((_, _, _) -> answer.subList(0, 1), txn))
        .isNotInstanceOf(NotDoneException.class)
        .hasMessageContaining("all steps");
  }
}
