package dev.assay.server.runtime;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directories, locked exclusively while open. The kernel releases the locks if the process
 * dies. The core's files are in subfolders named {@code state}.
 */
final class DataDirectory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

  /** Where ZooKeeper keeps its data below the same directory. */
  private static final String ZOOKEEPERS = "version-2";

  /** A marker file in dataDir that records that the log is in a dataLogDir. */
  private static final String LOG_ELSEWHERE = "log-elsewhere";

  private static final String SEGMENT = "log.";

  private final List<FileChannel> locks = new ArrayList<>();
  private final Folders folders;

  /** The folder of the log segments and that of all other files; often the same. */
  record Folders(Path log, Path snapshots) {
    Path resolve(String file) {
      return (file.startsWith(SEGMENT) ? log : snapshots).resolve(file);
    }
  }

  /** Creates missing directories and locks them; throws {@link StartFailure}. */
  DataDirectory(Path data, Path log) {
    try {
      Path state = take(data);
      boolean same = Files.exists(log) && Files.isSameFile(data, log);
      folders = new Folders(logFolder(state, same ? data : log), state);
    } catch (IOException e) {
      close();
      throw new StartFailure(
          StartFailure.CANNOT_CREATE, "cannot write to the data directory " + data + ": " + e);
    } catch (StartFailure e) {
      close();
      throw e;
    }
  }

  /** Never abandons an existing log: the node would forget what it has acknowledged. */
  private Path logFolder(Path state, Path asked) throws IOException {
    Path folder = asked.resolve("state");
    boolean apart = !folder.equals(state);
    if (holdsLog(state)) {
      if (apart && holdsLog(folder)) {
        throw StartFailure.usage(
            "both %s and %s contain a transaction log: keep only one of the two logs"
                .formatted(state, folder));
      }
      if (apart) {
        LOG.warn(
            "dataLogDir is ignored, because {} already contains a transaction log: to use"
                + " dataLogDir, stop the server and move the log.* files to {}",
            state,
            folder);
      }
      return state;
    }
    Path mark = state.resolveSibling(LOG_ELSEWHERE);
    if (Files.exists(mark) && !(apart && Files.isDirectory(folder))) {
      throw StartFailure.usage(
          "the transaction log is not in %s: set dataLogDir to the directory named in the file %s"
              .formatted(asked, mark));
    }
    if (apart) {
      Files.writeString(mark, take(asked).toAbsolutePath().getParent() + "\n");
    }
    return folder;
  }

  private static boolean holdsLog(Path folder) {
    String[] names = folder.toFile().list((_, name) -> name.startsWith(SEGMENT));
    return names != null && names.length > 0;
  }

  /**
   * Creates the folder and its missing parents. POSIX keeps a new name only after a sync of its
   * parent. An existing folder gets that sync too, because its creator may have been killed first.
   */
  private static void createDurably(Path folder) throws IOException {
    Path parent = folder.resolveSibling("");
    if (Files.notExists(parent)) {
      createDurably(parent);
    }
    Files.createDirectories(folder);
    try (FileChannel names = FileChannel.open(parent, StandardOpenOption.READ)) {
      names.force(true);
    }
  }

  private Path take(Path directory) throws IOException {
    if (Files.exists(directory.resolve(ZOOKEEPERS))) {
      throw StartFailure.usage(
          ("the data directory %s contains ZooKeeper data (%s), which this server cannot read: set"
                  + " another dataDir")
              .formatted(directory, ZOOKEEPERS));
    }
    Path state = directory.resolve("state");
    createDurably(state.toAbsolutePath());
    if (!Files.isWritable(state)) {
      throw new StartFailure(
          StartFailure.CANNOT_CREATE, "cannot write to the data directory " + state);
    }
    locks.add(
        FileChannel.open(
            directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    if (!lock(locks.getLast())) {
      throw new StartFailure(
          StartFailure.CANNOT_CREATE,
          "the data directory " + directory + " is in use by another server");
    }
    return directory.resolve("state");
  }

  Folders folders() {
    return folders;
  }

  @Override
  public void close() {
    for (FileChannel lock : locks) {
      try {
        lock.close();
      } catch (IOException e) {
        LOG.warn("cannot release the lock on a data directory", e);
      }
    }
  }

  private static boolean lock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false;
    }
  }
}
