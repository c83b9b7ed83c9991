package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.output.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Packs a release, and runs on it the commands of the recipes in docs/ci.md and docs/shards.md. */
@Tag("outside")
class ReleaseIT {
  private static final String SHORT = "--workload register --faults none --time-limit 3s";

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
            mv assay-1-linux-*.tar.gz whole.tar.gz
            tar -xzf assay-1.tar.gz
            test ! -e assay-1/runtime
            ls assay-1/docs/tutorial/README.md assay-1/examples/tutorial/store.py
            diff -r -x server -x go.sum "$ROOT/examples/raft-library" assay-1/examples/raft-library
            """,
            Map.of("ROOT", SourceTree.ofProject().root().toString(), "JAVA", AssayProcess.java()));
    assertThat(said.exitCode()).as(said.text()).isZero();
  }

  private String type(int exitCode, String commands) throws Exception {
    Path archive = release.resolve("whole.tar.gz");
    Checkout.Said said =
        Checkout.type(
            folder,
            commands.replace("10000", "2"),
            Map.of(
                "PATH", release.resolve("assay-1/bin") + ":" + System.getenv("PATH"),
                "JAVA_HOME", System.getProperty("java.home"),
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
    return JsonMapper.shared().valueToTree(new Yaml().<Object>load(page.block("yaml", part)));
  }

  private static String joined(JsonNode list, String between) {
    return list.valueStream().map(JsonNode::asString).collect(Collectors.joining(between));
  }

  @Test
  void ciJobsInAUsersRepositoryPassAndFailAsDocumented() throws Exception {
    DocPage page = DocPage.of("docs/ci.md");
    type(0, "assay init own; mkdir ci");
    Files.writeString(folder.resolve("ci/assay.sh"), page.block("sh", "curl"));
    type(ExitCode.ENVIRONMENT, "ASSAY_SHA256=0 sh ci/assay.sh");
    JsonNode gitLab = yaml(page, "allow_failure").get("assay");
    type(0, joined(gitLab.get("script"), "\n"));
    type(0, "ls " + gitLab.at("/artifacts/reports/junit").asString());
    assertThat(folder.resolve("own/target/java").toRealPath()).startsWith(folder.resolve(".assay"));
    assertThat(type(0, page.block("sh", "Once a night"))).endsWith("\nsafe\n");
    JsonNode gitHub = yaml(page, "runs-on");
    JsonNode save = gitHub.at("/jobs/suite/steps/3");
    assertThat(save.get("if").asString()).isEqualTo("always()");
    assertThat(save.at("/with/key").asString()).contains("github.run_attempt");
    String failing =
        "export GITHUB_ACTIONS=true GITHUB_STEP_SUMMARY=summary.md\n"
            + "ASSAY_OPTIONS='--workload register --faults none --time-limit 12s --set"
            + " bug=stale'\n";
    assertThat(type(1, failing + gitHub.findValue("run").asString())).contains("::error");
    type(0, "ls summary.md " + String.join(" ", gitHub.findValuesAsString("path")));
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
    JsonNode job = yaml(DocPage.of("docs/shards.md"), "kind: Job");
    for (int index = 0; index < job.findValue("completions").asInt(); index++) {
      type(0, "JOB_COMPLETION_INDEX=" + index + " " + joined(job.findValue("command"), " "));
    }
    assertThat(type(0, "assay merge results")).contains("2 of 2 seeds");
  }

  @Test
  void theShardsOfTheGitHubMatrixMergeIntoACompleteResult() throws Exception {
    JsonNode jobs = yaml(DocPage.of("docs/shards.md"), "matrix").get("jobs");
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
