package dev.assay.cluster.disk;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.MonotonicClock;
import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.cryptomator.jfuse.api.Errno;
import org.cryptomator.jfuse.api.Fuse;
import org.cryptomator.jfuse.api.FuseBuilder;
import org.cryptomator.jfuse.api.FuseMountFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's data, on a disk that can fail: {@code data} in the node's folder is a mount, and what
 * is in it lies in {@code disk} beside it until it is closed.
 */
public final class NodeDisk implements AutoCloseable {
  /** Where a node's data are, below its folder. */
  public static final String DATA = "data";

  private static final Logger LOG = LoggerFactory.getLogger(NodeDisk.class);
  private static final String BACKING = "disk";
  private static final String FILES = "files";
  private static final Path DEVICE = Path.of("/dev/fuse");

  /**
   * The same functions under two names: version 3.17 took the second one, since the layout of some
   * structures had changed before, in parts that are not used here.
   */
  private static final List<String> LIBRARIES = List.of("libfuse3.so.3", "libfuse3.so.4");

  private final Path mount;
  private final FileNames names;
  private final DiskTroubles troubles = new DiskTroubles();
  private final DiskPower power = new DiskPower();
  private final FaultyDisk disk;
  private final DiskAccess access;

  /** Makes the way to a disk that is ready to be used. */
  interface Opening {
    DiskAccess open(FaultyDisk disk, Path mount) throws IOException;
  }

  NodeDisk(Path folder, Errno errno, Opening opening) throws IOException {
    this.mount = Files.createDirectories(folder.resolve(DATA));
    Path backing = folder.resolve(BACKING);
    Path root = Files.createDirectories(backing.resolve(FILES));
    this.names = new FileNames(root, Files.createDirectories(backing.resolve("removed")));
    Files.createFile(root.resolve(FaultyDisk.PROBE));
    troubles.named().logTo(new CallLog(folder));
    this.disk = new FaultyDisk(errno, names, troubles, power);
    this.access = opening.open(disk, mount);
  }

  /**
   * Empty, or what this machine lacks.
   *
   * @param others whether processes of other users shall see such a disk, as an engine's daemon
   */
  public static String lack(boolean others) {
    if (!Files.isReadable(DEVICE) || !Files.isWritable(DEVICE)) {
      return "it needs " + DEVICE + ", which is not there or not allowed";
    }
    if (library().isEmpty()) {
      return "it needs the library libfuse 3 (package fuse3)";
    }
    boolean root = "root".equals(System.getProperty("user.name"));
    if (!root && others) {
      return "it needs root, for a file system that the containers see";
    }
    return root || Files.isExecutable(Path.of("/usr/bin/fusermount3"))
        ? ""
        : "it needs root, or the program fusermount3 (package fuse3)";
  }

  private static Optional<Path> library() {
    String machine = System.getProperty("os.arch").equals("amd64") ? "x86_64" : "aarch64";
    return library(
        Stream.of("/usr/lib/" + machine + "-linux-gnu", "/usr/lib64", "/usr/lib", "/usr/local/lib")
            .map(Path::of)
            .toList());
  }

  static Optional<Path> library(List<Path> folders) {
    return folders.stream()
        .flatMap(folder -> LIBRARIES.stream().map(folder::resolve))
        .filter(Files::isReadable)
        .findFirst();
  }

  /**
   * Makes a disk for a node that has never run.
   *
   * @param folder the node's
   * @param mark the run's
   * @param others as in {@link #lack}
   */
  public static NodeDisk mount(Path folder, String mark, boolean others) throws IOException {
    FuseBuilder builder = Fuse.builder();
    Path library = library().orElseThrow(() -> new EnvironmentException(lack(others)));
    builder.setLibraryPath(library.toString());
    String options =
        "fsname="
            + source(mark)
            + ",attr_timeout=0,entry_timeout=0,negative_timeout=0,ac_attr_timeout=0";
    return new NodeDisk(
        folder,
        builder.errno(),
        (disk, mount) -> {
          Fuse fuse = builder.build(disk);
          try {
            fuse.mount("assay", mount, "-o" + options + (others ? ",allow_other" : ""));
          } catch (FuseMountFailedException e) {
            throw new IOException("no disk of its own for " + folder + ": " + e.getMessage(), e);
          }
          return new MountedAccess(mount, fuse);
        });
  }

  DiskTroubles troubles() {
    return troubles;
  }

  DiskPower power() {
    return power;
  }

  /** What its node's calls lead to. */
  FaultyDisk calls() {
    return disk;
  }

  /**
   * Writes something and syncs it, as the node does.
   *
   * @return how long that took, in nanoseconds
   * @throws IOException what a node would get
   */
  long probe() throws IOException {
    while (true) {
      int outages = power.outages();
      long began = MonotonicClock.nanos();
      try {
        access.touch(FaultyDisk.PROBE);
        return MonotonicClock.nanos() - began;
      } catch (IOException e) {
        if (power.outages() == outages) {
          throw e;
        }
        // The power went under it, which says nothing of the disk.
      }
    }
  }

  /** The disk as its node sees it. */
  DiskAccess access() {
    return access;
  }

  /** The names of all files. */
  List<String> files() throws IOException {
    Path root = names.path("");
    try (Stream<Path> tree = Files.walk(root)) {
      return tree.filter(Files::isRegularFile)
          .map(file -> root.relativize(file).toString())
          .filter(name -> !name.equals(FaultyDisk.PROBE))
          .sorted()
          .toList();
    }
  }

  /** How the mounts of a run are named in {@code /proc/mounts}. */
  public static String source(String mark) {
    return "assay-" + mark;
  }

  /** What lay behind a mount that is no more is put where it seemed to be. */
  public static void putBack(Path mount) throws IOException {
    Path backing = mount.resolveSibling(BACKING);
    Path files = backing.resolve(FILES);
    Files.deleteIfExists(files.resolve(FaultyDisk.PROBE));
    Files.delete(mount);
    Files.move(files, mount);
    RunFiles.delete(backing);
  }

  /** Ends the disk after its last use. The data then lie where the node saw them. */
  @Override
  public void close() {
    try {
      access.close();
      putBack(mount);
    } catch (IOException | TimeoutException e) {
      LOG.warn("the data of {} stay in {} beside it: {}", mount, BACKING, e.toString());
    }
  }

  /** A disk that is mounted: the kernel leads all calls to it. */
  record MountedAccess(Path mount, Fuse fuse) implements DiskAccess {
    @Override
    public void touch(String name) throws IOException {
      try (FileChannel file = FileChannel.open(mount.resolve(name), StandardOpenOption.WRITE)) {
        file.write(ByteBuffer.wrap(new byte[] {1}), 0);
        file.force(false);
      }
    }

    @Override
    public byte[] read(String name, long offset, int length) throws IOException {
      ByteBuffer bytes = ByteBuffer.allocate(length);
      try (FileChannel file = FileChannel.open(mount.resolve(name), StandardOpenOption.READ)) {
        UnsyncedBlocks.fill(file, bytes, offset);
      }
      return Arrays.copyOf(bytes.array(), bytes.position());
    }

    @Override
    public long size(String name) throws IOException {
      return Files.size(mount.resolve(name));
    }

    @Override
    public void close() throws TimeoutException {
      fuse.close();
    }
  }

  /** The power of a disk. For several threads. */
  static final class DiskPower {
    /** A disk does not hang for longer, whatever becomes of who has asked for it. */
    private static final Duration MOST_FADING = Duration.ofSeconds(2);

    private int outages;
    private boolean fading;

    /**
     * Waits so long, and no longer when the power goes; while it fades, until then.
     *
     * @return whether it stayed on
     */
    synchronized boolean staysOn(long nanos) {
      int before = outages;
      Deadline deadline = Deadline.in(Duration.ofNanos(nanos));
      Deadline limit = Deadline.in(MOST_FADING);
      try {
        while (outages == before && !(fading ? limit : deadline).passed()) {
          wait(1 + (fading ? limit : deadline).left().toMillis());
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return outages == before;
    }

    /** How often it has gone. */
    synchronized int outages() {
      return outages;
    }

    /** What is synced from now on is not durable before the power is steady again or has gone. */
    synchronized void fade() {
      fading = true;
      notifyAll();
    }

    synchronized void steady() {
      fading = false;
      notifyAll();
    }

    /** What waits now learns of it. */
    synchronized void cut() {
      outages++;
      fading = false;
      notifyAll();
    }
  }

  /** Reads and writes a node's disk as the node does, for the harness's own probes. Calls block. */
  interface DiskAccess {
    /** Writes a byte into a file that is there, and syncs it; fails with what a node would get. */
    void touch(String name) throws IOException;

    /** What the disk says that a file holds there; fewer bytes where it ends before. */
    byte[] read(String name, long offset, int length) throws IOException;

    /** How long the disk says that a file is. */
    long size(String name) throws IOException;

    /** Ends the access after its last use. */
    void close() throws TimeoutException;
  }
}
