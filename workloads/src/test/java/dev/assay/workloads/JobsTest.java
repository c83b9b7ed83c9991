package dev.assay.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.workloads.JobsService.Bug;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the four jobs for 600 s against a service in memory, which may have a seeded bug. */
final class JobsTest {
  private static LeaseRun run(String workload, Bug bug, long strikeMillis, long seed) {
    LeaseRun run = new LeaseRun();
    run.others = new JobsService(run, bug, strikeMillis)::client;
    var _ = run.run(workload, seed);
    return run;
  }

  private static List<Guarantee> results(String workload, LeaseRun run) {
    return WorkloadCheckers.of(workload).orElseThrow().stream()
        .flatMap(checker -> checker.check(run.history, Limits.DEFAULT).stream())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"semaphore", "rw-lock", "discovery", "cache"})
  @Tag("slow")
  void aCorrectServiceIsValidAndItsFinalPhaseIsShort(String workload) {
    for (long seed = 1; seed <= 5; seed++) {
      LeaseRun run = run(workload, Bug.NONE, 0, seed);
      assertThat(results(workload, run))
          .as("seed %d", seed)
          .allMatch(it -> it.verdict() == Verdict.VALID);
      Entry phase = run.history.get((int) Events.finalPhase(run.history));
      assertThat(run.history.getLast().time() - phase.time()).isLessThan(9_000_000_000L);
    }
  }

  /** As short as the runs of {@code try}, in which a few grants may all go to readers. */
  @ParameterizedTest
  @ValueSource(strings = {"lock", "election", "semaphore", "rw-lock", "discovery", "cache"})
  @Tag("runs")
  void aShortRunOfThreeClientsTestsEveryGuaranteeOfACorrectService(String workload) {
    List<String> others = new ArrayList<>();
    for (long seed = 1; seed <= Integer.getInteger("assay.runs", 25); seed++) {
      LeaseRun run = new LeaseRun();
      run.clients = 3;
      run.leaseMillis = 4_000;
      run.limitMillis = 3_000;
      run.graceMillis = 5 * run.leaseMillis;
      if (!List.of("lock", "election").contains(workload)) {
        run.others = new JobsService(run, Bug.NONE, 0)::client;
      }
      var _ = run.run(workload, seed);
      for (Guarantee result : results(workload, run)) {
        if (result.verdict() != Verdict.VALID) {
          others.add("seed " + seed + ": " + result.reason());
        }
      }
    }
    assertThat(others).isEmpty();
  }

  /** A bug that strikes at 599.9 s is left to the final phase. */
  @ParameterizedTest
  @CsvSource({
    "semaphore, EXTRA_PERMIT, 100000, permits too-many-holders",
    "semaphore, PERMIT_LEAKS, 100000, lock-granted no-grant",
    "rw-lock, READER_IGNORES_WRITER, 100000, mutual-exclusion two-holders",
    "rw-lock, WRITER_NEVER_WOKEN, 599900, lock-granted no-grant",
    "discovery, MEMBER_DROPPED, 100000, discovery unlisted",
    "discovery, MEMBER_DROPPED, 599900, discovery unlisted",
    "discovery, MEMBER_KEPT, 599900, discovery not-removed",
    "discovery, MEMBER_RETURNS, 100000, discovery returned",
    "discovery, CANNOT_ANNOUNCE, 100000, discovery stuck",
    "cache, CACHE_STOPS, 599900, cache frozen",
    "cache, UPDATE_MISSED, 100000, cache frozen",
    "cache, OLD_VALUE_RETURNS, 100000, cache went-back"
  })
  @Tag("slow")
  void eachSeededBugViolatesOnlyItsGuarantee(
      String workload, Bug bug, long strikeMillis, String expected) {
    for (long seed = 1; seed <= 3; seed++) {
      assertThat(results(workload, run(workload, bug, strikeMillis, seed)))
          .as("seed %d", seed)
          .filteredOn(it -> it.verdict() == Verdict.INVALID)
          .extracting(it -> it.name() + " " + it.anomaly())
          .containsExactly(expected);
    }
  }
}
