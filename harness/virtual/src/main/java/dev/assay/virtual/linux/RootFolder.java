package dev.assay.virtual.linux;

import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file system that hosted processes see. It has the machine's folders read-only, the nodes'
 * folders in {@link #NODES}, and a {@code /tmp}, {@code /run} and {@code /dev/shm} for each guest.
 * {@code /proc} is read-only, and {@code /sys} has only fixed files.
 *
 * @param nodes the real folder of the nodes' folders
 * @param temporary the real folder of the guests' temporary folders
 * @param shared the entries of the machine's {@link #TMP} and {@link #MEMORY} that guests see,
 *     read-only
 * @param fixed the content of the files that replace the machine's, by their paths
 * @param archive the real path of the file {@link #ARCHIVE}
 * @param images the roots of the guests that see an image instead of the machine's folders
 */
public record RootFolder(
    Path nodes,
    Path temporary,
    Set<Path> shared,
    Map<String, String> fixed,
    @Nullable DescriptionFolder description,
    @Nullable Path archive,
    Map<String, ImageRoot> images) {
  public static final String NODES = "/assay";

  public static final Path TMP = Path.of("/tmp");
  public static final Path MEMORY = Path.of("/dev/shm");

  /** The prefix of the paths of the fixed files. */
  public static final String FIXED = "/.assay/fixed";

  public static final String OWN = "/.assay";

  /** The class-data archive of the nodes' JVMs. */
  public static final String ARCHIVE = OWN + "/classes.jsa";

  /** Has only the processes' own files of {@code /proc}, so nothing in it affects the machine. */
  public static final String WRITABLE_PROC = OWN + "/proc";

  private static final int READ_ONLY = 0x1;

  /** MS_NOSUID, MS_NODEV and MS_NOEXEC. */
  private static final int ONLY_DATA = 0xe;

  private static final String SHARED = OWN + "/.shared";
  private static final String OLD = "/.old";
  private static final Set<String> REPLACED =
      Set.of("assay", ".assay", "tmp", "dev", "sys", "run", ".old");
  private static final List<String> DEVICES = List.of("null", "zero", "full", "random", "urandom");
  private static final Path RUN = Path.of("/run");
  private static final int MOST_RUN_ENTRIES = 500;
  private static final int BIND_TREE = 0x5000;
  private static final int SLAVE_TREE = 0x84000;
  private static final int AT_CWD = -100;
  private static final int RECURSIVE = 0x8000;

  /** Makes it the root of a process that has its own mount namespace. */
  void enter(Puppet process, List<String> guests) throws IOException {
    process.call("mount", 0, "/", 0, SLAVE_TREE, 0);
    process.call("mount", "tmpfs", "/tmp", "tmpfs", 0, "size=16m,mode=755");
    process.call("mkdir", "/tmp" + OLD, 0700);
    process.call("pivot_root", "/tmp", "/tmp" + OLD);
    process.call("chdir", "/");
    try (Stream<Path> top = Files.list(Path.of("/"))) {
      for (Path each : top.sorted().toList()) {
        if (!REPLACED.contains(each.toString().substring(1))) {
          share(process, each, each.toString());
        }
      }
    }
    addDevices(process);
    addFilesOfRun(process);
    for (Map.Entry<String, String> file : fixed.entrySet()) {
      Path path = process.path((file.getKey().startsWith("/sys/") ? "" : FIXED) + file.getKey());
      Files.createDirectories(path.resolveSibling(""));
      Files.writeString(path, file.getValue());
    }
    for (String guest : guests) {
      addFolders(process, guest);
    }
    Files.createDirectories(process.path(SHARED + MEMORY));
    for (Path entry : sharedIn(MEMORY)) {
      share(process, entry, SHARED + entry);
    }
    process.call("umount2", OLD, 2);
  }

  private void addFolders(Puppet process, String guest) throws IOException {
    String own = OWN + "/" + guest;
    for (String name : List.of("tmp", "shm", "run")) {
      Path real = Files.createDirectories(temporary.resolve(guest).resolve(name));
      bind(process, real.toRealPath(), own + "/" + name);
    }
    prepareMemory(guest);
    ImageRoot image = images.get(guest);
    if (image != null) {
      image.share(process, guest);
      return;
    }
    for (Path entry : sharedIn(TMP)) {
      share(process, entry, own + entry);
    }
  }

  private void addFilesOfRun(Puppet process) throws IOException {
    bind(process, nodes.toRealPath(), NODES);
    if (description != null) {
      description.mount(process);
    }
    if (archive != null) {
      share(process, archive, ARCHIVE);
    }
  }

  /** Empties the folders of a guest that a real machine keeps in memory. */
  public void reboot(String guest) throws IOException {
    for (String name : List.of("shm", "run")) {
      RunFiles.empty(temporary.resolve(guest).resolve(name));
    }
    prepareMemory(guest);
  }

  private List<Path> sharedIn(Path folder) {
    return shared.stream().filter(entry -> entry.startsWith(folder)).toList();
  }

  /** A reboot empties these folders, so they have links instead of mounts. */
  private void prepareMemory(String guest) throws IOException {
    for (Path entry : sharedIn(MEMORY)) {
      Path link = temporary.resolve(guest).resolve("shm").resolve(entry.getFileName());
      Files.createSymbolicLink(link, Path.of(SHARED + entry));
    }
    prepareRun(guest);
  }

  /**
   * Packages expect their folders in {@code /run}, and some systems keep links to programs there.
   */
  private void prepareRun(String guest) throws IOException {
    Path run = temporary.resolve(guest).resolve("run");
    ImageRoot image = images.get(guest);
    Path usual = image == null ? RUN : image.files().resolve("run");
    boolean there = Files.isDirectory(usual) && (image == null || !Files.isSymbolicLink(usual));
    try (Stream<Path> entries = there ? Files.list(usual) : Stream.empty()) {
      for (Path each : entries.limit(MOST_RUN_ENTRIES).toList()) {
        Path own = run.resolve(usual.relativize(each));
        if (Files.isSymbolicLink(each)) {
          Files.createSymbolicLink(own, Files.readSymbolicLink(each));
        } else if (Files.isDirectory(each)) {
          Files.createDirectories(own);
        }
      }
    }
  }

  /** The real path of a file that guests see, other than one in their own {@code /tmp}. */
  public String real(String path) {
    if (path.startsWith(NODES + "/")) {
      return nodes + path.substring(NODES.length());
    }
    return description == null
        ? path
        : description.real().resolve(DescriptionFolder.relative(path)).normalize().toString();
  }

  /** The same for one guest, whose programs and libraries may be those of an image. */
  public String real(String guest, String path) {
    ImageRoot image = images.get(guest);
    return image == null || path.startsWith(NODES + "/") || path.startsWith(OWN + "/")
        ? real(path)
        : image.files() + path;
  }

  /** The same for a file that a guest has written, which may be in its own {@code /tmp}. */
  public String written(String guest, String path) {
    return path.startsWith("/tmp/") ? temporary.resolve(guest) + path : real(guest, path);
  }

  private static void addDevices(Puppet process) throws IOException {
    for (String folder : List.of("/tmp", "/sys", "/run", "/dev/shm", WRITABLE_PROC)) {
      Files.createDirectories(process.path(folder));
    }
    for (String device : DEVICES) {
      bind(process, Path.of("/dev", device), "/dev/" + device);
    }
    Files.createSymbolicLink(process.path("/dev/fd"), Path.of("/proc/self/fd"));
    List<String> streams = List.of("stdin", "stdout", "stderr");
    for (String stream : streams) {
      Path target = Path.of("/proc/self/fd/" + streams.indexOf(stream));
      Files.createSymbolicLink(process.path("/dev/" + stream), target);
    }
  }

  static void share(Puppet process, Path real, String inside) throws IOException {
    if (Files.isSymbolicLink(real)) {
      Files.createSymbolicLink(process.path(inside), Files.readSymbolicLink(real));
    } else if (Files.isDirectory(real) || Files.isRegularFile(real)) {
      bind(process, real, inside);
      if (!inside.equals("/proc")) {
        process.call("mount_setattr", AT_CWD, inside, RECURSIVE, Bytes.ofLongs(1, 0, 0, 0), 32);
      }
    }
  }

  private static void bind(Puppet process, Path real, String inside) throws IOException {
    if (Files.isDirectory(real)) {
      Files.createDirectories(process.path(inside));
    } else {
      Files.createFile(process.path(inside));
    }
    process.call("mount", OLD + real, inside, 0, BIND_TREE, 0);
  }

  /** Gives a process with new mount and PID namespaces the folders of one guest. */
  void specialize(Puppet init, String guest) throws IOException {
    init.call("mount", "proc", WRITABLE_PROC, "proc", ONLY_DATA, "subset=pid");
    init.call("mount", "proc", "/proc", "proc", ONLY_DATA | READ_ONLY, 0);
    init.call("mount", OWN + "/" + guest + "/run", "/run", 0, BIND_TREE, 0);
    init.call("mount", OWN + "/" + guest + "/tmp", "/tmp", 0, BIND_TREE, 0);
    init.call("mount", OWN + "/" + guest + "/shm", "/dev/shm", 0, BIND_TREE, 0);
    ImageRoot image = images.get(guest);
    if (image != null) {
      image.enter(init, guest);
    }
  }
}
