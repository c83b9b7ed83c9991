package dev.assay.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.PlannedRun;
import dev.assay.core.run.FolderLock;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OldRunPruningTest {
  private static final Instant NOW = Instant.parse("2027-01-15T12:00:00Z");
  @TempDir private Path folder;
  private Path results = Path.of("");

  @BeforeEach
  void makeFolder() throws IOException {
    results = Files.createDirectory(folder.resolve("results")).toRealPath();
  }

  @Test
  void keepsTheNewestAndLosesInvalidOnesLast() throws Exception {
    Path oldInvalid = run("a", "invalid", 9);
    Path oldUnknown = run("a", "unknown", 8);
    Path oldValid = run("a", "valid", 7);
    Path newValid = run("b", "valid", 1);
    assertThat(prune(3, null)).containsExactly(oldValid);
    assertThat(prune(2, null)).containsExactly(newValid);
    assertThat(results.resolve("b")).doesNotExist();
    assertThat(prune(1, null)).containsExactly(oldUnknown);
    assertThat(prune(0, null)).containsExactly(oldInvalid);
  }

  @Test
  void byAgeInvalidRunsAreKeptFourTimesAsLong() throws Exception {
    Path oldValid = run("a", "valid", 11);
    Path young = run("a", "valid", 9);
    Path invalid = run("a", "invalid", 39);
    Path oldInvalid = run("a", "invalid", 41);
    assertThat(prune(null, 10)).containsExactly(oldValid, oldInvalid);
    assertThat(young).exists();
    assertThat(invalid).exists();
  }

  @Test
  void sparesOtherFoldersAndRunsThatMayBeActive() throws Exception {
    Path underWay = run("a", "valid", 9);
    Files.writeString(underWay.resolve("run.pid"), "");
    Path notJudged = run("a", "", 0);
    Path strange = Files.createDirectories(results.resolve("a/notes"));
    Path broken = Files.createDirectories(results.resolve("a/broken"));
    Files.writeString(broken.resolve("run.json"), "{}");
    assertThat(prune(0, 0)).isEmpty();
    assertThat(underWay).exists();
    assertThat(notJudged).exists();
    assertThat(strange).exists();
  }

  @Test
  void followsNoLinkOutOfTheFolder() throws Exception {
    Path elsewhere = run(folder.resolve("elsewhere"), "valid", 9);
    Files.createSymbolicLink(results.resolve("kind"), folder.resolve("elsewhere"));
    Path kind = Files.createDirectory(results.resolve("a"));
    Files.createSymbolicLink(kind.resolve("linked"), elsewhere);
    Path own = run("a", "valid", 9);
    Files.createSymbolicLink(own.resolve("data"), elsewhere);
    assertThat(prune(0, null)).containsExactly(own);
    assertThat(elsewhere.resolve("run.json")).exists();
  }

  @Test
  void sparesARunUntilItsCommandEnds() throws Exception {
    Path own = run("a", "valid", 1);
    Path other = run("a", "valid", 2);
    new RunFiles(own).becomeLatest(results);
    assertThat(prune(0, null)).containsExactly(other);

    FolderLock.releaseRuns();
    assertThat(prune(0, null)).containsExactly(own);
    assertThat(Files.isSymbolicLink(results.resolve("latest"))).isFalse();
  }

  @Test
  void twoCommandsThatPruneAtOnceDeleteEachRunOnce() throws Exception {
    for (int days = 1; days <= 40; days++) {
      run("a", "valid", days);
    }
    try (ExecutorService two = Executors.newFixedThreadPool(2)) {
      Future<List<Path>> first = two.submit(() -> prune(1, null));
      Future<List<Path>> second = two.submit(() -> prune(1, null));
      assertThat(first.get().size() + second.get().size()).isEqualTo(39);
    }
  }

  @Test
  void aSuiteMakesRoomForARunBeforeItBegins() throws Exception {
    Path older = run("a", "valid", 2);
    Path newer = run("a", "valid", 1);
    new SuitePruning(results, new OldRunPruning.Keep(2, null), _ -> {}).begin();
    assertThat(older).doesNotExist();
    assertThat(newer).exists();
  }

  private List<Path> prune(@Nullable Integer runs, @Nullable Integer days) throws Exception {
    Duration age = days == null ? null : Duration.ofDays(days);
    return OldRunPruning.prune(results, new OldRunPruning.Keep(runs, age), NOW);
  }

  private Path run(String kind, String verdict, int daysOld) throws IOException {
    return run(results.resolve(kind), verdict, daysOld);
  }

  private static Path run(Path kind, String verdict, int daysOld) throws IOException {
    Path run = Files.createDirectories(kind.resolve(verdict + "-" + daysOld));
    PlannedRun planned = Requests.planned("set", daysOld);
    RunSpecJson.write(
        run.resolve("run.json"),
        new RunDescription(
            planned.spec(),
            List.of(),
            NOW.minus(Duration.ofDays(daysOld)).toString(),
            Map.of(),
            List.of(),
            Map.of()));
    Files.createDirectories(run.resolve("nodes/n1"));
    if (!verdict.isEmpty()) {
      Files.writeString(run.resolve("verdict.json"), "{\"verdict\":\"" + verdict + "\"}\n");
    }
    return run;
  }
}
