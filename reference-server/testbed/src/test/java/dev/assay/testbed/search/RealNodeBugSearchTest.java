package dev.assay.testbed.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.EnvironmentException;
import dev.assay.engine.backend.Backends;
import dev.assay.lab.PlannedRun;
import dev.assay.lab.RunFindings;
import dev.assay.lab.Trials;
import dev.assay.testbed.bugs.Hunt;
import dev.assay.testbed.bugs.Hunts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a chase on real nodes comes to, with runs that only say their verdicts. */
class RealNodeBugSearchTest {
  private static final Hunt HUNT = (Hunt) Hunts.named(List.of("sync-skipped")).getFirst();

  private final List<String> bugs = new ArrayList<>();

  private static Chase chase(Trials.Trial<PlannedRun, RunFindings> look) throws Exception {
    return new HuntRunner(Backends.PROCESS, look)
        .run(List.of(HUNT), List.of(5L), new Trials(1, Trials.UNLIMITED), _ -> {})
        .getFirst()
        .chases()
        .getFirst();
  }

  private Chase chase(Verdict withBug, Verdict without) throws Exception {
    return chase(run -> {
      bugs.add(run.spec().bug());
      Verdict verdict = run.spec().bug().isEmpty() ? without : withBug;
      return new RunFindings(run.spec(), verdict, List.copyOf(HUNT.declared()), "said so");
    });
  }

  @Test
  void theDetectingRunIsRepeatedWithoutTheBug() throws Exception {
    Chase chase = chase(Verdict.INVALID, Verdict.VALID);
    assertThat(chase.ending()).isEqualTo(HuntResult.CAUGHT);
    assertThat(bugs).containsExactly(HUNT.name(), "");
  }

  @Test
  void aDetectionDoesNotCountIfTheRunAlsoFailsWithoutTheBug() throws Exception {
    assertThat(chase(Verdict.INVALID, Verdict.INVALID).ending()).isEqualTo(HuntResult.NOT_CLEAN);
  }

  @Test
  void aBugThatNoRunShowsIsMissed() throws Exception {
    assertThat(chase(Verdict.VALID, Verdict.VALID).ending()).isEqualTo(HuntResult.MISSED);
    assertThat(bugs).hasSize(SearchMethod.OnNodes.TRIES).doesNotContain("");
  }

  @Test
  void aBrokenRunIsReported() throws Exception {
    Trials.Trial<PlannedRun, RunFindings> trial =
        _ -> {
          throw new EnvironmentException("no room");
        };
    Chase chase = chase(trial);
    assertThat(chase.ending()).isEqualTo(HuntResult.BROKEN);
    assertThat(chase.reason()).isEqualTo("no room");
  }

  @Test
  void aSearchThatCannotStartIsUnavailableWithAReason() {
    Chase chase = new Chase(HUNT, 5, 1, "it needs libfuse");
    assertThat(chase.ending()).isEqualTo(HuntResult.UNAVAILABLE);
    assertThat(chase.text()).isEqualTo("not available here: it needs libfuse");
  }
}
