package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every template and skeleton is valid as it is shipped, and the printed commands work. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class ExamplesIT {
  private static final String CALM = " --workload register --faults none --time-limit 1s";
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^(\\.\\./\\.\\./assay .*?) +# (valid|invalid)");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @BeforeEach
  void copyTheExamples() throws IOException, InterruptedException {
    assumeTrue(Program.isThere("python3"), "needs python3");
    var _ = Checkout.create(folder);
    var _ = typed(0, "mkdir examples; cp -R \"$FROM\"/own-server \"$FROM\"/store examples");
  }

  private String typed(int exitCode, String commands) throws IOException, InterruptedException {
    Checkout.Said said = type(commands);
    assertThat(said.exitCode()).as(commands + "\n" + said.text()).isEqualTo(exitCode);
    return said.text();
  }

  private Checkout.Said type(String commands) throws IOException, InterruptedException {
    String examples = SourceTree.ofProject().root().resolve("examples").toString();
    return Checkout.type(folder, commands, Map.of("PATH", Checkout.path(folder), "FROM", examples));
  }

  private void assertEnds(int exitCode, String where, String commands) throws Exception {
    Checkout.Said said = Checkout.search(next -> type("cd " + where + "; " + next), commands);
    assertThat(said.exitCode()).as(commands + "\n" + said.text()).isEqualTo(exitCode);
  }

  private static void needs(String language) {
    assumeTrue(!language.equals("go") || Program.isThere("go"), "Go is not installed");
  }

  private static void needsNamespaces() {
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
  }

  private static String printed(String label, String text) {
    return Pattern.compile("(?m)^" + label + ": +(.*)")
        .matcher(text)
        .results()
        .toList()
        .getLast()
        .group(1);
  }

  @Test
  @Tag("slow")
  void theTemplateKeepsItsWritesWhenAllNodesLosePower() throws Exception {
    needsNamespaces();
    Files.writeString(
        folder.resolve("s"), "millis=3000\npower-loss 500 10 roles=all sudden=true\n");
    assertThat(
            typed(
                0,
                "assay init --description my; assay run --file my/assay.yaml --cluster virtual"
                    + " --seed 1 --schedule s"))
        .contains("1 proven (power-loss)");
  }

  static Stream<Arguments> skeletons() {
    return Stream.of("python", "go", "java")
        .flatMap(language ->
            Stream.of("registers", "kv", "queue", "lock")
                .map(kind -> Arguments.of(language, kind)));
  }

  @ParameterizedTest
  @MethodSource("skeletons")
  @Tag("slow")
  void aSkeletonIsValidWhenItIsKilled(String language, String kind) throws Exception {
    init(language, kind);
    var _ = typed(0, "sh s/test.sh --faults kill --time-limit 3s");
  }

  private void init(String language, String kind) throws Exception {
    needs(language);
    var _ = typed(0, "assay init s --language %s --kind %s".formatted(language, kind));
  }

  /** Each language and each kind at least once. */
  @ParameterizedTest
  @CsvSource({"java, registers", "go, kv", "python, queue", "go, lock"})
  @Tag("release")
  void aSkeletonIsValidUnderItsScriptAndUnderASearch(String language, String kind)
      throws Exception {
    init(language, kind);
    var _ = typed(0, "sh s/test.sh");
    assertEnds(0, ".", "sed -i s/suite/explore/ s/test.sh; sh s/test.sh --time-budget 1m");
  }

  @ParameterizedTest
  @ValueSource(strings = {"python", "go", "java"})
  @Tag("slow")
  void aSkeletonWorksInPlaceAndItsPrintedCommandsWorkWhereItWasCalled(String language)
      throws Exception {
    needs(language);
    assertPrintedCommandsWork("examples/store/" + language + "/test.sh");
    String strange = "\"it's a \\$folder\"";
    var _ = typed(0, "assay init " + strange + " --language " + language);
    assertPrintedCommandsWork(strange + "/test.sh");
  }

  private void assertPrintedCommandsWork(String script) throws Exception {
    String valid = typed(0, "sh " + script + CALM);
    assertThat(folder.resolve(printed("report", valid))).isNotEmptyFile();
    var _ = typed(0, printed("again", valid));
    // The bug shows only after every fifth write to a key, which one second may not bring.
    String longer = CALM.replace(" 1s", " 5s");
    String invalid = typed(1, "sh " + script + longer + " --set bug=stale-read");
    assertThat(folder.resolve(printed(" +run", invalid))).isDirectory();
    var _ = typed(1, printed(" +again", invalid));
    var _ = typed(0, "rm -r results");
  }

  @Test
  @Tag("slow")
  void aSuiteLeavesOutTheClockFaultsOfAServerThatReadsNoClockUnlessTheUserNamesThem()
      throws Exception {
    var _ = typed(0, "assay init s --language python; sed -i 's/time.time()/0/' s/server.py");
    assertThat(typed(0, "sh s/test.sh --workload register"))
        .containsPattern("clock-jump[a-z, -]* (was|were) left out");
    var _ = typed(2, "sh s/test.sh --workload register --faults clock-jump+kill");
  }

  @Test
  @Tag("release")
  void thePluginIsValidUnderASuiteAndUnderASearch() throws Exception {
    String target = " --plugin own/target/own.jar --nodes 1";
    var _ = typed(0, "assay init own; sh own/build.sh; assay suite" + target);
    assertEnds(0, ".", "assay explore --time-budget 1m" + target);
  }

  @ParameterizedTest
  @ValueSource(strings = {"described", "revisions"})
  @Tag("release")
  void eachCommandOfAReadmeHasTheVerdictInItsComment(String example) throws Exception {
    needsNamespaces();
    var _ = typed(0, "cp -R \"$FROM\"/" + example + " examples");
    String readme = Files.readString(folder.resolve("examples/" + example + "/README.md"));
    List<MatchResult> commands = COMMAND.matcher(readme).results().toList();
    assertThat(commands).hasSizeGreaterThan(1);
    for (MatchResult command : commands) {
      int exitCode = command.group(2).equals("valid") ? 0 : 1;
      assertEnds(exitCode, "examples/" + example, command.group(1));
    }
  }
}
