package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.core.run.Variety;
import dev.assay.engine.cover.SystemTraits;
import dev.assay.report.suite.Activity;
import dev.assay.search.protocol.SnapshotTrials;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Load;
import dev.assay.search.trial.NonVoters;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Scope;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trace;
import dev.assay.search.trial.UnprovenFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The snapshot trials, on servers that install a snapshot only under some load. */
class SnapshotLoadTest {
  private final List<Outcome> journal = new ArrayList<>();

  private static SnapshotTrials generator(int largestValue) {
    Target usual = Searches.virtual();
    var scope =
        new Scope(
            false,
            0,
            false,
            true,
            Map.of(),
            Scope.Sharing.NONE,
            Map::of,
            new NonVoters(),
            new Scope.Clients(_ -> largestValue, List.of()),
            SystemTraits.USUAL);
    var target =
        new Target(
            usual.place(),
            usual.workloads(),
            usual.kinds(),
            true,
            usual.states(),
            usual.catalog(),
            scope);
    return new SnapshotTrials(target, new Shard(1, 1), new UnprovenFaults());
  }

  private List<Load> search(SnapshotTrials trials, int most, Predicate<Load> installs) {
    List<Load> loads = new ArrayList<>();
    Job job;
    while (loads.size() < most && (job = trials.next(Searches.turn(Omission.NONE))) != null) {
      loads.add(Load.of(job.trial()));
      long installed = installs.test(loads.getLast()) ? 1 : 0;
      Outcome valid = Searches.valid(job, Searches.virtual());
      var activity = new Activity(1, 0, installed, 0, 1, Map.of(), Map.of(), List.of(3));
      journal.add(valid.with(valid.feedback().with(new Trace(1, 1, false, false, null), activity)));
      trials.started(job);
      trials.ended(journal.getLast());
    }
    return loads;
  }

  @Test
  void theLoadGrowsWithinItsBoundsAndThenTheGeneratorEnds() {
    assertThat(search(generator(1 << 20), 20, _ -> false))
        .containsExactly(
            new Load(131_072, 200, 0), new Load(131_072, 200, 150), new Load(131_072, 3_000, 150));
  }

  @Test
  void aClientThatStatesNoSizeGetsOnlyIdleTimeAndSmallWrites() {
    assertThat(search(generator(0), 20, _ -> false))
        .containsExactly(Load.NONE, new Load(0, 200, 150), new Load(0, 3_000, 150));
  }

  @Test
  void ifLargeValuesWorkTheyAreTriedWithoutOnlyOnce() {
    Load large = new Load(5_000, 200, 0);
    assertThat(search(generator(5_000), 3, load -> load.valueBytes() > 0))
        .containsExactly(large, Load.NONE, large);
  }

  @Test
  void aResumedSearchKeepsTheLoadThatWorked() {
    search(generator(5_000), 2, load -> load.quietSeconds() > 0);
    SnapshotTrials resumed = generator(5_000);
    for (Outcome outcome : List.copyOf(journal)) {
      resumed.started(outcome.job());
      resumed.ended(outcome);
    }
    assertThat(search(resumed, 4, _ -> false)).hasSize(4).containsOnly(new Load(5_000, 200, 150));
  }

  @Test
  void aServerThatNeedsNoLoadStillGetsLargeValuesAndIdleTimeNowAndThen() {
    assertThat(search(generator(5_000), 8, _ -> true))
        .contains(Load.NONE)
        .anyMatch(load -> load.valueBytes() == 5_000)
        .anyMatch(load -> load.quietSeconds() > 0);
  }

  @Test
  void aJournalWithoutTheSizeOfValuesIsStillReadAndWritten() {
    JsonMapper json = JsonMapper.builder().build();
    String old = json.writeValueAsString(Variety.USUAL);
    assertThat(old).doesNotContain(Variety.VALUE_BYTES);
    assertThat(json.readValue(old, Variety.class)).isEqualTo(Variety.USUAL);
    Variety large = Variety.USUAL.withValueBytes(99);
    assertThat(json.readValue(json.writeValueAsString(large), Variety.class)).isEqualTo(large);
  }
}
