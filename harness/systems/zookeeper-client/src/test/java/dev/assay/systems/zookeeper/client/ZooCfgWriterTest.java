package dev.assay.systems.zookeeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ZooCfgWriterTest {
  private static final Map<String, String> DECIDED = Map.of("clientPort", "5001");

  @TempDir Path folder;

  @Test
  void userSettingsOverrideDefaultsAndABlankSettingIsOmitted() throws Exception {
    Map<String, String> keys =
        ZooCfgWriter.merged(
            DECIDED, Map.of("tickTime", "200"), Map.of("tickTime", "500", "snapCount", " "));
    assertThat(Files.readAllLines(ZooCfgWriter.write(folder, keys)))
        .containsExactly("clientPort=5001", "tickTime=500");
  }

  @Test
  void valuesRoundTripThroughZooKeepersParser() throws Exception {
    String value = "/\u00fc \u6f22\\a=b:c";
    Properties read = new Properties();
    try (InputStream file =
        Files.newInputStream(ZooCfgWriter.write(folder, Map.of("dataDir", value)))) {
      read.load(file);
    }
    assertThat(read).containsExactly(Map.entry("dataDir", value));
  }

  @Test
  void clusterManagedSettingsCannotBeSet() {
    assertThatThrownBy(() -> ZooCfgWriter.merged(DECIDED, Map.of(), Map.of("clientPort", "2181")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("clientPort");
  }

  @Test
  void longerPeerTimeoutsAllowALongerFailover() {
    assertThat(ZooCfgWriter.failoverMillis(Map.of())).isEqualTo(5_000);
    assertThat(ZooCfgWriter.failoverMillis(Map.of("tickTime", "100"))).isEqualTo(5_000);
    assertThat(ZooCfgWriter.failoverMillis(Map.of("tickTime", "2000"))).isEqualTo(50_000);
    assertThat(ZooCfgWriter.failoverMillis(Map.of("syncLimit", "10"))).isEqualTo(10_000);
  }

  @Test
  void aPortThatIsMissingIsNamed() {
    assertThatThrownBy(() -> ZooCfgWriter.port(Map.of("quorum", 5002), "election"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("election");
  }
}
