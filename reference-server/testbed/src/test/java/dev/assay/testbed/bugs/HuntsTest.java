package dev.assay.testbed.bugs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.judge.SeededRuns;
import dev.assay.core.run.RunSpec;
import dev.assay.nemesis.FaultKinds;
import dev.assay.server.bug.SeededBug;
import dev.assay.workloads.Workloads;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class HuntsTest {
  private static final int LEAST_TWINS = 15;
  private static final int LEAST_BUGS = 30;

  static List<HuntTarget> targets() {
    return Hunts.targets();
  }

  /** A bug with no catcher fails the build. */
  @ParameterizedTest
  @EnumSource(SeededBug.class)
  void everyBugHasADetectorOrAReasonWhyItIsUndetectable(SeededBug bug) {
    Hunt hunt = Hunts.of(bug);
    assertThat(hunt.isEquivalent() ? hunt.equivalent() : String.join(" ", hunt.declared()))
        .hasSizeGreaterThan(10);
    assertThat(hunt.where().isEmpty()).isEqualTo(hunt.isEquivalent());
    assertThat(hunt.declared()).allMatch(each -> each.matches("[a-z-]+: [a-z-]+"));
  }

  /** A new one is measured by {@code assay bugs worth NAME}. */
  @Test
  void everyProcessModeBugIsMeasuredAtEveryDensityLevel() {
    SeededRuns measured = SeededRuns.measured();
    assertThat(measured.bugs())
        .containsExactlyInAnyOrderElementsOf(
            Hunts.all().stream()
                .filter(hunt -> hunt.where().contains("process"))
                .map(Hunt::name)
                .toList());
    int levels = measured.levels().size();
    assertThat(levels).isGreaterThanOrEqualTo(3);
    for (String bug : measured.bugs()) {
      assertThat(measured.runs().stream().filter(run -> run.bug().equals(bug)))
          .as(bug)
          .extracting(SeededRuns.Run::level)
          .contains(IntStream.range(0, levels).boxed().toArray(Integer[]::new));
    }
    assertThat(measured.levels())
        .extracting(SeededRuns.Level::density)
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void thereAreEnoughBugsAndNegativeControlsWithUniqueNames() {
    assertThat(Hunts.targets().stream().map(HuntTarget::name)).doesNotHaveDuplicates();
    assertThat(Hunts.all().stream().filter(hunt -> !hunt.isEquivalent()))
        .hasSizeGreaterThanOrEqualTo(LEAST_BUGS);
    assertThat(Hunts.targets())
        .filteredOn(Twin.class::isInstance)
        .hasSizeGreaterThanOrEqualTo(LEAST_TWINS);
  }

  @ParameterizedTest
  @MethodSource("targets")
  void referencedWorkloadsFaultsAndSettingsExist(HuntTarget target) {
    assertThat(Workloads.names()).contains(target.scene().workload());
    assertThat(FaultKinds.known()).containsAll(target.scene().faults());
    assertThat(target.seeds()).isPositive();
    for (long seed = 0; seed < 5; seed++) {
      RunSpec spec = target.spec(seed);
      assertThat(spec.seed()).isEqualTo(seed);
      assertThat(spec.settings()).containsAllEntriesOf(target.scene().settings());
      assertThat(spec.nodes()).isIn(target.scene().nodes());
      assertThat(target.spec(seed)).isEqualTo(spec);
    }
  }

  @Test
  void namesAreFoundAsWordsAndAsConstants() {
    assertThat(Hunts.named(List.of("no-trunc", "NO_TRUNC")))
        .containsExactly(Hunts.of(SeededBug.NO_TRUNC));
    assertThat(Hunts.named(List.of())).isEqualTo(Hunts.targets());
    assertThatThrownBy(() -> Hunts.named(List.of("no-such-bug")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("no-such-bug")
        .hasMessageContaining("no-trunc");
  }

  @Test
  void aBugIsEnabledOnlyInItsOwnScenariosAndNeverInANegativeControl() {
    for (HuntTarget target : Hunts.targets()) {
      Set<String> bugs = Set.of(target instanceof Hunt hunt ? hunt.bug().word() : "");
      assertThat(bugs).contains(target.spec(1).bug());
    }
  }
}
