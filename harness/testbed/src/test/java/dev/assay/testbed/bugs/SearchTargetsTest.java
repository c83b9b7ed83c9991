package dev.assay.testbed.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.run.RunSpec;
import dev.assay.nemesis.FaultKinds;
import dev.assay.server.bug.SeededBug;
import dev.assay.workloads.Workloads;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class SearchTargetsTest {
  private static final int LEAST_CONTROLS = 15;
  private static final int LEAST_BUGS = 30;

  static List<SearchTarget> targets() {
    return SearchTargets.targets();
  }

  /** A bug with no catcher fails the build. */
  @ParameterizedTest
  @EnumSource(SeededBug.class)
  void everyBugHasADetectorOrAReasonWhyItIsUndetectable(SeededBug bug) {
    SearchTarget target = SearchTargets.of(bug);
    assertThat(target.isEquivalent() ? target.equivalent() : String.join(" ", target.declared()))
        .hasSizeGreaterThan(10);
    assertThat(target.where().isEmpty()).isEqualTo(target.isEquivalent());
    assertThat(target.declared()).allMatch(each -> each.matches("[a-z-]+: [a-z-]+"));
  }

  @Test
  void thereAreEnoughBugsAndNegativeControlsWithUniqueNames() {
    assertThat(SearchTargets.targets().stream().map(SearchTarget::name)).doesNotHaveDuplicates();
    assertThat(SearchTargets.all().stream().filter(target -> !target.isEquivalent()))
        .hasSizeGreaterThanOrEqualTo(LEAST_BUGS);
    assertThat(SearchTargets.targets())
        .filteredOn(SearchTarget::isControl)
        .hasSizeGreaterThanOrEqualTo(LEAST_CONTROLS);
  }

  @ParameterizedTest
  @MethodSource("targets")
  @Tag("runs")
  void referencedWorkloadsFaultsAndSettingsExist(SearchTarget target) {
    assertThat(Workloads.names()).contains(target.scenario().workload());
    assertThat(FaultKinds.known()).containsAll(target.scenario().faults());
    assertThat(target.seeds()).isPositive();
    for (long seed = 0; seed < 5; seed++) {
      RunSpec spec = target.spec(seed);
      assertThat(spec.seed()).isEqualTo(seed);
      assertThat(spec.settings()).containsAllEntriesOf(target.scenario().settings());
      assertThat(spec.nodes()).isIn(target.scenario().nodes());
      assertThat(target.spec(seed)).isEqualTo(spec);
    }
  }

  @Test
  void namesAreFoundAsWordsAndAsConstants() {
    assertThat(SearchTargets.named(List.of("no-trunc", "NO_TRUNC")))
        .containsExactly(SearchTargets.of(SeededBug.NO_TRUNC));
    assertThat(SearchTargets.named(List.of())).isEqualTo(SearchTargets.targets());
    assertThatThrownBy(() -> SearchTargets.named(List.of("no-such-bug")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("no-such-bug")
        .hasMessageContaining("no-trunc");
  }

  @Test
  void aBugIsEnabledOnlyInItsOwnScenariosAndNeverInANegativeControl() {
    for (SearchTarget target : SearchTargets.targets()) {
      Set<String> bugs = Set.of(SearchTargets.all().contains(target) ? target.name() : "");
      assertThat(bugs).contains(target.spec(1).bug());
    }
  }
}
