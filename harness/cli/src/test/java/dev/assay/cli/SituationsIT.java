package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.situation.Situation;
import dev.assay.cli.MatrixService.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The steps that a search writes for its required situations do bring them about. */
@Tag("runs")
final class SituationsIT {
  private static final int MOST_TRIALS = 30;

  @AutoClose private static MatrixService service;

  @BeforeAll
  static void build(@TempDir Path folder) throws Exception {
    service = new MatrixService(folder);
  }

  @Test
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
    "no-expiry, discovery, not-removed",
    "no-sync, set, lost"
  })
  void theFirstTrialFindsACrudeMistake(String mistake, String job, String anomaly)
      throws Exception {
    String options = "--set mistake=%s --set job=%s".formatted(mistake, job);
    Result search = service.explore(options, "", it -> !it.trials().isEmpty());
    assertThat(search.trials().getFirst().path("anomaly").asString()).endsWith(anomaly);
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
