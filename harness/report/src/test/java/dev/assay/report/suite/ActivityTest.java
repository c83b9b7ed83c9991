package dev.assay.report.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.assertion.Assertion;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.invariant.NodeState;
import dev.assay.checker.run.Joins;
import dev.assay.core.run.RunFiles;
import dev.assay.report.Lines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class ActivityTest {
  private static final Actor N1 = new Actor.Node("n1");
  private static final Actor N2 = new Actor.Node("n2");
  private static final Actor HARNESS = new Actor.Nemesis();

  @TempDir private Path folder;
  private final Lines lines = new Lines();

  private void fault(long id, String kind, boolean proven) {
    lines.nemesis(id, EntryType.INVOKE, kind, id, Map.of("fault", id, "phase", "begin"));
    lines.nemesis(
        id, EntryType.INFO, kind, id, Map.of("fault", id, "phase", "begin", "proven", proven));
  }

  /** One election, one restart, one acknowledged write, and three faults. */
  private void run() {
    lines.event(0, HARNESS, "run", Map.of("nodes", List.of("n1", "n2", "n3")));
    lines.event(1, N1, "started", null).event(1, N2, "started", null).event(2, N1, "leader", null);
    lines.invoke(3, 0, "write", 1, 1L).complete(4, EntryType.OK, 0, "write", 1, 1L);
    lines.invoke(5, 0, "write", 2, 2L).complete(6, EntryType.FAIL, 0, "write", 2, 2L);
    fault(10, "kill", true);
    fault(11, "membership", true);
    fault(12, "membership", false);
    lines.event(13, N2, "leader", null).event(14, N1, "started", null);
  }

  private Activity activity() {
    return Activity.of(new RunFiles(folder), lines.history());
  }

  private void log(String node, String text) throws IOException {
    Path log = new RunFiles(folder).nodeLog(node);
    Files.createDirectories(log.getParent());
    Files.writeString(log, text);
  }

  private void counter(long time, Actor node, String value) {
    lines.event(
        time, node, "state", NodeState.toValue(false, Map.of("snapshots_installed", value)));
  }

  @Test
  void theCountersOfANodesProcessesAddUpAndReplaceTheUsualWordings() throws IOException {
    run();
    log("n3", "installed snapshot\n");
    counter(20, N1, "1");
    counter(21, N1, "2");
    counter(22, N2, "many");
    lines.event(23, N1, "started", null);
    counter(24, N1, "2");
    counter(25, N1, "3");
    assertThat(activity().snapshotsInstalled()).isEqualTo(5);
  }

  @Test
  void aSnapshotThatIsBothLoggedAndReportedCountsOnce() throws IOException {
    lines.event(
        0, HARNESS, "run", Map.of("nodes", List.of("n1", "n2"), "snapshotLog", "über n\\d"));
    log("n1", "Stand über n2\ninstalled snapshot\n");
    log("n2", "Stand über n1\nStand über n1\n");
    counter(1, N1, "1");
    assertThat(activity().snapshotsInstalled()).isEqualTo(3);
  }

  @Test
  void anExpressionThatBacktracksWithoutEndSkipsOnlyThatLine() throws IOException {
    lines.event(0, HARNESS, "run", Map.of("nodes", List.of("n1"), "snapshotLog", "(.*a){12}b"));
    log("n1", "a".repeat(900) + "\n" + "a".repeat(12) + "b\n");
    assertThat(activity().snapshotsInstalled()).isOne();
  }

  /** A change of n1, whose join begins at {@code heal} and whose node starts at {@code start}. */
  private void change(long id, long heal, long start) {
    var nodes = List.of("n1");
    lines.nemesis(heal, EntryType.INVOKE, "membership", id, Map.of("fault", id, "phase", "begin"));
    lines.nemesis(
        heal,
        EntryType.INFO,
        "membership",
        id,
        Map.of("fault", id, "phase", "begin", "proven", true, "nodes", nodes));
    lines.nemesis(
        heal, EntryType.INVOKE, "membership", id + 1, Map.of("fault", id, "phase", "end"));
    lines.event(start, N1, "started", null);
    lines.nemesis(
        start,
        EntryType.INFO,
        "membership",
        id + 1,
        Map.of("fault", id, "phase", "end", "proven", true));
  }

  @Test
  void aJoinIsLateOnlyIfItsNodeWasStartedByTheFallback() {
    change(100, 1_000, 1_500);
    change(200, 2_000, 9_200);
    assertThat(activity().plus(activity()).lateJoins()).isEqualTo(2);
    assertThat(Joins.in(lines.history()).anyFailed()).isFalse();
    lines.event(9_300, N1, "died", null);
    assertThat(Joins.in(lines.history()).anyFailed()).isTrue();
  }

  @Test
  void firstStartsTheFirstLeaderAndUnprovenFaultsAreNotReached() throws IOException {
    run();
    Files.createDirectories(folder.resolve("nodes/n2"));
    Files.writeString(new RunFiles(folder).nodeLog("n2"), "installed snapshot 7\n");
    Map<String, Long> proven = Map.of("kill", 1L, "membership", 1L);
    assertThat(activity())
        .isEqualTo(new Activity(1, 1, 1, 1, 1, proven, Map.of("membership", 1L), List.of(3)));
  }

  private void sometimes(String message, boolean condition) {
    lines.event(
        1,
        N1,
        Assertion.EVENT,
        new Assertion(Assertion.Type.SOMETIMES, message, true, condition, "", "").fields());
  }

  @Test
  void anAssertionStaysReachedAndAJournalNeedsOnlyWhatIsNew() {
    sometimes("early", true);
    sometimes("late", false);
    sometimes("never", false);
    Activity first = activity();
    sometimes("late", true);
    Activity news = activity().withNewAssertions(first);
    assertThat(news.assertions()).isEqualTo(Map.of("late", true));
    assertThat(news.plus(first).assertions())
        .isEqualTo(Map.of("early", true, "late", true, "never", false));
  }

  @Test
  void theElectionsOfStretchesAreThoseOfTheirPace() {
    run();
    lines.event(20, HARNESS, "pace", Map.of("elections", 7L));
    assertThat(activity().elections()).isEqualTo(7);
  }

  @Test
  void aCrashStateDoesNotCountItsRecordingAgain() {
    run();
    lines.event(20, HARNESS, "crash", Map.of("kind", "power-loss", "first", List.of("n1")));
    lines.event(21, N1, "started", null).event(21, N2, "started", null);
    lines.event(21, new Actor.Node("n3"), "started", null).event(22, N1, "leader", null);
    assertThat(activity())
        .isEqualTo(new Activity(1, 3, 0, 0, 0, Map.of("power-loss", 1L), Map.of(), List.of(3)));
  }

  @Test
  void aSumSurvivesTheJournal() {
    run();
    Activity five = new Activity(2, 0, 3, 0, 9, Map.of("kill", 4L), Map.of(), List.of(5));
    Activity sum = five.plus(activity()).plus(Activity.NONE);
    Map<String, Long> proven = Map.of("kill", 5L, "membership", 1L);
    JsonMapper json = JsonMapper.builder().build();
    assertThat(json.readValue(json.writeValueAsString(sum), Activity.class))
        .isEqualTo(new Activity(3, 1, 3, 1, 10, proven, Map.of("membership", 1L), List.of(3, 5)));
  }
}
