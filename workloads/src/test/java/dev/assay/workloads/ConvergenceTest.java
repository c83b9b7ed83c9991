package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Outcome;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs on a store that lags, in virtual time. The time to converge is 5 s. */
class ConvergenceTest {
  private static final long MILLI = 1_000_000;

  private final VirtualRun run = new VirtualRun();

  /** For each key, when each of its elements was acknowledged. */
  private final Map<String, Map<Object, Long>> store = new HashMap<>();

  private long lagMillis;

  /** On n2 an element of the set shows only after the lag; in a queue it does on every node. */
  private Outcome perform(String node, Operation operation) {
    var elements =
        store.computeIfAbsent(String.valueOf(operation.key()), _ -> new LinkedHashMap<>());
    long lag = node.equals("n2") || operation.f().equals("dequeue") ? lagMillis * MILLI : 0;
    long now = run.driver.now();
    Stream<Object> visible =
        elements.entrySet().stream()
            .filter(each -> each.getValue() + lag <= now)
            .map(Map.Entry::getKey);
    Object result = operation.value();
    switch (operation.f()) {
      case "add", "enqueue" -> elements.put(result, now);
      case "read" -> result = visible.toList();
      case "dequeue" -> {
        result = visible.findFirst().orElse(Nil.NIL);
        elements.remove(result);
      }
      default -> {}
    }
    return new Outcome.Ok(result, null);
  }

  private Judgement judged(String workload, long lag) {
    lagMillis = lag;
    run.run(
        workload,
        100,
        1,
        (_, node) ->
            new Client() {
              @Override
              public void invoke(Operation operation, Consumer<Outcome> done) {
                run.driver.at(
                    run.driver.now() + MILLI, () -> done.accept(perform(node, operation)));
              }

              @Override
              public String session() {
                return "";
              }

              @Override
              public void close() {}
            });
    return run.judge(workload);
  }

  private long finalPhaseMillis() {
    Entry start = run.history.get(Math.toIntExact(Events.finalPhase(run.history)));
    return (run.history.getLast().time() - start.time()) / MILLI;
  }

  @ParameterizedTest
  @ValueSource(strings = {"set-full", "total-queue"})
  void aStoreThatHasConvergedIsNotWaitedFor(String workload) {
    assertThat(judged(workload, 0).verdict()).isEqualTo(Verdict.VALID);
    assertThat(finalPhaseMillis()).isLessThan(100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"set-full", "total-queue"})
  void aLagWithinTheTimeToConvergeIsValid(String workload) {
    Judgement judgement = judged(workload, 4_900);
    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
    assertThat(finalPhaseMillis()).isGreaterThan(4_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"set-full", "total-queue"})
  void anElementThatNeverShowsIsLost(String workload) {
    assertThat(judged(workload, 1_000_000).guarantees().getFirst().anomaly()).isEqualTo("lost");
    assertThat(finalPhaseMillis()).isBetween(5_000L, 5_100L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"set", "queue"})
  void theStrictWorkloadsRejectALag(String workload) {
    assertThat(judged(workload, 4_900).verdict()).isEqualTo(Verdict.INVALID);
  }

  @Test
  void relaxedWorkloadsRunOnlyWhenNamed() {
    assertThat(Workloads.all()).contains("set-full", "total-queue");
    assertThat(Workloads.strict())
        .containsAll(Workloads.names())
        .doesNotContain("set-full", "total-queue");
  }
}
