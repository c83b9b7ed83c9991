package dev.assay.search;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.verdict.Verdict;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.UsageException;
import dev.assay.report.suite.SearchSummary;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Purpose;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One trial cannot end a search. */
final class TrialErrorsTest {
  @TempDir private Path folder;
  private FakeSearch search;

  @BeforeEach
  void create() {
    search = new FakeSearch(folder);
  }

  private void failing(Predicate<Job> which) {
    search.error =
        job ->
            Optional.<Throwable>of(new IllegalStateException("<b> " + job.title()))
                .filter(_ -> which.test(job));
  }

  @Test
  void anErrorIsPrintedOnceAndRecordedAndTheSearchGoesOnToAFinding() throws Exception {
    failing(_ -> search.outcomes.size() < 12 && search.outcomes.size() % 4 == 0);
    search.server = _ -> search.outcomes.size() > 14 ? "durable: lost" : "";
    SearchSummary table = search.run(ofMinutes(2));
    assertThat(table.overall()).isEqualTo(Verdict.INVALID);
    assertThat(table.reason()).endsWith("Assay itself failed in 3 trials.");
    assertThat(search.lines).filteredOn(it -> it.startsWith("internal error")).hasSize(1);
    SearchSummary.Failure failure = table.failures().getFirst();
    assertThat(failure.again()).endsWith("error-1.schedule --seed " + failure.seed());
    assertThat(FaultSchedule.read(folder.resolve("error-1.schedule")).kinds()).isNotEmpty();
    assertThat(folder.resolve("error-1.txt"))
        .content()
        .contains("seed " + failure.seed(), "at dev.assay.search.TrialErrorsTest");
    assertThat(folder.resolve("explore.html"))
        .content()
        .contains("&lt;b&gt;")
        .doesNotContain("<b> ");
    failing(_ -> false);
    assertThat(search.run(ofMinutes(1)).trials()).hasSizeGreaterThan(table.trials().size());
  }

  @Test
  void aGeneratorThatAlwaysFailsAtOnceIsGivenUpAndTheOthersGoOn() throws Exception {
    failing(job -> job.purpose() == Purpose.CRASH);
    ToLongFunction<Job> usual = search.millis;
    search.millis = job -> job.purpose() == Purpose.CRASH ? 0 : usual.applyAsLong(job);
    SearchSummary table = search.run(ofMinutes(10));
    assertThat(table.failures()).singleElement().matches(it -> it.trials() == 5);
    assertThat(table.notes()).contains("The search gave up live crashes after 5 errors in a row.");
    assertThat(search.clockMillis.get()).isGreaterThan(ofMinutes(9).toMillis());
  }

  @Test
  @Tag("runs")
  void aSearchInWhichNearlyAllTrialsFailStopsEarlyAndIsNotValidEvenIfItWasBefore()
      throws Exception {
    assertThat(search.run(ofMinutes(10)).overall()).isEqualTo(Verdict.VALID);
    failing(_ -> true);
    SearchSummary table = search.run(ofMinutes(60));
    assertThat(table.overall()).isEqualTo(Verdict.UNKNOWN);
    assertThat(table.reason()).startsWith("Nearly all trials").endsWith("failed in 10 trials.");
  }

  @Test
  void aMistakeOfTheUserEndsTheCommandOnlyInTheFirstTrial() throws Exception {
    Optional<Throwable> mistake = Optional.of(new UsageException("the plugin is broken"));
    search.error = _ -> mistake;
    assertThatThrownBy(() -> search.run(ofMinutes(1))).isInstanceOf(UsageException.class);
    search.error = _ -> search.outcomes.size() == 3 ? mistake : Optional.empty();
    SearchSummary table = search.run(ofMinutes(5));
    assertThat(table.reason()).doesNotContain("Assay itself");
    assertThat(table.failures().getFirst().text())
        .isEqualTo("An error ended 1 trial: the plugin is broken");
  }

  @Test
  void aClusterThatNoLongerStartsEndsTheSearchWithItsSummary() throws Exception {
    search.starts = _ -> search.outcomes.size() < 20;
    SearchSummary table = search.run(ofMinutes(60));
    assertThat(table.overall()).isEqualTo(Verdict.UNKNOWN);
    assertThat(table.reason()).startsWith("The cluster no longer starts: n1 exited.");
  }
}
