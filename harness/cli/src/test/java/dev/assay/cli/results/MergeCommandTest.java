package dev.assay.cli.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.batch.merge.PartFile;
import dev.assay.cli.Main;
import dev.assay.core.run.PastedCommand;
import dev.assay.output.ExitCode;
import dev.assay.report.suite.Case;
import dev.assay.report.suite.Part;
import dev.assay.report.suite.Status;
import dev.assay.report.suite.Symptom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class MergeCommandTest {
  @TempDir Path folder;

  private int assay(String command) {
    return Main.execute(
        Stream.concat(Stream.of(command.split(" ", -1)), Stream.of("--out", folder.toString()))
            .toArray(String[]::new));
  }

  private int merge() {
    return Main.execute("merge", folder.toString());
  }

  private PartFile part(int index, String plan) {
    return new PartFile(
        folder, new Shard(index, 2), PastedCommand.of("simulate"), plan, 10, "seed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "simulate --seeds 2 --set faultMillis=2000",
        "bugs hunt watch-missed quorum-short --base-seeds 1 --seed 25",
        "suite --cluster sim --workload set --faults kill --time-limit 5s --seeds 1 --seed 1"
      })
  @Tag("slow")
  void theMergedResultIsValidOnlyIfAllShardsArePresent(String command) {
    assertThat(assay(command + " --shard 2/2")).isZero();
    assertThat(merge()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(folder.resolve("merged.html")).content().contains("missing: part 1.");
    assertThat(folder.resolve("junit.xml")).content().contains("errors=\"1\"", "--shard 1/2");
    assertThat(assay(command + " --shard 1/2")).isZero();
    assertThat(merge()).isZero();
    assertThat(folder.resolve("junit.xml")).content().contains("tests=\"2\"", "errors=\"0\"");
    assertThat(assay(command + " --shard 1/3")).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void findingsOfAKilledShardCountAndAreEscaped() {
    part(1, "")
        .write(
            3,
            List.of(new Case("seed 3", Status.INVALID, "<script>alert(1)", "", "")),
            Part.UNFINISHED);
    assertThat(merge()).isEqualTo(ExitCode.INVALID);
    assertThat(folder.resolve("merged.html"))
        .content()
        .contains("3 of 5 seeds", "missing: part 1, 2.", "&lt;script&gt;alert(1)")
        .doesNotContain("<script>alert(1)");
  }

  @Test
  void oneBugThatTwoShardsFoundIsOneCaseWithTheEvidenceOfBoth() throws IOException {
    for (int index : List.of(1, 2)) {
      String guarantee = index == 1 ? "durable" : "linearizable";
      var one = new Case("finding 1", Status.INVALID, "why" + index, "again" + index, "r");
      Symptom symptom = new Symptom(guarantee, "", List.of("power-loss"), true, "");
      part(index, "").write(5, List.of(one), Map.of(one.name(), symptom), ExitCode.INVALID);
    }
    assertThat(merge()).isEqualTo(ExitCode.INVALID);
    assertThat(folder.resolve("junit.xml")).content().contains("failures=\"1\"", "why2", "again2");
    assertThat(folder.resolve("merged.html"))
        .content()
        .contains("Probably the same cause", "part-1-of-2/r", "part-2-of-2/r");
  }

  @Test
  void theFindingsOfRelease1AreGroupedWithoutKnowingWhetherALossIsLasting() throws IOException {
    for (int index : List.of(1, 2)) {
      var one = new Case("finding 1", Status.INVALID, "why", "again", "r");
      Symptom symptom = new Symptom("durable", "", List.of("power-loss"), true, "");
      PartFile part = part(index, "");
      part.write(5, List.of(one), Map.of(one.name(), symptom), ExitCode.INVALID);
      Path file = part.folder().resolve(Part.FILE);
      Files.writeString(file, Files.readString(file).replaceAll(",\\s*\"lasting\"\\W*null", ""));
      assertThat(file).content().contains("power-loss").doesNotContain("lasting");
    }
    assertThat(merge()).isEqualTo(ExitCode.INVALID);
    assertThat(folder.resolve("junit.xml")).content().contains("failures=\"1\"");
  }

  @Test
  void aPartOfAnOlderVersionHasNoSymptoms() throws IOException {
    for (int index : List.of(1, 2)) {
      PartFile part = part(index, "");
      part.write(5, List.of(new Case("seeds", Status.VALID, "", "", "")), ExitCode.VALID);
      Path file = part.folder().resolve(Part.FILE);
      Files.writeString(file, Files.readString(file).replaceAll(",\\s*\"symptoms\".*", ""));
      assertThat(file).content().doesNotContain("symptoms");
    }
    assertThat(merge()).isZero();
  }

  @Test
  void aCaseThatWasNotRunIsSkippedAsInASuiteAndTheVerdictShowsAsAnError() {
    part(1, "").write(5, List.of(), ExitCode.VALID);
    Case late = new Case("seed 7", Status.NOT_RUN, "late", "", "");
    part(2, "").write(4, List.of(late), ExitCode.UNKNOWN);
    assertThat(merge()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(folder.resolve("junit.xml"))
        .content()
        .contains("not run: late", "errors=\"1\"", "skipped=\"1\"", "name=\"verdict\"");
  }

  @Test
  void aPartStoresFiveFieldsOfACase() {
    PartFile part = part(1, "");
    part.write(5, List.of(new Case("seed 7", Status.VALID, "why", "again", "r")), ExitCode.VALID);
    assertThat(
            JsonMapper.shared()
                .readTree(part.folder().resolve(Part.FILE))
                .at("/cases/0")
                .propertyNames())
        .containsExactlyInAnyOrder("name", "status", "reason", "again", "report");
  }

  @Test
  void aRestartedShardNoLongerCountsAsDone() {
    part(1, "").write(5, List.of(), ExitCode.VALID);
    part(2, "").write(5, List.of(), ExitCode.ENVIRONMENT);
    assertThat(merge()).isEqualTo(ExitCode.ENVIRONMENT);
    PartFile _ = part(2, "");
    assertThat(merge()).isEqualTo(ExitCode.UNKNOWN);
  }

  @Test
  void inconsistentShardsAreRefused() throws IOException {
    assertThat(merge()).isEqualTo(ExitCode.NO_INPUT);
    assertThat(assay("suite --shard 1/2")).isEqualTo(ExitCode.USAGE);
    String first = Files.readString(part(1, "").folder().resolve(Part.FILE));
    Path second = part(2, "other faults").folder().resolve(Part.FILE);
    for (String text :
        List.of(Files.readString(second), first, first.substring(0, 50), "", "{\"format\":1}")) {
      Files.writeString(second, text);
      assertThat(merge()).as(text).isEqualTo(ExitCode.NO_INPUT);
    }
  }
}
