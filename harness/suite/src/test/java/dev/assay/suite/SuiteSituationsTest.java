package dev.assay.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Waivers;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.plan.Plan;
import dev.assay.report.suite.SituationRow;
import dev.assay.report.suite.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SuiteSituationsTest {
  private static final String REQUIRED = "registers on reference, required situations";
  private static final Judgement PROVEN = Requests.valid("kill", "partition", "pause");

  private SuiteSituations situations = new SuiteSituations(request());
  private final List<SuiteRun> runs = new ArrayList<>();

  private static SuiteRequest request(String... faults) {
    return Requests.process(Profile.QUICK, List.of("register", "counter"), faults);
  }

  /** Runs these cases, and those that their results ask for. */
  private SuiteSummary run(List<SuiteCase> cases, Function<SuiteCase, SuiteRun> server) {
    situations.owe(cases);
    Deque<SuiteCase> waiting = new ArrayDeque<>(cases);
    while (!waiting.isEmpty()) {
      runs.add(server.apply(waiting.remove()));
      waiting.addAll(situations.ended(runs.getLast(), Path::toString));
      assertThat(runs).hasSizeLessThan(50);
    }
    return new SuiteSummary(runs, Waivers.NONE, false, situations.missing());
  }

  private static List<String> aims(SuiteCase test) {
    return Objects.requireNonNull(test.cover()).aims();
  }

  private static SuiteRun reaching(SuiteCase test, Judgement judgement) {
    Map<String, Long> seen =
        aims(test).stream().collect(Collectors.toMap(it -> it, _ -> 1L, Long::sum));
    return Requests.ended(test, judgement, Waivers.NONE, seen);
  }

  @Test
  void aSuiteIsValidOnceItsRunsShowTheRequiredSituations() {
    SuiteSummary summary = run(situations.planned(), test -> reaching(test, PROVEN));
    assertThat(summary.verdict()).isEqualTo(Verdict.VALID);
    assertThat(runs)
        .extracting(run -> run.test().name())
        .containsExactly(
            REQUIRED, "registers on reference, further situations", "failovers on reference");
    assertThat(situations.table())
        .filteredOn(SituationRow::required)
        .hasSize(3)
        .allMatch(row -> row.count() >= 1 && row.reports().equals(List.of("run/report.html")));
  }

  @Test
  void provenFaultsAreNotEnough() {
    SuiteSummary summary =
        run(situations.planned(), test -> Requests.ended(test, PROVEN, Waivers.NONE));
    assertThat(summary.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(summary.reason()).contains("3 required situations", "partition of the leader");
    assertThat(aims(runs.getLast().test())).hasSize(1);
    assertThat(runs).extracting(run -> run.test().name()).doesNotHaveDuplicates();
  }

  @Test
  void aRunWithoutAVerdictCountsForNothingAndIsTriedAgain() {
    Judgement unknown = Requests.judged(Verdict.UNKNOWN, PROVEN.kindsProven());
    SuiteSummary summary =
        run(
            situations.planned(),
            test -> reaching(test, test.name().equals(REQUIRED) ? unknown : PROVEN));
    assertThat(runs.getFirst().status()).isEqualTo(Status.LEFT_OUT);
    assertThat(runs.getLast().test().name()).isEqualTo(REQUIRED + " again");
    assertThat(summary.verdict()).isEqualTo(Verdict.VALID);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWaivedBugAnswersForASituationOnlyIfItsFaultAloneTookEffect(boolean proven) {
    var waiver = new Waivers.Waiver(1, "*", "*", "survives", "*", LocalDate.MAX, "known");
    Waivers waivers = new Waivers(List.of(waiver), List.of());
    Judgement died =
        Requests.judged(
            Verdict.INVALID,
            proven ? PROVEN.kindsProven() : List.of(),
            Requests.broken("survives", "death"));
    SuiteSummary summary = run(situations.planned(), test -> Requests.ended(test, died, waivers));
    assertThat(summary.verdict()).isEqualTo(proven ? Verdict.VALID : Verdict.UNKNOWN);
    assertThat(aims(runs.getLast().test())).hasSize(1);
  }

  @Test
  void requiredSituationsThatDoNotFitIntoTheBudgetAreMissing() {
    SuiteSummary summary = run(situations.planned(), test -> SuiteRun.leftOut(test, "No time."));
    assertThat(summary.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(summary.reason()).contains("3 required situations").endsWith("No time.");
  }

  @Test
  void aShardOwesOnlyTheSituationsOfItsCases() {
    SuiteSummary summary = run(situations.planned().subList(1, 2), test -> reaching(test, PROVEN));
    assertThat(summary.verdict()).isEqualTo(Verdict.VALID);
  }

  @Test
  void theUsersFaultsSelectWhatIsRequired() {
    situations = new SuiteSituations(request("kill"));
    assertThat(situations.planned())
        .flatExtracting(SuiteSituationsTest::aims)
        .containsExactly("registers/client/leader/own/kill/long");
    assertThat(new SuiteSituations(request("none")).planned()).isEmpty();
  }

  @Test
  void aFailedRunIsRememberedWithItsSchedule(@TempDir Path folder) throws IOException {
    SuiteCase test = situations.planned().getFirst();
    Path file = folder.resolve(FailedSeeds.FILE);
    new FailedSeeds(List.of())
        .after(List.of(reaching(test, Requests.invalid("linearizable", "stale-read"))))
        .write(file, "2027-01-01T00:00:00Z", Map.of());
    assertThat(FailedSeeds.read(file).first(request(), List.of()))
        .singleElement()
        .extracting(it -> Plan.of(Objects.requireNonNull(it.run().plan())).steps())
        .isEqualTo(Plan.of(Objects.requireNonNull(test.run().plan())).steps());
  }
}
