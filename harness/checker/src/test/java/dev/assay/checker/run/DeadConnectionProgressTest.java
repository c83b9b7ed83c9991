package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a server must do after one of its connections has died silently. */
class DeadConnectionProgressTest {
  private static final String RUN =
      "@0 nemesis - event run - {'nodes':['n1','n2','n3'],'failoverMillis':5000}\n";

  private static String begin(int id, String kind, long millis, String fields) {
    return """
    @%1$d nemesis - invoke %2$s - {'fault':%3$d,'phase':'begin'}
    @%1$d nemesis - info %2$s - {'fault':%3$d,'phase':'begin','applied':true,'proven':true,%4$s}
    """
        .formatted(millis, kind, id, fields);
  }

  private static String dead(boolean acknowledged) {
    String ends = "'nodes':['n1'],'links':[['n1','n2'],['n2','n1']],'between':['n1','n2']";
    return begin(1, "dead-connection", 1_000, ends + ",'acknowledged':" + acknowledged);
  }

  private static String healed(long millis) {
    return """
    @%1$d nemesis - invoke dead-connection - {'fault':1,'phase':'end'}
    @%1$d nemesis - info dead-connection - {'fault':1,'phase':'end','proven':true,'openAt':['n2']}
    """
        .formatted(millis);
  }

  /** A write on each node every 10 s, which only the serving ones acknowledge. */
  private static String writes(long from, long until, String serving) {
    StringBuilder lines = new StringBuilder();
    for (long at = from; at < until; at += 10_000) {
      for (String node : List.of("n1", "n2", "n3")) {
        String client = "@%d %d/%s - ".formatted(at, at + node.charAt(1), node);
        lines.append(client + "invoke write x 1\n");
        lines.append(client + (serving.contains(node) ? "ok" : "info") + " write x 1\n");
      }
    }
    return lines.toString();
  }

  private static Guarantee check(String... tables) {
    List<Entry> history = HistoryTable.of(RUN + String.join("", tables));
    return new ProgressChecker().check(history, Limits.DEFAULT).getFirst();
  }

  private static Verdict verdict(String... tables) {
    return check(tables).verdict();
  }

  @Test
  void threeMinutesWithoutServiceAreAViolationWhoseReasonBlamesNoFault() {
    Guarantee found = check(dead(false), writes(3_000, 181_000, ""), healed(181_000));
    assertThat(found.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(found.reason())
        .startsWith("The clients of n1 and n2 and n3 got no answer to any of 54 updates in 180 s")
        .doesNotContain("dead", "died");
    assertThat(String.join(" ", found.story()))
        .contains("between n1 and n2 delivered nothing", "never closed by n2");
    assertThat(verdict(dead(false), writes(3_000, 180_000, ""), healed(180_999)))
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void aConnectionThatBothNodesHaveClosedNeedNotBeTheCause() {
    String closed = healed(181_000).replace("['n2']", "[]");
    assertThat(check(dead(false), writes(3_000, 181_000, ""), closed).story())
        .contains("Both nodes closed the dead connection, so it need not be the cause.");
  }

  @Test
  void aServerThatNoticesLateIsValid() {
    String late = writes(3_000, 170_000, "") + writes(173_000, 190_000, "n1 n2 n3");
    assertThat(verdict(dead(false), late, healed(190_000))).isEqualTo(Verdict.VALID);
  }

  @Test
  void aLongerClaimedRecoveryTimeCounts() {
    String claim = "@200000 nemesis - event healed - {'deadlineMillis':300000}\n";
    assertThat(verdict(dead(false), writes(3_000, 190_000, ""), healed(190_000), claim))
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void theProxyHidesItFromTheKernelAndSoDemandsNothing() {
    assertThat(verdict(dead(true), writes(3_000, 190_000, ""), healed(190_000)))
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void onlyTheRemovalOfAMinorityMayOverlap() {
    String stall = writes(3_000, 190_000, "") + healed(190_000);
    assertThat(check(dead(false), begin(2, "pause", 2_000, "'nodes':['n3']"), stall).reason())
        .contains("of n1 and n2 got no answer");
    assertThat(verdict(dead(false), begin(2, "pause", 2_000, "'nodes':['n2','n3']"), stall))
        .isEqualTo(Verdict.VALID);
    assertThat(verdict(dead(false), begin(2, "disk-full", 2_000, "'nodes':['n3']"), stall))
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void oneSilentNodeCountsOnlyIfAllNodesServeOtherwise() {
    String stall = dead(false) + writes(3_000, 190_000, "n1 n3") + healed(190_000);
    assertThat(check(stall, writes(191_000, 192_000, "n1 n2 n3")).reason())
        .contains("of n2 got no answer");
    assertThat(verdict(stall, writes(191_000, 192_000, "n1 n3"))).isEqualTo(Verdict.VALID);
  }

  @Test
  void clientsThatStopAskingProveNothing() {
    assertThat(verdict(dead(false), writes(3_000, 100_000, ""), healed(190_000)))
        .isEqualTo(Verdict.VALID);
  }
}
