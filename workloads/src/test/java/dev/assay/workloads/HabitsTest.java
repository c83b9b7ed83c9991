package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.lease.Habit;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.situation.SituationRecogniser;
import dev.assay.checker.verdict.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The habits on a correct service in memory, which ignores their fields. */
final class HabitsTest {
  private static List<Entry> run(String workload, long seed, Habit... habits) {
    LeaseRun run = new LeaseRun();
    run.limitMillis = 100 * run.leaseMillis;
    run.extras = Stream.of(habits).map(Habit::word).toList();
    if (!List.of("lock", "election").contains(workload)) {
      run.others = new JobsService(run, JobsService.Bug.NONE, 0)::client;
    }
    return run.run(workload, seed);
  }

  private static Stream<Entry> invocations(List<Entry> history, String field) {
    return history.stream()
        .filter(it -> it.type() == EntryType.INVOKE && Events.fields(it).containsKey(field));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "election", "semaphore", "rw-lock"})
  void aCorrectServiceIsValidAndHasItsQuietPeriods(String workload) {
    for (long seed = 1; seed <= 3; seed++) {
      List<Entry> history = run(workload, seed, Habit.values());
      assertThat(WorkloadCheckers.of(workload).orElseThrow())
          .as("seed %d", seed)
          .flatMap(checker -> checker.check(history, Limits.DEFAULT))
          .allMatch(it -> it.verdict() == Verdict.VALID);
      assertThat(SituationRecogniser.count(history).keySet())
          .as("seed %d", seed)
          .anyMatch(it -> it.contains("/quiet/"));
    }
  }

  @Test
  void aRunWithoutHabitsHasNone() {
    List<Entry> history = run("rw-lock", 1);
    for (String field :
        List.of(Habit.CANCEL_MICROS, Habit.NESTED, Habit.DOWNGRADE, Habit.RACE_MILLIS)) {
      assertThat(invocations(history, field)).isEmpty();
    }
    assertThat(SituationRecogniser.count(history)).isEmpty();
  }

  @Test
  void requestsAndReleasesAreCancelledSoonAndLateButNotInTheFinalPhase() {
    List<Entry> history = run("lock", 1, Habit.CANCELLATION);
    List<Entry> cancelled = invocations(history, Habit.CANCEL_MICROS).toList();
    assertThat(cancelled).extracting(Entry::f).containsOnly("acquire", "release");
    assertThat(cancelled)
        .allMatch(it -> it.index() < Events.finalPhase(history))
        .map(it -> (Long) Events.fields(it).get(Habit.CANCEL_MICROS))
        .anyMatch(micros -> micros < 100)
        .anyMatch(micros -> micros > 500_000);
  }

  @Test
  void onlyAWriterBecomesAReaderAndItThenReleases() {
    List<Entry> history = run("rw-lock", 1, Habit.REENTRANCY);
    Map<Actor, StringBuilder> lives = new HashMap<>();
    for (OperationRecord each : Operations.ofClients(history)) {
      boolean downgrades = Events.fields(each.invoke()).containsKey(Habit.DOWNGRADE);
      String letter =
          switch (each.f()) {
            case "acquire" ->
                !each.ok() ? "" : downgrades ? "D" : LockStates.isShared(each.invoke()) ? "R" : "W";
            case "release" -> downgrades ? "d" : ".";
            default -> "";
          };
      lives.computeIfAbsent(each.invoke().actor(), _ -> new StringBuilder()).append(letter);
    }
    assertThat(lives.values()).allMatch(it -> it.toString().matches("((R|W|WdD?)\\.)+"));
    assertThat(lives.values().toString()).contains("WdD.", "W.");
    assertThat(SituationRecogniser.count(history))
        .containsKey("locks/holder/any/own/reentrancy/any");
  }
}
