package dev.assay.core.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class SettingNumberTest {
  @Test
  void returnsTheHighestValueOfAllNodesOrTheDefault() {
    Map<String, String> both =
        Map.of("tickTime", "300", "older.tickTime", "2000", "myTickTime", "9");
    assertThat(SettingNumber.highest(both, "tickTime", 200)).isEqualTo(2_000);
    assertThat(SettingNumber.highest(Map.of("tickTime", "100"), "tickTime", 200)).isEqualTo(100);
    assertThat(SettingNumber.highest(Map.of(), "tickTime", 200)).isEqualTo(200);
    assertThat(SettingNumber.highest(Map.of("tickTime", "2 s"), "tickTime", 200)).isEqualTo(200);
  }
}
