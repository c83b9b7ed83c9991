package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.process.FakeSystem;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.Topology;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What nodes begin with, and what they are upgraded to. */
final class NodeVersionsTest {
  private static final Set<ActionKind> UPGRADE = Set.of(ActionKind.KILL, ActionKind.UPGRADE);

  private static NodeVersions of(Map<String, String> settings, Map<String, String> older) {
    FakeSystem system =
        new FakeSystem() {
          @Override
          public Map<String, String> olderVersion() {
            return older;
          }
        };
    NodeVersions versions = NodeVersions.of(settings, FakeSystem.server(system));
    versions.requireApart(UPGRADE, FakeSystem.server(system));
    return versions;
  }

  @Test
  void nodesBeginAsTheOlderVersionOnlyWhenTheyShallBeUpgraded() {
    NodeVersions versions = of(Map.of("tick", "5"), Map.of("level", "1"));
    assertThat(versions.present()).isEqualTo(Map.of("tick", "5"));
    assertThat(versions.first(UPGRADE)).isEqualTo(Map.of("tick", "5", "level", "1"));
    assertThat(versions.first(Set.of(ActionKind.KILL))).isEqualTo(Map.of("tick", "5"));
  }

  @Test
  void theUsersOlderVersionOverridesTheSystems() {
    NodeVersions versions =
        of(Map.of("image", "mine:2", "older.image", "mine:1"), Map.of("level", "1"));
    assertThat(versions.present()).isEqualTo(Map.of("image", "mine:2"));
    assertThat(versions.first(UPGRADE)).isEqualTo(Map.of("image", "mine:1"));
  }

  @Test
  void aSettingThatTheUpgradeFaultControlsIsRefused() {
    assertThatThrownBy(() -> of(Map.of("level", "2"), Map.of("level", "1")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("do not set level: the upgrade fault sets it");
    assertThatThrownBy(() -> of(Map.of("older.", "2"), Map.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("needs a key");
  }

  @Test
  void aUserSuppliedOlderVersionEnablesUpgrades() {
    FakeSystem system = new FakeSystem();
    assertThat(
            NodeVersions.unsupportedActions(Map.of("image", "mine:2"), FakeSystem.server(system)))
        .containsKey(ActionKind.UPGRADE);
    assertThat(
            NodeVersions.unsupportedActions(
                Map.of("older.image", "mine:1"), FakeSystem.server(system)))
        .doesNotContainKey(ActionKind.UPGRADE);
  }

  @Test
  void onlyAGroupThatIsUpgradedStartsWithItsOlderVersion() {
    var older = Map.of("jars", "old");
    ServerDefinition server =
        FakeSystem.server(new PretendedNode.Always())
            .with(Abilities.Upgrade.class, new Abilities.Upgrade(older, ""));
    List<NodeGroup> groups =
        Stream.of("a", "b", "c")
            .map(name -> new NodeGroup(name, server, 1, Map.of(), false))
            .toList();
    Topology topology = new Topology(groups.getFirst(), groups.subList(1, 3), false);
    assertThat(NodeVersions.upgrading(topology, List.of("kill", "c:upgrade")).groups())
        .map(group -> NodeVersions.of(group).first(Set.of(ActionKind.UPGRADE)))
        .containsExactly(Map.of(), Map.of(), older);
  }
}
