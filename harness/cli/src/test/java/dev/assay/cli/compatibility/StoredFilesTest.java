package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.assay.checker.history.Entry;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.ScriptedRun;
import dev.assay.history.formats.HistoryFiles;
import dev.assay.history.formats.HistoryFormat;
import dev.assay.plugin.description.Description;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs, histories, schedules and descriptions of earlier versions. */
final class StoredFilesTest {
  private static final int LINES = 177;

  @TempDir private Path folder;

  private static List<Entry> entries(Path file) throws IOException {
    return HistoryFiles.read(file, HistoryFormat.AUTO).entries();
  }

  @ParameterizedTest
  @ValueSource(strings = {"edn", "json", "bin"})
  void everyFormatIsReadWhole(String ending) throws IOException {
    List<Entry> ours = entries(Stored.FOLDER.resolve("run/history.jsonl"));
    assertThat(ours).hasSize(LINES);
    assertThat(entries(Stored.FOLDER.resolve("history." + ending))).isEqualTo(ours);
  }

  @ParameterizedTest
  @CsvSource({"run, 1, invalid", "1e6fade6/run, 0, valid"})
  void aRunIsCheckedAgain(String stored, int exitCode, String verdict) throws Exception {
    Path run = copied(stored);
    assertThat(AssayCall.of("check", run.toString()).exitCode()).isEqualTo(exitCode);
    assertThat(AssayCall.of("report", run.toString()).exitCode()).isEqualTo(exitCode);
    assertThat(run.resolve("report.html")).isNotEmptyFile();
    assertThat(json(run, "verdict.json").path("verdict").asString()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "71ee1c8d, groups, 5",
    "71ee1c8d, stretches, 5",
    "71ee1c8d, plugin, 5",
    "1.0.0, run, 14",
    "1.1.0, run, 6",
    "1.2.0, run, 7",
    "040295a0, run, 5"
  })
  void aRunIsReadWholeAndKeepsItsVerdicts(String release, String name, int guarantees)
      throws Exception {
    Stored.copy(release, folder);
    Path run = folder.resolve(name);
    Path history = run.resolve("history.jsonl");
    assertThat(entries(history)).hasSameSizeAs(Files.readAllLines(history));
    assertThat(RunSpecJson.read(run.resolve("run.json")).plan())
        .hasSize(json(run, "run.json").path("plan").size());
    List<String> before = verdicts(json(run, "verdict.json"));
    String jar = Stored.FOLDER.resolve("71ee1c8d/71ee1c8d.jar").toString();
    AssayCall check = AssayCall.of("check", "--json", "--plugin", jar, run.toString());
    assertThat(check.exitCode()).as(check.out()).isZero();
    assertThat(before).hasSize(guarantees);
    assertThat(verdicts(JsonMapper.shared().readTree(check.out()))).containsAll(before);
  }

  private static List<String> verdicts(JsonNode judgement) {
    return judgement
        .path("guarantees")
        .valueStream()
        .map(each -> each.path("name").asString() + " " + each.path("verdict").asString())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"run, 4", "1e6fade6/run, 3"})
  void aRunIsRepeatedWithItsPlanOfFaults(String stored, int faults) throws Exception {
    Path run = copied(stored);
    String out = folder.resolve("again").toString();
    assertThat(AssayCall.of("run", "--replay", run.toString(), "--out", out).exitCode())
        .isBetween(0, 2);
    JsonNode before = json(run, "run.json");
    JsonNode after = json(folder.resolve("again/latest"), "run.json");
    assertThat(before.path("plan").size()).isEqualTo(faults);
    for (String field : List.of("plan", "seed", "settings", "workload", "bug", "nodes", "rate")) {
      assertThat(after.path(field)).as(field).isEqualTo(before.path(field));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1e6fade6/schedules/roles.schedule, 1e6fade6/schedules/roles.json",
    "1e6fade6/schedules/start.schedule, 1e6fade6/schedules/start.json",
    "1.1.0/faults.schedule, 1.1.0/run/run.json",
    "1.2.0/faults.schedule, 1.2.0/run/run.json"
  })
  void aScheduleGivesThePlanThatItsReleaseRecorded(String schedule, String run) throws IOException {
    RunDescription before = RunSpecJson.read(Stored.FOLDER.resolve(run));
    ScriptedRun now =
        FaultSchedule.read(Stored.FOLDER.resolve(schedule))
            .on(before.spec(), NodeGroups.of(before.spec().nodeNames()));
    assertThat(now.plan()).isNotEmpty().isEqualTo(before.plan());
    assertThat(now.spec()).isEqualTo(before.spec());
  }

  @Test
  void descriptionsAreRead() throws IOException {
    Description local = Description.read(Stored.FOLDER.resolve("1e6fade6/described/assay.yaml"));
    assertThat(local.changesMembers()).isTrue();
    assertThat(local.defaults().timeLimit()).contains(Duration.ofSeconds(2));
    Description image = Description.read(Stored.FOLDER.resolve("1e6fade6/described/image.yaml"));
    assertThat(image.hasImage()).isTrue();
    assertThat(image.protocol()).contains("redis");
  }

  @Test
  void descriptionsWithGroupsAreRead() throws IOException {
    Path described = Stored.FOLDER.resolve("71ee1c8d/described");
    assertThat(Description.read(described.resolve("groups.yaml")).otherGroups())
        .containsOnly(
            entry("store", List.of("store-1")), entry("cache", List.of("cache-1", "cache-2")));
    Description database = Description.read(described.resolve("database.yaml"));
    assertThat(database.protocol()).contains("postgres");
    assertThat(database.otherGroups()).containsOnlyKeys("etcd");
  }

  private Path copied(String stored) throws IOException {
    Path run = Files.createDirectory(folder.resolve("run"));
    try (Stream<Path> files = Files.list(Stored.FOLDER.resolve(stored))) {
      for (Path file : files.toList()) {
        Files.copy(file, run.resolve(file.getFileName()));
      }
    }
    return run;
  }

  private static JsonNode json(Path run, String file) {
    return JsonMapper.shared().readTree(run.resolve(file).toFile());
  }
}
