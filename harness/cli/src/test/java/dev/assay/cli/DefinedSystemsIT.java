package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cli.output.ExitCode;
import dev.assay.cluster.docker.UsersContainers;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.define.TestSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
    request.system = system;
    assertThat(request.place().settings()).isEmpty();
    request.containers = new UsersContainers(List.of("a", "b", "c"), 2181);
    assertThat(request.place().settings()).containsEntry("tickTime", "2000");
    request.settings = Map.of("tickTime", "500");
    assertThat(request.place().settings()).containsEntry("tickTime", "500");
  }

  @Test
  void adviceToSetAnOlderVersionDoesNotHideThatTheClusterCannotUpgrade() {
    request.system = "zookeeper";
    request.containers = new UsersContainers(List.of("a", "b", "c"), 2181);
    request.faults = List.of("upgrade");
    assertThatThrownBy(request::tests).hasMessageContaining("it needs containers made by Assay");
  }

  @Test
  void aBuiltInSystemKeepsItsPlanWhateverItsFailoverTime() throws IOException {
    request.seed = 1L;
    request.faults = List.of("kill");
    var usual = request.tests().getFirst().faults().plan();
    request.settings = Map.of("tickTime", "5000");
    assertThat(request.tests().getFirst().faults().plan()).isNotEmpty().isEqualTo(usual);
  }

  @Test
  void theBenchmarkRejectsAPeerWithoutSessions(@TempDir Path out) {
    assertThat(Main.execute("bench", "server", "--peer", "redis", "--out", out.toString()))
        .isEqualTo(ExitCode.USAGE);
  }
}
