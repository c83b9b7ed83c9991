package dev.assay.checker.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import org.junit.jupiter.api.Test;

/** Good, bad and boundary histories of users 1 and 2. */
class AccessCheckerTest {
  private static final String PRIED = did(2, "pry", "c/p1", "refused");

  private static Guarantee judge(String... lines) {
    return new AccessChecker()
        .check(HistoryTable.of(String.join("\n", lines)), Limits.DEFAULT)
        .getFirst();
  }

  private static void expect(String anomaly, String... lines) {
    Guarantee guarantee = judge(lines);
    assertThat(guarantee.anomaly()).as(guarantee.reason()).isEqualTo(anomaly);
    assertThat(guarantee.verdict() == Verdict.INVALID).isEqualTo(!anomaly.isEmpty());
  }

  private static String line(int process, String type, String f, String key, String value) {
    return "%d s%d %s %s %s %s".formatted(process, process, type, f, key, value);
  }

  private static String invoked(int process, String f, String key) {
    return line(process, "invoke", f, key, "{'user':'p%d'}".formatted(process));
  }

  private static String ended(int process, String f, String key, String found) {
    return line(process, "ok", f, key, "{'user':'p%d','found':'%s'}".formatted(process, found));
  }

  private static String did(int process, String f, String key, String found) {
    return invoked(process, f, key) + "\n" + ended(process, f, key, found);
  }

  private static String told(int process, String key, String change) {
    return line(process, "event", "watch", key, "{'change':'%s'}".formatted(change));
  }

  /** A change of the process' own node that it is told of. */
  private static String heard(int process, String f, String change) {
    String key = "c/p" + process;
    return String.join(
        "\n", invoked(process, f, key), told(process, key, change), ended(process, f, key, "done"));
  }

  @Test
  void clientsThatAccessAndWatchOnlyTheirOwnNodesAreValid() {
    expect(
        "",
        did(1, "listen", "-", "done"),
        heard(1, "enter", "created"),
        PRIED,
        heard(1, "write", "data-changed"),
        heard(1, "leave", "deleted"),
        did(2, "pry", "c/p1", "nothing"),
        did(2, "enter", "c/p2", "done"),
        did(2, "leave", "c/p2", "done"));
  }

  @Test
  void noClientAccessesOrIsNotifiedOfAnotherClientsNode() {
    String entered = did(1, "enter", "c/p1", "done");
    expect("trespass", entered, did(2, "pry", "c/p1", "done"));
    expect("overheard", entered, PRIED, told(2, "c/p1", "data-changed"));
    expect("", entered, PRIED, told(2, "c", "created"));
  }

  @Test
  void anOwnerCanAccessItsNodeUntilItLeaves() {
    String entered = did(1, "enter", "c/p1", "done");
    expect("locked-out", entered, PRIED, did(1, "write", "c/p1", "refused"));
    expect("vanished", entered, PRIED, did(1, "write", "c/p1", "nothing"));
    expect("", entered, PRIED, did(1, "leave", "c/p1", "done"), did(1, "write", "c/p1", "nothing"));
  }

  @Test
  void aListenerIsNotifiedOnceBeforeTheReply() {
    String listens = did(1, "listen", "-", "done") + "\n" + PRIED;
    expect("missed", listens, did(1, "enter", "c/p1", "done"));
    expect("missed", listens, did(1, "enter", "c/p1", "done"), told(1, "c/p1", "created"));
    expect("twice", listens, heard(1, "enter", "created"), told(1, "c/p1", "created"));
    String lost = line(1, "event", "session", "-", "{'state':'disconnected'}");
    expect("", listens, invoked(1, "enter", "c/p1"), lost, ended(1, "enter", "c/p1", "done"));
    expect("", listens, did(1, "enter", "c/p1", "done").replace(" s1 ", " later "));
  }

  @Test
  void anUnexercisedGuaranteeIsUnknown() {
    assertThat(judge(did(1, "enter", "c/p1", "done")).verdict()).isEqualTo(Verdict.UNKNOWN);
  }
}
