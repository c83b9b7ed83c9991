package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs in which every kind of operation and fault succeeded, and that still tested too little. */
class UntestedRunsTest {
  private static final String READ = "@1 0/n1 - invoke read x\n@2 0/n1 - ok read x\n";
  private static final String FINAL_READ =
      "@3 nemesis - event phase - 'final'\n@4 4/n2 - invoke read x\n@5 4/n2 - ok read x\n";

  private static Guarantee check(List<Entry> history) {
    return new ExercisedChecker().check(history, Limits.DEFAULT).getFirst();
  }

  private static List<Entry> history(String run, String lines) {
    return HistoryTable.of("@0 nemesis - event run - {" + run + "}\n" + lines);
  }

  private static String step(String kind, int fault, int every, boolean optional) {
    return "{'kind':'%s','atMillis':%d,'fault':%d,'every':%d,'optional':%b}"
        .formatted(kind, 100 * fault, fault, every, optional);
  }

  private static String fault(String kind, int id, boolean applied, boolean proven) {
    String head = "@9 nemesis - %%s %s - {'fault':%d,'phase':'%%s'%%s}\n".formatted(kind, id);
    String result = ",'applied':%b,'proven':%b,'proof':'as seen'".formatted(applied, proven);
    return head.formatted("invoke", "begin", "")
        + head.formatted("info", "begin", result)
        + head.formatted("invoke", "end", "")
        + head.formatted("info", "end", result);
  }

  private static Guarantee scheduled(String kinds, List<String> steps, String faults) {
    String run = "'faults':[%s],'steps':[%s]".formatted(kinds, String.join(",", steps));
    return check(history(run, READ + faults));
  }

  @Test
  void eachStepOfAScheduleMustStrikeAlthoughAnotherOfItsKindHas() {
    List<String> steps = List.of(step("pause", 0, 0, false), step("pause", 1, 0, false));
    String first = fault("pause", 0, true, true);
    assertThat(scheduled("'pause'", steps, first + fault("pause", 1, true, true)).verdict())
        .isEqualTo(Verdict.VALID);
    for (boolean applied : List.of(true, false)) {
      Guarantee missed = scheduled("'pause'", steps, first + fault("pause", 1, applied, false));
      assertThat(missed.verdict()).isEqualTo(Verdict.UNKNOWN);
      assertThat(missed.reason()).contains("'pause 100' never took effect: as seen");
    }
  }

  @Test
  void aStepOfAStretchMustStrikeInSomeRepetition() {
    List<String> steps = List.of(step("kill", 7, 2, false), step("kill", 8, 2, false));
    String first = fault("kill", 7, true, true) + fault("kill", 9, true, true);
    assertThat(scheduled("'kill'", steps, first).reason())
        .contains("'kill 800' never took effect: it was skipped");
    assertThat(scheduled("'kill'", steps, first + fault("kill", 12, true, true)).verdict())
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void aServerThatIgnoresAClockPassesTheStepOfAStretchThatSetsIt() {
    for (String kind : List.of("clock-jump", "reset")) {
      List<String> steps = List.of(step("kill", 7, 2, false), step(kind, 8, 2, false));
      String ignored = fault(kind, 8, true, false).replace("'proof'", "'optional':true,'proof'");
      String faults = fault("kill", 7, true, true) + ignored;
      assertThat(scheduled("'kill','" + kind + "'", steps, faults).verdict())
          .isEqualTo(kind.equals("reset") ? Verdict.UNKNOWN : Verdict.VALID);
    }
  }

  @Test
  void anOptionalStepNeedNotStrikeIfSomeFaultHas() {
    List<String> steps = List.of(step("kill", 0, 0, true), step("pause", 1, 0, true));
    assertThat(scheduled("'kill','pause'", steps, fault("kill", 0, true, true)).verdict())
        .isEqualTo(Verdict.VALID);
    assertThat(scheduled("'kill','pause'", steps, "").verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void aSingleClientTestsReplicationOnlyThroughFinalReads() {
    String run = "'concurrency':1,'nodes':['n1','n2']";
    assertThat(check(history(run, READ)).reason()).contains("replication was not tested");
    assertThat(Rivals.areNeeded(history(run, READ))).isTrue();
    assertThat(check(history(run, READ + FINAL_READ)).verdict()).isEqualTo(Verdict.VALID);
    assertThat(Rivals.areNeeded(history(run, READ + FINAL_READ))).isFalse();
    assertThat(check(history("'concurrency':1,'nodes':['n1']", READ)).verdict())
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void aSingleClientTestsNoExclusion() {
    List<Entry> history =
        history("'concurrency':1,'nodes':['n1']", READ.replace("read", "acquire"));
    assertThat(check(history).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(check(history).reason()).contains("no rival", "--concurrency 2");
  }
}
