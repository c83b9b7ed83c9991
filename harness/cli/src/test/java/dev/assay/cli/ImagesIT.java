package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Saved images on virtual time, without an engine. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class ImagesIT {
  @TempDir private Path folder;

  @BeforeAll
  static void needsVirtualTime() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
  }

  private AssayProcess assay(int code, String words) throws IOException, InterruptedException {
    AssayProcess ended = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(ended.exitCode()).as(ended.out() + ended.err()).isEqualTo(code);
    return ended;
  }

  /** It begins in a folder of its own, and writes to its root, as entry points do. */
  private static final String ENTRY_POINT =
      """
      #!/bin/sh
      echo "as $(id -un) in $PWD with $GREETING on $(uname -n)" > /etc/said
      while read -r line; do echo "$line"; done < /etc/said
      exec etcd --data-dir /var/etcd/data --listen-client-urls http://0.0.0.0:2379 \\
        --advertise-client-urls http://localhost:2379 "$@"
      """;

  private static final String SAVE =
      """
      mkdir -p root/bin root/etc saved
      for each in etcd sh id uname; do
        cp -L "$(which $each)" root/bin
        ldd "$(which $each)" | grep -o '/[^ ]*' | xargs cp -L --parents -t root
      done
      echo db:x:7:7::/:/bin/sh > root/etc/passwd
      install entry-point root/bin
      tar -C root -cf saved/layer.tar .
      printf '{"config": %s, "rootfs": {"diff_ids": ["sha256:%.64s"]}}' "$1" \\
        "$(sha256sum saved/layer.tar)" > saved/config.json
      echo '[{"Config": "config.json", "Layers": ["layer.tar"]}]' > saved/manifest.json
      tar -C saved -cf etcd.tar .
      """;

  @BeforeEach
  void saveImage() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("entry-point"), ENTRY_POINT);
    String settings =
        """
        {"Entrypoint": ["entry-point"], "Env": ["GREETING=hello"], "User": "db",
         "WorkingDir": "/srv", "Volumes": {"/var/etcd": {}}}\
        """;
    Program.run("", List.of("sh", "-ec", "cd \"$0\"\n" + SAVE, folder.toString(), settings));
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: saved
        image: ./etcd.tar
        port: 2379
        settings: {unsafe: ["false", "true"]}
        arguments: ["--unsafe-no-fsync={{set.unsafe}}"]
        client: {protocol: etcd}
        claims: {failover: none, power-loss: true}
        defaults: {nodes: 1, concurrency: 2, time-limit: 1s, faults: [power-loss], workloads: [set]}
        """);
  }

  @Test
  void aNodeHasItsImagesSettingsAndReplaysExactly() throws Exception {
    assay(0, "run --file assay.yaml --seed 1");
    assertThat(folder.resolve("results/latest/nodes/n1/server.log"))
        .content()
        .startsWith("as db in /srv with hello on n1");
    assertThat(assay(0, "run --replay results/latest").err()).contains("equal to the replayed");
  }

  @Test
  void aPowerLossTakesTheUnsyncedDataOfItsVolume() throws Exception {
    assay(1, "run --file assay.yaml --set unsafe=true --seed 1");
  }

  private void compose(String others) throws IOException {
    assumeTrue(Program.isThere("docker-compose"), "Docker Compose is not installed");
    Files.writeString(
        folder.resolve("compose.yaml"),
        """
        services:
          store:
            image: none
            labels: {assay.node: "", assay.image: etcd.tar}
            volumes: ["made:/made"]
            entrypoint: [sh, -c, "read -r flag < /made/flag; exec entry-point $$flag"]
            depends_on: {maker: {condition: service_completed_successfully}}
          maker:
            image: none
            labels: {assay.image: etcd.tar}
            volumes: ["made:/out"]
            entrypoint: [sh, -c, "%s"]
        volumes: {made: {}}
        """
            .formatted(others));
  }

  @Test
  @Tag("slow")
  void aFindingInAComposeFileShrinksPacksAndReplays() throws Exception {
    compose("echo --unsafe-no-fsync > /out/flag");
    assay(
        1,
        "run --compose compose.yaml --system etcd --cluster virtual --workload set --faults"
            + " power-loss --time-limit 2s --seed 1");
    String shrunk = assay(1, "shrink results/latest --time-budget 30s").out();
    String archive = shrunk.replaceFirst("(?s).*to hand over: (\\S+).*", "$1");
    assertThat(assay(1, "run --replay " + archive).err()).contains("equal to the replayed");
  }

  @Test
  @Tag("slow")
  void aSetUpThatFailsIsNamed() throws Exception {
    compose("exit 3");
    assertThat(assay(75, "run --compose compose.yaml --system etcd --cluster virtual").err())
        .contains("the service maker exited with status 3");
  }
}
