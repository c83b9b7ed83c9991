package dev.assay.plugin.description;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Claims;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The description that {@code --server} and {@code --client} become. */
@Timeout(60)
final class DescribedCommandsTest {
  /** Its node is the leader and the only member if it is at the port 7001. */
  private static final String CLIENT =
      """
      echo '{"operations":["read","leads","members","leave","join"],"server":"Store 1.2",\
      "failoverMillis":0,"keepsData":false,"consistency":"serializable","log":"*.log"}'
      while read -r line; do
        id=$((id + 1))
        case $ASSAY_ADDRESS$line in
          *:7001*leads*) value=true ;;
          *:7001*members*) value='["n1"]' ;;
          *) value=false ;;
        esac
        printf '{"id":%s,"type":"ok","value":%s}\\n' $id $value
      done
      """;

  @TempDir private Path folder;

  private static SystemDefinition system(String server, String client) {
    return new DescribedSystem(
            Description.ofCommands(server, client),
            null,
            name -> {
              throw new AssertionError(name);
            })
        .define(Map.of("Any.key", "a b"));
  }

  private NodePlan node() {
    return new NodePlan(
        "n1",
        1,
        folder,
        7001,
        Map.of("peer", 7002),
        Map.of("n2", Map.of("peer", 7003), "n3", Map.of("peer", 7004)),
        Map.of("n1", 1, "n2", 2, "n3", 3),
        Map.of("n1", "127.0.0.1", "n2", "127.0.0.1", "n3", "127.0.0.1"),
        0,
        Map.of("Any.key", "a b"));
  }

  @Test
  void theServerGetsThePortsOfTheClusterAndAnySetting() {
    Launcher launcher = system("serve", "cat").server().launcher();
    assertThat(launcher.ports().client()).isEmpty();
    assertThat(launcher.command(node()).environment())
        .containsEntry("ASSAY_ADDRESS", "127.0.0.1:7001")
        .containsEntry("ASSAY_PEER_ADDRESS", "127.0.0.1:7002")
        .containsEntry("ASSAY_PEERS", "n2=127.0.0.1:7003,n3=127.0.0.1:7004")
        .containsEntry("ASSAY_DATA", folder + "/data")
        .containsEntry("ASSAY_SET_ANY_KEY", "a b")
        .containsEntry("ASSAY_HERE", Path.of("").toAbsolutePath().toString());
    assertThat(folder.resolve("data")).isDirectory();
  }

  @Test
  void aCommandIsNeitherATemplateNorYaml() {
    for (String typed :
        List.of("true", "a {{name}} \\{{ #b: '\"\r\n\t\u001b ", "x  y ".repeat(99))) {
      Command command = system(typed, "cat").server().launcher().command(node());
      assertThat(command.words().getLast()).endsWith("\n" + typed);
    }
  }

  @Test
  void theGreetingStatesTheClaims() {
    ServerDefinition server = system("serve", CLIENT).server();
    assertThat(server.claims()).isEqualTo(new Claims(20_000, 0, false, "serializable", true));
    assertThat(server.launcher().version(Map.of())).isEqualTo("Store 1.2");
    Abilities.CheckedFiles checked = server.ability(Abilities.CheckedFiles.class).orElseThrow();
    assertThat(checked.durableFiles(List.of("1.log", "lock")).log()).containsExactly("1.log");
  }

  @Test
  void theClientReportsTheLeaderAndTheMembers() throws Exception {
    ServerDefinition server = system("", CLIENT).server();
    assertThat(server.ability(Membership.class).orElseThrow().members(node()))
        .containsExactly("n1");
    assertThat(role(server, 7001)).isEqualTo("leader");
    assertThat(role(server, 7005)).isEqualTo("follower");
  }

  /** A query has no role if the program is still starting. */
  private static String role(ServerDefinition server, int port) {
    String role = "";
    while (role.isEmpty() && !Thread.currentThread().isInterrupted()) {
      role = server.probe().statusOf("127.0.0.1", port).mode();
    }
    return role;
  }

  @Test
  void aClientThatExitsWithoutItsServerHasRegisters() {
    SystemDefinition system = system("serve", "exit 1");
    assertThat(system.clients().unsupportedWorkloads())
        .doesNotContainKeys("register", "register-local")
        .containsKey("set");
    assertThat(system.server().ability(Membership.class)).isEmpty();
  }

  @Test
  void aSettingWithTheNameOfASecretIsOne() {
    DescribedSecrets secrets = Description.ofCommands("serve", "cat").secrets();
    assertThat(List.of("db-password", "mode"))
        .filteredOn(secrets::includes)
        .containsExactly("db-password");
  }
}
