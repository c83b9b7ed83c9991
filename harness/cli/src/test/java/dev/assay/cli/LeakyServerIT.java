package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.core.run.PrivateFiles;
import dev.assay.engine.backend.Backends;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server and a client that print and store their secrets, wherever Assay shortens a text. */
@Tag("runs")
final class LeakyServerIT {
  private static final String DESCRIPTION =
      """
      name: leaky
      port: 7000
      settings: {password: ""}
      command: |
        echo "starting with {{set.password}}"; echo {{set.password}} > {{data}}/users
        echo "{\\"antithesis_assert\\": {{set.password}}" >> "$ANTITHESIS_SDK_LOCAL_OUTPUT"
        echo harmless > {{data}}/other
        timeout 3 python3 -S -m http.server 7000 2> /dev/null
        echo "FATAL: $(printf '%0185d' 0){{set.password}} $(cat KEY)"; exit 3
      hooks: {init: cat KEY, started: "echo {{secret}} >&2"}
      client:
        program: |
          echo '{"operations": ["read", "write"]}'; id=0; text=$(printf '%0190d' 0){{set.password}}
          while read -r line; do
            id=$((id + 1)); echo "$text" >&2
            case $line in *read*) type=ok ;; *) type=fail ;; esac
            printf '{"id": %s, "type": "%s", "value": null, "error": "%s"}\\n' $id $type "$text"
          done
      claims: {failover: none, recovery: 3s}
      defaults: {workloads: [register], nodes: 1, concurrency: 1, rate: 5}
      """;

  @TempDir private Path folder;

  @Test
  void onlyPrivateFilesHaveASecretOnVirtualTime() throws Exception {
    assertOnlyPrivateFilesHaveASecret("virtual");
  }

  @Test
  @Tag("slow")
  void onlyPrivateFilesHaveASecretInNamespaces() throws Exception {
    assertOnlyPrivateFilesHaveASecret("namespace");
  }

  private void assertOnlyPrivateFilesHaveASecret(String cluster) throws Exception {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    Path key = Files.writeString(folder.resolve("key"), "Kq2-unseal-77\n");
    Files.writeString(folder.resolve("assay.yaml"), DESCRIPTION.replace("KEY", "" + key));
    String line = "run assay.yaml --faults none --time-limit 4s --seed 1 --cluster " + cluster;

    AssayProcess run = AssayProcess.run(folder, (line + " --set password=Zq7-plum-41x").split(" "));

    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
    assertThat(run.out() + run.err()).doesNotContain("Zq7-", "Kq2-");
    Path files = folder.resolve("results/latest").toRealPath();
    assertThat(files.resolve("nodes/n1/server.log")).content().contains("starting with REDACTED");
    assertThat(Files.readAllLines(files.resolve(PrivateFiles.LIST)))
        .containsExactly("nodes/n1/assertions.jsonl", "nodes/n1/data/users");
    try (Stream<Path> all = Files.walk(files)) {
      for (Path file : all.filter(it -> PrivateFiles.isPrivate(files, it)).toList()) {
        Files.delete(file);
      }
    }
    SecretsIT.assertNowhereIn(files, "Zq7-");
    SecretsIT.assertNowhereIn(files, "Kq2-");
  }
}
