package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a live power loss leaves, against an obvious model that copies everything at each call. */
final class PowerLossTest {
  private static final int WORLDS = 300;
  private static final int STEPS = 60;
  private static final List<String> NAMES = List.of("a", "b", "c", "d");

  @TempDir private Path folder;

  private static final class Modelled {
    private byte[] content = new byte[0];

    /** The content at the last sync, and with the truncations since then. */
    private byte[] synced = new byte[0];

    private byte[] resized = new byte[0];
    private int syncedAt;
    private int changedAt;
    private boolean allocates;
  }

  /** The names after a call, and each file's content if no later data reached the disk. */
  private record Moment(Map<String, Modelled> names, Map<Modelled, byte[]> contents) {}

  private final Map<String, Modelled> now = new TreeMap<>();
  private final List<Moment> moments = new ArrayList<>();
  private int committed;

  private void remember() {
    Map<Modelled, byte[]> contents = new HashMap<>();
    now.values().forEach(file -> contents.put(file, file.resized));
    moments.add(new Moment(new TreeMap<>(now), contents));
  }

  private void step(UnmountedDisk disk, SplittableRandom dice) throws IOException {
    String name = NAMES.get(dice.nextInt(NAMES.size()));
    String other = NAMES.get(dice.nextInt(NAMES.size()));
    int call = now.containsKey(name) ? dice.nextInt(8) : -1;
    Modelled file = now.computeIfAbsent(name, _ -> new Modelled());
    int changedAt = moments.size();
    switch (call) {
      case -1 -> disk.create(name);
      case 0 -> {
        disk.remove(name);
        now.remove(name);
      }
      case 1 -> {
        if (other.equals(name)) {
          return;
        }
        disk.rename(name, other);
        now.put(other, Objects.requireNonNull(now.remove(name)));
      }
      case 2 -> resize(disk, name, file, dice.nextInt(10_000));
      case 3, 4 -> {
        changedAt = file.changedAt;
        sync(disk, name, file);
      }
      default -> write(disk, name, file, dice);
    }
    file.changedAt = changedAt;
    remember();
  }

  private void resize(UnmountedDisk disk, String name, Modelled file, int size) throws IOException {
    disk.cut(name, size);
    file.content = Arrays.copyOf(file.content, size);
    file.resized = Arrays.copyOf(file.resized, size);
  }

  private void sync(UnmountedDisk disk, String name, Modelled file) throws IOException {
    disk.sync(name);
    committed = Math.max(committed, file.allocates ? moments.size() : file.changedAt);
    file.allocates = false;
    file.synced = file.content;
    file.resized = file.content;
    file.syncedAt = moments.size();
  }

  /** Every write extends the file, so it allocates. {@link DiskRulesTest} has overwrites. */
  private static void write(UnmountedDisk disk, String name, Modelled file, SplittableRandom dice)
      throws IOException {
    int offset = dice.nextInt(file.content.length + 1);
    byte[] bytes = new byte[file.content.length - offset + 1 + dice.nextInt(3_000)];
    dice.nextBytes(bytes);
    disk.write(name, offset, bytes, false);
    file.content = Arrays.copyOf(file.content, offset + bytes.length);
    System.arraycopy(bytes, 0, file.content, offset, bytes.length);
    file.allocates = true;
  }

  private void losePower() {
    Moment kept = moments.get(committed);
    now.clear();
    now.putAll(kept.names());
    for (Modelled file : now.values()) {
      file.content =
          file.syncedAt > committed
              ? file.synced
              : Objects.requireNonNull(kept.contents().get(file));
      file.synced = file.content;
      file.resized = file.content;
      file.allocates = false;
    }
    committed = moments.size();
    remember();
  }

  @Test
  @Tag("runs")
  void onlySyncedDataAndCommittedNamesSurvive() throws IOException {
    checkWorlds(0, WORLDS / 5);
  }

  @Test
  @Tag("slow")
  void thatHoldsInManyMoreWorlds() throws IOException {
    checkWorlds(WORLDS / 5, WORLDS);
  }

  private void checkWorlds(int from, int until) throws IOException {
    for (int world = from; world < until; world++) {
      SplittableRandom dice = new SplittableRandom(world);
      UnmountedDisk disk = UnmountedDisk.in(folder.resolve("" + world));
      now.clear();
      committed = moments.size();
      remember();
      for (int step = 0; step < STEPS; step++) {
        step(disk, dice);
        if (dice.nextInt(20) == 0) {
          var _ = disk.disk().calls().lose(DiskLoss.UNSYNCED, 0);
          losePower();
          assertThat(disk.files())
              .as("world %d, step %d", world, step)
              .containsExactlyElementsOf(now.keySet());
          for (Map.Entry<String, Modelled> file : now.entrySet()) {
            assertThat(disk.read(file.getKey()))
                .as("world %d, step %d", world, step)
                .isEqualTo(file.getValue().content);
          }
        }
      }
    }
  }
}
