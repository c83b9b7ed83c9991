package dev.assay.systems.zookeeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerJvmTest {
  @Test
  void aHeapSettingEnablesTheOptimisingCompilerAndIsNotAServerKey() {
    Map<String, String> settings = Map.of("heap", "2g");
    assertThat(ServerJvm.options(Map.of())).contains("-Xmx256m", "-XX:TieredStopAtLevel=1");
    assertThat(ServerJvm.options(settings))
        .contains("-Xmx2g")
        .doesNotContain("-Xmx256m", "-XX:TieredStopAtLevel=1");
    assertThat(ZooCfgWriter.merged(Map.of(), Map.of(), settings)).isEmpty();
  }

  @Test
  void anInvalidSizeIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ServerJvm.options(Map.of("heap", "1g -Dx=y")))
        .withMessageContaining("heap must be a size such as 1g");
  }
}
