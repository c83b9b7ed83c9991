package dev.assay.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.process.FakeSystem;
import dev.assay.cluster.process.Sandbox;
import dev.assay.core.run.RunFiles;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeUserTest {
  @TempDir private Path folder;

  private List<PlannedNode> nodeOf(String user) throws IOException {
    ServerDefinition server =
        FakeSystem.server(new FakeSystem()).with(Abilities.User.class, new Abilities.User(user));
    Topology topology =
        new Topology(new NodeGroup("a", server, 1, Map.of(), false), List.of(), false);
    return PlannedNode.addressed(topology, folder, _ -> "127.0.0.1");
  }

  @Test
  void anUnknownUserMattersOnlyToRoot() throws Exception {
    List<PlannedNode> nodes = nodeOf("assay-no-such-user");
    assertThat(NodeUser.of(nodes, 1000)).isEmpty();
    assertThatThrownBy(() -> NodeUser.of(nodes, 0)).isInstanceOf(EnvironmentException.class);
  }

  @Test
  void theUserGetsOnlyTheLaunchersFilesAndCannotRedirectThem() throws Exception {
    assumeTrue(Sandbox.Owner.current().uid() == 0, "it needs root");
    NodeUser user = Objects.requireNonNull(NodeUser.of(nodeOf("4321"), 0).get("n1"));
    Path clock = Files.createFile(folder.resolve("n1/clock"));
    Path data = folder.resolve("n1/data");
    Supplier<Command> launcher =
        () -> {
          var _ = data.resolve("wal").toFile().mkdirs();
          return new Command(List.of("true"), Map.of());
        };
    var _ = user.configure(launcher);
    assertThat(Files.getAttribute(data.resolve("wal"), "unix:uid")).isEqualTo(4321);
    assertThat(Files.getAttribute(clock, "unix:uid")).isEqualTo(0);

    Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
    RunFiles.delete(data);
    Files.createSymbolicLink(data, elsewhere);
    assertThatThrownBy(() -> user.configure(launcher)).isInstanceOf(IOException.class);
    assertThat(elsewhere).isEmptyDirectory();
  }
}
