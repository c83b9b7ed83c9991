package dev.assay.shrink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.Secrets;
import dev.assay.engine.NoInputException;
import dev.assay.engine.define.RunRequest;
import dev.assay.plugin.description.Description;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an archive packs, and what a replay makes of it. */
final class FindingArchiveTest {
  private static final String HEAD =
      "name: store\nport: 1\ncommand: python3 store.py\nclient: {program: c}\n";

  @TempDir private Path folder;

  private Path archive() {
    return new RunFiles(folder.resolve("run")).archive();
  }

  /** Packs a run that changes if a setting replaces one of the {@code needed} keys. */
  private List<String> pack(String yaml, Set<String> needed)
      throws IOException, InterruptedException {
    Path file = Files.writeString(folder.resolve("assay.yaml"), HEAD + yaml);
    Files.writeString(folder.resolve("store.py"), "# The store.\n");
    RunFiles files = new RunFiles(Files.createDirectory(folder.resolve("run")));
    RunSpec spec =
        RunRequest.DEFAULTS
            .withSystem("store")
            .withCluster("virtual")
            .withOwn(RunSpec.Own.described("" + file));
    RunSpecJson.write(
        files.run(),
        new RunDescription(spec, List.of(), "2030-01-01T00:00:00Z", Map.of(), List.of(), Map.of()));
    Files.writeString(files.programs(), "store.py\n");
    Files.writeString(files.trail(), "");
    Files.writeString(
        files.history(),
        """
        {"index":0,"time":91234567,"type":"event","process":"n1","f":"died",\
        "value":{"message":"a\\"b-c 123456"}}
        """);
    PackedValues values =
        PackedValues.of(spec, settings -> Collections.disjoint(settings.keySet(), needed));
    return new FindingArchive(files, Description.read(file).secrets().values(Map.of()), values)
        .write();
  }

  private String content() throws IOException {
    StringBuilder all = new StringBuilder();
    try (ZipFile zip = new ZipFile(archive().toFile())) {
      for (ZipEntry each : zip.stream().toList()) {
        all.append(new String(zip.getInputStream(each).readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return all.toString();
  }

  private RunSpec unpacked(String own) throws IOException {
    return RunSpecJson.read(
            ArchivedFinding.unpack(archive(), own, Files.createTempDirectory(folder, "out"))
                .files()
                .run())
        .spec();
  }

  @Test
  void onlyTheNeededValuesArePackedAndListedAndANeededSecretIsAskedFor()
      throws IOException, InterruptedException {
    String yaml =
        """
        settings: {licence: tunafish1, size: large, api-token: tunafish2}
        environment: {DSN: tunafish3, MODE: quick, DB_PASSWORD: tunafish4, DATA: "{{data}}"}
        groups:
          meta: {port: 2, command: serve, client: {program: c}, environment: {DSN: tunafish5}}
        """;
    assertThat(pack(yaml, Set.of("size", "env.MODE", "env.DB_PASSWORD")))
        .containsExactly("env.MODE", "size");
    assertThat(content()).doesNotContain("tunafish").contains("env.MODE=quick\nsize=large\n");
    assertThat(unpacked("").settings())
        .containsOnlyKeys("licence", "api-token", "env.DSN", "env.DB_PASSWORD", "meta.env.DSN")
        .containsEntry("env.DSN", "xxxxxxxxx")
        .containsEntry("env.DB_PASSWORD", Secrets.MASK);
    assertThat(unpacked("" + folder.resolve("assay.yaml")).settings()).isEmpty();
  }

  @Test
  void aPasswordThatIsTheServersNameBreaksNothing() throws IOException, InterruptedException {
    pack("settings: {password: store}\n", Set.of());
    RunSpec spec = unpacked("");
    assertThat(spec.system()).isEqualTo("store");
    assertThat(Path.of(spec.own().file())).hasContent(HEAD + "settings: {password: REDACTED}\n");
    assertThat(Path.of(spec.own().file()).resolveSibling("store.py")).exists();
  }

  @Test
  void secretsAreMaskedInTextsButNotInNumbersOrNames() throws IOException, InterruptedException {
    pack(
        "settings: {a-token: '123456', b-token: 'a\"b-c', c-token: time, d-token: register}\n",
        Set.of());
    assertThat(content()).contains("\"time\":91234567", "\"message\":\"REDACTED REDACTED\"");
    assertThat(unpacked("").workload()).isEqualTo("register");
  }

  @Test
  void aDescriptionThatMaskingWouldBreakIsNotRun() throws IOException, InterruptedException {
    pack("settings: {password: tunafish}\nfiles: {a: 'pw=tunafish'}\n", Set.of());
    assertThat(content()).doesNotContain("tunafish");
    assertThatThrownBy(() -> unpacked(""))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("--file");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "programs.json store.py a\\u0000",
        "programs.json assay.yaml \\u0000",
        "programs.json store.py \\ud800",
        "programs.json store.py .",
        "programs.json store.py assay.yaml/a",
        "run.json register a\\u0000"
      })
  void anImpossibleNameIsBadInput(String change) throws IOException, InterruptedException {
    pack("", Set.of());
    String[] words = change.split(" ", 3);
    try (FileSystem zip = FileSystems.newFileSystem(archive())) {
      Path file = zip.getPath(ArchivedFinding.TOP + words[0]);
      Files.writeString(
          file, Files.readString(file).replace('"' + words[1] + '"', '"' + words[2] + '"'));
    }
    assertThatThrownBy(() -> unpacked("")).isInstanceOf(NoInputException.class);
  }
}
