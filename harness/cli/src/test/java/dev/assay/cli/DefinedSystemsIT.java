package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.docker.UsersContainers;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RunOption;
import dev.assay.engine.UsageException;
import dev.assay.engine.UserSystem;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.define.TestSetup;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How requests load the distribution's systems. No node is started. */
class DefinedSystemsIT {
  private static final String DISTRIBUTION = "assay.dist";

  private final RunRequest request = new RunRequest();

  @BeforeEach
  void useTheDistribution() {
    System.setProperty(DISTRIBUTION, AssayProcess.distribution().toString());
  }

  @AfterEach
  void forgetTheDistribution() {
    System.clearProperty(DISTRIBUTION);
  }

  @Test
  void twoGroupsOfOneSystemShareNoState(@TempDir Path folder) throws IOException {
    String yaml =
        """
        name: app
        port: 2181
        command: sleep 60
        client: {protocol: zookeeper}
        groups:
          one: {system: redis, nodes: 3}
          two: {system: redis, nodes: 1}
        """;
    Path file = Files.writeString(folder.resolve("assay.yaml"), yaml);
    RunSpec spec = RunRequest.DEFAULTS.withOwn(RunSpec.Own.described(file.toString()));
    var groups = TestSetup.of(spec).system().otherGroups();
    assertThat(groups.get(0).server().launcher()).isNotSameAs(groups.get(1).server().launcher());
  }

  @ParameterizedTest
  @ValueSource(strings = {"reference", "zookeeper"})
  void onlyAUsersServersGetTheStockTick(String system) throws IOException {
    request.set(RunOption.SYSTEM, system);
    assertThat(request.place().settings()).isEmpty();
    request.containers = new UsersContainers(List.of("a", "b", "c"), 2181);
    assertThat(request.place().settings()).containsEntry("tickTime", "2000");
    request.set(RunOption.SETTINGS, Map.of("tickTime", "500"));
    assertThat(request.place().settings()).containsEntry("tickTime", "500");
  }

  @Test
  void adviceToSetAnOlderVersionDoesNotHideThatTheClusterCannotUpgrade() {
    request.set(RunOption.SYSTEM, "zookeeper");
    request.containers = new UsersContainers(List.of("a", "b", "c"), 2181);
    request.faults = List.of("upgrade");
    assertThatThrownBy(request::tests).hasMessageContaining("it needs containers made by Assay");
  }

  @Test
  void aBuiltInSystemKeepsItsPlanWhateverItsFailoverTime() throws IOException {
    request.set(RunOption.SEED, 1L);
    request.faults = List.of("kill");
    var usual = request.tests().getFirst().faults().plan();
    request.set(RunOption.SETTINGS, Map.of("tickTime", "5000"));
    assertThat(request.tests().getFirst().faults().plan()).isNotEmpty().isEqualTo(usual);
  }

  @ParameterizedTest
  @CsvSource({
    "etcd, cert-file",
    "etcd, client-cert-auth",
    "etcd, peer-auto-tls",
    "etcd, older.peer-trusted-ca-file",
    "etcd, auth-token",
    "redis, tls-cert-file",
    "redis, aclfile",
    "nats, tls",
    "zookeeper, secureClientPort",
    "zookeeper, ssl.quorum.keyStore.location",
    "reference, ssl.keyStore.location"
  })
  @Tag("runs")
  void aSecuritySettingThatTheRunWouldNotUseIsRefused(String system, String key) {
    request.set(RunOption.SYSTEM, system);
    request.set(RunOption.SETTINGS, Map.of(key, "1"));
    assertThatThrownBy(request::tests)
        .isInstanceOf(UsageException.class)
        .hasMessageStartingWith("--set " + key + " would not be tested")
        .hasMessageNotContaining("\n");
  }

  @Test
  void tlsBetweenZooKeepersServersCanBeTested() throws IOException {
    request.set(RunOption.SYSTEM, "zookeeper");
    request.set(
        RunOption.SETTINGS, Map.of("sslQuorum", "true", "ssl.quorum.keyStore.location", "k"));
    assertThat(request.tests().getFirst().spec().settings())
        .containsAllEntriesOf(request.settings());
  }

  @Test
  void mysqlAtRepeatableReadNeedsAModelFromTheUser(@TempDir Path folder) throws IOException {
    String yaml =
        """
        name: db
        port: 3306
        command: sleep 60
        client: {protocol: mysql, options: {isolation: repeatable-read}}
        """;
    Path file = Files.writeString(folder.resolve("assay.yaml"), yaml);
    RunSpec spec =
        RunRequest.DEFAULTS
            .withOwn(RunSpec.Own.described(file.toString()))
            .withWorkload("list-append");
    TestSetup setup = TestSetup.of(spec);
    assertThatThrownBy(() -> UserSystem.claimed(spec, setup.system()))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("name a model with --consistency");
    RunSpec named = spec.withConsistency("read-committed");
    assertThat(UserSystem.claimed(named, setup.system())).isEqualTo(named);
    assertThat(setup.unserved()).containsKey("bank");
  }

  @Test
  void theBenchmarkRejectsAPeerWithoutSessions(@TempDir Path out) {
    assertThat(Main.execute("bench", "server", "--peer", "redis", "--out", out.toString()))
        .isEqualTo(ExitCode.USAGE);
  }
}
