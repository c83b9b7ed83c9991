package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import dev.assay.core.spi.Workload.Ability;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.search.trial.StateSupport;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TargetTest {
  private record Own(String name, Set<Ability> abilities) implements Workload {
    @Override
    public List<String> operations() {
      return List.of("ping");
    }

    @Override
    public Operation probe() {
      return new Operation("ping", null, null);
    }

    @Override
    public Generator main(Seed seed, int concurrency) {
      return Generators.repeat(seed, _ -> probe());
    }

    @Override
    public List<Checker> checkers() {
      return List.of();
    }
  }

  private static Target with(Workload... own) {
    Target usual = Searches.target(3, true);
    WorkloadCatalog catalog = new WorkloadCatalog(List.of(own));
    StateSupport states = new StateSupport("", true);
    return Searches.plain(
        usual.place(), catalog.withOwn(List.of()), usual.kinds(), true, states, catalog);
  }

  @Test
  void aUsersWorkloadGetsWhatItDeclares() {
    Target target =
        with(
            new Own("plain", Set.of()),
            new Own("chained", Set.of(Ability.STRETCHES)),
            new Own("crashed2", Set.of(Ability.CRASH_STATES)));

    assertThat(target.stretchWorkloads()).containsExactly("chained");
    assertThat(target.basicWorkload()).isEqualTo("crashed2");
    assertThat(target.workloads())
        .filteredOn(name -> target.records(Trial.of(name)))
        .containsExactly("crashed2");
    assertThat(target.records(Trial.of(""))).isFalse();
    assertThat(new TrialSchedule(target, Trial.of("crashed2").work(1)).run(1).spec().workload())
        .isEqualTo("crashed2");
    assertThat(SearchLimits.of(target)).noneMatch(note -> note.contains("stretches"));
  }

  @Test
  void aSearchWithoutStretchesReportsWhy() {
    assertThat(SearchLimits.of(with(new Own("plain", Set.of()))))
        .contains("No stretches are tried: the workload plain does not support them.");
    assertThat(SearchLimits.of(Searches.target(1, true)))
        .contains("No stretches are tried: they need at least 3 nodes.");
  }

  @Test
  void withoutKeptDataStretchesRestartNoNode() {
    assertThat(Searches.target(3, false).stretchKinds())
        .isNotEmpty()
        .allMatch(kind -> kind.matches("partition.*|pause.*|clock-jump|clock-rate|datagrams"));
  }
}
