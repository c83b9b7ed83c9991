package dev.assay.tools.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.RunFindings;
import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.testbed.SimulatorBackend;
import dev.assay.testbed.bugs.BugScenario;
import dev.assay.testbed.bugs.SearchTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HuntPageTest {
  private static final String LOST = "durable: lost";

  /** The only bug for which a run is invalid. */
  private static final SearchTarget CAUGHT = target("no-trunc", Set.of(LOST), "");

  @TempDir private Path folder;

  @Test
  void listsFailuresFirstAndSummarizesThemOnTop() throws Exception {
    String page = written(Trials.UNLIMITED, CAUGHT, target("z-bug", Set.of(LOST), ""));
    assertThat(page).contains("Failed", "1 of 2 bugs caught", "z-bug (missed)");
    assertThat(page).containsSubsequence(">z-bug<", ">no-trunc<");
  }

  @Test
  void separatesBugsNegativeControlsAndUndetectableBugs() throws Exception {
    String page =
        written(
            Trials.UNLIMITED,
            target("masked", Set.of(), "since of this"),
            target("control", Set.of(), ""),
            CAUGHT);
    assertThat(page).containsSubsequence(">no-trunc<", ">control<", ">masked<");
    assertThat(page).contains("since of this", "assay run <span", ">--seed</span> 7", "100 %");
  }

  @Test
  void loadsNothingAndShowsTextsAsText() throws Exception {
    String page = written(Trials.UNLIMITED, target("<img src=x>", Set.of(), ""));
    assertThat(page).contains("default-src 'none'; script-src 'sha256-");
    assertThat(page).contains("&lt;img src=x&gt;");
    assertThat(page).containsOnlyOnce("<script").doesNotContain("<img").doesNotContain("{{");
  }

  @Test
  void anEmptyOrUnfinishedSearchStillHasAPage() throws Exception {
    assertThat(written(Trials.UNLIMITED)).contains("0 of 0 bugs caught");
    assertThat(written(Duration.ZERO, CAUGHT)).contains("Not finished", "0 of 1 bugs caught");
  }

  private static SearchTarget target(String name, Set<String> declared, String masked) {
    BugScenario scenario = BugScenario.parse("set kill");
    var about = new SearchTarget.About("what is wrong", "looks odd", "durable");
    return new SearchTarget(name, about, scenario, scenario, declared, 2, true, masked);
  }

  private static RunFindings findings(RunSpec spec) {
    return spec.bug().equals(CAUGHT.name())
        ? new RunFindings(spec, Verdict.INVALID, List.of(LOST), "Element 1 is gone.")
        : new RunFindings(spec, Verdict.VALID, List.of(), "");
  }

  private String written(Duration budget, SearchTarget... targets) throws Exception {
    SearchRunner runner = new SearchRunner(new SimulatorBackend(), run -> findings(run.spec()));
    List<Long> bases = List.of(7L);
    List<SearchScore> scores = runner.run(List.of(targets), bases, new Trials(1, budget), _ -> {});
    String command = "./assay bugs hunt --seed 1";
    SearchFiles hunt =
        new SearchFiles(folder, runner.backend(), 1, bases, Instant.EPOCH, 1_000, command, scores);
    hunt.write();
    return Files.readString(hunt.page());
  }
}
