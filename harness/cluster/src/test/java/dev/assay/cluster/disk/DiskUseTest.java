package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.IdleNodes;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the proofs of disk faults say about the node's own calls. */
final class DiskUseTest {
  private final UnmountedDisk disk;
  private final FaultFamily faults;

  DiskUseTest(@TempDir Path folder) throws IOException {
    disk = UnmountedDisk.in(folder);
    faults = UnmountedDisk.faults(Map.of("n1", disk), IdleNodes.faults("n1")).getFirst();
  }

  private Evidence inject(ActionKind kind) throws IOException, InterruptedException {
    return faults.inject(
        new FaultAction(0, kind, List.of("n1"), List.of(), Map.of("syncMillis", 500L)));
  }

  @Test
  void aFileThatAssayWroteDoesNotShowThatTheNodeUsesItsDisk() throws Exception {
    disk.disk().configuring(true);
    disk.create("server.conf");
    disk.disk().configuring(false);
    assertThat(inject(ActionKind.DISK_FULL))
        .isEqualTo(Evidence.inapplicableNow("n1 has written nothing to its data/ folder"));
    disk.create("log");
    assertThat(inject(ActionKind.DISK_FULL).proven()).isTrue();
  }

  @Test
  void slowSyncsDoNotApplyToANodeThatNeverSyncs() throws Exception {
    disk.create("log");
    assertThat(inject(ActionKind.DISK_SLOW))
        .isEqualTo(Evidence.inapplicableNow("n1 has never synced a file in its data/ folder"));
    disk.sync("log");
    assertThat(inject(ActionKind.DISK_SLOW).wasSkipped()).isFalse();
  }

  @Test
  void aWriteByAssayDoesNotTakeTheErrorThatIsMeantForTheNode() throws IOException {
    disk.disk().troubles().failNext(0, DiskTroubles.Call.WRITE);
    disk.disk().configuring(true);
    disk.create("server.conf");
    assertThat(disk.disk().troubles().pends(0)).isTrue();
  }

  @Test
  void aPowerLossNamesTheFilesAndChangesThatWereLost() throws IOException {
    disk.create("old");
    disk.create("log");
    disk.sync("log");
    disk.write("log", 0, new byte[30], false);
    disk.write("old", 0, new byte[70], false);
    disk.remove("old");
    disk.create("tmp");
    disk.rename("tmp", "term");
    assertThat(disk.disk().calls().lose(DiskLoss.UNSYNCED, 0).text("n1"))
        .isEqualTo(
            "n1 lost 100 unsynced bytes (70 in old, 30 in log) and 3 directory changes"
                + " (delete old, create tmp, rename tmp to term)");
  }

  @Test
  void aPowerLossNamesOnlyTheLargestOfManyLosses() throws IOException {
    for (int i = 1; i <= 8; i++) {
      disk.create("f" + i);
      disk.write("f" + i, 0, new byte[i], false);
    }
    assertThat(disk.disk().calls().lose(DiskLoss.UNSYNCED, 0).text("n1"))
        .contains("(8 in f8, 7 in f7, 6 in f6, 5 in f5, 4 in f4, and 3 more)")
        .endsWith("create f5, and 3 more)");
  }
}
