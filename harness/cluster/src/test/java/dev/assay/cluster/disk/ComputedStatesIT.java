package dev.assay.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares computed states with what real processes leave on a mounted disk. */
final class ComputedStatesIT {
  private static final long SEED = Long.getLong("assay.seed", 1);
  private static final int SEQUENCES = Integer.getInteger("assay.sequences", 25);

  /** Makes N random calls in its working directory, with files left open, and kills itself. */
  private static final String CALLS =
      """
      import os, random, sys
      random.seed(int(sys.argv[1]))
      pick, upto, files = random.choice, random.randrange, []
      def name() -> str: return pick(['a', 'b', 'c', 'd/a', 'd/b', 'e/a'])
      def create() -> None:
          flags = os.O_RDWR | os.O_CREAT | pick([0, 0, 0, os.O_TRUNC, os.O_DSYNC])
          files.append(os.open(name(), flags, 0o640))
      def write() -> None:
          offset = pick([0, upto(9000), upto(200000)])
          os.pwrite(pick(files), random.randbytes(1 + upto(9000)), offset)
      calls = [create] * 4 + [write] * 6 + [
          lambda: os.fsync(pick(files)),
          lambda: os.fdatasync(pick(files)),
          lambda: os.fsync(os.open('.', os.O_RDONLY)),
          lambda: os.ftruncate(pick(files), upto(20000)),
          lambda: os.posix_fallocate(pick(files), 0, 1 + upto(50000)),
          lambda: os.close(files.pop()),
          lambda: os.rename(name(), name()),
          lambda: os.unlink(name()),
          lambda: os.link(name(), pick(['hard1', 'hard2'])),
          lambda: os.symlink(name(), pick(['soft1', 'soft2'])),
          lambda: os.rename('soft1', 'soft2'),
          lambda: os.mkdir('d'),
          lambda: os.path.exists('e') or os.rename('d', 'e')]
      for _ in range(int(sys.argv[2])):
          try:
              pick(calls)()
          except (FileNotFoundError, FileExistsError, IndexError):
              pass
      os.kill(os.getpid(), 9)
      """;

  @TempDir private Path folder;
  private int folders;

  @BeforeEach
  void needsFuse() {
    assumeTrue(
        System.getenv("ASSAY_REQUIRE_DISKS") != null || NodeDisk.lack(false).isEmpty(),
        NodeDisk.lack(false));
    assumeTrue(Program.isThere("python3"), "needs python3");
  }

  private Path fresh() throws IOException {
    return Files.createDirectory(folder.resolve("" + folders++));
  }

  private static NodeDisk mount(Path node, DiskImage content) throws IOException {
    DiskJournal.create(node.resolve(DiskJournal.FILE), content, 0);
    NodeDisk disk = NodeDisk.mount(node, "test", "");
    disk.troubles().latency().makeInstant();
    return disk;
  }

  private void runAndKill(Path directory, String script, long seed, int calls) throws Exception {
    Path output = folder.resolve("output");
    // The shell enters the mount, which this process must be free to serve meanwhile.
    Process process =
        new ProcessBuilder(
                "sh",
                "-c",
                "cd \"$0\" && exec python3 -Sc \"$@\"",
                "" + directory,
                script,
                "" + seed,
                "" + calls)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    assertThat(process.waitFor(Duration.ofMinutes(1))).isTrue();
    assertThat(process.exitValue())
        .as("seed %d: %s", seed, Files.readString(output))
        .isEqualTo(128 + 9);
  }

  private static Map<String, String> contents(Path root) throws IOException {
    Map<String, String> all = new TreeMap<>();
    try (Stream<Path> tree = Files.walk(root)) {
      for (Path file : tree.filter(each -> !BackingFolder.isHidden("" + each)).toList()) {
        all.put(
            "" + root.relativize(file),
            Files.isSymbolicLink(file)
                ? "to " + Files.readSymbolicLink(file)
                : Files.isDirectory(file)
                    ? "folder"
                    : "%s %d %d"
                        .formatted(
                            Files.getAttribute(file, "unix:mode"),
                            Files.size(file),
                            Arrays.hashCode(Files.readAllBytes(file))));
      }
    }
    return all;
  }

  private Map<String, String> contents(DiskImage image) throws IOException {
    Path root = fresh();
    image.writeTo(root);
    return contents(root);
  }

  @Test
  void aMountedDiskHasSocketsFifosLinkCountsAndTimes() throws Exception {
    String script =
        """
        import errno, os, socket, stat
        os.mkfifo('fifo'), socket.socket(socket.AF_UNIX).bind('socket')
        assert stat.S_ISFIFO(os.stat('fifo').st_mode) and stat.S_ISSOCK(os.stat('socket').st_mode)
        os.close(os.open('a', os.O_CREAT | os.O_WRONLY, 0o444))
        os.link('a', 'b'), os.link('a', 'c'), os.rename('b', 'c'), os.unlink('c')
        assert os.stat('b').st_nlink == 2
        os.utime('fifo', ns=(1, 2))
        assert (os.stat('fifo').st_atime_ns, os.stat('fifo').st_mtime_ns) == (1, 2)
        os.utime('fifo')
        assert os.stat('fifo').st_mtime >= os.stat('a').st_mtime
        os.symlink('d//', 'link')
        assert os.readlink('link') == 'd//'
        try:
            os.mkdir('n' * 256)
        except OSError as error:
            assert error.errno == errno.ENAMETOOLONG
            os.kill(os.getpid(), 9)
        """;
    Path node = fresh();
    try (NodeDisk _ = mount(node, DiskImage.EMPTY)) {
      runAndKill(node.resolve(NodeDisk.DATA), script, SEED, 0);
    }
  }

  /** Every second sequence starts on the state that the one before has left. */
  @Test
  @Tag("slow")
  void randomCallsLeaveWhatARealKillAndThePowerLossFaultLeave() throws Exception {
    DiskImage start = DiskImage.EMPTY;
    List<DiskLoss> losses = List.copyOf(EnumSet.complementOf(EnumSet.of(DiskLoss.KILL)));
    int lossy = 0;
    for (long seed = SEED * SEQUENCES; seed < (SEED + 1) * SEQUENCES; seed++) {
      int calls = new SplittableRandom(seed).nextInt(5, 120);
      DiskLoss loss = losses.get(Math.floorMod(seed, losses.size()));
      Path plain = fresh();
      start.writeTo(plain);
      runAndKill(plain, CALLS, seed, calls);
      Path node = fresh();
      long instant;
      try (NodeDisk disk = mount(node, start)) {
        runAndKill(node.resolve(NodeDisk.DATA), CALLS, seed, calls);
        instant = MonotonicClock.nanos();
        assertThat(contents(node.resolve(NodeDisk.DATA)))
            .as("mount, seed %d", seed)
            .isEqualTo(contents(plain));
        var _ = disk.calls().lose(loss, seed);
      }
      assertThat(DiskPlayback.outline(node.resolve(DiskJournal.FILE)).mapped()).isFalse();
      try (DiskPlayback playback = new DiskPlayback(node.resolve(DiskJournal.FILE))) {
        playback.advanceTo(instant);
        DiskImage killed = playback.after(DiskLoss.KILL, 0);
        DiskImage lost = playback.after(loss, seed);
        assertThat(contents(killed)).as("kill, seed %d", seed).isEqualTo(contents(plain));
        assertThat(contents(lost))
            .as("power loss, seed %d", seed)
            .isEqualTo(contents(node.resolve(NodeDisk.DATA)));
        lossy += killed.digest() == lost.digest() ? 0 : 1;
        start = seed % 2 == 0 ? killed : DiskImage.EMPTY;
      }
    }
    assertThat(lossy).isGreaterThan(SEQUENCES / 2);
  }

  @Test
  void anOpenFileOutlivesItsFolder() throws Exception {
    String script =
        """
        import os
        os.mkdir('d')
        file, closed = (os.open(name, os.O_RDWR | os.O_CREAT) for name in ('d/a', 'd/b'))
        listed = os.open('d', os.O_RDONLY)
        os.unlink('d/a'); os.unlink('d/b'); os.rmdir('d')
        os.close(closed)
        assert os.write(file, b'late') == 4
        os.fsync(file)
        for call in (os.fstat, lambda it: os.pread(it, 4, 0), lambda it: os.ftruncate(it, 1),
                     lambda it: os.fchmod(it, 0o600), os.utime, lambda _: os.listdir(listed)):
            try: call(file)
            except OSError as error: assert error.errno != 5, error
        os.close(file)
        open('after', 'w').close()
        os.kill(os.getpid(), 9)
        """;
    Path node = fresh();
    try (NodeDisk _ = mount(node, DiskImage.EMPTY)) {
      runAndKill(node.resolve(NodeDisk.DATA), script, 0, 0);
      assertThat(contents(node.resolve(NodeDisk.DATA))).containsOnlyKeys("", "after");
    }
  }

  @Test
  void aStoreToASharedMappingIsNoticed() throws Exception {
    String script =
        """
        import mmap, os
        file = os.open('a', os.O_RDWR | os.O_CREAT)
        os.ftruncate(file, 4096)
        mapping = mmap.mmap(file, 4096)
        mapping[0] = 1
        os.kill(os.getpid(), 9)
        """;
    Path node = fresh();
    try (NodeDisk _ = mount(node, DiskImage.EMPTY)) {
      runAndKill(node.resolve(NodeDisk.DATA), script, 0, 0);
    }
    assertThat(DiskPlayback.outline(node.resolve(DiskJournal.FILE)).mapped()).isTrue();
  }

  @Test
  void aFailedWriteBackDoesNotFailTheSyncOfTheNextProcess() throws Exception {
    Path node = fresh();
    Path data = node.resolve(NodeDisk.DATA);
    String open = "import mmap, os; f = os.open('a', os.O_RDWR | os.O_CREAT); ";
    String kill = "; os.kill(os.getpid(), 9)";
    try (NodeDisk disk = mount(node, DiskImage.EMPTY)) {
      runAndKill(data, open + "os.write(f, bytes(4096))" + kill, 0, 0);
      disk.troubles().refuse(1, DiskTroubles.EROFS);
      runAndKill(data, open + "m = mmap.mmap(f, 0); m[0] = 1" + kill, 0, 0);
      disk.troubles().end(1);
      assertThat(disk.calls().writeBackErrors.isPending()).isTrue();
      disk.clearWriteBackErrors();
      assertThat(disk.calls().unsynced()).as("clearing syncs nothing").isTrue();
      runAndKill(data, open + "os.fsync(f)" + kill, 0, 0);
    }
  }
}
