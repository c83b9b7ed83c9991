package dev.assay.tools.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.EnvironmentException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The benchmark on a fake library, whose "server" is a script that a fake launcher executes. */
final class MutantBenchmarkTest {
  private static final String SOURCE = "# one\n# two\n# three\n";
  private static final String LAUNCHER =
      """
      command=$1 mode=$1 check= verdict=valid code=0
      while [ $# -gt 0 ]; do
        case $1 in
          --file) file=$2 ;; --seed) seed=$2 ;; --out) out=$2 ;; --faults) mode=none ;;
        esac
        shift
      done
      cat "$file"
      . "${file%/*}/server"
      [ -z "$check" ] || verdict=invalid code=1
      mkdir "$out/a"
      both='"verdict":"'$verdict'","reason":"See '$out'/n1.log"'
      if [ $command = run ]; then
        echo '{'$both',"guarantees":[{"name":"'$check'",'$both'}]}' >"$out/a/verdict.json"
      else
        [ -z "$check" ] || found='{"name":"'$check': x","foundMillis":42000}'
        echo '{"verdict":"'$verdict'","findings":['$found']}' >"$out/a/explore.json"
        [ "$check" != survives ] || exec sleep 600
      fi
      exit $code
      """;

  @TempDir Path home;
  private final List<String> progress = new ArrayList<>();
  private List<Integer> searchSeeds = List.of(1);

  @BeforeEach
  void writeTheLibrary() throws IOException {
    Files.createDirectories(home.resolve("libraries/tiny"));
    script("assay", LAUNCHER);
    script("libraries/client.py", "");
    script("libraries/tiny/fetch", "mkdir source; printf '" + SOURCE + "' >source/a");
    script("libraries/tiny/build", "cp source/a server");
    script("libraries/tiny/assay.yaml", "claims:\n  power-loss: true\n  failover: 5s\n");
  }

  private void script(String name, String text) throws IOException {
    Path file = Files.writeString(home.resolve(name), "#!/bin/sh\n" + text);
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private static String mutant(String name, String code) {
    return mutant(name, "kind: log", code);
  }

  private static String mutant(String name, String keys, String code) {
    return "name: %s, %s, edits: [{file: a, line: 2, lines: 1, with: '%s'}]"
        .formatted(name, keys, code);
  }

  private List<Mutant> library(String... mutants) throws IOException {
    String sum = Checksums.of(SOURCE.getBytes(StandardCharsets.UTF_8));
    StringBuilder text = new StringBuilder("held-out: false\nfiles: {a: " + sum + "}\nmutants:\n");
    Stream.of(mutants).forEach(each -> text.append("- {rule: r, breaks: b, " + each + "}\n"));
    Files.writeString(home.resolve("libraries/tiny/mutants.yaml"), text);
    return Mutant.readAll(home.resolve("libraries"));
  }

  private MutantBuilder builder() {
    return new MutantBuilder(home.resolve("built"), new Trials(3, Trials.UNLIMITED), progress::add);
  }

  /** Returns the rows that were measured, each as {@code MUTANT/MODE-SEED}. */
  private List<String> measure(List<Mutant> mutants, boolean again, MeasurementMode... modes)
      throws IOException, InterruptedException {
    progress.clear();
    MeasuredAssay assay = MeasuredAssay.at(home.resolve("assay"), "new");
    new MutantBenchmark(
            assay, home.resolve("results.tsv"), home.resolve("out"), searchSeeds, 3, again)
        .measure(mutants, List.of(modes), builder());
    return progress.stream()
        .filter(line -> line.startsWith("new/"))
        .map(line -> line.replaceAll("^new/tiny/|:.*", ""))
        .sorted()
        .toList();
  }

  private MutantResults results() {
    return new MutantResults(home.resolve("results.tsv"), searchSeeds);
  }

  private String table(List<Mutant> mutants) {
    return new MutantTable(results(), "old").text(mutants).replaceAll(" +", " ");
  }

  @Test
  void editsReferToThePristineLinesAndAreUndone() throws IOException, InterruptedException {
    List<Mutant> all =
        library(
            """
            name: a, kind: log, edits: [{file: a, line: 3, lines: 1, with: z},
              {file: a, line: 1, lines: 1, with: ""}, {file: a, line: 1, lines: 0, with: "x\\ny"}]\
            """);
    assertThat(builder().build(all.getFirst()).resolve("server")).hasContent("x\ny\n# two\nz");
    assertThat(builder().build(all.getLast()).resolve("server")).hasContent(SOURCE);
  }

  @Test
  void aFindingThatMayNotCountDoesNotEndAMutantsSearch() throws IOException {
    List<Mutant> all = library(mutant("a", ""));
    assertThat(MeasurementMode.EXPLORE.arguments(all.getFirst()))
        .containsExactly("explore", "--time-budget", "3m");
    assertThat(MeasurementMode.EXPLORE.arguments(all.getLast())).endsWith("--max-findings", "1");
  }

  @Test
  void aChangedServerIsRebuiltAndAChangedDescriptionOnlyCopied()
      throws IOException, InterruptedException {
    Mutant mutant = library(mutant("a", "")).getFirst();
    Path folder = builder().build(mutant);
    script("libraries/tiny/assay.yaml", "changed");
    assertThat(builder().build(mutant).resolve("assay.yaml")).content().endsWith("changed");
    assertThat(folder.resolveSibling("client.py")).exists();
    assertThat(folder.resolve("client.py")).exists();
    assertThat(progress).hasSize(1);
    script("libraries/tiny/build", "echo other >server");
    assertThat(builder().build(mutant).resolve("server")).hasContent("other");
  }

  @Test
  void aBuildMayWriteAClientProgramInsteadOfAServer() throws IOException, InterruptedException {
    Mutant mutant = library(mutant("a", "kind: lease", "edited")).getFirst();
    script("libraries/tiny/build", "true");
    assertThatThrownBy(() -> builder().build(mutant)).hasMessageEndingWith("./server or ./client");
    script("libraries/tiny/build", "cp source/a client");
    assertThat(builder().build(mutant).resolve("client")).content().contains("edited");
    assertThat(builder().build(mutant).resolve("server")).doesNotExist();
    assertThat(progress).hasSize(2);
  }

  @Test
  void aMissedGrantOrALostLeaseCountsOnlyForAMutantThatExplainsADeadline() throws IOException {
    List<Mutant> all =
        library(
            mutant("unsafe", "kind: lease", ""),
            mutant("stuck", "kind: lease, deadline: true", ""));
    for (String check : List.of("lock-granted", "lease-kept")) {
      MutantRow.Result result = new MutantRow.Result("invalid", 1, List.of(check), "");
      assertThat(all.stream().filter(result::finds).map(Mutant::name))
          .containsExactly("stuck", "unmodified");
    }
  }

  @Test
  void otherSourcesAndMissingPackagesAreRefused() throws IOException {
    Mutant mutant = library(mutant("a", "")).getFirst();
    script("libraries/tiny/fetch", "mkdir source; echo other >source/a");
    assertThatThrownBy(() -> builder().build(mutant)).hasMessageStartingWith("a has the SHA-256");
    script("libraries/tiny/fetch", "echo install libtiny; exit 75");
    assertThatThrownBy(() -> builder().build(mutant))
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("install libtiny");
  }

  @Test
  void resumingRepeatsErrorsInterruptedRowsAndChangedMutants()
      throws IOException, InterruptedException {
    String[] mutants = {mutant("a", ""), mutant("error", "exit 70"), mutant("stop", "exit 130")};
    assertThat(measure(library(mutants), false, MeasurementMode.NONE)).hasSize(4);
    assertThat(home.resolve("results.tsv")).content().contains("with 70").doesNotContain("stop");
    assertThat(measure(library(mutants), false, MeasurementMode.NONE))
        .containsExactly("error/none-1", "stop/none-1");
    assertThat(measure(library(mutant("a", "true")), false, MeasurementMode.NONE))
        .containsExactly("a/none-1");
  }

  @Test
  void theThirdSeedOnlyBreaksATie() throws IOException, InterruptedException {
    List<Mutant> one = library(mutant("a", "[ $seed = 1 ] || check=lost")).subList(0, 1);
    assertThat(measure(one, false, MeasurementMode.RUN)).hasSize(3);
    assertThat(table(one)).contains("| 2 of 3 (lost) |");
    assertThat(results().verdict("new", one, List.of(MeasurementMode.RUN)))
        .isEqualTo(Verdict.VALID);
    assertThat(home.resolve("out/new/tiny/a/run-1/a")).doesNotExist();
    assertThat(home.resolve("out/new/tiny/a/run-2/a")).exists();
    assertThat(home.resolve("results.tsv")).content().contains("\tlost\tSee n1.log\t\n");
    script("assay", LAUNCHER.replace("seed=$2", "seed=1"));
    assertThat(measure(one, true, MeasurementMode.RUN)).containsExactly("a/run-1", "a/run-2");
    assertThat(table(one)).contains("| miss, 0 of 2 |");
  }

  @Test
  void onlyViolationsThatAMutantExplainsAndThatNeedFaultsAreCounted()
      throws IOException, InterruptedException {
    String underFaults = "[ $mode = none ] || check=";
    List<Mutant> all =
        library(
            mutant("crash", "kind: sync", underFaults + "survives"),
            mutant("slow", underFaults + "progress"),
            mutant("stuck", "kind: log, deadline: true", underFaults + "progress"),
            mutant("easy", "check=lost"),
            mutant("gone", "kind: log, removed: harmless", ""));
    assertThat(measure(all, false, MeasurementMode.values())).hasSize(4 * 4 + 22);
    assertThat(table(all))
        .contains(
            "crash (sync) | 2 of 2 (survives) | 42 s (survives) | not measured | not measured |",
            "slow (log) | miss, 0 of 2 (deadline only: progress) | miss (deadline only: progress)",
            "easy (not counted: found without faults)",
            "gone (not counted: removed)",
            "| tiny, except sync | 1 of 2 | 1 of 2 | not measured |",
            "| tiny, sync | 1 of 1 | 1 of 1 |",
            "| tiny | 0 of 1 | 0 of 20 | 0 of 1 |");
    List<MeasurementMode> modes = List.of(MeasurementMode.values());
    assertThat(results().verdict("new", all, modes)).isEqualTo(Verdict.UNKNOWN);
    script("assay", LAUNCHER.replace("check= ", "check=recovers "));
    assertThat(measure(List.of(all.getLast()), true, MeasurementMode.NONE)).hasSize(1);
    assertThat(results().verdict("new", all, modes)).isEqualTo(Verdict.INVALID);
  }

  @Test
  void aHeldOutLibraryHasOnlyItsOwnTotal() throws IOException {
    assertThat(table(library(mutant("a", "")))).contains("all not held out");
    Path file = home.resolve("libraries/tiny/mutants.yaml");
    Files.writeString(file, Files.readString(file).replace("false", "true"));
    assertThat(table(Mutant.readAll(home.resolve("libraries"))))
        .contains("tiny (held out), except sync")
        .doesNotContain("all not held out");
  }

  @Test
  void anUnknownKeyIsLeftOutWithAllOfItsValue() throws IOException, InterruptedException {
    Files.writeString(
        home.resolve("assay.yaml"),
        "vary:\n  a: [1]\nclaims:\n  invariants:\n    monotonic: [a]\n  failover: 5s\n");
    assertThat(MeasuredAssay.at(home.resolve("assay"), "old").description(home))
        .hasContent("claims:\n  failover: 5s");
  }

  @Test
  void aLinkedServerIsBuiltFromItsTargetAndRebuiltWhenThatChanges()
      throws IOException, InterruptedException {
    Mutant mutant = library(mutant("a", "")).getFirst();
    Path example = Files.writeString(home.resolve("example.go"), "first");
    Files.createSymbolicLink(home.resolve("libraries/tiny/server.go"), Path.of("../../example.go"));
    script("libraries/tiny/build", "cp server.go server");
    assertThat(builder().build(mutant).resolve("server")).hasContent("first");
    Files.writeString(example, "second");
    assertThat(builder().build(mutant).resolve("server")).hasContent("second");
  }

  @Test
  void theClaimOfPowerLossReachesOnlyVersionsThatKnowIt() throws IOException, InterruptedException {
    List<Mutant> all = library(mutant("a", ""));
    Path output = home.resolve("out/new/tiny/a/none-1/output.txt");
    assertThat(measure(all, false, MeasurementMode.NONE)).hasSize(2);
    assertThat(output).content().contains("claims:\n  failover: 5s");
    Files.writeString(
        Files.createDirectories(home.resolve("docs/schema")).resolve("description.json"),
        "{\"properties\": {\"claims\": {\"properties\": {\"power-loss\": {}}}}}");
    assertThat(measure(all, true, MeasurementMode.NONE)).hasSize(2);
    assertThat(output).content().contains("power-loss: true");
  }

  @Test
  void everySeedOfASearchRunsAndCounts() throws IOException, InterruptedException {
    searchSeeds = List.of(7, 8, 9);
    List<Mutant> one = library(mutant("a", "[ $seed = 9 ] || check=lost")).subList(0, 1);
    assertThat(measure(one, false, MeasurementMode.EXPLORE))
        .containsExactly("a/explore-7", "a/explore-8", "a/explore-9");
    assertThat(table(one))
        .contains("| 42 s, 42 s, miss (lost) |", "| tiny, except sync | not measured | 2 of 3 |");
  }
}
