package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.output.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Packs a release, and runs on it the commands of the README and of the jobs for CI. */
@Tag("release")
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock("release")
class ReleaseIT {
  private static final String SHORT = "--workload register --faults none --time-limit 3s";

  private static final String SEARCH =
      "--cluster virtual --workload register --faults partition --max-findings 1 --seed 1"
          + " --time-budget 3m";
  private static final Pattern LINK = Pattern.compile("]\\(([\\w./-]+)[#)]");
  private static final Pattern EXAMPLE = Pattern.compile("(?<![\\w/-])examples/[a-z][\\w-]*");

  @TempDir static Path release;
  @TempDir Path folder;

  @BeforeAll
  static void pack() throws Exception {
    Checkout.Said said =
        Checkout.type(
            release,
            """
            out=$PWD
            (cd "$ROOT" && "$JAVA" -XX:TieredStopAtLevel=1 .build/Release.java 1 "$out")
            sha256sum --check SHA256SUMS
            mv assay-1-linux-*.tar.gz whole.tar.gz
            tar -xzf assay-1.tar.gz
            test ! -e assay-1/runtime
            ls assay-1/docs/tutorial/README.md assay-1/examples/tutorial/store.py
            diff -r -x server -x go.sum "$ROOT/examples/raft-library" assay-1/examples/raft-library
            test -z "$(find assay-1/examples -name target -o -name '*.jar' -o -name '*.class')"
            """,
            Map.of("ROOT", SourceTree.ofProject().root().toString(), "JAVA", AssayProcess.java()));
    assertThat(said.exitCode()).as(said.text()).isZero();
  }

  private static String path() {
    return release.resolve("assay-1/bin") + ":" + System.getenv("PATH");
  }

  private String type(int exitCode, String commands) throws Exception {
    Path archive = release.resolve("whole.tar.gz");
    Checkout.Said said =
        Checkout.type(
            folder,
            commands.replace("10000", "2"),
            Map.of(
                "PATH", path(),
                "JAVA_HOME", System.getProperty("java.home"),
                "ROOT", SourceTree.ofProject().root().toString(),
                "ASSAY_URL", archive.toUri().toString(),
                "ASSAY_SHA256",
                    HexFormat.of()
                        .formatHex(
                            MessageDigest.getInstance("SHA-256")
                                .digest(Files.readAllBytes(archive))),
                "ASSAY_OPTIONS", SHORT));
    assertThat(said.exitCode()).as(said.text()).isEqualTo(exitCode);
    return said.text();
  }

  private static JsonNode yaml(DocPage page, String part) {
    return yaml(page.block("yaml", part));
  }

  private static JsonNode yaml(String text) {
    return JsonMapper.shared().valueToTree(new Yaml().<Object>load(text));
  }

  private static String joined(JsonNode list, String between) {
    return list.valueStream().map(JsonNode::asString).collect(Collectors.joining(between));
  }

  @Test
  void ciJobsInAUsersRepositoryPassAndFailAsDocumented() throws Exception {
    DocPage page = DocPage.of("docs/guides/ci.md");
    type(0, "assay init own; mkdir ci");
    Files.writeString(folder.resolve("ci/assay.sh"), page.block("sh", "curl"));
    type(ExitCode.ENVIRONMENT, "ASSAY_SHA256=0 sh ci/assay.sh");
    JsonNode gitLab = yaml(page, "allow_failure").get("assay");
    type(0, joined(gitLab.get("script"), "\n"));
    type(0, "ls " + gitLab.at("/artifacts/reports/junit").asString());
    assertThat(folder.resolve("own/target/java").toRealPath()).startsWith(folder.resolve(".assay"));
    assertThat(type(0, page.block("sh", "Once a night"))).endsWith("\nsafe\n");
    String failing =
        """
        export GITHUB_ACTIONS=true GITHUB_STEP_SUMMARY=summary.md
        ASSAY_OPTIONS='--workload register --faults none --time-limit 12s --set bug=stale'
        sh ci/assay.sh
        """;
    assertThat(type(1, failing)).contains("::error");
    type(0, "ls summary.md results/failed-seeds.json");
  }

  @Test
  void everyLinkAndExampleOfThePackedManualExists() throws Exception {
    Path home = release.resolve("assay-1");
    List<String> missing = new ArrayList<>();
    try (Stream<Path> files = Files.walk(home)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
        String text = Files.readString(page);
        Stream.concat(
                LINK.matcher(text).results().map(link -> page.resolveSibling(link.group(1))),
                EXAMPLE.matcher(text).results().map(path -> home.resolve(path.group())))
            .filter(target -> !Files.exists(target))
            .forEach(target -> missing.add(home.relativize(page) + ": " + target));
      }
    }
    assertThat(missing).isEmpty();
  }

  @Test
  void theArchiveRunsTheCommandsOfTheReadme() throws Exception {
    type(0, "tar -xzf \"${ASSAY_URL#file://}\" && mv assay-1 home");
    followTheReadme(Files.readString(AssayProcess.distribution().resolve("COMMIT")).strip());
  }

  @Test
  void aCloneBuildsItselfAndRunsTheCommandsOfTheReadme() throws Exception {
    type(0, "git clone -q \"file://$ROOT\" home && home/assay --version");
    followTheReadme(type(0, "git -C home rev-parse HEAD").substring(0, 12));
  }

  private void followTheReadme(String commit) throws Exception {
    assertThat(type(0, "home/assay --version")).contains("(commit " + commit + ")");
    List<String> commands =
        Files.readString(folder.resolve("home/README.md"))
            .replace("\\\n", "")
            .lines()
            .filter(line -> line.startsWith("./assay "))
            .map(line -> shortened(line.replaceFirst("\\s+#.*", "")))
            .toList();
    assertThat(commands).isNotEmpty();
    for (String command : commands) {
      // A shortened test may be unknown, and some commands show a violation.
      type(0, "cd home; %s || [ $? -le 2 ]".formatted(command));
    }
    assertThat(folder.resolve("home/results/latest/run.json")).content().contains(commit);
    assertThat(folder.resolve("home/results/latest/report.html")).content().contains(commit);
  }

  private static String shortened(String command) {
    String untimed = command.replaceAll(" --time-(limit|budget) \\S+", "");
    return switch (command.split(" ", 3)[1]) {
      case "run" ->
          command.matches(".*--(replay|schedule).*") ? command : untimed + " --time-limit 3s";
      case "suite" -> untimed + " --time-budget 10s";
      case "explore" -> untimed + " --time-budget 20s";
      case "serve" -> "timeout 5 %s --port 0 || [ $? = 124 ]".formatted(command);
      default -> command;
    };
  }

  @Test
  void theNightlySearchResumesAndItsFindingBecomesARegressionTest() throws Exception {
    DocPage page = DocPage.of("docs/guides/ci.md");
    String description = DocPage.of("docs/tutorial/2-describe.md").block("yaml", "# assay.yaml");
    Files.writeString(folder.resolve("assay.yaml"), description);
    type(0, "cp \"$ROOT\"/examples/tutorial/*.py .; mkdir -p action/.build");
    type(0, "cp \"$ROOT/.build/action\" action/.build; ln -s \"$(command -v assay)\" action");
    // The nodes see these variables, so a seed repeats its run only if they stay the same.
    var seen = Map.of("PATH", path(), "JAVA_HOME", System.getProperty("java.home"));
    var job = new ActionJob(folder.resolve("action"), folder, seen);
    Map<String, String> nightly = inputs(page, "cron");
    nightly.put("options", SEARCH);
    for (int night = 0; night < 2; night++) {
      Checkout.Said said = job.step("test", nightly);
      assertThat(said.exitCode()).as(said.text()).isEqualTo(1);
    }
    assertThat(type(0, "ls -d results/assay-results/explore-*").lines()).hasSize(1);
    type(1, page.block("sh", "mkdir -p regressions"));
    Checkout.Said said = job.step("test", inputs(page, "command: run"));
    assertThat(said.exitCode()).as(said.text()).isEqualTo(1);
    type(0, "git init -q && git -c user.name=a -c user.email=a commit -q --allow-empty -m a");
    String script = page.block("sh", "--resume").replace("--time-budget 1h", SEARCH);
    type(1, script);
    type(1, script);
    assertThat(type(0, "ls -d searches/*/explore-*").lines()).hasSize(1);
  }

  private static Map<String, String> inputs(DocPage page, String part) {
    Map<String, String> inputs = new HashMap<>();
    JsonNode with = yaml(page, part).findValue("with");
    with.properties().forEach(each -> inputs.put(each.getKey(), each.getValue().asString()));
    return inputs;
  }

  @Test
  void theShippedAotCacheHoldsNoMachineCode() throws Exception {
    String commands =
        """
        tar -xzf "${ASSAY_URL#file://}" && cd assay-1
        runtime/bin/java -Xmx256m -XX:+UseSerialGC -XX:AOTMode=on -XX:AOTCache=server.aot \\
          -Xlog:aot+codecache+init -cp "$(LC_ALL=C ls server/*.jar | paste -sd:)" \\
          dev.assay.server.runtime.Main --help
        """;
    assertThat(type(0, commands)).contains("AOT Code Cache is empty");
  }

  @Test
  void theShardsOfTheKubernetesJobMergeIntoACompleteResult() throws Exception {
    JsonNode job = yaml(DocPage.of("examples/shards/kubernetes.yaml").text());
    for (int index = 0; index < job.findValue("completions").asInt(); index++) {
      type(0, "JOB_COMPLETION_INDEX=" + index + " " + joined(job.findValue("command"), " "));
    }
    assertThat(type(0, "assay merge results")).contains("2 of 2 seeds");
  }

  @Test
  void theShardsOfTheGitHubMatrixMergeIntoACompleteResult() throws Exception {
    JsonNode jobs = yaml(DocPage.of("examples/shards/github.yml").text()).get("jobs");
    for (JsonNode part : jobs.at("/part/strategy/matrix/part")) {
      String run =
          jobs.get("part")
              .findValue("run")
              .asString()
              .replace("${{ matrix.part }}", part.toString());
      type(0, run + "; mv results part-" + part);
    }
    assertThat(
            type(
                0,
                "mkdir results; mv part-* results; "
                    + jobs.get("merge").findValue("run").asString()))
        .contains("2 of 2 seeds");
  }
}
