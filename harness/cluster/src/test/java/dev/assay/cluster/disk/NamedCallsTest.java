package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cluster.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults that wait for one call on a named file. */
final class NamedCallsTest {
  private static final byte[] ONE = {1};

  @Test
  void onlyTheFirstSuchCallOnSuchAFileFails(@TempDir Path folder) throws IOException {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    DiskTroubles troubles = disk.disk().troubles();
    troubles.named().await(1, List.of("sync:log.*"), false);
    disk.create("snapshot.1");
    disk.write("snapshot.1", 0, ONE, true);
    disk.create("log.1");
    disk.write("log.1", 0, ONE, false);
    assertThat(troubles.pends(1)).isTrue();
    assertThatThrownBy(() -> disk.sync("log.1")).hasMessage("error 5");
    disk.sync("log.1");
    assertThat(troubles.refusals()).isOne();
    assertThat(disk.troubled()).isFalse();
  }

  @Test
  void aFaultWaitsForTheCallsBeforeItsOwnAndIgnoresThoseOfTheHarness(@TempDir Path folder)
      throws IOException {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    NamedCalls calls = disk.disk().troubles().named();
    calls.await(1, List.of("create:b", "sync:a*"), false);
    disk.create("a17");
    disk.sync("a17");
    disk.create("b");
    calls.ignore(true);
    disk.create("configuration");
    disk.sync("a17");
    calls.ignore(false);
    assertThatThrownBy(() -> disk.sync("a17")).hasMessage("error 5");
    assertThat(Files.readAllLines(folder.resolve(CallLog.FILE)))
        .map(line -> line.replaceFirst("\\d+ ", ""))
        .containsExactly("create:*", "sync:*", "create:b", "sync:*");
  }

  @Test
  void numbersAndUnusualCharactersInNamesBecomeWildcards() {
    assertThat(
            Stream.of("log.1a0f", "00-0f3.snap.db", "Log42.tmp", "a b+c#[d]").map(CallLog::pattern))
        .containsExactly("log.*", "*.snap.db", "Log*.tmp", "a*b*c*d*");
  }

  @Test
  void aHeldCallIsCarriedOutWhenItsFaultEnds(@TempDir Path folder) throws Exception {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    FutureTask<String> renaming = heldRename(disk);
    disk.disk().troubles().end(1);
    assertThat(renaming.get(60, TimeUnit.SECONDS)).isEqualTo("renamed");
    assertThat(disk.files()).containsExactly("epoch");
  }

  @Test
  void aHeldCallIsNeverCarriedOutWhenItsNodeIsKilled(@TempDir Path folder) throws Exception {
    UnmountedDisk disk = UnmountedDisk.in(folder);
    FutureTask<String> renaming = heldRename(disk);
    disk.disk().troubles().named().nodeKilled();
    assertThatThrownBy(() -> renaming.get(60, TimeUnit.SECONDS)).hasRootCauseMessage("error 5");
    assertThat(disk.files()).containsExactly("epoch.tmp");
    disk.rename("epoch.tmp", "epoch");
  }

  private static FutureTask<String> heldRename(UnmountedDisk disk) throws Exception {
    DiskTroubles troubles = disk.disk().troubles();
    troubles.named().await(1, List.of("rename:epoch.tmp"), true);
    disk.create("epoch.tmp");
    FutureTask<String> renaming =
        new FutureTask<>(() -> {
          disk.rename("epoch.tmp", "epoch");
          return "renamed";
        });
    Thread.startVirtualThread(renaming);
    assertThat(Deadline.in(Duration.ofSeconds(10)).poll(() -> !troubles.pends(1))).isTrue();
    assertThat(disk.files()).containsExactly("epoch.tmp");
    return renaming;
  }

  @Test
  void anInvalidCallPatternIsRefused() {
    assertThatThrownBy(() -> new NamedCalls().await(1, List.of("read:log.*"), false))
        .hasMessageStartingWith("the disk call read:log.* must be CALL:FILE");
  }
}
