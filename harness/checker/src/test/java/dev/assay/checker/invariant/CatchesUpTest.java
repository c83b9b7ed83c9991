package dev.assay.checker.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The recovery time is 10 s, and each step of a script is "SECOND WHO WHAT". */
final class CatchesUpTest {
  private static final long SECOND = 1_000_000_000;
  private static final String BEFORE =
      "1 n1 40, 1 n2 40, 1 n3 40, 2 pause begin, 3 n1 90, 3 n2 90, 4 n1 100, 4 n2 100, 5 pause"
          + " end,";
  private static final String BUSY = BEFORE + "6 n1 120, 6 n2 120,";
  private static final String SERVED = "7 run healed, 7 run serving,";
  private static final String STUCK = BUSY + SERVED + "18 n3 40, 18 run end";

  private static List<Entry> history(String position, String script) {
    List<Entry> entries = new ArrayList<>();
    var claims = new ClaimedInvariants("", "", List.of("applied"), List.of(), Map.of(), false);
    claims = position.isEmpty() ? claims : ClaimedInvariants.NONE.catchingUp(position);
    Map<String, Object> run =
        Map.of(ClaimedInvariants.NAME, claims.toValue(), "nodes", List.of("n1", "n2", "n3"));
    entries.add(Entry.line(0, EntryType.EVENT, new Actor.Nemesis(), Events.RUN, run));
    for (String step : script.split(",", -1)) {
      List<String> words = List.of(step.strip().split(" ", -1));
      Entry entry = entry(entries.size(), words.get(1), words.get(2));
      entries.add(entry.withTime(Long.parseLong(words.getFirst()) * SECOND));
    }
    return entries;
  }

  private static Entry entry(int index, String who, String what) {
    if (who.equals("run")) {
      var value = Map.of("deadlineMillis", 10_000L, "millis", 5_000L, "detail", "a gap");
      return Entry.line(index, EntryType.EVENT, new Actor.Nemesis(), what, value);
    }
    if (!who.matches("n\\d")) {
      Map<String, Object> value =
          new TreeMap<>(
              Map.of("fault", who, "phase", what, "proven", true, "nodes", List.of("n3")));
      value.put("restart", !who.equals("disk-error"));
      return Entry.line(index, EntryType.INFO, new Actor.Nemesis(), who, value);
    }
    if (what.matches("[a-z]+")) {
      return Entry.line(index, EntryType.EVENT, new Actor.Node(who), what, Map.of());
    }
    Object value = NodeState.toValue(what.endsWith("*"), Map.of("applied", what.replace("*", "")));
    return Entry.line(index, EntryType.EVENT, new Actor.Node(who), Events.STATE, value);
  }

  private static Guarantee check(String script) {
    return new InvariantChecker().check(history("applied", script), Limits.DEFAULT).getFirst();
  }

  private static Verdict verdict(String script) {
    return check(script).verdict();
  }

  private static boolean isAwaited(String script, long second) {
    CatchUpTracker nodes = new CatchUpTracker("applied", 10 * SECOND);
    history("applied", script).forEach(nodes::accept);
    return nodes.isAwaited(second * SECOND);
  }

  @Test
  void aNodeThatIsStillBehindAfterTheRecoveryTimeIsAViolation() {
    Guarantee result = check(STUCK);
    assertThat(result.anomaly()).isEqualTo("stays-behind");
    assertThat(result.reason())
        .contains("n3 was still at applied=40 13000 ms after", "reached 100");
    assertThat(verdict(BUSY + SERVED + "18 n3 40, 19 n3 120, 19 run end"))
        .isEqualTo(Verdict.INVALID);
  }

  @Test
  void aNodeNeedsOnlyThePositionOfTheHeal() {
    Guarantee result = check(BUSY + SERVED + "18 n3 100, 18 run end");
    assertThat(result.verdict()).isEqualTo(Verdict.VALID);
    assertThat(result.reason()).doesNotContain("Not tested");
  }

  @Test
  void anIdleClusterMayLackItsLastWriteButNoMore() {
    assertThat(verdict(BEFORE + SERVED + "18 n3 90, 18 run end")).isEqualTo(Verdict.VALID);
    assertThat(verdict(BEFORE + SERVED + "18 n3 40, 18 run end")).isEqualTo(Verdict.INVALID);
    assertThat(verdict(BEFORE + SERVED + "17 n1 101, 17 n2 101, 18 n3 90, 18 run end"))
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void anUncommittedTailIsNoTarget() {
    String tail = "1 n1 40, 1 n2 40, 1 n3 40, 2 pause begin, 3 n1 50*, 4 n1 60*, 5 pause end,";
    assertThat(verdict(tail + SERVED + "18 n3 40, 18 run end")).isEqualTo(Verdict.VALID);
    assertThat(verdict(BEFORE + SERVED + "14 n1 40, 14 n2 40, 18 n3 40, 18 run end"))
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void aLeaderThatAdvancesAloneExposesBothFollowers() {
    String alone = "1 n1 40*, 1 n2 40, 1 n3 40, 2 pause begin, 4 n1 60*, 5 pause end, 6 n1 70*,";
    assertThat(verdict(alone + SERVED + "18 n3 40, 18 run end")).isEqualTo(Verdict.INVALID);
  }

  @Test
  void theZxidOfAnEpochWithoutEntriesIsNoTarget() {
    String epochs =
        "1 n3 0x100000009, 2 pause begin, 3 n1 0x200000000*, 3 n2 0x200000000, 5 pause end,"
            + "6 n1 0x300000000*, 6 n2 0x300000000,";
    assertThat(verdict(epochs + SERVED + "18 n3 0x100000009, 18 run end")).isEqualTo(Verdict.VALID);
  }

  @Test
  void aRunThatCannotShowItDoesNotTestTheClaim() {
    for (String script :
        List.of(
            STUCK.replace("run end", "run interrupted"),
            STUCK.replace("run serving", "run not-serving"),
            STUCK.replace("7 run healed", "7 n2 died, 7 run healed"),
            STUCK.replace("7 run healed", "7 membership begin, 7 run healed"),
            STUCK.replace("7 run healed", "7 run crash, 7 run healed"))) {
      assertThat(check(script).reason()).as(script).contains("Not tested");
    }
  }

  @Test
  void damagedFilesOrADiskErrorWithoutARestartExcuseANode() {
    assertThat(verdict(STUCK.replace("pause", "disk-error"))).isEqualTo(Verdict.VALID);
    assertThat(verdict(STUCK.replace("pause", "disk-full"))).isEqualTo(Verdict.INVALID);
    assertThat(verdict(STUCK.replace("pause", "bit-flip"))).isEqualTo(Verdict.VALID);
  }

  @Test
  void withoutACertainAnswerAfterTheDeadlineTheResultIsUnknown() {
    assertThat(verdict(BUSY + SERVED + "16 n3 40, 30 run end")).isEqualTo(Verdict.UNKNOWN);
    assertThat(verdict(STUCK.replace("18 n3 40", "18 n3 ?"))).isEqualTo(Verdict.UNKNOWN);
    assertThat(verdict(STUCK.replace("18 n3", "17 run late, 18 n3"))).isEqualTo(Verdict.UNKNOWN);
    assertThat(verdict(STUCK.replace("18 n3", "8 n3 gap, 18 n3"))).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aRunWaitsOnlyWhileANodeIsUndecided() {
    assertThat(isAwaited(BUSY + SERVED + "8 n3 99", 8)).isTrue();
    assertThat(isAwaited(BUSY + SERVED + "8 n3 99", 28)).isFalse();
    assertThat(isAwaited(BUSY + SERVED + "8 n3 100", 8)).isFalse();
    assertThat(isAwaited(BUSY + SERVED + "18 n3 99", 18)).isFalse();
  }

  @Test
  void withoutTheClaimSuchANodeGetsOnlyARemark() {
    Guarantee result = new InvariantChecker().check(history("", STUCK), Limits.DEFAULT).getFirst();
    assertThat(result.verdict()).isEqualTo(Verdict.VALID);
    assertThat(result.reason()).contains("n3 was still at applied=40", "catches-up: applied");
    assertThat(CatchesUp.remark(history("", STUCK.replace("18 n3 40", "8 n3 120")))).isEmpty();
  }
}
