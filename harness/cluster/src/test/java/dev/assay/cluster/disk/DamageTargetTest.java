package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.spi.SystemUnderTest.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every file of the disk is a checked file here, and every record has ten bytes. */
final class DamageTargetTest {
  private static final byte[] RECORD = "0123456789".getBytes(StandardCharsets.US_ASCII);

  private final Map<String, Long> ends = new HashMap<>();
  private UnmountedDisk disk;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    disk = UnmountedDisk.in(folder);
  }

  private void append(String name, int records) throws IOException {
    if (!disk.files().contains(name)) {
      disk.create(name);
    }
    for (int i = 0; i < records; i++) {
      disk.write(name, ends.merge(name, 10L, Long::sum) - 10, RECORD, true);
    }
  }

  private void rename(String from, String to) throws IOException {
    disk.rename(from, to);
    ends.put(to, ends.remove(from));
  }

  private void publish(String name) throws IOException {
    disk.create("new");
    disk.write("new", 0, RECORD, false);
    disk.write("new", 10, RECORD, true);
    ends.put("new", 20L);
    rename("new", name);
  }

  private List<String> targets(boolean flip) throws IOException {
    return DamageTarget.all(disk.disk(), new DurableFiles(disk.files(), List.of()), flip).stream()
        .map(each -> each.name() + " " + each.from() + "-" + each.end())
        .toList();
  }

  private List<String> cuts() throws IOException {
    return targets(false);
  }

  private List<String> flips() throws IOException {
    return targets(true);
  }

  @Test
  void aCheckpointIsTruncatedButNotTheLogBesideIt() throws IOException {
    append("log.db", 10);
    publish("checkpoint.db");
    publish("checkpoint.db");
    assertThat(cuts()).containsExactly("checkpoint.db 0-20");
    assertThat(flips()).containsExactly("log.db 0-70", "checkpoint.db 0-20");
  }

  @Test
  void theOrderOfSegmentsIsThatOfTheirWritesAndNotOfTheirNames() throws IOException {
    append("wal.10", 5);
    append("wal.9", 5);
    assertThat(cuts()).containsExactly("wal.10 0-50");
  }

  @Test
  void aSegmentIsLiveWhileItsSuccessorMayHaveOnlyAHeader() throws IOException {
    append("wal.1", 5);
    append("wal.2", 1);
    assertThat(cuts()).isEmpty();
  }

  @Test
  void anIdleLogStaysLiveWhileAnotherOneGrows() throws IOException {
    append("votes", 2);
    append("entries", 10);
    assertThat(cuts()).isEmpty();
    assertThat(flips()).containsExactly("entries 0-70");
  }

  @Test
  void logsThatWereWrittenSideBySideAreAllLive() throws IOException {
    append("shard-0", 5);
    append("shard-1", 5);
    append("shard-0", 1);
    append("shard-2", 5);
    assertThat(cuts()).isEmpty();
    assertThat(flips()).containsExactly("shard-0 0-30", "shard-1 0-20", "shard-2 0-20");
  }

  @Test
  void aLogThatWasOpenAtTheKillIsLive() throws IOException {
    append("shard-0", 5);
    Runnable close = disk.hold("shard-0");
    append("shard-1", 5);
    assertThat(cuts()).isEmpty();
    disk.disk().killing();
    close.run();
    assertThat(cuts()).isEmpty();
  }

  @Test
  void theLastLogOfAnEarlierProcessMayHaveATornEnd() throws IOException {
    append("wal.1", 5);
    disk.disk().restarting();
    append("wal.2", 5);
    assertThat(cuts()).isEmpty();
  }

  @Test
  void aCompactedLogIsLiveBeforeItsNextAppend() throws IOException {
    append("log.db", 5);
    publish("log.db");
    assertThat(flips()).isEmpty();
  }

  @Test
  void aRotatedLogIsFinishedOnceItsSuccessorHasRecords() throws IOException {
    append("current", 5);
    rename("current", "archive.1");
    append("current", 0);
    assertThat(cuts()).isEmpty();
    append("current", 2);
    assertThat(cuts()).containsExactly("archive.1 0-50");
  }

  @Test
  void preallocatedSpaceIsNeitherDataNorASuccessor() throws IOException {
    for (String name : List.of("wal.1", "wal.2")) {
      disk.create(name);
      disk.write(name, 0, new byte[500], true);
      disk.cut(name, 1000);
      disk.sync(name);
    }
    append("wal.1", 10);
    assertThat(flips()).containsExactly("wal.1 0-70");
    append("wal.2", 2);
    assertThat(cuts()).containsExactly("wal.1 0-100");
  }

  @Test
  void aHeaderThatEveryAppendRewritesIsPartOfTheTail() throws IOException {
    append("wal", 1);
    for (int i = 0; i < 9; i++) {
      disk.write("wal", 0, RECORD, false);
      append("wal", 1);
    }
    assertThat(flips()).containsExactly("wal 10-70");
  }

  @Test
  void aRecordThatHasBecomeTheLastOneAgainIsNotDamaged() throws IOException {
    append("wal", 10);
    disk.cut("wal", 50);
    disk.sync("wal");
    assertThat(flips()).isEmpty();
  }

  @Test
  void filesThatTheHarnessHasCopiedHaveNoKnownOrder() throws IOException {
    disk.disk().configuring(true);
    append("wal.1", 5);
    append("wal.2", 5);
    disk.disk().configuring(false);
    assertThat(flips()).isEmpty();
  }
}
