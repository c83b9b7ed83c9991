package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.History;
import dev.assay.checker.run.RecordedFault;
import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Upgrades and rollbacks of a described server. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class UpgradesIT {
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

  /** The version {@code broken} never starts, and {@code one-way} keeps the old one from it. */
  @BeforeEach
  void describe() throws IOException {
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: versions
        port: 2379
        settings: {version: [new, old, broken, one-way]}
        lists: {peers: "{{name}}=http://{{host}}:2380"}
        command: |
          case {{set.version}} in
            broken) exit 3 ;;
            one-way) touch {{data}}/migrated ;;
            old) [ ! -e {{data}}/migrated ] || exit 4 ;;
          esac
          exec etcd --name {{name}} --data-dir {{data}}/etcd --initial-cluster {{list.peers}} \\
            --listen-peer-urls http://{{host}}:2380 \\
            --initial-advertise-peer-urls http://{{host}}:2380 \\
            --listen-client-urls http://{{address}} --advertise-client-urls http://{{address}} \\
            --discovery-srv-name {{set.version}}
        hooks:
          before-upgrade: exit 0
          after-rollback: test {{remaining}} -gt 0 || echo all are back
        client: {protocol: etcd}
        claims: {rollback: true, recovery: 5s}
        defaults: {concurrency: 3, rate: 10, time-limit: 2s, workloads: [set]}
        """);
  }

  private List<String> changes(int code, String version) throws IOException, InterruptedException {
    assay(
        code,
        "run --file assay.yaml --cluster virtual --faults upgrade --seed 1 --set older.version=old"
            + " --set version="
            + version);
    return RecordedFault.faults(
            History.read(folder.resolve("results/latest/history.jsonl")).entries())
        .stream()
        .filter(it -> it.asked().f().matches("upgrade|rollback") && it.begun() != null)
        .map(it -> it.asked().f() + ": " + Objects.requireNonNull(it.begun()).value())
        .toList();
  }

  @Test
  @Tag("slow")
  void eachNodeIsStoppedGracefullyAndThenRolledBack() throws Exception {
    List<String> changes = changes(0, "new");
    assertThat(changes).hasSize(6).noneMatch(it -> it.contains("137"));
    assertThat(changes.subList(3, 6)).allMatch(it -> it.startsWith("rollback"));
    assertThat(folder.resolve("results/latest/hooks.log"))
        .content()
        .contains("before-upgrade", "after-rollback");
  }

  @Test
  @Tag("slow")
  void theRollStopsAtANodeThatDoesNotReturn() throws Exception {
    assertThat(changes(1, "broken").stream().skip(1))
        .isNotEmpty()
        .allMatch(it -> it.contains("the roll has stopped"));
  }

  @Test
  @Tag("slow")
  void aClaimedRollbackThatFailsIsAViolation() throws Exception {
    assertThat(changes(1, "one-way")).anyMatch(it -> it.startsWith("rollback"));
  }
}
