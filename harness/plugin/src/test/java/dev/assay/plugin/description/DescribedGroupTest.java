package dev.assay.plugin.description;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DescribedGroupTest {
  private static final String SERVER = "port: 1\ncommand: c\nclient: {program: p}\n";
  @TempDir private Path folder;

  private Description read(String rest) throws IOException {
    return Description.read(
        Files.writeString(folder.resolve("a.yaml"), "name: app\n" + SERVER + rest));
  }

  /** Every built-in system is the main server under another name, and accepts any setting. */
  private SystemDefinition define(String rest, Map<String, String> settings) throws IOException {
    SystemDefinition plain =
        new DescribedSystem(
                read(""),
                null,
                name -> {
                  throw new AssertionError(name);
                })
            .define(Map.of());
    return new DescribedSystem(read(rest), null, name -> new BuiltIn(name, plain)).define(settings);
  }

  private record BuiltIn(String name, SystemDefinition like) implements SystemProvider {
    @Override
    public SystemDefinition define(Map<String, String> settings) {
      ServerDefinition server = like.server();
      return new SystemDefinition(
          new ServerDefinition(name, server.launcher(), server.probe(), server.claims()),
          like.clients());
    }
  }

  @Test
  void groupsComeFromSystemsFilesAndInlineKeysInTheirOrder() throws IOException {
    Files.writeString(
        folder.resolve("b.yaml"), "name: b\nuser: own\ndefaults: {nodes: 5}\n" + SERVER);
    String text =
        """
        groups:
          z: {system: etcd, side: true}
          y: {file: b.yaml, user: other}
          x: {command: c, port: 2, nodes: 1, user: 999}
        """;
    List<NodeGroup> groups = define(text, Map.of()).otherGroups();
    assertThat(groups)
        .extracting(
            NodeGroup::name, group -> group.server().name(), NodeGroup::count, NodeGroup::side)
        .containsExactly(
            tuple("z", "etcd", 3, true), tuple("y", "b", 5, false), tuple("x", "x", 1, false));
    assertThat(groups)
        .map(group ->
            group.server().ability(Abilities.User.class).map(Abilities.User::name).orElse(""))
        .containsExactly("", "other", "999");
    assertThat(groups.getLast().server().probe().reportsLeader()).isFalse();
  }

  @Test
  void eachGroupHasItsOwnBoundsWhichOverrideThoseOfItsFile() throws IOException {
    Files.writeString(folder.resolve("b.yaml"), "name: b\nbounds: {log: 1k, disk: 2k}\n" + SERVER);
    String text =
        """
        bounds: {processes: 7}
        groups:
          z: {system: etcd, bounds: {memory: 3g}}
          y: {file: b.yaml, bounds: {log: 4m}}
          x: {command: c, port: 2}
        """;
    assertThat(define(text, Map.of()).otherGroups())
        .map(group -> group.server().ability(Bounds.class).orElseThrow())
        .containsExactly(
            Bounds.parse("memory=3g"), Bounds.parse("log=4m,disk=2k"), Bounds.parse(""));
  }

  @Test
  void settingsChooseAGroupsSystemAndOverrideItsSettings() throws IOException {
    String text =
        """
        settings: {with: [zookeeper, reference], tick: 5}
        groups:
          zk: {system: "{{set.with}}", set: {a: "{{set.tick}}", b: 1}}
        """;
    NodeGroup group =
        define(text, Map.of("with", "reference", "zk.b", "2")).otherGroups().getFirst();
    assertThat(group.server().name()).isEqualTo("reference");
    assertThat(group.settings()).isEqualTo(Map.of("a", "5", "b", "2"));
    assertThatIllegalArgumentException().isThrownBy(() -> define(text, Map.of("kz.b", "2")));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> define("groups: {g: {command: c, port: 2}}", Map.of("g.b", "2")));
  }

  @Test
  void placeholdersAndListsReachOtherGroups() throws IOException {
    String text =
        """
        groups: {db: {system: etcd}}
        lists: {urls: {group: db, each: "{{number}}={{name}}@{{address}}"}}
        """;
    var groups = Map.of("db", Map.of("db-1", "a:7", "db-2", "b:7"), "app", Map.of("n1", "c:1"));
    var plan =
        new NodePlan(
            "n1",
            1,
            folder,
            1,
            Map.of(),
            Map.of(),
            Map.of("n1", 1),
            Map.of("n1", "c"),
            0,
            Map.of(),
            groups);
    assertThat(read(text).placeholders.of(plan, false))
        .containsEntry("list.urls", "1=db-1@a:7,2=db-2@b:7")
        .containsEntry("db.addresses", "a:7,b:7")
        .containsEntry("db.hosts", "a,b")
        .containsEntry("db.port", "7")
        .containsEntry("db.nodes", "2")
        .containsEntry("app.hosts", "c")
        .containsEntry("addresses", "c:1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          groups: {g: {}}                                | groups.g
          groups: {g-1: {system: s}}                     | groups.g-1
          groups: {app: {system: s}}                     | groups.app
          groups: {set: {system: s}}                     | groups.set
          groups: {g: {system: s, command: c}}           | groups.g
          groups: {g: {system: s, nodes: 10}}            | groups.g.nodes
          groups: {g: {file: a.yaml}}                    | groups.g.file
          groups: {g: {file: none.yaml}}                 | groups.g.file
          groups: {g: {command: c, port: 1, groups: {}}} | groups.g
          groups: {g: {command: "{{h.port}}", port: 1}}  | groups.g.command
          groups: {a: 1, b: 1, c: 1, d: 1, e: 1}         | groups
          lists: {l: {each: e, group: g}}                | lists.l.group
          defaults: {faults: ["g:kill"]}                 | defaults.faults
          user: --help                                   | user
          """)
  void aMistakeIsReportedWithItsFileLineAndKey(String text, String key) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(text))
        .withMessageStartingWith(folder.resolve("a.yaml") + ":5: " + key + ": ");
  }
}
