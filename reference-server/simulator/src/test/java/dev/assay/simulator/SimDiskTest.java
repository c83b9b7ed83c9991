package dev.assay.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.run.Seed;
import dev.assay.server.env.Event;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What a disk keeps, and how it fails. */
class SimDiskTest {
  private static final long SECOND = 1_000_000_000L;

  private World world = new World(new Seed(1));
  private SimDisk disk = new SimDisk(world, new Seed(2).random());
  private final List<Long> synced = new ArrayList<>();
  private final List<String> failures = new ArrayList<>();

  SimDiskTest() {
    boot();
  }

  private void boot() {
    disk.serve(event -> {
      if (event instanceof Event.Synced(long token)) {
        synced.add(token);
      } else {
        failures.add(((Event.DiskFailed) event).reason());
      }
    });
  }

  private void fresh(long seed) {
    world = new World(new Seed(seed));
    disk = new SimDisk(world, new Seed(seed).fork("disk").random());
    boot();
  }

  private void settle() {
    assertThat(world.runUntil(world.now() + 60 * SECOND, () -> false)).isFalse();
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private String read(String name) {
    return new String(
        disk.log().read(name, 0, (int) disk.log().size(name)), StandardCharsets.US_ASCII);
  }

  private void durable(String name, String content) {
    disk.log().append(name, bytes(content));
    disk.log().sync(name);
    disk.log().syncDirectory();
    settle();
  }

  /**
   * The directory against a model: every name is certain or not, and a name that is there after a
   * power loss holds a content that it had at some time since it was certain.
   */
  @Test
  void aPowerLossLeavesEveryDurableNameAndAnySelectionOfLaterChanges() {
    TreeSet<String> fates = new TreeSet<>();
    for (long seed = 1; seed <= 500; seed++) {
      fresh(seed);
      durable("stays", "1");
      durable("deleted", "2");
      durable("renamed", "3");
      disk.log().append("created", bytes("4"));
      disk.log().sync("created");
      disk.log().delete("deleted");
      disk.log().rename("renamed", "other");
      disk.losePower();
      assertThat(read("stays")).as("seed %d", seed).isEqualTo("1");
      boolean back = disk.log().size("renamed") >= 0;
      assertThat(disk.log().size("other") >= 0).as("one of both names").isNotEqualTo(back);
      assertThat(read(back ? "renamed" : "other")).isEqualTo("3");
      fates.add(back ? "the renaming is lost" : "the renaming is kept");
      fates.add(disk.log().size("deleted") >= 0 ? "the deletion is lost" : "the deletion is kept");
      fates.add(disk.log().size("created") >= 0 ? "the creation is kept" : "the creation is lost");
    }
    assertThat(fates).hasSize(6);
  }

  @Test
  void aSyncOfTheDirectoryMakesAllEarlierChangesOfNamesDurable() {
    for (long seed = 1; seed <= 100; seed++) {
      fresh(seed);
      durable("a", "1");
      disk.log().rename("a", "b");
      disk.log().append("c", bytes("2"));
      disk.log().sync("c");
      disk.log().syncDirectory();
      settle();
      disk.log().delete("b");
      disk.log().append("b", bytes("3"));
      disk.losePower();
      assertThat(disk.log().list()).as("seed %d", seed).contains("c").doesNotContain("a");
      assertThat(read("c")).isEqualTo("2");
    }
  }

  @Test
  void aSyncCoversWhatWasWrittenBeforeItAndNothingElse() {
    TreeMap<Long, Long> sizes = new TreeMap<>();
    for (long seed = 1; seed <= 200; seed++) {
      fresh(seed);
      durable("f", "");
      disk.log().append("f", new byte[100]);
      disk.log().sync("f");
      disk.log().append("f", new byte[100]);
      settle();
      disk.losePower();
      sizes.merge(disk.log().size("f"), 1L, Long::sum);
    }
    assertThat(sizes.firstKey()).isGreaterThanOrEqualTo(100);
    assertThat(sizes.lastKey()).isLessThanOrEqualTo(200);
    assertThat(sizes).hasSizeGreaterThan(20);
  }

  @Test
  void aKilledProcessLosesNoWritesAndGetsNoSyncCompletion() {
    disk.log().append("f", bytes("12"));
    disk.log().sync("f");
    disk.loseProcess();
    boot();
    settle();
    assertThat(synced).isEmpty();
    assertThat(read("f")).isEqualTo("12");
  }

  @Test
  void syncsCompleteInTheirOrderAndASlowDiskTakesItsTime() {
    disk.slowDown(SECOND);
    List<Long> asked = new ArrayList<>();
    disk.log().append("f", bytes("1"));
    for (int i = 0; i < 20; i++) {
      asked.add(disk.log().sync("f"));
    }
    assertThat(world.runUntil(SECOND / 2, () -> !synced.isEmpty())).isFalse();
    settle();
    assertThat(synced).isEqualTo(asked);
    disk.slowDown(0);
    long began = world.now();
    disk.log().sync("f");
    assertThat(world.runUntil(began + SECOND / 10, () -> synced.size() == 21)).isTrue();
  }

  @Test
  void aFullDiskAcceptsAPartialWriteAndNotifiesTheProcessOnce() {
    durable("f", "12345");
    disk.full(true);
    disk.log().append("f", bytes("6789"));
    disk.log().append("f", bytes("never"));
    final long token = disk.log().sync("f");
    settle();
    assertThat(failures).containsExactly("no space left on device");
    assertThat(synced).doesNotContain(token);
    assertThat("123456789").startsWith(read("f"));
    assertThat(read("f")).startsWith("12345");
    assertThat(disk.refusals()).isEqualTo(1);
    disk.loseProcess();
    boot();
    disk.full(false);
    disk.log().append("f", bytes("x"));
    assertThat(read("f")).endsWith("x");
    assertThat(disk.faulty()).isFalse();
  }

  @Test
  void aWriteThatFailsFailsOnce() {
    disk.failNext(SimDisk.Failing.WRITE);
    disk.log().append("f", bytes("1234"));
    settle();
    assertThat(failures).containsExactly("input/output error in a write");
    assertThat(disk.faulty()).isTrue();
    disk.loseProcess();
    boot();
    disk.log().append("g", bytes("1"));
    settle();
    assertThat(failures).hasSize(1);
  }

  @Test
  void aSyncThatFailsDropsPagesAsIfTheyHadBeenWritten() {
    TreeSet<Long> sizes = new TreeSet<>();
    for (long seed = 1; seed <= 100; seed++) {
      fresh(seed);
      durable("f", "12345");
      failures.clear();
      synced.clear();
      disk.log().append("f", new byte[2_000]);
      disk.failNext(SimDisk.Failing.SYNC);
      disk.log().sync("f");
      settle();
      assertThat(failures).containsExactly("input/output error in a sync");
      assertThat(synced).isEmpty();
      disk.loseProcess();
      long left = disk.log().size("f");
      assertThat(new String(disk.log().read("f", 0, 5), StandardCharsets.US_ASCII))
          .isEqualTo("12345");
      sizes.add(left);
      boot();
      disk.log().sync("f");
      settle();
      disk.losePower();
      assertThat(disk.log().size("f")).as("what is left is left").isEqualTo(left);
    }
    assertThat(sizes).hasSizeGreaterThan(50);
  }

  @Test
  void afterAFailureNoCallHasAnyEffect() {
    durable("f", "12345");
    durable("g", "1");
    disk.full(true);
    disk.log().append("f", bytes("6"));
    long length = disk.log().size("f");
    disk.full(false);
    disk.log().append("f", bytes("7"));
    disk.log().truncate("f", 1);
    disk.log().rename("g", "h");
    disk.log().delete("f");
    int before = synced.size();
    disk.log().sync("f");
    disk.log().syncDirectory();
    settle();
    assertThat(synced).hasSize(before);
    assertThat(disk.log().size("f")).isEqualTo(length);
    assertThat(disk.log().list()).containsExactly("f", "g");
  }

  @Test
  void aFileThatIsNotThereCannotBeSynced() {
    assertThatThrownBy(() -> disk.log().sync("nothing")).hasMessage("no file nothing");
    assertThat(disk.log().size("nothing")).isEqualTo(-1);
  }
}
