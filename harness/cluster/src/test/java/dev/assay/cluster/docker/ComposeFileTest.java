package dev.assay.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.assertion.AssertionFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class ComposeFileTest {
  private static final String PROJECT =
      """
      {"name": "shop",
       "services": {
         "a": {"labels": {"assay.node": ""}, "container_name": "zk1", "restart": "always",
               "ports": [{"target": 2181, "published": "2181"}], "networks": {"default": null}},
         "b": {"labels": {"assay.node": ""}, "expose": ["2181"], "deploy": {"replicas": 2}},
         "web": {"restart": "always", "ports": [{"target": 80, "published": "8080"}]}},
       "networks": {"default": {"name": "shop_default"}},
       "volumes": {"data": {"name": "precious"}}}
      """;

  private final List<String> notes = new ArrayList<>();

  private PrivateProject copy(ComposeFile file) {
    return new PrivateProject(file.project(), file.nodeServices(), Map.of("run", "7"), notes::add);
  }

  private static ComposeFile of(String json) {
    return new ComposeFile(List.of(), List.of(), new JsonMapper().readTree(json));
  }

  @Test
  void onlyANodeWithItsOwnServiceGetsAFolderForAssertions(@TempDir Path run) throws IOException {
    PrivateProject copy = copy(of(PROJECT));
    of(PROJECT).shareAssertions(copy.json(), run);
    assertThat(copy.json().at("/services/a/volumes/0/source").asString())
        .isEqualTo(run + "/nodes/n1/assertions");
    assertThat(copy.json().findValues(AssertionFile.VARIABLE)).hasSize(1);
  }

  @Test
  void labelledServicesAndTheirReplicasAreTheNodes() {
    assertThat(of(PROJECT).nodes()).isEqualTo(3);
    assertThat(of(PROJECT).clientPort("own", OptionalInt.empty())).isEqualTo(2181);
    assertThat(of(PROJECT).clientPort("own", OptionalInt.of(7))).isEqualTo(7);
  }

  @Test
  void withoutLabelsServicesThatDifferAreRefused() {
    ComposeFile file = of(PROJECT.replace("assay.node", "other"));
    assertThat(file.nodes()).isEqualTo(4);
    assertThatThrownBy(() -> file.clientPort("own", OptionalInt.empty()))
        .hasMessageContaining("[2181, 80]")
        .hasMessageContaining("assay.node");
  }

  @Test
  void theCopySharesNothingWithTheUsersProject() {
    JsonNode copy = copy(of(PROJECT)).json();
    assertThat(copy.toString()).doesNotContain("shop", "precious", "published", "container_name");
    assertThat(copy.at("/services/a/networks/default/aliases/0").asString()).isEqualTo("zk1");
    assertThat(copy.at("/services/a/restart").asString()).isEqualTo("no");
    assertThat(copy.at("/services/web/restart").asString()).isEqualTo("always");
    assertThat(List.of("/services/web", "/networks/default", "/volumes/data"))
        .allMatch(part -> copy.at(part + "/labels/run").asString().equals("7"));
  }

  @Test
  void externalVolumesAndTheHostsNetworkAreRefused() {
    ComposeFile host = of(PROJECT.replace("\"web\": {", "\"web\": {\"network_mode\": \"host\","));
    assertThatThrownBy(() -> copy(host)).hasMessageStartingWith("web uses the host");
    ComposeFile file = of(PROJECT.replace("\"name\": \"precious\"", "\"external\": true"));
    assertThatThrownBy(() -> copy(file)).hasMessageStartingWith("volumes.data is external");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"ports": [{"target": 2380}, {"target": 2379}]}        | 2379
          {}                                                     | 2379
          {"expose": ["4001/tcp", "7001"]}                       | 4001
          {"expose": ["2379"], "labels": {"assay.port": "4001"}} | 4001
          """)
  void theClientPortIsTheLabelledTheUsualOrTheFirstOne(String service, int port) {
    ComposeFile file = of("{\"services\": {\"a\": " + service + "}}");
    assertThat(file.clientPort("etcd", OptionalInt.empty())).isEqualTo(port);
  }

  @Test
  void onlyAFileWithADefaultNameGetsTheOverrideFile(@TempDir Path folder) throws Exception {
    Path override = Files.createFile(folder.resolve("compose.override.yaml"));
    assertThat(ComposeFile.withOverride(folder.resolve("compose.yaml"))).endsWith(override);
    assertThat(ComposeFile.withOverride(folder.resolve("test.yaml"))).hasSize(1);
  }

  @Test
  void theCopyJoinsNoNamespaceOrNetworkOfTheUser() {
    String project =
        """
        {"services": {"a": {"pid": "host", "ipc": "container:db", "privileged": true,
                            "labels": {"assay.unconfined": "true"}},
                      "b": {"network_mode": "shop", "profiles": ["all"], "privileged": false}},
         "networks": {"lan": {"driver": "macvlan", "driver_opts": {"parent": "eth0"}},
                      "own": {"driver_opts": {"com.docker.network.bridge.name": "br0"}}}}
        """;
    JsonNode copy = copy(of(project)).json();
    assertThat(copy.toString())
        .doesNotContain("pid", "ipc", "network_mode", "profiles", "macvlan", "eth0", "br0");
    assertThat(copy.at("/networks/shop/labels/run").asString()).isEqualTo("7");
    assertThat(notes).anyMatch(note -> note.startsWith("warning: with `privileged`, a "));
  }

  @Test
  void aServiceThatReachesOutsideTheCopyIsRefusedWithoutItsLabel() {
    for (String key :
        List.of(
            "'privileged': true", "'devices': [{'source': '/dev/x'}]", "'use_api_socket': true")) {
      String project = "{'services': {'a': {%s}}}".formatted(key).replace('\'', '"');
      assertThatThrownBy(() -> copy(of(project)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageEndingWith("add the label assay.unconfined");
    }
  }

  @Test
  void aBuildOverwritesNoImage() throws Exception {
    String project =
        """
        {"services": {"a": {"image": "db", "pull_policy": "build", "build": {"tags": ["db:1"]}},
                      "b": {"image": "db"},
                      "c": {"image": "web", "build": {}}}}
        """;
    PrivateProject copy = copy(of(project));
    copy.renameBuilds("run", _ -> true);
    assertThat(copy.json().findValuesAsString("image"))
        .containsExactly("run-image0", "run-image0", "web");
    assertThat(copy.json().toString()).doesNotContain("db");
  }
}
