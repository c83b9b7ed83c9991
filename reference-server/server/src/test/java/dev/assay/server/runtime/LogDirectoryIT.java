package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log on a disk of its own. */
final class LogDirectoryIT {
  private static final int WRITES = 12;

  @TempDir private Path folder = Path.of("");

  private ServerProcess start(String log) {
    return ServerProcess.start(
        Options.parse(
            List.of(
                "--port",
                "0",
                "--data",
                folder.resolve("data").toString(),
                "--set",
                "snapCount=5",
                "--set",
                "dataLogDir=" + folder.resolve(log))));
  }

  /** Starts a server, writes, and says how many writes of all starts it has. */
  private int written(String log) throws Exception {
    try (ServerProcess server = start(log)) {
      assertThat(server.awaitServing(Duration.ofSeconds(30))).isPresent();
      try (OfficialClient client = OfficialClient.connect(server.clientPort(), new Watching())) {
        for (int i = 0; i < WRITES; i++) {
          client.setData("/", new byte[1], -1);
        }
        return client.exists("/", false).getVersion();
      }
    }
  }

  private List<Path> files(String directory, String prefix) throws IOException {
    try (Stream<Path> all = Files.list(folder.resolve(directory).resolve("state"))) {
      return all.filter(file -> String.valueOf(file.getFileName()).startsWith(prefix)).toList();
    }
  }

  @Test
  void logAndSnapshotsLieApartAndTheServerDoesNotStartWithoutItsLog() throws Exception {
    assertThat(written("fast")).isEqualTo(WRITES);
    assertThatThrownBy(() -> start("data")).hasMessageContaining("set dataLogDir");
    assertThatThrownBy(() -> start("other")).hasMessageContaining("set dataLogDir");
    assertThat(written("fast")).isEqualTo(2 * WRITES);
    assertThat(files("fast", "")).isNotEmpty().hasSameElementsAs(files("fast", "log."));
    assertThat(files("data", "log.")).isEmpty();
    assertThat(files("data", "snapshot.")).isNotEmpty();
  }

  @Test
  void aLogInTheDataDirectoryIsUsedUntilItIsMoved() throws Exception {
    assertThat(written("data")).isEqualTo(WRITES);
    assertThat(written("fast")).isEqualTo(2 * WRITES);
    Path target = Files.createDirectories(folder.resolve("fast/state"));
    for (Path log : files("data", "log.")) {
      Files.copy(log, target.resolve(log.getFileName()));
    }
    assertThatThrownBy(() -> start("fast")).hasMessageContaining("keep only one of the two logs");
    for (Path log : files("data", "log.")) {
      Files.delete(log);
    }
    assertThat(written("fast")).isEqualTo(3 * WRITES);
  }
}
