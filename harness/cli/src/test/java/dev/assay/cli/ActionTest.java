package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of the GitHub action, with an Assay and a sudo that only note their arguments. */
final class ActionTest {
  /** This Assay exits with the number in the name of its schedule. */
  private static final String SET_UP =
      """
      mkdir -p action/.build action/.ci bin && touch assay.yaml 0.schedule 1.schedule 2.schedule
      cp "$ROOT/.build/action" "$ROOT/.build/commit" action/.build && cp "$ROOT/.ci/jdk" action/.ci
      (cd action && mkdir harness reference-server nemesis workloads tools examples)
      touch action/pom.xml
      cat > bin/sudo <<'END'
      #!/bin/sh
      (IFS='|'; echo "$*") >> calls
      case ${7-} in [12].schedule) exit "${7%.*}" ;; esac
      END
      printf '#!/bin/sh\\necho 1\\n' > bin/sysctl
      chmod +x bin/* && cp bin/sudo action/assay
      """;

  private static final String TARGET = "|--file|assay.yaml|--out|results/assay-results";

  @TempDir private Path folder;

  @BeforeEach
  void aRepositoryAndTheAction() throws Exception {
    String root = SourceTree.ofProject().root().toString();
    assertThat(Checkout.type(folder, SET_UP, Map.of("ROOT", root)).exitCode()).isZero();
  }

  private ActionJob job(String runner, String commit) {
    return new ActionJob(
        folder.resolve("action"),
        folder,
        Map.of(
            "PATH",
            folder.resolve("bin") + ":" + System.getenv("PATH"),
            "JAVA_HOME",
            System.getProperty("java.home"),
            "RUNNER_ENVIRONMENT",
            runner,
            "RUNNER_TEMP",
            folder.toString(),
            "GITHUB_SHA",
            commit));
  }

  private int test(Map<String, String> inputs) throws Exception {
    return job("github-hosted", "a").step("test", inputs).exitCode();
  }

  private List<String> calls() throws Exception {
    Path file = folder.resolve("calls");
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  @Test
  void inputsAreNeverEvaluated() throws Exception {
    assertThat(ActionJob.definition().findValuesAsString("run")).noneMatch(s -> s.contains("${{"));
    assertThat(test(Map.of("options", "--set 'a=b c'\n* $(false);"))).isZero();
    assertThat(calls()).containsExactly("suite" + TARGET + "|--set|a=b c|*|$(false);");
  }

  @Test
  void withoutAFileTheOptionsNameTheSystem() throws Exception {
    assertThat(test(Map.of("file", "", "options", "--system etcd"))).isZero();
    assertThat(calls()).containsExactly("suite|--out|results/assay-results|--system|etcd");
  }

  @Test
  @Tag("runs")
  void wrongInputsRunNothing() throws Exception {
    assertThat(test(Map.of("command", "serve"))).isEqualTo(64);
    assertThat(test(Map.of("options", "'a"))).isEqualTo(64);
    assertThat(test(Map.of("name", "../a"))).isEqualTo(64);
    assertThat(test(Map.of("file", "none.yaml"))).isEqualTo(66);
    assertThat(test(Map.of("schedules", "none/*"))).isEqualTo(66);
    assertThat(test(Map.of("file", "", "schedules", "0.*"))).isEqualTo(64);
    assertThat(calls()).isEmpty();
  }

  @Test
  void everyScheduleRunsAndAViolationOutranksAnUnknownVerdict() throws Exception {
    assertThat(test(Map.of("schedules", "*.schedule", "allow-unknown", "true"))).isEqualTo(1);
    assertThat(calls()).hasSize(4).last().isEqualTo("suite" + TARGET);
    assertThat(test(Map.of("command", "run", "schedules", "2.*"))).isEqualTo(2);
    assertThat(test(Map.of("command", "run", "schedules", "2.*", "allow-unknown", "true")))
        .isZero();
    assertThat(calls()).hasSize(6);
  }

  @Test
  void aScheduleGetsTheOptionsOfASuiteExceptThoseThatItSetsOrThatRunLacks() throws Exception {
    Files.writeString(folder.resolve("0.schedule"), "# Needs --seed 7\nworkload=set\n");
    String options =
        "--system a,b --set 'k=--seeds' --seeds 3 --faults=kill --workload lock --nodes 5"
            + " --seed 1 --verbose --waivers w";
    assertThat(test(Map.of("file", "", "schedules", "0.*", "options", options))).isZero();
    String run = "run|--out|results/assay-results|--schedule|0.schedule|--system|";
    String rest = "|--set|k=--seeds|--nodes|5|--waivers|w";
    assertThat(calls()).hasSize(3).startsWith(run + "a" + rest, run + "b" + rest);
  }

  @Test
  void theUploadHasNoFileThatMayHoldASecret() throws Exception {
    String files =
        """
        mkdir -p results/assay-results/run/nodes/n1/data && cd results/assay-results/run
        touch n1.secret nodes/n1/crash.core nodes/n1/data/.db nodes/n1/a:b
        touch nodes/n1/data.log ../.lock && printf 'nodes/n1/data\\nnodes/n1/a:b\\n' > private.txt
        """;
    assertThat(Checkout.type(folder, files, Map.of()).exitCode()).isZero();
    ActionJob job = job("github-hosted", "a");
    assertThat(job.step("collect", Map.of()).exitCode()).isZero();
    Path copy = Path.of(job.outputs().getOrDefault("path", ""));
    try (Stream<Path> all = Files.walk(copy)) {
      assertThat(all.filter(Files::isRegularFile).map(it -> copy.relativize(it).toString()))
          .containsExactlyInAnyOrder("run/private.txt", "run/nodes/n1/data.log");
    }
  }

  @Test
  void filesWhoseNamesWouldStopTheUploadGoIntoAnArchive() throws Exception {
    Path run = Files.createDirectories(folder.resolve("results/assay-results/run"));
    Files.createDirectory(run.resolve("a?b"));
    for (String name :
        List.of("report.html", "10.0.0.1:7000.log", "a?b/inner", ".hidden", "two\nlines")) {
      Files.writeString(run.resolve(name), name);
    }
    Files.createSymbolicLink(run.resolveSibling("latest"), run);
    ActionJob job = job("github-hosted", "a");
    assertThat(job.step("collect", Map.of()).exitCode()).isZero();
    Path copy = Path.of(job.outputs().getOrDefault("path", ""));
    try (Stream<Path> files = Files.walk(copy)) {
      assertThat(files.map(it -> copy.relativize(it).toString()))
          .containsExactlyInAnyOrder("", "run", "run/report.html", "other-files.tar.gz");
    }
    String restore = "tar -xf other-files.tar.gz && diff -r run '" + run + "'";
    assertThat(Checkout.type(copy, restore, Map.of()).exitCode()).isZero();
    assertThat(ActionJob.definition().findValuesAsString("path").getLast())
        .isEqualTo("${{ steps.collect.outputs.path }}");
  }

  @Test
  void theHistoryOutlivesACommitAndKeepsTheLatestBuilds() throws Exception {
    Path results = folder.resolve("results/assay-results");
    for (int build = 100; build < 310; build++) {
      Files.createDirectories(results.resolve("suite-20270101T000" + build + "Z-1"));
    }
    Path other = Files.createDirectory(results.resolve("suite-of-mine"));
    Path cached = Files.createFile(results.resolve("suite-20270101T000300Z-1/junit.xml"));

    assertThat(test(Map.of())).isZero();

    assertThat(cached).doesNotExist();
    assertThat(results.resolve("suite-20270101T000110Z-1")).doesNotExist();
    assertThat(List.of(results.resolve("suite-20270101T000111Z-1"), other)).allMatch(Files::exists);
    ActionJob first = job("github-hosted", "a");
    ActionJob second = job("github-hosted", "b");
    assertThat(first.step("prepare", Map.of()).exitCode()).isZero();
    assertThat(second.step("prepare", Map.of("options", "--seed 7")).exitCode()).isZero();
    assertThat(first.outputs().get("history-key"))
        .isNotEmpty()
        .isEqualTo(second.outputs().get("history-key"));
  }

  @Test
  void aRestoredSearchIsResumed() throws Exception {
    String search = "results/assay-results/explore-1";
    assertThat(test(Map.of("command", "explore"))).isZero();
    Files.createFile(Files.createDirectories(folder.resolve(search)).resolve("trials.jsonl"));
    assertThat(test(Map.of("command", "explore"))).isZero();
    assertThat(calls())
        .containsExactly("explore" + TARGET, "explore" + TARGET + "|--resume|" + search);
  }

  @Test
  void eachCommitAndEachSetOfOptionsHasItsOwnSearch() throws Exception {
    assertThat(searchKey("a", ""))
        .isEqualTo(searchKey("a", ""))
        .isNotIn(searchKey("b", ""), searchKey("a", "--nodes 5"));
  }

  private String searchKey(String commit, String options) throws Exception {
    ActionJob job = job("github-hosted", commit);
    Checkout.Said said = job.step("prepare", Map.of("command", "explore", "options", options));
    assertThat(said.exitCode()).as(said.text()).isZero();
    return job.outputs().getOrDefault("state-key", "");
  }

  @Test
  void userNamespacesAreAllowedOnlyOnGitHubsOwnMachines() throws Exception {
    String allow = "sysctl|-w|kernel.apparmor_restrict_unprivileged_userns=0";
    assertThat(job("self-hosted", "a").step("prepare", Map.of()).exitCode()).isZero();
    assertThat(calls()).doesNotContain(allow);
    assertThat(job("github-hosted", "a").step("prepare", Map.of()).exitCode()).isZero();
    assertThat(calls()).contains(allow);
  }
}
