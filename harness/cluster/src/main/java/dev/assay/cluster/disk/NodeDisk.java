package dev.assay.cluster.disk;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.linux.Libraries;
import dev.assay.cluster.linux.Privileges;
import dev.assay.cluster.linux.SyncCalls;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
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
 * A fault-injecting disk for one node. Until it is closed, {@code data} in the node's folder is a
 * mount, backed by the sibling folder {@code disk}.
 */
public final class NodeDisk implements AutoCloseable {
  /** The name of the data directory in a node's folder. */
  public static final String DATA = "data";

  /** The folder beside it that backs the mount. */
  public static final String BACKING = "disk";

  private static final Logger LOG = LoggerFactory.getLogger(NodeDisk.class);

  private static final String FILES = "files";
  private static final Path DEVICE = Path.of("/dev/fuse");

  /**
   * libfuse 3.17 bumped the soname because the layout of some structures had changed. Those parts
   * are not used here, so both work.
   */
  public static final List<String> LIBRARIES = List.of("libfuse3.so.3", "libfuse3.so.4");

  private final Path mount;
  private final BackingFolder names;
  private final DiskTroubles troubles = new DiskTroubles();
  private final DiskPower power = new DiskPower();
  private final DiskJournal journal;
  private final FaultyDisk disk;
  private final DiskAccess access;
  private volatile boolean open = true;

  /** Provides access to a prepared disk, usually by mounting it. */
  interface Opening {
    DiskAccess open(FaultyDisk disk, Path mount) throws IOException;
  }

  NodeDisk(Path folder, Errno errno, Opening opening) throws IOException {
    this(folder, errno, opening, false);
  }

  /** The real files of a {@code direct} disk are in {@code data} itself. */
  NodeDisk(Path folder, Errno errno, Opening opening, boolean direct) throws IOException {
    this.mount = Files.createDirectories(folder.resolve(DATA));
    Path backing = Files.createDirectories(folder.resolve(BACKING));
    Path root = direct ? mount : Files.createDirectories(backing.resolve(FILES));
    // A node of another user must reach these files only through the mount.
    Files.setAttribute(backing, "unix:mode", 0700);
    this.journal = new DiskJournal(folder);
    this.names =
        new BackingFolder(root, Files.createDirectories(backing.resolve("removed")), journal);
    if (journal.isOpen()) {
      names.restore(DiskImage.read(folder.resolve(DiskJournal.FILE)));
    }
    Files.createFile(root.resolve(FaultyDisk.PROBE));
    troubles.named().logTo(new CallLog(folder));
    this.disk = new FaultyDisk(errno, names, troubles, power, journal, mount);
    this.access = opening.open(disk, mount);
  }

  /**
   * The missing prerequisite on this machine, or the empty string. {@code others}: whether other
   * users' processes, such as a container engine, must see the disk.
   */
  public static String lack(boolean others) {
    if (!Files.isReadable(DEVICE) || !Files.isWritable(DEVICE)) {
      return "it needs " + DEVICE + ", but the device is missing or access is not allowed";
    }
    if (library(Libraries.folders()).isEmpty()) {
      return "it needs the library libfuse 3 (package fuse3)";
    }
    boolean root = "root".equals(System.getProperty("user.name"));
    if (!root && others) {
      return "it needs root to mount a file system that containers can see";
    }
    return root || Privileges.admin() || Files.isExecutable(Path.of("/usr/bin/fusermount3"))
        ? ""
        : "it needs root, or the program fusermount3 (package fuse3)";
  }

  static Optional<Path> library(List<Path> folders) {
    return folders.stream()
        .flatMap(folder -> LIBRARIES.stream().map(folder::resolve))
        .filter(Files::isReadable)
        .findFirst();
  }

  /**
   * Mounts a disk for a new node of the run {@code mark}; {@code more} is appended to the FUSE
   * options.
   */
  public static NodeDisk mount(Path folder, String mark, String more) throws IOException {
    FuseBuilder builder = Fuse.builder();
    Path library =
        library(Libraries.folders()).orElseThrow(() -> new EnvironmentException(lack(false)));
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
          new ExtraOperations(disk).addTo(fuse);
          try {
            fuse.mount("assay", mount, "-o" + options + more);
          } catch (FuseMountFailedException e) {
            throw new IOException("FUSE cannot mount " + folder + ": " + e.getMessage(), e);
          }
          return new MountedAccess(mount, fuse);
        });
  }

  DiskTroubles troubles() {
    return troubles;
  }

  /**
   * While this is set, calls are the harness's: no fault waits for them, and none is a crash point.
   */
  void configuring(boolean harness) {
    troubles.ofHarness(harness);
    journal.ofNode(!harness);
    synchronized (disk) {
      names.observed.ofHarness = harness;
    }
  }

  /** Call before the node is killed. */
  void killing() {
    synchronized (disk) {
      names.writes().forEach(FileWrites::killing);
    }
  }

  /** Call before the node starts again. */
  void restarting() {
    synchronized (disk) {
      names.observed.starting();
      names.writes().forEach(FileWrites::interrupted);
    }
  }

  /**
   * Call before the node starts. It then reads what the disk holds, and not the pages of a failed
   * sync: no server could defend itself against those without direct I/O.
   */
  void clearWriteBackErrors() {
    try {
      disk.evictDroppedPages();
      if (disk.writeBackErrors.isPending()) {
        disk.writeBackErrors.clear(files().stream().map(mount::resolve).toList());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a program whose calls of {@code sync} and {@code syncfs} go to this disk. */
  Process start(ProcessBuilder program) throws IOException, InterruptedException {
    return SyncCalls.start(program, this::syncAll, () -> open);
  }

  private boolean syncAll() {
    if (!power.staysOn(troubles.slowNanos())) {
      return false;
    }
    List<String> mappable;
    synchronized (disk) {
      mappable = names.openForWriting();
    }
    for (String name : mappable) {
      // Any close makes the kernel pass on the stores to the file's mappings, and waits for that.
      try {
        FileChannel.open(FileNames.resolve(mount, name)).close();
      } catch (IOException e) {
        LOG.debug("cannot flush {}: {}", name, e.toString());
      }
    }
    return disk.attempt(FaultyDisk.done(names::writeBack)) == 0;
  }

  /** Notes that the node does not run under {@link #start}. */
  void missSyncs() {
    DiskCall note = DiskCall.of(DiskCall.Kind.MISSES_SYNCS, "");
    var _ = disk.attempt(FaultyDisk.done(() -> names.record(note)));
  }

  /** See {@link DiskModel#mayRelyOnMissedSyncs}. */
  boolean mayRelyOnMissedSyncs() {
    synchronized (disk) {
      return names.mayRelyOnMissedSyncs();
    }
  }

  BackingFolder backing() {
    return names;
  }

  DiskPower power() {
    return power;
  }

  /** The handler of the node's calls. */
  FaultyDisk calls() {
    return disk;
  }

  /** Writes and syncs as the node does; returns the nanoseconds, or throws the node's error. */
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
        // A power loss interrupted the probe, which proves nothing about the disk: retry.
      }
    }
  }

  /** The disk as its node sees it. */
  DiskAccess access() {
    return access;
  }

  List<String> files() throws IOException {
    Path root = names.path("");
    try (Stream<Path> tree = Files.walk(root)) {
      return tree.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .map(file -> root.relativize(file).toString())
          .filter(name -> !name.equals(FaultyDisk.PROBE))
          .sorted()
          .toList();
    }
  }

  /** The source name of a run's mounts in {@code /proc/mounts}. */
  public static String source(String mark) {
    return "assay-" + mark;
  }

  /** Moves the backing files to the mount point after it has been unmounted. */
  public static void putBack(Path mount) throws IOException {
    Path backing = mount.resolveSibling(BACKING);
    Path files = backing.resolve(FILES);
    Files.deleteIfExists(files.resolve(FaultyDisk.PROBE));
    Files.delete(mount);
    Files.move(files, mount);
    RunFiles.delete(backing);
  }

  /** Unmounts the disk after its last use, leaving the data where the node saw it. */
  @Override
  public void close() {
    open = false;
    journal.end();
    try {
      access.close();
      if (names.path("").equals(mount)) {
        Files.deleteIfExists(mount.resolve(FaultyDisk.PROBE));
        RunFiles.delete(mount.resolveSibling(BACKING));
      } else {
        putBack(mount);
      }
    } catch (IOException e) {
      LOG.warn(
          "cannot move the node's data from {} back to {}: {}",
          mount.resolveSibling(BACKING),
          mount,
          e.toString());
    }
  }

  /** Access through the mount, so that all calls pass through the kernel. */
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
        BackedFile.fill(file, bytes, offset);
      }
      return Arrays.copyOf(bytes.array(), bytes.position());
    }

    @Override
    public long size(String name) throws IOException {
      return Files.size(mount.resolve(name));
    }

    @Override
    public void close() {
      try {
        fuse.close();
      } catch (TimeoutException _) {
        // A mount namespace that was created meanwhile has a copy of the mount, which keeps the
        // file system alive. Deleting the mount point ends that copy, or fails if the disk is still
        // mounted here.
        LOG.debug("{} is still mounted in another namespace", mount);
      }
    }
  }

  /** The simulated power supply of a disk. Thread-safe. */
  static final class DiskPower {
    /** The longest that a fade blocks a sync, even if the fade is never ended. */
    private static final Duration MOST_FADING = Duration.ofSeconds(2);

    private int outages;
    private boolean fading;

    /**
     * Waits {@code nanos}, or during a fade until the fade ends. Returns false as soon as the power
     * is cut, and otherwise true.
     */
    synchronized boolean staysOn(long nanos) {
      int before = outages;
      Deadline deadline = Deadline.in(Duration.ofNanos(nanos));
      Deadline limit = Deadline.in(MOST_FADING);
      try {
        while (outages == before && !(fading ? limit : deadline).passed()) {
          Machine.current().waitOn(this, (fading ? limit : deadline).left());
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return outages == before;
    }

    /** The number of power cuts so far. */
    synchronized int outages() {
      return outages;
    }

    /** Blocks syncs from now until the power is steady again or cut. */
    synchronized void fade() {
      fading = true;
      Machine.current().wakeAll(this);
    }

    synchronized void steady() {
      fading = false;
      Machine.current().wakeAll(this);
    }

    /** Cuts the power, which fails the waiting syncs. */
    synchronized void cut() {
      outages++;
      fading = false;
      Machine.current().wakeAll(this);
    }
  }

  /** Accesses a node's disk as the node does, for the harness's probes. Calls block. */
  interface DiskAccess {
    /** Writes and syncs a byte in an existing file; throws the error that a node would get. */
    void touch(String name) throws IOException;

    /** Reads a file as the node sees it; returns fewer bytes at the end of the file. */
    byte[] read(String name, long offset, int length) throws IOException;

    /** The file size as the node sees it. */
    long size(String name) throws IOException;

    void close();
  }
}
