package dev.assay.systems.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.SystemProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReferenceSystemTest {
  @TempDir Path folder;

  private NodePlan plan(Map<String, String> settings) {
    return new NodePlan(
        "n1",
        1,
        folder,
        5001,
        Map.of("quorum", 5002, "election", 5003),
        Map.of("n2", Map.of("quorum", 6002, "election", 6003)),
        Map.of("n1", 1, "n2", 2),
        Map.of("n1", "127.0.0.1", "n2", "127.0.0.1"),
        0,
        settings);
  }

  @Test
  void theAotCacheIsUsedOnlyWhileNoJarIsNewer(@TempDir Path dist) throws IOException {
    Path jar = Files.createFile(Files.createDirectory(dist.resolve("server")).resolve("a.jar"));
    assertThat(ReferenceSystem.aotCacheOptions(jar.toString())).isEmpty();

    Path classes = Files.createFile(dist.resolve("server.aot"));
    Files.setLastModifiedTime(jar, FileTime.fromMillis(1_000));
    assertThat(ReferenceSystem.aotCacheOptions(jar.toString()))
        .contains("-XX:AOTCache=" + classes, "-XX:-AOTAdapterCaching");

    Files.setLastModifiedTime(classes, FileTime.fromMillis(0));
    assertThat(ReferenceSystem.aotCacheOptions(jar.toString())).isEmpty();
  }

  @Test
  void anInvalidHeapSizeIsRefusedBeforeANodeStarts() {
    assertThatThrownBy(() -> new ReferenceSystem().define(Map.of("heap", "much")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("heap must be a size such as 1g");
  }

  @Test
  void isFoundByItsName() {
    assertThat(ServiceLoader.load(SystemProvider.class))
        .extracting(SystemProvider::name)
        .containsExactly("reference");
  }

  @Test
  void aNodeListensOnItsOwnPortsAndReachesOthersThroughTheProxy() throws Exception {
    List<String> words =
        new ReferenceSystem().command(plan(Map.of("bug", "", "tickTime", "500"))).words();
    assertThat(words.getFirst()).endsWith("bin/java");
    assertThat(words.getLast()).isEqualTo(folder.resolve("zoo.cfg").toString());
    assertThat(Files.readAllLines(folder.resolve("zoo.cfg")))
        .contains(
            "myid=1",
            "clientPort=5001",
            "quorumListen=127.0.0.1:5002",
            "electionListen=127.0.0.1:5003",
            "server.1=127.0.0.1:5002:5003",
            "server.2=127.0.0.1:6002:6003",
            "tickTime=500")
        .noneMatch(line -> line.startsWith("bug"));
  }

  @Test
  void clusterManagedSettingsCannotBeSet() {
    assertThatThrownBy(() -> ReferenceSystem.configuration(plan(Map.of("clientPort", "2181"))))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("clientPort");
  }

  @Test
  void aSeededBugIsPassedOn() {
    assertThat(ReferenceSystem.configuration(plan(Map.of("bug", "stale-read"))))
        .containsEntry("bug", "stale-read");
  }

  @Test
  void aServerThatIsNotThereIsNotReachable() {
    NodePlan nobody =
        new NodePlan(
            "n1", 1, folder, 1, Map.of(), Map.of(), Map.of("n1", 1), Map.of(), 0, Map.of());
    assertThat(new ReferenceSystem().status(nobody).reachable()).isFalse();
  }
}
