package dev.assay.search.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TrialActionsTest {
  private static final String LINES =
      """
      millis=440
      action-compact 0 10 roles=f1
      kill 420 10 roles=f1
      """;

  @Test
  void anActionIsOneStepThatLeavesNothingOpen() {
    Trial acted = Trial.of("set").begin("action-compact", List.of("f1"), Map.of());
    assertThat(acted.open()).isEmpty();
    Trial trial = acted.work(400).begin(FaultKind.KILL, List.of("f1")).end();
    assertThat(trial.lines()).isEqualTo(LINES);
    assertThat(Trial.read(trial.stored())).isEqualTo(trial);
  }

  @Test
  void anOlderJournalKeepsTheIndexOfEachStepAndItsSchedule() {
    Map<String, String> node = Map.of("roles", "f1");
    List<Script.Line> lines =
        List.of(
            new Script.Line(1, "action-compact", node, 0, ""),
            new Script.Line(1, "", Map.of(), 0, ""),
            new Script.Line(0, "", Map.of(), 400, ""),
            new Script.Line(2, "kill", node, 0, ""),
            new Script.Line(2, "", Map.of(), 0, "restart"));
    Trial trial = Trial.read(new Script("set", false, false, lines, false, null, null, null));
    assertThat(trial.lines()).isEqualTo(LINES);
    assertThat(trial.phases()).isEqualTo(Map.of(4, "restart"));
  }
}
