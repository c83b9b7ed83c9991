package dev.assay.core.run;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A lock on a name in a folder, among the commands that share this folder. It is one byte of the
 * empty file {@value #FILE}, so the kernel releases it when its process dies, and it also holds
 * between containers. Thread-safe.
 */
public final class FolderLock implements AutoCloseable {
  public static final String FILE = ".lock";

  /** One for each file, since closing any channel releases all of the process's locks on it. */
  private static final Map<Path, OpenFile> OPEN = new HashMap<>();

  private static final List<FolderLock> KEPT_RUNS = new ArrayList<>();

  private final Path path;
  private final OpenFile file;
  private final FileLock lock;

  private static final class OpenFile {
    private final FileChannel channel;
    private int locks;

    OpenFile(Path path) throws IOException {
      channel = FileChannel.open(path, CREATE, READ, WRITE);
    }
  }

  private FolderLock(Path path, OpenFile file, FileLock lock) {
    this.path = path;
    this.file = file;
    this.lock = lock;
  }

  /** Locks a name exclusively. Empty if any process has it locked, including this one. */
  public static Optional<FolderLock> tryLock(Path folder, String name) throws IOException {
    return tryLock(folder, name, false);
  }

  private static synchronized Optional<FolderLock> tryLock(Path folder, String name, boolean shared)
      throws IOException {
    Path path = folder.toRealPath().resolve(FILE);
    OpenFile known = OPEN.get(path);
    OpenFile file = known != null && Files.exists(path) ? known : new OpenFile(path);
    OPEN.put(path, file);
    UUID hash = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    try {
      FileLock lock = file.channel.tryLock(hash.getMostSignificantBits() >>> 2, 1, shared);
      file.locks += lock == null ? 0 : 1;
      return Optional.ofNullable(lock).map(held -> new FolderLock(path, file, held));
    } catch (OverlappingFileLockException _) {
      return Optional.empty();
    } finally {
      closeIfUnused(path, file);
    }
  }

  private static void closeIfUnused(Path path, OpenFile file) throws IOException {
    if (file.locks == 0) {
      OPEN.remove(path, file);
      file.channel.close();
    }
  }

  /** Locks a run in order to delete it. Empty if a command {@linkplain #keep keeps} it. */
  public static Optional<FolderLock> toDelete(RunFiles run) throws IOException {
    return ofRun(run.folder().toRealPath(), false);
  }

  /** Keeps a run of a results folder from being pruned until this command ends. */
  public static synchronized void keep(RunFiles run) {
    try {
      ofRun(run.folder().toRealPath(), true).ifPresent(KEPT_RUNS::add);
    } catch (IOException _) {
      // Without locks or the right to write there, this user cannot prune either.
    }
  }

  /** The same for a path that the user has named, which may lie anywhere. */
  public static void keepIfInResults(Path path) {
    Path folder = Files.isDirectory(path) ? path : path.toAbsolutePath().resolveSibling("");
    if (Files.exists(folder.resolve("../..").resolve(FILE))) {
      keep(new RunFiles(folder));
    }
  }

  private static Optional<FolderLock> ofRun(Path run, boolean shared) throws IOException {
    Path results = run.resolve("../..").normalize();
    return tryLock(results, results.relativize(run).toString(), shared);
  }

  /** Ends the command's hold on the runs that it {@linkplain #keep keeps}. */
  public static synchronized void releaseRuns() {
    KEPT_RUNS.forEach(FolderLock::close);
    KEPT_RUNS.clear();
  }

  @Override
  public void close() {
    synchronized (FolderLock.class) {
      try {
        if (lock.isValid()) {
          lock.release();
          file.locks--;
          closeIfUnused(path, file);
        }
      } catch (IOException _) {
        // The end of the process releases it.
      }
    }
  }
}
