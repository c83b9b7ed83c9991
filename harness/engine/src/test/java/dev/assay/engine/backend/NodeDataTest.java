package dev.assay.engine.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.assay.cluster.linux.Mounts;
import dev.assay.cluster.linux.Program;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.DataLimit;
import dev.assay.engine.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limit on the data that a run's nodes leave behind. */
class NodeDataTest {
  @TempDir private Path folder;

  private Path file(String name, int kibibytes) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.write(file, new byte[kibibytes << 10]);
  }

  private NodeData trimmed(String limit) {
    NodeData data = new NodeData(new RunFiles(folder), DataLimit.parse("--keep-data", limit));
    data.trim();
    return data;
  }

  @Test
  void theLargestFilesOfAllNodesAreDroppedUntilTheRestFits() throws IOException {
    List<Path> large = List.of(file("nodes/n1/data/server.log", 9), file("nodes/n2/raft.log", 8));
    List<Path> kept =
        List.of(
            file("nodes/n1/data/db", 7),
            file("nodes/n2/zoo.cfg", 3),
            file("nodes/n1/server.log", 50),
            file("nodes/n1/disk-calls.log", 50),
            file("history.jsonl", 50));
    assertThat(trimmed("all").notice()).isEmpty();
    assertThat(trimmed("27k").notice()).isEmpty();
    assertThat(trimmed("10k").notice().orElseThrow())
        .startsWith("node data exceeded 10 KiB: dropped 2 files (17 KiB)")
        .contains("--keep-data all");
    assertThat(large).noneMatch(Files::exists);
    assertThat(kept).allMatch(Files::exists);
    assertThat(folder.resolve("dropped-data.txt"))
        .hasContent("9216\tnodes/n1/data/server.log\n8192\tnodes/n2/raft.log");
  }

  @Test
  void aValidRunLosesItsDataDirectoriesWithoutANotice() throws IOException {
    file("nodes/n1/data/wal/1", 9);
    file("nodes/n1/data/db", 1);
    Path configuration = file("nodes/n1/zoo.cfg", 1);
    NodeData data = trimmed("4k");
    data.discard();
    data.trim();
    assertThat(data.notice()).isEmpty();
    assertThat(folder.resolve("nodes/n1/data")).doesNotExist();
    assertThat(folder.resolve("dropped-data.txt")).doesNotExist();
    assertThat(configuration).exists();
  }

  @Test
  void aSymlinkTargetIsUnharmed() throws IOException {
    Path theirs = file("theirs/data/db", 9);
    Path own = file("nodes/n1/data/db", 1);
    Files.createSymbolicLink(own.resolveSibling("soft"), theirs);
    Files.createLink(own.resolveSibling("hard"), theirs);
    Files.createSymbolicLink(folder.resolve("nodes/n2"), folder.resolve("theirs"));
    Files.createSymbolicLink(
        file("nodes/n3/server.log", 1).resolveSibling("data"), folder.resolve("theirs/data"));
    trimmed("0").discard();
    assertThat(own).doesNotExist();
    assertThat(theirs).hasSize(9 << 10);
  }

  @Test
  void aMountedFolderIsUnharmed() throws Exception {
    Path theirs = file("theirs/db", 9);
    Path mount = Files.createDirectories(folder.resolve("nodes/n1/data/my volume"));
    List<String> bind = List.of("mount", "--bind", folder + "/theirs", mount.toString());
    try {
      var _ = Program.run("", bind);
    } catch (IOException refused) {
      abort("a bind mount needs root: " + refused.getMessage());
    }
    try {
      trimmed("0").discard();
    } finally {
      assertThat(Mounts.detach(mount)).isTrue();
    }
    assertThat(theirs).hasSize(9 << 10);
  }

  @Test
  void aLimitIsASizeWithAUnit() {
    assertThat(DataLimit.parse("X", "200MB").bytes()).isEqualTo(200 << 20);
    assertThat(DataLimit.parse("X", "999999999g").bytes()).isEqualTo(999_999_999L << 30);
    for (String wrong : List.of("", "200", "-1m", "1.5g", "99999999999999999999g")) {
      assertThatThrownBy(() -> DataLimit.parse("X", wrong))
          .isInstanceOf(UsageException.class)
          .hasMessageStartingWith("X must be all, 0 or a size");
    }
  }
}
