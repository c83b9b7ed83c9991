package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.CauseGroup;
import dev.assay.report.suite.Status;
import dev.assay.report.suite.Symptom;
import java.util.List;
import org.junit.jupiter.api.Test;

class CauseGroupTest {
  private static Symptom shrunk(String guarantee, String... faults) {
    return new Symptom(guarantee, "", List.of(faults), true, "");
  }

  private static Symptom unshrunk(String guarantee, String... faults) {
    return new Symptom(guarantee, "", List.of(faults), false, "");
  }

  private static List<CauseGroup<Symptom>> groups(Symptom... all) {
    return CauseGroup.of(List.of(all), _ -> Status.INVALID, each -> each);
  }

  @Test
  void wrongResultsUnderTheSameFaultsShareACauseInAnyWorkload() {
    Symptom live = unshrunk("linearizable", "partition", "power-loss");
    assertThat(groups(shrunk("durable", "power-loss"), live))
        .singleElement()
        .extracting(group -> group.why(live))
        .isEqualTo("both give clients wrong results in trials with power-loss");
    assertThat(groups(unshrunk("a", "kill", "partition"), unshrunk("a", "partition", "pause")))
        .hasSize(1);
  }

  @Test
  void theSameTitleIsNotEnough() {
    assertThat(groups(shrunk("a", "power-loss"), shrunk("a", "kill"))).hasSize(2);
    assertThat(groups(shrunk("a", "partition"), shrunk("a", "kill", "partition"))).hasSize(2);
    assertThat(groups(unshrunk("a", "kill", "power-loss"), unshrunk("a", "kill"))).hasSize(2);
  }

  @Test
  void lostDataAMissedDeadlineAndAnExitAreDifferentBugs() {
    assertThat(
            groups(
                shrunk("durable", "kill"), shrunk("recovers", "kill"), shrunk("survives", "kill")))
        .hasSize(3);
  }

  @Test
  void aSessionThatEndsEarlyIsNoWrongResult() {
    assertThat(groups(unshrunk("ephemerals", "kill"), unshrunk("lock-owned", "kill"))).hasSize(2);
  }

  @Test
  void exitsShareACauseOnlyIfTheirMessagesAreEqual() {
    Symptom epoch = new Symptom("survives", "bad epoch", List.of("kill"), true, "");
    Symptom again = new Symptom("survives", "bad epoch", List.of("power-loss"), true, "");
    Symptom other = new Symptom("survives", "empty log", List.of("kill"), true, "");
    assertThat(groups(epoch, other, again))
        .extracting(CauseGroup::members)
        .containsExactly(List.of(epoch, again), List.of(other));
  }

  @Test
  void aKillAndAPowerLossAtTheSameCallShareACause() {
    Symptom kill = new Symptom("durable", "", List.of("kill"), true, "crash at write:a");
    Symptom power = new Symptom("durable", "", List.of("power-loss"), true, "crash at write:a");
    assertThat(groups(kill, power)).hasSize(1);
  }

  @Test
  void aFindingWithManyFaultsDoesNotJoinTwoUnrelatedOnes() {
    assertThat(groups(unshrunk("a", "kill", "pause"), shrunk("a", "kill"), shrunk("a", "pause")))
        .hasSize(2);
  }

  @Test
  void aWaivedFindingDoesNotLeadOneThatIsNotWaived() {
    List<Status> findings = List.of(Status.WAIVED, Status.UNKNOWN, Status.INVALID);
    assertThat(CauseGroup.of(findings, each -> each, _ -> shrunk("recovers", "kill")))
        .extracting(CauseGroup::lead)
        .containsExactly(Status.INVALID);
  }
}
