package dev.assay.checker.situation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.lease.Habit;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Subject;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.checker.situation.SituationTable.Use;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SituationTableTest {
  private static final Use DATA = new Use(WorkloadJob.REGISTERS, false, false, List.of());
  private static final Use LOCKS = new Use(WorkloadJob.LOCKS, true, true, List.of(Habit.values()));
  private static final List<String> ALL = FaultKind.words();

  private static List<Row> ofThree(List<Use> uses, List<String> kinds, String... claimed) {
    return SituationTable.of(new Subject(uses, kinds, List.of(claimed), 3, true, true, true, true));
  }

  private static List<String> required(List<Row> rows) {
    return rows.stream()
        .filter(row -> row.tier() == Tier.REQUIRED)
        .map(row -> row.situation().text())
        .toList();
  }

  @Test
  void dataNeedsEachRemovalOfTheLeaderAndEachClaimedFault() {
    assertThat(required(ofThree(List.of(DATA), ALL, "power-loss", "disk-wipe")))
        .containsExactlyInAnyOrder(
            "partition of the leader, until other nodes have written",
            "kill of the leader, until other nodes have written",
            "pause of the leader, until other nodes have written",
            "power-loss of all nodes, right after a write",
            "disk-wipe of a node");
  }

  @Test
  void aLockNeedsEachRemovalOfItsHolderAndOfItsNode() {
    assertThat(required(ofThree(List.of(LOCKS), ALL)))
        .hasSize(6)
        .contains(
            "client-cut of a holder on a follower, beyond the lease",
            "partition of the leader that a holder uses, beyond the lease");
  }

  @Test
  void aServerWithoutFailoverNeedsNoSuccessor() {
    var lone = new Subject(List.of(DATA), List.of("kill"), List.of(), 1, false, true, false, true);
    assertThat(required(SituationTable.of(lone))).containsExactly("kill of a node");
  }

  @Test
  void onlyAllowedKindsHaveRowsAndSomeRowIsAlwaysRequired() {
    List<Row> rows = ofThree(List.of(DATA, LOCKS), List.of("kill-leader", "delay"));
    assertThat(rows).flatExtracting(Row::kinds).containsOnly("kill-leader", "delay");
    assertThat(rows).noneMatch(row -> row.situation().id().contains("follower/own/kill"));
    assertThat(required(ofThree(List.of(DATA), List.of("delay"))))
        .containsExactly("delay of the leader");
  }

  @Test
  void everyRowHasItsOwnIdAndTextAndIsReadBack() {
    List<Situation> all = ofThree(List.of(DATA, LOCKS), ALL).stream().map(Row::situation).toList();
    assertThat(all).extracting(it -> it.job() + it.text()).doesNotHaveDuplicates();
    assertThat(all).allSatisfy(it -> assertThat(Situation.of(it.id())).contains(it));
    assertThat(Situation.of("locks/tenant/any/own/kill/long")).isEmpty();
  }
}
