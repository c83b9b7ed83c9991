package dev.assay.cluster.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.system.Abilities;
import dev.assay.core.system.Container;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

final class ComposeServicesTest {
  @TempDir Path folder;

  /** The services are JSON with single quotes, as Compose would resolve the file. */
  private Abilities.Deployment deployed(String services) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("compose.yaml"),
            "services:\n  a:\n    image: x\n    privileged: true\n");
    String json =
        "{'services': {%s}}"
            .formatted(services)
            .replace('\'', '"')
            .replace("HERE", folder.toString());
    return new ComposeFile(List.of(), List.of(file), JsonMapper.shared().readTree(json))
        .deployment();
  }

  @Test
  void aKeyThatCannotBeHonouredIsRefusedWithItsLine() {
    assertThatThrownBy(() -> deployed("'a': {'image': 'x', 'privileged': true}"))
        .hasMessageContaining("compose.yaml:4: services.a.privileged is not possible");
    assertThatThrownBy(() -> deployed("'a': {'networks': {'n': {'ipv4_address': '10.0.0.2'}}}"))
        .hasMessageContaining("services.a.networks has a fixed address");
  }

  @Test
  void onlyANodesOwnVolumesAndEmptyFoldersAreOnItsDisk() throws IOException {
    Path certificates = Files.createDirectory(folder.resolve("certs")).toRealPath();
    Files.writeString(certificates.resolve("key.pem"), "secret");
    Abilities.Deployment all =
        deployed(
            """
            'a': {'labels': {'assay.node': '', 'assay.data': '/var/db'}, 'volumes': [
              {'type': 'volume', 'source': 'own', 'target': '/own'},
              {'type': 'volume', 'source': 'both', 'target': '/both'},
              {'type': 'bind', 'source': 'HERE/new', 'target': '/new'},
              {'type': 'bind', 'source': 'HERE/certs', 'target': '/certs'}]},
            'b': {'volumes': [{'type': 'volume', 'source': 'both', 'target': '/out'}]}
            """);
    assertThat(all.nodes().getFirst().mounts())
        .containsExactly(
            new Container.Disk("/own"),
            new Container.Shared("/both", "both"),
            new Container.Disk("/new"),
            new Container.Bound("/certs", certificates, true),
            new Container.Disk("/var/db"));
    assertThat(all.hasSetUp()).isTrue();
  }

  @Test
  void aServiceKeepsItsNamesOrderAndHealthCheck() throws IOException {
    List<Container> nodes =
        deployed(
                """
                'a': {'container_name': 'first', 'networks': {'n': {'aliases': ['seed']}},
                  'healthcheck': {'test': ['CMD-SHELL', 'echo $$X'], 'interval': '1m30s'}},
                'b': {'depends_on': {'a': {'condition': 'service_healthy'}}}
                """)
            .nodes();
    assertThat(nodes.getFirst().names()).containsExactly("a", "first", "seed");
    Container.Health health = nodes.getFirst().health().orElseThrow();
    assertThat(health.test()).containsExactly("CMD-SHELL", "echo $X");
    assertThat(health.interval()).hasSeconds(90);
    assertThat(nodes.getLast().needs()).isEqualTo(Map.of("a", Container.Stage.HEALTHY));
  }
}
