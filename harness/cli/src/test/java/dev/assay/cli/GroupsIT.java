package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.linux.Privileges;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Descriptions with several groups of nodes, each under a user of its own. */
final class GroupsIT {
  private static final String STORE = "storewithalongname";
  private static final List<String> OF_GATEWAY =
      List.of(
          "partition-one n1",
          "kill etcd:leader",
          "partition-one etcd:n2",
          "kill n1",
          "power-loss etcd:all");

  /** Holds the description and the results, and is closed to the nodes' users. */
  @TempDir private Path folder;

  @BeforeEach
  void copyTheServers() throws IOException {
    assumeTrue(Sandbox.Owner.current().uid() == 0 && Privileges.admin(), "it needs root");
    String lack = Sandbox.here().lack() + NodeDisk.lack(true) + NodeClocks.lack();
    assumeTrue(lack.isEmpty(), lack);
    Path servers =
        SourceTree.ofProject().root().resolve("harness/cli/src/test/resources/servers/groups");
    for (String file : List.of("assay.yaml", "gateway.yaml", "tiers.py")) {
      Files.setAttribute(
          Files.copy(servers.resolve(file), folder.resolve(file)), "unix:mode", 0644);
    }
    Files.setAttribute(folder, "unix:mode", 0700);
  }

  @Test
  @Tag("runs")
  @Tag("slow")
  void faultsHitBothGroupsInNamespaces() throws Exception {
    assumeTrue(Files.exists(Path.of("/usr/bin/python3")), "it needs python3");
    String store = " " + STORE + ":n1";
    List<String> steps =
        List.of("partition-one n1", "kill" + store, "clock-jump" + store, "disk-full n2");
    assertThat(provenOn(List.of(), "--file assay.yaml --nodes 2", steps))
        .containsExactly("n1", STORE + "-1", STORE + "-1", "n2");
    assertThat(owner("n2")).isEqualTo("daemon");
    assertThat(owner(STORE + "-1")).isEqualTo("nobody");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
        .isEqualTo("rwx------");
  }

  @Test
  @Tag("release")
  void faultsHitBothGroupsInContainers() throws Exception {
    assumeTrue(
        Program.isThere("etcd") && Backends.DOCKER.unavailable().isEmpty(),
        "it needs etcd and Docker");
    assertGatewayRuns(List.of(), "--nodes 1 --cluster docker");
  }

  @Test
  @Tag("release")
  void faultsHitBothGroupsOnHosts(@TempDir Path homes) throws Exception {
    assumeTrue(
        Stream.of("etcd", "sshd", "sudo", "nft").allMatch(Program::isThere),
        "it needs etcd, sshd, sudo and nft");
    try (SshHosts hosts = new SshHosts(homes)) {
      assertGatewayRuns(hosts.prefix(), "--hosts admin@h1,admin@h2,h3");
    }
  }

  private void assertGatewayRuns(List<String> prefix, String options) throws Exception {
    assertThat(provenOn(prefix, "--file gateway.yaml " + options, OF_GATEWAY))
        .contains("n1", "etcd-2", "etcd-1+etcd-2");
    assertThat(folder.resolve("results/latest/nodes/n1/server.log"))
        .content()
        .startsWith(Program.run("", List.of("id", "-u", "daemon")));
  }

  private String owner(String node) throws IOException {
    return Files.getOwner(folder.resolve("results/latest/nodes", node, "uid")).getName();
  }

  /** Runs steps of a fault and a role each, which must all be proven, and returns their nodes. */
  private List<String> provenOn(List<String> prefix, String options, List<String> steps)
      throws IOException, InterruptedException {
    Files.write(
        folder.resolve("schedule"),
        IntStream.range(0, steps.size())
            .mapToObj(at -> steps.get(at).replace(" ", " %d 300 roles=".formatted(1500 + 800 * at)))
            .toList());
    String[] words =
        ("run --schedule schedule --rate 60 --concurrency 2 --seed 1 " + options).split(" ");
    AssayProcess run = AssayProcess.await(folder, AssayProcess.beginBehind(prefix, folder, words));
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    List<String> nodes =
        History.read(folder.resolve("results/latest/history.jsonl")).entries().stream()
            .map(Events::fields)
            .filter(fields ->
                "begin".equals(fields.get("phase")) && Boolean.TRUE.equals(fields.get("proven")))
            .map(fields -> String.join("+", Events.texts(fields, "nodes")))
            .toList();
    assertThat(nodes).hasSameSizeAs(steps);
    return nodes;
  }
}
