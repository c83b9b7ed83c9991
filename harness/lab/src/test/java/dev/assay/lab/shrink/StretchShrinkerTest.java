package dev.assay.lab.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.RunSpec;
import dev.assay.lab.Trials;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class StretchShrinkerTest {
  private final List<ShrinkCandidate> tried = new CopyOnWriteArrayList<>();

  /** Eight stretches of three faults, with the ids 10 to 82, and the timed fault 0. */
  private ShrinkCandidate shrink(List<Long> suspects, Integer... needed) throws Exception {
    List<PlannedFault> plan = new ArrayList<>();
    for (int stretch = 1; stretch <= 8; stretch++) {
      for (int id = 10 * stretch; id < 10 * stretch + 3; id++) {
        plan.add(
            new PlannedFault(
                id,
                "kill",
                10L * id,
                15,
                Map.of(
                    "stretch",
                    (long) stretch,
                    "await",
                    List.of("writes:" + id),
                    "until",
                    List.of("time:" + id))));
      }
    }
    plan.add(new PlannedFault(0, "pause", 25_000_000_000L, 1_000_000_000, Map.of()));
    RunSpec spec =
        new RunSpec("reference", "process", 3, "set", List.of(), 10, 0, 30_000, 7, "", Map.of());
    Shrinker shrinker =
        StretchShrinker.of(
            new ShrinkCandidate(spec, plan),
            () -> suspects,
            new Trials(1, Trials.UNLIMITED),
            2,
            candidate -> {
              tried.add(candidate);
              return new Shrinker.Outcome(
                  candidate, ids(candidate).containsAll(List.of(needed)), 1_000, 100);
            });
    assertThat(shrinker.shrink()).isTrue();
    assertThat(ids(shrinker.best())).containsExactly(needed);
    return shrinker.best();
  }

  private static List<Integer> ids(ShrinkCandidate candidate) {
    return candidate.plan().stream().map(PlannedFault::id).toList();
  }

  @Test
  void suspectsComeFirstAndKeepTheirRepeatTimeTheirCuesAndAClientPerNode() throws Exception {
    ShrinkCandidate best = shrink(List.of(4L, 5L), 50, 52);
    assertThat(tried.getFirst().stretches()).containsExactly(4L);
    assertThat(tried)
        .hasSizeLessThan(15)
        .allMatch(each -> each.spec().timeLimitMillis() == Stretch.REPEAT_MILLIS);
    assertThat(best.spec().concurrency()).isEqualTo(3);
    assertThat(best.plan().getFirst().texts("until")).containsExactly("writes:51", "time:50");
    assertThat(best.plan().getLast().texts("until")).containsExactly("time:51", "time:52");
  }

  @Test
  void wrongSuspectsLeadBackToTheWholePlan() throws Exception {
    assertThat(shrink(List.of(4L), 21, 70).stretches()).containsExactly(2L, 7L);
  }

  @Test
  void aViolationOfTheTimedFaultsIsShrunkAsUsual() throws Exception {
    assertThat(shrink(List.of(), 0).spec().timeLimitMillis()).isEqualTo(3_000);
    assertThat(tried).allMatch(each -> each.spec().faultPolicy().swarm().isEmpty());
  }
}
