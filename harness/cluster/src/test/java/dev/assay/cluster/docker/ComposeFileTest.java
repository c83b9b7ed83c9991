package dev.assay.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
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

  private static ComposeFile of(String json) {
    return new ComposeFile(List.of(), new JsonMapper().readTree(json));
  }

  @Test
  void labelledServicesAndTheirReplicasAreTheNodes() {
    assertThat(of(PROJECT).nodes()).isEqualTo(3);
    assertThat(of(PROJECT).clientPort(OptionalInt.empty())).isEqualTo(2181);
    assertThat(of(PROJECT).clientPort(OptionalInt.of(7))).isEqualTo(7);
  }

  @Test
  void withoutLabelsServicesThatDifferAreRefused() {
    ComposeFile file = of(PROJECT.replace("assay.node", "other"));
    assertThat(file.nodes()).isEqualTo(4);
    assertThatThrownBy(() -> file.clientPort(OptionalInt.empty()))
        .hasMessageContaining("[2181, 80]")
        .hasMessageContaining("assay.node");
  }

  @Test
  void theCopySharesNothingWithTheUsersProject() {
    JsonNode copy = of(PROJECT).privateCopy(Map.of("run", "7"));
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
    assertThatThrownBy(() -> host.privateCopy(Map.of()))
        .hasMessageStartingWith("web uses the host");
    ComposeFile file = of(PROJECT.replace("\"name\": \"precious\"", "\"external\": true"));
    assertThatThrownBy(() -> file.privateCopy(Map.of()))
        .hasMessageStartingWith("volumes.data is external");
  }
}
