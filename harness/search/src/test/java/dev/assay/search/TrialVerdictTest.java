package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.run.RunFiles;
import dev.assay.report.history.TimedLog;
import dev.assay.search.finding.TrialVerdict;
import dev.assay.search.trial.NodeLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialVerdictTest {
  private static final Set<String> NODES = Set.of("n1", "n2", "n3");

  /** An I/O error on n1, and then final reads on these nodes. */
  private static List<Entry> history(boolean restart, String... serving) {
    Actor nemesis = new Actor.Nemesis();
    Map<String, Object> error = Map.of("nodes", List.of("n1"), "restart", restart);
    List<Entry> history = new ArrayList<>();
    history.add(Entry.line(0, EntryType.INFO, nemesis, "disk-error", error));
    history.add(Entry.line(1, EntryType.EVENT, nemesis, Events.PHASE, "final"));
    for (String node : serving) {
      Actor client = new Actor.Client(history.size());
      history.add(Entry.line(history.size(), EntryType.INVOKE, client, "read", null));
      history.add(Entry.line(history.size(), EntryType.OK, client, "read", 1).withNode(node));
    }
    return history;
  }

  private static boolean excused(String guarantee, List<Entry> history) {
    return TrialVerdict.excused(
        Guarantee.invalid(guarantee, "x", "Broken.", List.of(), List.of()), history, NODES);
  }

  @Test
  void aNodeMayStopServingAfterAnErrorUntilItIsRestarted() {
    assertThat(excused("recovers", history(false, "n2", "n3"))).isTrue();
    assertThat(excused("recovers", history(true, "n2", "n3"))).isFalse();
  }

  @Test
  void anIndentedLineIsAMessageOnlyIfItStartsWithATime() {
    NodeLog log =
        new NodeLog(
            List.of(
                "Starting", "    2026-01-02T03:04:05Z [ERROR] no node id", "\tat a.Error.fail(b)"));
    assertThat(log.templates()).containsExactly("Starting", "ERROR no node id");
  }

  @Test
  void thePhaseOfALineFollowsFromItsArrivalEvenIfNoLineRepeats(@TempDir Path folder)
      throws IOException {
    RunFiles run = new RunFiles(folder);
    Files.createDirectories(run.nodeLog("n1").resolveSibling(""));
    Files.writeString(run.nodeLog("n1"), "created\nloading\nleading\nundated\n");
    Files.writeString(run.logTimes(), "n1\t8\t0\t10\nn1\t16\t40\t50\nn1\t24\t80\t90\n");
    TimedLog log = TimedLog.of(run, "n1", Instant.EPOCH);
    assertThat(NodeLog.between(log, 30, 60).templates()).containsExactly("loading");
    assertThat(NodeLog.between(log, 60, 100).templates()).containsExactly("leading");
  }

  @Test
  void anErrorExcusesNeitherOtherNodesNorLostData() {
    assertThat(excused("recovers", history(false, "n2"))).isFalse();
    assertThat(excused("durable", history(false, "n2", "n3"))).isFalse();
  }
}
