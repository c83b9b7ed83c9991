package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.cover.CoverPlanner;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.History;
import dev.assay.checker.situation.RunSample;
import dev.assay.checker.situation.Situation;
import dev.assay.checker.situation.SituationRecogniser;
import dev.assay.cli.MatrixService.Result;
import dev.assay.engine.cover.CoverRun;
import dev.assay.engine.cover.CoverScope;
import dev.assay.engine.cover.SystemTraits;
import dev.assay.engine.define.RunRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The steps that a suite or a search writes for the required situations do bring them about. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class SituationsIT {
  private static final int MOST_TRIALS = 30;

  @AutoClose private static MatrixService service;

  @BeforeAll
  static void build(@TempDir Path folder) throws Exception {
    service = new MatrixService(folder);
  }

  @Test
  @Tag("slow")
  void aCorrectLockReachesTheSituationsOfTheFirstTrial() throws Exception {
    aCorrectServiceReachesTheSituationsOfTheFirstTrial("lock");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"register", "set", "cache", "election", "discovery", "unique-ids"})
  void aCorrectServiceReachesTheSituationsOfTheFirstTrial(String job) throws Exception {
    Result search =
        service.explore(
            "--set job=" + job, "", it -> it.trials().size() >= MOST_TRIALS || hasReachedAll(it));
    assertThat(search.trials()).as(search.text()).noneMatch(it -> is(it, "INVALID"));
    assertThat(hasReachedAll(search)).as(search.text()).isTrue();
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "deposed-holder, lock, two-holders",
    "deposed-holder, election, two-leaders",
    "no-expiry, lock, no-grant",
    "no-renewal, lock, lease-lost",
    "no-expiry, discovery, not-removed",
    "no-sync, set, lost"
  })
  void theFirstTrialFindsACrudeMistake(String mistake, String job, String anomaly)
      throws Exception {
    String options = "--set mistake=%s --set job=%s".formatted(mistake, job);
    Result search = service.explore(options, "", it -> !it.trials().isEmpty());
    assertThat(search.trials().getFirst().path("anomaly").asString()).endsWith(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"none, 0", "deposed-holder, 1"})
  @Tag("slow")
  void aSuiteTestsTheRequiredSituationsOfItsFaults(String mistake, int exitCode) throws Exception {
    Result suite =
        service.suite(
            "--faults client-cut --time-limit 3s --set job=lock --set mistake=" + mistake,
            _ -> false);
    assertThat(suite.exitCode()).as(suite.text()).isEqualTo(exitCode);
    JsonNode json = suite.suiteJson();
    assertThat(json.path("runs"))
        .filteredOn(it -> it.path("name").asString().endsWith("required situations"))
        .singleElement()
        .matches(it -> it.path("status").asString().equals(exitCode == 0 ? "valid" : "invalid"));
    assertThat(json.path("situations"))
        .filteredOn(it -> it.path("required").asBoolean())
        .singleElement()
        .matches(it -> it.path("count").asInt() > 0 && !it.path("reports").isEmpty());
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {Situation.RECOVERY, Situation.RETURN, Situation.LAG, Situation.SUCCESSION})
  void theStepsOfAPairBringItAbout(String beneath, @TempDir Path folder) throws Exception {
    List<String> kinds =
        List.of("kill", "kill-leader", "partition", "partition-leader", "pause", "pause-leader");
    var scope = new CoverScope(RunRequest.DEFAULTS, SystemTraits.USUAL, List.of("register"), kinds);
    CoverRun pairs =
        new CoverPlanner(scope)
            .next(
                row -> row.situation().beneath().equals(beneath),
                scope.workloads(),
                _ -> true,
                new SplittableRandom(MatrixService.SEED))
            .orElseThrow();
    Path schedule = Files.writeString(folder.resolve("pairs"), pairs.schedule());
    Result run = service.run("--workload register --rate 20 --schedule " + schedule, "");
    assertThat(run.exitCode()).as(run.text()).isZero();
    List<Entry> history = History.read(run.run().resolve("history.jsonl")).entries();
    assertThat(pairs.aims()).hasSize(3).isSubsetOf(SituationRecogniser.count(history).keySet());
  }

  @Tag("slow")
  @Test
  void theStepsOfADeadHolderAndAFailoverBringThemAbout() throws Exception {
    MatrixService.Enough aimed = it -> it.trials().stream().anyMatch(SituationsIT::aimsAtOrphan);
    Result search = service.explore("--faults client-kill,kill-leader --set job=lock", "", aimed);
    assertThat(search.trials())
        .filteredOn(SituationsIT::aimsAtOrphan)
        .first()
        .matches(it -> is(it, "VALID"))
        .matches(it -> it.at("/seen/situations").toString().contains(Situation.ORPHAN));
  }

  private static boolean aimsAtOrphan(JsonNode trial) {
    return trial.at("/job/situations").toString().contains(Situation.ORPHAN);
  }

  @ParameterizedTest
  @CsvSource({"lock, none, 0", "election, deposed-holder, 1"})
  void aDefaultRunOfHoldersReachesTheRequiredSituations(String job, String mistake, int exitCode)
      throws Exception {
    Result run = service.run("--workload %s --set mistake=%s".formatted(job, mistake), "");
    assertThat(run.exitCode()).as(run.text()).isEqualTo(exitCode);
    RunSample sample = RunSample.of(History.read(run.run().resolve("history.jsonl")).entries());
    assertThat(sample.missed()).isEmpty();
  }

  @Tag("slow")
  @Test
  void aShortRunOfHoldersSaysWhatItHadNoTimeFor() throws Exception {
    assertThat(service.run("--workload lock --time-limit 5s", "").text())
        .contains(
            "required in a suite: ", "power-loss: claimed, but not tested in this run; raise");
  }

  @Tag("slow")
  @Test
  void aDefaultRunKeepsAListedKindThatHasNoSituation() throws Exception {
    Result run =
        service.run(
            "--workload lock --time-limit 5s", "defaults:\n  faults: [clients, rolling-restart]\n");
    assertThat(run.text()).containsPattern("proven \\(.*rolling-restart");
  }

  /** Without a quorum, the leader that is cut off and its successor both grant the lock. */
  @ParameterizedTest
  @CsvSource({"none, 0", "no-quorum, 1"})
  @Tag("slow")
  void stretchesTestTheConsensusBeneathALease(String mistake, int exitCode, @TempDir Path folder)
      throws Exception {
    String stretch =
        """
        millis=6000
        partition-leader 100 20 stretch=1 roles=leader await=writes:2 until=writes:2+leader+writes:4
        """;
    Path schedule = Files.writeString(folder.resolve("stretch"), stretch);
    Result run =
        service.run(
            "--workload lock --schedule %s --set mistake=%s".formatted(schedule, mistake), "");
    assertThat(run.exitCode()).as(run.text()).isEqualTo(exitCode);
    assertThat(run.guarantees())
        .as("the claims on leases apply")
        .anyMatch(it -> it.path("name").asString().equals("lock-granted"));
  }

  private static boolean is(JsonNode trial, String status) {
    return trial.path("status").asString().equals(status);
  }

  private static boolean hasReachedAll(Result search) throws IOException {
    List<JsonNode> trials = search.trials();
    if (trials.isEmpty()) {
      return false;
    }
    List<Situation> seen =
        trials.stream()
            .filter(it -> is(it, "VALID"))
            .flatMap(it -> it.at("/seen/situations").propertyNames().stream())
            .flatMap(id -> Situation.of(id).stream())
            .toList();
    List<Situation> aims =
        trials
            .getFirst()
            .at("/job/situations")
            .valueStream()
            .flatMap(id -> Situation.of(id.asString()).stream())
            .toList();
    return !aims.isEmpty() && aims.stream().allMatch(it -> seen.stream().anyMatch(it::includes));
  }
}
