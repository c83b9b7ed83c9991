package dev.assay.engine.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.engine.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DistributionTest {
  @TempDir private Path home;

  private static Path folder(Map<String, String> properties, Map<String, String> environment) {
    Properties all = new Properties();
    all.putAll(properties);
    return Systems.distribution(all, environment);
  }

  @Test
  void theLauncherSuppliesTheHomeFolder() {
    assertThat(folder(Map.of("assay.dist", "dist", "assay.home", "home"), Map.of()))
        .isEqualTo(Path.of("dist"));
  }

  @Test
  void aCheckoutAndItsBuildAreBothAHome() throws IOException {
    Path dist = home.resolve("target/dist");
    Files.createDirectories(dist.resolve("systems"));
    assertThat(folder(Map.of(), Map.of("ASSAY_HOME", home.toString()))).isEqualTo(dist);
    assertThat(folder(Map.of(), Map.of("ASSAY_HOME", dist.toString()))).isEqualTo(dist);
    assertThat(folder(Map.of("assay.home", home.toString()), Map.of("ASSAY_HOME", "none")))
        .isEqualTo(dist);
  }

  @Test
  void aMissingDistributionIsReportedWithHowToGetIt() {
    assertThatThrownBy(() -> folder(Map.of(), Map.of()))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("set ASSAY_HOME (or -Dassay.home) to an unpacked release");
    assertThatThrownBy(() -> folder(Map.of(), Map.of("ASSAY_HOME", home.toString())))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(home + " contains no build of Assay");
  }
}
