package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Operations;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.lease.LockStates.Hold;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class LeaseGeneratorTest {
  private static final long SECOND = 1_000_000_000;

  private final LeaseRun run = new LeaseRun();

  private List<Guarantee> results(String workload) {
    return WorkloadCheckers.of(workload).orElseThrow().stream()
        .flatMap(checker -> checker.check(run.history, Limits.DEFAULT).stream())
        .toList();
  }

  private void assertValid(String workload) {
    assertThat(results(workload))
        .allMatch(it -> it.verdict() == Verdict.VALID)
        .filteredOn(it -> !it.reason().startsWith(Guarantee.NOT_TESTED))
        .extracting(Guarantee::name)
        .contains("lock-granted", "lease-kept");
  }

  @ParameterizedTest
  @CsvSource({"lock, 200, 0", "lock, 2000, 0.1", "lock, 60000, 1000", "election, 2000, 5"})
  void mostHoldsAreBriefAndSomeLastSeveralLeasesAtAnyRate(String name, long lease, double rate) {
    run.leaseMillis = lease;
    run.rate = rate;
    List<Double> leases =
        LockStates.holds(run.run(name, 1)).stream()
            .map(hold -> (hold.untilNanos() - hold.fromNanos()) / 1e6 / lease)
            .sorted()
            .toList();
    assertThat(leases).hasSizeGreaterThan(100);
    assertThat(leases.get(leases.size() / 2)).isLessThan(0.2);
    assertThat(leases).filteredOn(it -> it > 2).hasSizeGreaterThan(5);
    assertValid(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "election"})
  void severalClientsWaitAtOnceAndSomeGiveUp(String name) {
    LockStates states = new LockStates(LeaseRun.CLIENTS, _ -> {});
    int most = 0;
    for (Entry entry : run.run(name, 2)) {
      states.accept(entry);
      most = Math.max(most, states.holders().isEmpty() ? 0 : states.waiters().size());
    }
    assertThat(most).isGreaterThanOrEqualTo(4);
    assertThat(Operations.ofClients(run.history))
        .filteredOn(it -> "held".equals(it.lastEntry().error()))
        .extracting(it -> it.lastEntry().time() - it.invoke().time())
        .anyMatch(nanos -> nanos < SECOND / 2)
        .anyMatch(nanos -> nanos > 6 * SECOND);
  }

  /** These locks never expire, so one that a client has abandoned would stay taken. */
  @ParameterizedTest
  @ValueSource(strings = {"lock", "election"})
  void aClientReleasesAfterAnUnknownOutcomeUntilItHasAnAnswer(String name) {
    Random random = new Random(3);
    run.unanswered = it -> it.f().matches("acquire|campaign|alive") && random.nextInt(5) == 0;
    run.dropped = it -> LockStates.RELEASES.contains(it.f()) && random.nextBoolean();
    assertThat(run.run(name, 3)).extracting(Entry::error).contains("lost", "dropped");
    assertValid(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "election"})
  void everyClientGetsItsLockInTheFinalPhase(String name) {
    long finalPhase = Events.finalPhase(run.run(name, 4));
    List<Hold> holds = LockStates.holds(run.history);
    assertThat(holds).allMatch(hold -> hold.end() == LockStates.End.RELEASED);
    assertThat(holds)
        .filteredOn(hold -> hold.ended() != null && hold.ended().index() > finalPhase)
        .extracting(Hold::client)
        .containsOnly(0, 1, 2, 3, 4, 5);
    assertThat(finalNanos()).isLessThan(5 * SECOND);
  }

  private long finalNanos() {
    return run.history.getLast().time()
        - run.history.get((int) Events.finalPhase(run.history)).time();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "election"})
  void theFinalPhaseExposesALockThatGetsStuckAtTheVeryEnd(String name) {
    run.stuckNanos = 600 * SECOND;
    var _ = run.run(name, 5);
    assertThat(results(name)).extracting(Guarantee::anomaly).contains("no-grant");
    assertThat(finalNanos()).isBetween(7 * SECOND, 20 * SECOND);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void aRunThatIsShorterThanALeaseStillTestsTheRenewal(long seed) {
    run.leaseMillis = 60_000;
    run.limitMillis = 1_000;
    var _ = run.run("lock", seed);
    assertThat(results("lock"))
        .filteredOn(it -> it.name().equals("lease-kept"))
        .singleElement()
        .matches(it -> it.verdict() == Verdict.VALID && !it.untested());
  }

  @Test
  void aHolderWhoseLockARivalHasGotStaysUntilItHasHadToNotice() {
    run.generous = true;
    run.limitMillis = 20_000;
    List<Hold> holds = LockStates.holds(run.run("lock", 8));
    int overtaken = 0;
    for (Hold hold : holds) {
      for (Hold rival : holds.subList(holds.indexOf(hold) + 1, holds.size())) {
        if (rival.key().equals(hold.key()) && rival.fromNanos() < hold.untilNanos()) {
          overtaken++;
          assertThat(hold.untilNanos() - rival.fromNanos()).isGreaterThanOrEqualTo(5 * SECOND);
        }
      }
    }
    assertThat(overtaken).isPositive();
  }

  @Test
  void aSeedRepeatsItsRun() {
    assertThat(run.run("lock", 6))
        .isEqualTo(new LeaseRun().run("lock", 6))
        .isNotEqualTo(new LeaseRun().run("lock", 7));
  }
}
