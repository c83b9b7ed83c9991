package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DynamicConfigFileTest {
  private static final String ORIGINAL = "dataDir=/d\nmyid=1\nserver.1=a:1:2\nserver.2=b:1:2\n";

  @TempDir private Path folder = Path.of("");
  private Path file = Path.of("");

  @BeforeEach
  void writeTheOriginal() throws IOException {
    file = Files.writeString(folder.resolve("zoo.cfg"), ORIGINAL);
  }

  private void reconfigure(long version, String second) throws IOException {
    try (DynamicConfigFile files = new DynamicConfigFile(ServerConfig.load(file))) {
      files.update(version, new TreeMap<>(Map.of(1, "a:1:2:participant", 2, second)));
    }
  }

  @Test
  void theOriginalFileAndEveryEarlierVersionRemain() throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

    reconfigure(0x1a, "b:1:2:observer");
    reconfigure(0x2b, "b:1:2:participant");

    assertThat(file).content().doesNotContain("server.", "dynamic.1a").endsWith("dynamic.2b\n");
    assertThat(folder.resolve("zoo.cfg.dynamic.1a")).content().contains("b:1:2:observer");
    assertThat(folder.resolve("zoo.cfg.bak")).hasContent(ORIGINAL);
    assertThat(Files.getPosixFilePermissions(folder.resolve("zoo.cfg.bak")))
        .isEqualTo(Files.getPosixFilePermissions(file));
  }

  @Test
  void theOriginalFileIsNotChangedIfItCannotBeBackedUp() throws IOException {
    Files.createDirectories(folder.resolve("zoo.cfg.bak/occupied"));

    reconfigure(0x1a, "b:1:2:observer");

    assertThat(file).hasContent(ORIGINAL);
  }
}
