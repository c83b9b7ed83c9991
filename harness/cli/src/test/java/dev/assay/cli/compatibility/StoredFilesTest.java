package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.formats.HistoryFiles;
import dev.assay.checker.formats.HistoryFormat;
import dev.assay.checker.history.Entry;
import dev.assay.core.fault.NodeGroups;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.ScriptedRun;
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
  static final Path STORED = Path.of("src/test/resources/compatibility/stored");

  private static final int LINES = 177;

  @TempDir private Path folder;

  private static List<Entry> entries(Path file) throws IOException {
    return HistoryFiles.read(file, HistoryFormat.AUTO).entries();
  }

  @ParameterizedTest
  @ValueSource(strings = {"edn", "json", "bin"})
  void everyFormatIsReadWhole(String ending) throws IOException {
    List<Entry> ours = entries(STORED.resolve("run/history.jsonl"));
    assertThat(ours).hasSize(LINES);
    assertThat(entries(STORED.resolve("history." + ending))).isEqualTo(ours);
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
  @CsvSource({"run, --from, 4", "1e6fade6/run, --replay, 3"})
  void aRunIsRepeatedWithItsPlanOfFaults(String stored, String option, int faults)
      throws Exception {
    Path run = copied(stored);
    String out = folder.resolve("again").toString();
    assertThat(AssayCall.of("run", option, run.toString(), "--out", out).exitCode())
        .isBetween(0, 2);
    JsonNode before = json(run, "run.json");
    JsonNode after = json(folder.resolve("again/latest"), "run.json");
    assertThat(before.path("plan").size()).isEqualTo(faults);
    for (String field : List.of("plan", "seed", "settings", "workload", "bug", "nodes", "rate")) {
      assertThat(after.path(field)).as(field).isEqualTo(before.path(field));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"roles", "start"})
  void aScheduleGivesThePlanThatItsReleaseRecorded(String name) throws IOException {
    Path schedules = STORED.resolve("1e6fade6/schedules");
    RunDescription before = RunSpecJson.read(schedules.resolve(name + ".json"));
    ScriptedRun now =
        FaultSchedule.read(schedules.resolve(name + ".schedule"))
            .on(before.spec(), NodeGroups.of(before.spec().nodeNames()));
    assertThat(now.plan()).isNotEmpty().isEqualTo(before.plan());
    assertThat(now.spec()).isEqualTo(before.spec());
  }

  @Test
  void descriptionsAreRead() throws IOException {
    Description local = Description.read(STORED.resolve("1e6fade6/described/assay.yaml"));
    assertThat(local.changesMembers()).isTrue();
    assertThat(local.defaults().timeLimit()).contains(Duration.ofSeconds(2));
    Description image = Description.read(STORED.resolve("1e6fade6/described/image.yaml"));
    assertThat(image.hasImage()).isTrue();
    assertThat(image.protocol()).contains("redis");
  }

  private Path copied(String stored) throws IOException {
    Path run = Files.createDirectory(folder.resolve("run"));
    try (Stream<Path> files = Files.list(STORED.resolve(stored))) {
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
