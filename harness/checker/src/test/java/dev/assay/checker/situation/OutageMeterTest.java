package dev.assay.checker.situation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.play.HistoryTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OutageMeterTest {
  private final List<String> lines = new ArrayList<>();
  private String run = "'workload':'register','probes':true";
  private int processes;

  private void fault(int id, String kind, String whom, int begun, int proven, int ending) {
    String form = "@%d nemesis - %s %s#%d - {'fault':%d,'phase':'%s','proven':true,%s}";
    lines.add(form.formatted(begun, "invoke", kind, 1_000 + id, id, "begin", whom));
    lines.add(form.formatted(proven, "info", kind, 1_000 + id, id, "begin", whom));
    lines.add(form.formatted(ending, "invoke", kind, 2_000 + id, id, "end", whom));
    lines.add(form.formatted(ending + 1, "info", kind, 2_000 + id, id, "end", whom));
  }

  private void operation(int client, String what, int from, int to, String result) {
    lines.add("@%d %d/n2 s%d invoke %s".formatted(from, client, client, what));
    lines.add("@%d %d/n2 s%d %s".formatted(to, client, client, result));
  }

  private void write(int from, int to) {
    operation(processes++, "write x 1", from, to, "ok write x 1");
  }

  private void probe(String kind, int sent, int answered) {
    lines.add(
        "@%d nemesis - event outage-probe - {'operation':'%s','sentNanos':%d}"
            .formatted(answered, kind, sent * 1_000_000L));
  }

  private List<String> rows() {
    String start =
        """
        @0 nemesis - event run - {%s,'nodes':['n1','n2','n3'],'concurrency':100,'cluster':'virtual'}
        @1 n1 - event leader - {'node':'n1'}
        """
            .formatted(run);
    lines.sort(Comparator.comparing(line -> Integer.valueOf(line.split("[@ ]", 3)[1])));
    List<Entry> history = HistoryTable.of(start + String.join("\n", lines));
    return OutageRow.of(OutageMeter.of(history).outages()).stream()
        .map(it -> it.title() + ": " + it.figures())
        .toList();
  }

  @Test
  void theTimeCountsFromTheInjectionAndNotFromTheProofOrAClientsTimeout() {
    fault(1, "kill", "'nodes':['n1']", 1_000, 1_600, 9_000);
    probe("read", 1_700, 1_750);
    probe("write", 1_820, 1_831);
    write(3_500, 3_545);
    assertThat(rows())
        .containsExactly(
            "kill of the leader, until a write: 831 ms (once)",
            "kill of the leader, until a read: 750 ms (once)");
  }

  @Test
  void aSuccessBeforeTheFaultTakesEffectHidesNoOutage() {
    run = "'workload':'set'";
    fault(1, "stop", "'nodes':['n1']", 1_000, 1_600, 9_000);
    write(990, 1_010);
    write(1_400, 1_500);
    write(1_700, 2_300);
    assertThat(rows())
        .containsExactly(
            "stop of the leader, until a write: 800 ms (once; at most, without probes)");
  }

  @Test
  void withoutAMajorityTheTimeCountsFromTheHealing() {
    fault(1, "kill-all", "'nodes':['n1','n2','n3']", 1_000, 1_100, 5_000);
    write(5_200, 5_400);
    assertThat(rows()).startsWith("end of a kill of all nodes, until a write: 400 ms (once)");
  }

  @Test
  void aFailoverThatNeverEndsIsNotOmitted() {
    run = "'workload':'set'";
    fault(1, "kill", "'nodes':['n1']", 1_000, 1_100, 9_000);
    operation(0, "write x 1", 8_000, 8_500, "info write x 1");
    assertThat(rows()).singleElement().asString().contains("7,000 ms", "1 cut short");
  }

  @Test
  void aFaultThatEndsFirstCanOnlyRaiseTheFigures() {
    int[][] lengthsAndOutages = {{5_000, 800}, {100, 300}, {1_000, 1_500}};
    for (int id = 0; id < 3; id++) {
      int at = 10_000 * (id + 1);
      fault(id, "pause", "'nodes':['n1']", at, at + 10, at + lengthsAndOutages[id][0]);
      probe("write", at + 20, at + lengthsAndOutages[id][1]);
      probe("read", at + 20, at + 30);
    }
    assertThat(rows().getFirst()).contains("median 1,150 ms, worst 1,500 ms (2 times; 1 cut short");
  }

  @Test
  void aTimeDuringWhichAssayStalledYieldsToTheOthers() {
    fault(1, "kill", "'nodes':['n1']", 1_000, 1_010, 9_000);
    lines.add("@4000 nemesis - event late - {'millis':2900}");
    probe("read", 4_010, 4_020);
    probe("write", 4_010, 4_020);
    assertThat(rows().getFirst()).endsWith("3,020 ms (once; at most, without probes)");
    fault(2, "kill", "'nodes':['n1']", 11_000, 11_010, 19_000);
    probe("write", 11_500, 11_600);
    assertThat(rows().getFirst()).endsWith("600 ms (once)");
  }

  @Test
  void overlappingFaultsAreCountedApart() {
    fault(1, "delay", "'nodes':['n2']", 500, 600, 9_500);
    fault(2, "kill", "'nodes':['n3']", 1_000, 1_010, 9_000);
    write(1_020, 1_030);
    assertThat(rows())
        .startsWith("kill of a follower, among other faults, until a write: 30 ms (once)");
  }

  @Test
  void aDeadHoldersLockCountsOnlyIfAClientWaitsForIt() {
    run = "'workload':'lock','lease':{'millis':2000,'noticeMillis':0}";
    operation(0, "acquire a", 100, 110, "ok acquire a");
    operation(1, "acquire b", 100, 110, "ok acquire b");
    operation(2, "acquire a", 200, 3_100, "ok acquire a");
    operation(3, "acquire b", 8_000, 8_010, "ok acquire b");
    fault(1, "client-kill", "'clients':[0,1]", 1_000, 1_010, 1_020);
    assertThat(rows())
        .containsExactly("client-kill of a holder, until the next grant: 2,100 ms (once)");
  }

  @Test
  void aDeadMemberIsGoneOnceAListThatHadItLacksIt() {
    run = "'workload':'discovery','lease':{'millis':2000,'noticeMillis':0}";
    operation(0, "announce g 7", 100, 110, "ok announce g 7");
    operation(1, "discover g", 200, 210, "ok discover g [7]");
    fault(1, "client-kill", "'clients':[0]", 1_000, 1_010, 1_020);
    operation(2, "discover g", 1_500, 1_510, "ok discover g []");
    operation(1, "discover g", 3_000, 3_050, "ok discover g []");
    assertThat(rows())
        .containsExactly("client-kill of a member, until it is unlisted: 2,050 ms (once)");
  }
}
