package dev.assay.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
  @Test
  void aCopyKeepsLinksAsLinksAndTakesNothingFromBeyondThem(@TempDir Path top) throws IOException {
    Path outside = Files.createDirectory(top.resolve("outside"));
    Files.writeString(outside.resolve("other"), "not the node's");
    Path data = Files.createDirectory(top.resolve("data"));
    Files.writeString(Files.createDirectory(data.resolve("wal")).resolve("log"), "entries");
    Files.createSymbolicLink(data.resolve("link"), outside);
    Files.createSymbolicLink(data.resolve("dangling"), Path.of("missing"));
    Path copy = Files.createDirectory(top.resolve("copy"));

    DataFolder.copy(data, DataFolder.entries(data), copy);
    DataFolder.sync(copy);

    assertThat(DataFolder.entries(copy))
        .map(Path::toString)
        .containsExactly("dangling", "link", "wal", "wal/log");
    assertThat(Files.readSymbolicLink(copy.resolve("link"))).isEqualTo(outside);
    assertThat(copy.resolve("wal/log")).hasContent("entries");
  }
}
