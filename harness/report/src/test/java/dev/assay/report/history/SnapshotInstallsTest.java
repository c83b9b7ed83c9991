package dev.assay.report.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotInstallsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "installing the snapshot of slot 812 at slot 3",
        "[INFO] raft: Installed remote snapshot",
        "Getting a snapshot from leader 0x200000012",
        "{\"level\":\"info\",\"msg\":\"received and saved database snapshot\"}",
        "2 [commit: 300] restored snapshot [index: 300, term: 2]",
        "Full resync from master: 8a3f:1201",
        "[INF] Catchup for stream 'APP > KV_assay' complete",
        "Snapshot is installed at commit index: 90"
      })
  void aSnapshotFromAnotherNodeCounts(String line) {
    assertThat(SnapshotInstalls.count("started\n" + line + "\nserving\n" + line)).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "saved a snapshot at slot 500",
        "restored from snapshot: id=2-301",
        "Reading snapshot /data/snapshot.0",
        "sending the snapshot of slot 812 to node 3",
        "error while installing snapshot: disk full",
        "[WRN] Catchup for stream 'APP > KV_assay' stalled",
        "received a stale snapshot",
        "installed state machine"
      })
  void aNodesOwnSnapshotsAndFailedOnesDoNot(String line) {
    assertThat(SnapshotInstalls.count(line)).isZero();
  }

  @Test
  void severalLinesOnOneSnapshotCountOnce() {
    String one = "receiving snapshot %d%ninstalled snapshot %d%n";
    assertThat(SnapshotInstalls.count(one.formatted(1, 1) + one.formatted(7, 7))).isEqualTo(2);
  }

  @Test
  void aCatchUpThatBothEndsLogCountsOnce(@TempDir Path folder) throws IOException {
    String line = "[INF] Catchup for stream 'APP > KV_assay' complete (took 2ms)\n";
    Path sender = Files.writeString(folder.resolve("n1"), line + line);
    Path receiver = Files.writeString(folder.resolve("n2"), line + line);
    assertThat(SnapshotInstalls.in(List.of(sender, receiver, folder.resolve("n3")))).isEqualTo(2);
  }
}
