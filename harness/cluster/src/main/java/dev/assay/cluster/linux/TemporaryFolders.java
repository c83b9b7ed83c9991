package dev.assay.cluster.linux;

import dev.assay.core.run.RunFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each node its own {@code /tmp}, {@code /run} and {@code /dev/shm}, because nodes that use
 * the same port also use the same names for sockets and lock files.
 *
 * <p>A node's folder is {@code .assay-MARK/NODE} inside the machine's, so it is on the same kind of
 * file system and outlasts restarts. It starts with links to the machine's entries, among which the
 * user's programs and data may be. The mounts exist only in the node's mount namespace, so deleting
 * the folder from outside never reaches the machine's files.
 *
 * <p>Only root may write to the machine's {@code /run}, so the nodes' versions of that are in
 * {@code /dev/shm}. Both are in memory, and so start afresh after a power loss.
 */
public final class TemporaryFolders implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TemporaryFolders.class);
  public static final Path RUN = Path.of("/run");
  private static final Path MEMORY = resolved("/dev/shm");
  private static final String PREFIX = ".assay-";

  /** Where a node sees the machine's folder. */
  private static final String MACHINE = PREFIX + "machine";

  private static final int STICKY = 01777;
  private static final String MOUNT_PAIRS =
      "while [ \"$1\" != -- ]; do \"$0\" -n --rbind \"$1\" \"$2\" || exit; shift 2; done;"
          + " shift; exec \"$@\"";

  private final List<Path> folders;
  private final String name;
  private final Set<Path> created = new HashSet<>();

  /** By a node's version of a folder, the source and target of each mount. */
  private final Map<Path, List<Path>> mounts = new HashMap<>();

  /** Creates nothing yet. {@code folders} is a part of {@link #ofMachine}, in its order. */
  public TemporaryFolders(List<Path> folders, String mark) {
    this.folders = List.copyOf(folders);
    this.name = PREFIX + mark.replace('/', '-');
  }

  /** This machine's writable temporary folders; one inside another comes first. */
  public static List<Path> ofMachine() {
    return Stream.of("/tmp", "/run", "/dev/shm", System.getenv().getOrDefault("TMPDIR", ""))
        .filter(folder -> folder.matches("/.+"))
        .map(TemporaryFolders::resolved)
        .filter(folder -> Files.isDirectory(folder) && Files.isWritable(storage(folder)))
        .distinct()
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /** The machine's folder that holds the nodes' versions of a folder. */
  private static Path storage(Path folder) {
    return folder.equals(RUN) ? MEMORY : folder;
  }

  private Path versions(Path folder) {
    return storage(folder).resolve(folder.equals(RUN) ? name + "-run" : name);
  }

  private static Path resolved(String path) {
    try {
      return new File(path).getCanonicalFile().toPath();
    } catch (IOException _) {
      return Path.of(path);
    }
  }

  /** The prefix for the command of the node with this folder and port. Needs a sandbox's rights. */
  public synchronized List<String> entering(Path node, int port) throws IOException {
    List<String> words =
        new ArrayList<>(List.of("unshare", "-m", "sh", "-c", MOUNT_PAIRS, Program.path("mount")));
    for (Path folder : folders) {
      Path own = versions(folder).resolve(node.getFileName());
      if (!mounts.containsKey(own)) {
        mounts.put(own, create(folder, own, node.toRealPath(), port));
      }
      Objects.requireNonNull(mounts.get(own)).forEach(path -> words.add(path.toString()));
    }
    words.add("--");
    return words;
  }

  /** Makes the next start of the node with this folder begin with new folders in memory. */
  public synchronized void lostPower(Path node) {
    for (Path folder : List.of(RUN, MEMORY)) {
      mounts.remove(versions(folder).resolve(node.getFileName()));
    }
  }

  /** Where the machine sees a node's versions of the folders, once they exist. */
  public List<Path> of(String node) {
    return folders.stream().map(folder -> versions(folder).resolve(node)).toList();
  }

  /** Whether a command line still has that prefix. */
  public static boolean isEntering(List<String> command) {
    return command.contains(MOUNT_PAIRS);
  }

  /** Creates a node's version of a folder, and returns the source and target of each mount. */
  private List<Path> create(Path folder, Path own, Path node, int port) throws IOException {
    if (!created.contains(folder)) {
      Files.createDirectory(
          versions(folder),
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      created.add(folder);
    }
    if (Files.exists(own)) {
      RunFiles.delete(own);
    }
    Files.setAttribute(Files.createDirectory(own), "unix:mode", STICKY);
    List<Path> pairs =
        new ArrayList<>(List.of(folder, Files.createDirectory(own.resolve(MACHINE))));
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        Path inside = own.resolve(entry.getFileName());
        Path target = Path.of(MACHINE).resolve(entry.getFileName());
        if (node.startsWith(entry)) {
          // Some servers refuse a data folder with a link in its path.
          pairs.addAll(List.of(entry, Files.createDirectory(inside)));
        } else if (folder.equals(RUN)) {
          RunEntries.mirror(entry, inside, target, port);
        } else if (!belongsToAProcess(entry, port)) {
          Files.createSymbolicLink(inside, target);
        }
      }
    } catch (AccessDeniedException _) {
      // A folder that cannot be listed stays shared, or the user's files would be hidden.
      return List.of();
    }
    pairs.addAll(List.of(own, folder));
    return List.copyOf(pairs);
  }

  /** Sockets, locks and files named by pid: a node would mistake another server's for its own. */
  private static boolean belongsToAProcess(Path entry, int port) {
    String file = String.valueOf(entry.getFileName());
    if (Files.isDirectory(entry)) {
      return file.startsWith(PREFIX) || file.startsWith("hsperfdata_");
    }
    return !Files.isRegularFile(entry)
        || file.matches("sem\\..*|faketime_.*|.*\\.(lock|pid)|(.*\\D)?" + port);
  }

  /** Deletes the nodes' folders, also those of a dead run with this mark. */
  @Override
  public void close() {
    for (Path folder : folders) {
      try {
        if (Files.exists(versions(folder))) {
          RunFiles.delete(versions(folder));
        }
      } catch (IOException | UncheckedIOException e) {
        LOG.warn("cannot remove {}: {}", versions(folder), e.toString());
      }
    }
  }
}
