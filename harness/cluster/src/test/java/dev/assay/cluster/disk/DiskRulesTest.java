package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.assay.cluster.MonotonicClock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rules of docs/reference/disks.md. Each case requires the live fault and the computed state to
 * agree.
 */
final class DiskRulesTest {
  private static final int PAGE = SparseFile.PAGE;

  private final Path folder;
  private Path node;
  private UnmountedDisk disk;

  DiskRulesTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    node = folder.resolve("first");
    disk = start(node, DiskImage.EMPTY);
  }

  private static UnmountedDisk start(Path node, DiskImage content) throws IOException {
    DiskJournal.create(Files.createDirectory(node).resolve(DiskJournal.FILE), content, 0);
    UnmountedDisk disk = UnmountedDisk.in(node);
    disk.disk().troubles().latency().makeInstant();
    return disk;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  private void write(String name, long offset, String text) throws IOException {
    disk.write(name, offset, bytes(text), false);
  }

  private void create(String name, String text) throws IOException {
    disk.create(name);
    disk.write(name, 0, bytes(text), true);
  }

  /** Each file with its content, in which a dot is a zero and a plus sign repeats a byte. */
  private static String text(Path root) throws IOException {
    try (Stream<Path> tree = Files.walk(root)) {
      List<String> files = new ArrayList<>();
      for (Path file : tree.filter(Files::isRegularFile).sorted().toList()) {
        String content = Files.readString(file, StandardCharsets.ISO_8859_1).replace('\0', '.');
        files.add(root.relativize(file) + "=" + content.replaceAll("(.)\\1{9,}+", "$1+"));
      }
      files.removeIf(file -> file.startsWith(FaultyDisk.PROBE));
      return String.join(" ", files);
    }
  }

  private String live() throws IOException {
    return text(node.resolve(NodeDisk.BACKING).resolve("files"));
  }

  private DiskImage computed(DiskLoss loss, long instant) throws IOException {
    try (DiskPlayback playback = new DiskPlayback(node.resolve(DiskJournal.FILE))) {
      playback.advanceTo(instant);
      return playback.after(loss, 0);
    }
  }

  private String after(DiskLoss loss) throws IOException {
    long instant = MonotonicClock.nanos();
    var _ = disk.disk().calls().lose(loss, 0);
    computed(loss, instant).writeTo(folder.resolve("computed"));
    assertThat(text(folder.resolve("computed"))).isEqualTo(live());
    return live();
  }

  /** A durable log and state file, and then a rename that no sync has followed. */
  private void replaceTheState() throws IOException {
    create("log", "0000");
    create("state", "old");
    create("tmp", "new");
    disk.rename("tmp", "state");
  }

  @Test
  void aDataSyncOfAnOverwriteCommitsNoRename() throws IOException {
    replaceTheState();
    write("log", 0, "1");
    disk.syncData("log");
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo("log=1000 state=old tmp=new");
  }

  @Test
  void aFullSyncOfAnOverwriteCommitsItsTimestampAndSoTheRename() throws IOException {
    replaceTheState();
    write("log", 0, "1");
    disk.sync("log");
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo("log=1000 state=new");
  }

  @Test
  void aSyncOfAnUnchangedFileCommitsNothing() throws IOException {
    replaceTheState();
    disk.sync("log");
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo("log=0000 state=old tmp=new");
  }

  @Test
  void aDataSyncOfAnAppendCommitsTheRename() throws IOException {
    replaceTheState();
    write("log", 4, "1");
    disk.syncData("log");
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo("log=00001 state=new");
  }

  @ParameterizedTest
  @CsvSource({"false, state=new", "true, state=old tmp=new"})
  void aDataSyncCommitsTheRenameIfItFillsAHole(boolean filled, String rest) throws IOException {
    disk.create("ring");
    disk.cut("ring", PAGE);
    disk.write("ring", 0, new byte[filled ? PAGE : 0], true);
    replaceTheState();
    write("ring", 0, "1");
    disk.syncData("ring");
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo("log=0000 ring=1.+ " + rest);
  }

  @ParameterizedTest
  @CsvSource({"UNSYNCED, log=ab", "ZEROS, log=ab.+", "TORN, log=abx+", "DATA, log=ab"})
  void anAppendMayLeaveZerosOrItsFirstPages(DiskLoss loss, String left) throws IOException {
    create("log", "ab");
    write("log", 2, "x".repeat(PAGE - 2) + "yz");
    assertThat(after(loss)).isEqualTo(left);
  }

  private void failASync() throws IOException {
    create("log", "ab");
    write("log", 2, "cd");
    disk.disk().troubles().failNext(0, DiskTroubles.Call.SYNC);
    assertThatIOException().isThrownBy(() -> disk.sync("log"));
    disk.sync("log");
    assertThat(live()).isEqualTo("log=abcd");
  }

  @Test
  void aRepeatedSyncSucceedsWithoutThePagesOfTheFailedOne() throws IOException {
    failASync();
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo("log=ab..");
  }

  @Test
  void aDroppedPageIsSavedIfItIsWrittenAgain() throws IOException {
    failASync();
    disk.write("log", 4, bytes("e"), true);
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo("log=abcde");
  }

  @Test
  void aRestartedNodeReadsWhatTheDiskHolds() throws IOException {
    failASync();
    disk.disk().clearWriteBackErrors();
    assertThat(live()).isEqualTo("log=ab..");
    disk.write("log", 4, bytes("e"), true);
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo("log=ab..e");
  }

  @Test
  void aFailingDiskFailsOnlyTheSyncsThatHaveData() throws IOException {
    create("log", "a");
    disk.disk().troubles().failWriteBack(0);
    for (int offset = 1; offset < 4; offset++) {
      write("log", offset, "b");
      assertThatIOException().isThrownBy(() -> disk.syncData("log"));
      disk.syncData("log");
    }
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo("log=a...");
  }

  @ParameterizedTest
  @CsvSource({"false, log=0000 state=old tmp=new", "true, log=00001 state=new"})
  void aKillLeavesItsChangesUnsyncedForALaterPowerLoss(boolean syncs, String left)
      throws IOException {
    replaceTheState();
    write("log", 4, "1");
    long instant = MonotonicClock.nanos();
    disk.create("later");
    DiskImage killed = computed(DiskLoss.KILL, instant);
    node = folder.resolve("second");
    disk = start(node, killed);
    assertThat(live()).isEqualTo("log=00001 state=new");
    if (syncs) {
      disk.syncData("log");
    }
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo(left);
  }

  @ParameterizedTest
  @CsvSource({"'', d/a=1 e/b=2", "d, d/a=1 d/c=3 e/a=4 e/b=2", "e, d/a=1 e/a=4 e/b=2"})
  void underPosixOnlyASyncOfItsFolderKeepsAName(String synced, String left) throws IOException {
    disk.makeFolder("d");
    disk.makeFolder("e");
    create("d/a", "1");
    create("e/b", "2");
    create("d/moved", "4");
    disk.remove("d/moved");
    for (String each : List.of("d", "e", "")) {
      disk.syncFolder(each);
    }
    create("d/moved", "4");
    disk.rename("d/moved", "e/a");
    create("d/c", "3");
    disk.syncFolder(synced);
    assertThat(after(DiskLoss.FOLDERS)).isEqualTo(left);
  }

  @Test
  void aFolderThatWasRenamedReturnsWithItsFilesAndLinks() throws IOException {
    disk.makeFolder("d");
    disk.create("d/a");
    disk.link("hard", "d/a");
    disk.write("d/a", 0, bytes("1"), true);
    disk.rename("d", "e");
    disk.remove("e/a");
    write("hard", 0, "2");
    assertThat(after(DiskLoss.UNSYNCED)).isEqualTo("d/a=1 hard=1");
  }

  @Test
  void aDiskThatIsNeverSyncedWritesBackWithinItsBound() throws IOException {
    UnmountedDisk plain = UnmountedDisk.in(folder.resolve("plain"));
    plain.create("log");
    byte[] chunk = bytes("x".repeat(1 << 20));
    long size = 0;
    for (; size < BackingFolder.MOST_UNSYNCED_BYTES; size += chunk.length) {
      plain.write("log", size, chunk, false);
    }
    plain.write("log", size, chunk, false);
    assertThat(plain.disk().calls().lose(DiskLoss.UNSYNCED, 0).bytes()).isBetween(1L, size / 2);
    assertThat(plain.size("log")).isBetween(size / 2, size);
  }
}
