package dev.assay.search.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.disk.DiskLoss;
import dev.assay.search.trial.CrashPoint;
import dev.assay.search.trial.Goal;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.StateCut;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A kill that leaves clients' data unsynced gets its power loss, whichever kills came before. */
final class UnsyncedDataTest {
  @Test
  void aKillDuringAnElectionDoesNotReplaceOneInNormalOperation() {
    StateCut election = beforeSync(Phases.RESTART, DiskLoss.KILL);
    StateCut normal = beforeSync(Phases.NORMAL, DiskLoss.KILL);
    assertThat(normal.goals())
        .containsAll(election.goals())
        .anyMatch(goal -> goal.isSpecial() && !election.goals().contains(goal));
    assertThat(StateCuts.unsyncedData(normal)).contains("log");
    assertThat(StateCuts.unsyncedData(election)).isEmpty();
  }

  @Test
  void theRecoveryOfEachFileGetsPowerLossesOfItsOwn() {
    List<Map<String, Object>> kills =
        List.of(
            Map.of(RecordedDisks.BEFORE_SYNC, true),
            Map.of(RecordedDisks.BEFORE_SYNC, true, RecordedDisks.DATA_FILE, "log"),
            Map.of(RecordedDisks.BEFORE_SYNC, true, RecordedDisks.DATA_FILE, "index"));
    assertThat(kills)
        .map(CrashPointReader::recoveryName)
        .flatMap(phase -> beforeSync(phase, DiskLoss.UNSYNCED).goals())
        .hasSameSizeAs(kills)
        .doesNotHaveDuplicates();
  }

  @Test
  void theGoalsInAJournalOfTheFirstReleaseKeepTheirKindsAndTexts() {
    List<String> stored =
        List.of("special unsynced data in log", "special KILL log", "end of a|b|KILL", "a|b|sync");
    assertThat(stored).map(Goal::read).map(Goal::kind).containsExactly(Goal.Kind.values());
    assertThat(stored).map(Goal::read).map(Goal::stored).isEqualTo(stored);
  }

  private static StateCut beforeSync(String phase, DiskLoss loss) {
    var point = new CrashPoint(phase, "leader", "n1", "sync:log", "write:log", "", true, -1, 0);
    List<Goal> goals = StateCuts.special(point, loss, loss);
    return new StateCut(
        "r", 0, loss, "n1", List.of("n1"), List.of(point.key()), goals, List.of(), 1, false);
  }
}
