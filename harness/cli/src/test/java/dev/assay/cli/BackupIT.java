package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.backup.HeldFiles;
import dev.assay.cli.backup.NodeFiles;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The root's version counts the writes. */
final class BackupIT {
  private static final int BACKUPS = 8;
  private static final int WRITES = 12;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"broadcast=zab", "broadcast=paxos"})
  @Tag("slow")
  void everyBackupUnderLoadHasAllThatWasAcknowledgedBeforeIt(String broadcast) throws Exception {
    List<Integer> acknowledged = new ArrayList<>();
    try (LocalServer server = server("data", broadcast, "snapCount=3", "txnLogSizeLimitInKb=16")) {
      AtomicBoolean done = new AtomicBoolean();
      FutureTask<Boolean> load =
          new FutureTask<>(() -> {
            while (!done.get()) {
              write(server, 1);
            }
            return true;
          });
      Thread.ofPlatform().daemon().start(load);
      for (int i = 0; i < BACKUPS; i++) {
        write(server, WRITES);
        acknowledged.add(writes(server));
        assertThat(assay("backup", "data", "backup" + i)).isZero();
      }
      done.set(true);
      assertThat(load.get(1, TimeUnit.MINUTES)).isTrue();
    }

    for (int i = 0; i < BACKUPS; i++) {
      assertThat(assay("restore", "backup" + i, "restored" + i)).isZero();
      try (LocalServer server = server("restored" + i, broadcast)) {
        assertThat(writes(server)).isGreaterThanOrEqualTo(acknowledged.get(i));
      }
    }
  }

  @Test
  void filesThatTheServerDeletesDuringABackupAreStillCopied() throws Exception {
    Path state = folder.resolve("data/state");
    try (LocalServer server = server("data", "snapCount=3", "txnLogSizeLimitInKb=16")) {
      write(server, WRITES);
      try (HeldFiles files = HeldFiles.of(NodeFiles.in(state))) {
        Path newest = NodeFiles.in(state).segments().getLast();
        for (int i = 0; i < 10_000 && Files.exists(newest); i++) {
          write(server, 1);
        }
        assertThat(newest).doesNotExist();
        files.copyTo(Files.createDirectories(folder.resolve("copy/state")));
      }
    }

    try (LocalServer server = server("copy")) {
      assertThat(writes(server)).isEqualTo(WRITES);
    }
  }

  @Test
  @Tag("slow")
  void aLogOnAnotherDiskIsBackedUpAndNeverOverwritten() throws Exception {
    String log = "dataLogDir=" + folder.resolve("log");
    backUp(log);
    Files.move(folder.resolve("data/state"), folder.resolve("old-snapshots"));

    assertThat(assay("restore", "backup", "data")).isEqualTo(ExitCode.USAGE);

    Files.move(folder.resolve("log/state"), folder.resolve("old-log"));
    assertThat(assay("restore", "backup", "data")).isZero();
    try (LocalServer server = server("data", log)) {
      assertThat(writes(server)).isEqualTo(WRITES);
    }
  }

  @Test
  void nothingIsOverwrittenAndOnlyTheOwnerCanReadABackup() throws Exception {
    backUp("");

    assertThat(assay("backup", "data", "backup")).isEqualTo(ExitCode.USAGE);
    assertThat(assay("restore", "backup", "data")).isEqualTo(ExitCode.USAGE);
    assertThat(assay("backup", "missing", "other")).isEqualTo(ExitCode.NO_INPUT);
    assertThat(assay("restore", "missing", "other")).isEqualTo(ExitCode.NO_INPUT);
    assertThat(folder.resolve("other")).doesNotExist();
    assertThat(Files.getPosixFilePermissions(folder.resolve("backup")))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  @Tag("slow")
  void aTruncatedBackupIsNotRestored() throws Exception {
    backUp("");
    halve(NodeFiles.in(folder.resolve("backup")).segments().getLast());

    assertThat(assay("restore", "backup", "restored")).isEqualTo(ExitCode.NO_INPUT);
    assertThat(folder.resolve("restored")).isEmptyDirectory();
  }

  @Test
  void damagedDataMakeNoBackup() throws Exception {
    backUp("");
    halve(NodeFiles.named(folder.resolve("data/state"), "snapshot.").getLast());

    assertThat(assay("backup", "data", "second/backup")).isEqualTo(ExitCode.NO_INPUT);
    assertThat(folder.resolve("second")).isEmptyDirectory();
  }

  private void backUp(String setting) throws Exception {
    try (LocalServer server = server("data", "snapCount=3", setting)) {
      write(server, WRITES);
      long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
      while (NodeFiles.named(folder.resolve("data/state"), "snapshot.").isEmpty()) {
        assertThat(System.nanoTime()).as("a snapshot in time").isLessThan(deadline);
        assertThat(writes(server)).isEqualTo(WRITES);
      }
    }
    assertThat(assay("backup", "data", "backup")).isZero();
  }

  private static void halve(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
  }

  private LocalServer server(String data, String... settings) throws Exception {
    return new LocalServer(folder.resolve(data), settings);
  }

  private static void write(LocalServer server, int times) throws Exception {
    for (int i = 0; i < times; i++) {
      server.client().setData("/", new byte[4_000], -1);
    }
  }

  private static int writes(LocalServer server) throws Exception {
    return server.client().exists("/", false).getVersion();
  }

  private int assay(String command, String from, String to) {
    return Main.execute(command, folder.resolve(from).toString(), folder.resolve(to).toString());
  }
}
