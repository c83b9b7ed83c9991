package dev.assay.tools.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.assay.batch.PlannedRun;
import dev.assay.batch.RunFindings;
import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.EnvironmentException;
import dev.assay.engine.backend.Backends;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.testbed.bugs.SearchTargets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Searches on real nodes, with stubs in place of the runs. */
class RealNodeBugSearchTest {
  private static final SearchTarget TARGET =
      SearchTargets.named(List.of("sync-skipped")).getFirst();

  private final List<String> bugs = new ArrayList<>();

  private static BugSearch search(Trials.Trial<PlannedRun, RunFindings> trial) throws Exception {
    return new SearchRunner(Backends.PROCESS, trial)
        .run(List.of(TARGET), List.of(5L), new Trials(1, Trials.UNLIMITED), _ -> {})
        .getFirst()
        .searches()
        .getFirst();
  }

  private BugSearch search(Verdict withBug, Verdict without) throws Exception {
    return search(run -> {
      bugs.add(run.spec().bug());
      Verdict verdict = run.spec().bug().isEmpty() ? without : withBug;
      return new RunFindings(run.spec(), verdict, List.copyOf(TARGET.declared()), "said so");
    });
  }

  @Test
  void theDetectingRunIsRepeatedWithoutTheBug() throws Exception {
    BugSearch search = search(Verdict.INVALID, Verdict.VALID);
    assertThat(search.outcome()).isEqualTo(SearchOutcome.CAUGHT);
    assertThat(bugs).containsExactly(TARGET.name(), "");
  }

  @Test
  void aDetectionDoesNotCountIfTheRunAlsoFailsWithoutTheBug() throws Exception {
    assertThat(search(Verdict.INVALID, Verdict.INVALID).outcome())
        .isEqualTo(SearchOutcome.NOT_CLEAN);
  }

  @Test
  void aBugThatNoRunShowsIsMissed() throws Exception {
    assertThat(search(Verdict.VALID, Verdict.VALID).outcome()).isEqualTo(SearchOutcome.MISSED);
    assertThat(bugs).hasSize(SearchMethod.OnNodes.TRIES).doesNotContain("");
  }

  @Test
  void aBrokenRunIsReported() throws Exception {
    Trials.Trial<PlannedRun, RunFindings> trial =
        _ -> {
          throw new EnvironmentException("no room");
        };
    BugSearch search = search(trial);
    assertThat(search.outcome()).isEqualTo(SearchOutcome.BROKEN);
    assertThat(search.reason()).isEqualTo("no room");
  }

  @Test
  void aSearchThatCannotStartIsUnavailableWithAReason() {
    BugSearch search = new BugSearch(TARGET, 5, 1, "it needs libfuse", _ -> fail("a seed ran"));
    assertThat(search.outcome()).isEqualTo(SearchOutcome.UNAVAILABLE);
    assertThat(search.text()).isEqualTo("not available here: it needs libfuse");
  }
}
