package dev.assay.core.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class CleanEnvironmentTest {
  @Test
  void variablesThatCouldConfigureAServerAreRemoved() {
    Map<String, String> environment =
        new TreeMap<>(
            Map.of(
                "PATH", "/bin",
                "LC_ALL", "de_DE.UTF-8",
                "ETCD_CONFIG_FILE", "mine.yml",
                "ZOOCFGDIR", "conf",
                "JDK_JAVA_OPTIONS", "-Dzookeeper.x=y",
                "CLASSPATH", "classes",
                "https_proxy", "http://proxy:3128",
                "LD_PRELOAD", "mine.so",
                "WHAT_A_LATER_VERSION_ASKS_FOR", "1"));
    CleanEnvironment.clean(environment);
    assertThat(environment).isEqualTo(Map.of("PATH", "/bin", "LC_ALL", "de_DE.UTF-8"));
  }
}
