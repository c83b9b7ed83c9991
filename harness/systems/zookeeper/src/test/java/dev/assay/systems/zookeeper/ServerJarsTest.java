package dev.assay.systems.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerJarsTest {
  @Test
  void aServerUsesTheClassDataArchiveOnlyIfItWasBuilt(@TempDir Path servers) throws IOException {
    ServerJars jars = new ServerJars(List.of(servers.resolve("zookeeper/zookeeper-3.9.5.jar")));
    assertThat(jars.archiveOptions()).isEmpty();

    Path archive = Files.createFile(servers.resolve("zookeeper.jsa"));
    assertThat(jars.archiveOptions()).contains("-XX:SharedArchiveFile=" + archive);
  }
}
