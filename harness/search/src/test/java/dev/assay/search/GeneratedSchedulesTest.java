package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.plan.Fault;
import dev.assay.core.plan.Plan;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.LooseEnds;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeneratedSchedulesTest {
  @ParameterizedTest
  @CsvSource({"process, 1", "process, 3", "virtual, 3"})
  @Tag("runs")
  void noTrialGetsANoticeNorDoesWhatShrinkingLeavesOfIt(String cluster, int nodes) {
    Target usual = Searches.target(nodes, true);
    Target target =
        Searches.plain(
            usual.place().withCluster(cluster),
            usual.workloads(),
            Stream.concat(usual.kinds().stream(), Stream.of("action-compact")).toList(),
            true,
            usual.states(),
            usual.catalog());
    FakeMachine machine = new FakeMachine(target, 2_000);
    machine.search(Duration.ofMinutes(Integer.getInteger("assay.minutes", 4)));
    List<Trial> trials =
        machine.outcomes.stream()
            .map(outcome -> outcome.job().trial())
            .filter(trial -> !trial.workload().isEmpty())
            .toList();
    assertThat(trials).hasSizeGreaterThan(10);
    RandomGenerator random = new SplittableRandom(1);
    for (Trial trial : trials) {
      assertNoNotice(target, trial);
      Plan rest = trial.plan();
      for (Fault fault : trial.faults()) {
        rest = random.nextBoolean() ? rest.without(fault.id()) : rest;
      }
      if (rest.faults().isEmpty()) {
        continue;
      }
      int size = new TrialSchedule(target, trial).sized().nodes();
      assertNoNotice(target, trial.withSteps(Plan.of(LooseEnds.tied(rest.stored(), size)).steps()));
    }
  }

  private static void assertNoNotice(Target target, Trial trial) {
    String text = new TrialSchedule(target, trial).text();
    NodeGroups groups =
        new NodeGroups("", new TrialSchedule(target, trial).sized().nodeNames(), Map.of());
    String cluster = target.place().cluster();
    assertThat(FaultSchedule.parse("s", text).notices(cluster, groups, List.of(), List.of()))
        .as(text)
        .isEmpty();
  }
}
