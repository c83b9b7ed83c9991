package dev.assay.cluster.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShipmentTest {
  @TempDir private Path folder;

  @Test
  void onlyWholePathsOfCopiedFilesAreRewritten() throws Exception {
    Path jar = Files.writeString(folder.resolve("a.jar"), "a");
    Shipment shipment = new Shipment();
    shipment.addCommand(
        List.of("sh", "-cp", jar + ":/absent.jar", "--dir=" + folder), Path.of("/r"));
    String there = "/f/" + shipment.bundles().iterator().next().checksum() + "/a.jar";
    assertThat(shipment.bundles()).hasSize(1);
    assertThat(
            shipment
                .rewriter(Path.of("/f"), Map.of("/r/nodes", "/h/$1"))
                .apply("%1$s:%1$s.bak d=/r/nodes/n1 /r/nodes2 /x/r/nodes".formatted(jar)))
        .isEqualTo("%s:%s.bak d=/h/$1/n1 /r/nodes2 /x/r/nodes".formatted(there, jar));
  }

  @Test
  void theChecksumFollowsTheContentAndIgnoresSkippedFiles() throws IOException {
    Path file = Files.writeString(folder.resolve("script"), "one");
    String first = Bundle.of(folder, each -> each.endsWith("results")).checksum();
    Files.writeString(folder.resolve("results"), "skipped");
    assertThat(Bundle.of(folder, each -> each.endsWith("results")).checksum()).isEqualTo(first);
    Files.writeString(file, "other");
    assertThat(Bundle.of(folder, each -> each.endsWith("results")).checksum()).isNotEqualTo(first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"../history.jsonl", "data/../../n2/server.log", "/etc/x", "zoo.cfg"})
  void aHostCanWriteOnlyLogsAndData(String name) {
    NodeMirror mirror = new NodeMirror(folder.resolve("n1"), text -> text);
    assertThatThrownBy(() -> mirror.write(name, 0, new byte[0]))
        .hasMessageMatching("the host sent .*, which is neither a log nor node data");
  }
}
