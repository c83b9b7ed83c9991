package dev.assay.cluster.linux;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides what a node's own {@code /run} has of the machine's. It has links to the files and
 * sockets of the machine's services, and new folders in place of those that packages prepare for a
 * server's pid file and socket.
 */
public final class RunEntries {
  private static final String LOCKS = "lock";

  /** A folder with more entries is in use by the machine. */
  private static final int MOST_ENTRIES = 1_000;

  private RunEntries() {}

  /** Whether a node that serves on this port sees this entry of the machine's folder. */
  public static boolean isLinked(Path entry, int port) {
    return !belongsToAServer(entry, port) && prepared(entry, port).isEmpty();
  }

  private static boolean belongsToAServer(Path entry, int port) {
    return !Files.isDirectory(entry)
        && String.valueOf(entry.getFileName()).matches("(.*\\.)?(lock|pid)|(.*\\D)?" + port);
  }

  /** The entries of a folder that each node needs for itself; empty for any other file. */
  private static Optional<List<Path>> prepared(Path entry, int port) {
    if (!Files.isDirectory(entry, NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    try (Stream<Path> listed = Files.list(entry)) {
      List<Path> all = listed.limit(MOST_ENTRIES).toList();
      boolean own =
          entry.endsWith(LOCKS) || all.stream().allMatch(each -> belongsToAServer(each, port));
      return own && all.size() < MOST_ENTRIES ? Optional.of(all) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Creates the node's version of an entry. {@code target} leads from there to the machine's. */
  static void mirror(Path entry, Path inside, Path target, int port) throws IOException {
    Optional<List<Path>> entries = prepared(entry, port);
    if (entries.isEmpty()) {
      link(entry, inside, target, port);
      return;
    }
    Files.createDirectory(inside);
    for (Path each : entries.get()) {
      Path name = each.getFileName();
      link(each, inside.resolve(name), Path.of("..").resolve(target).resolve(name), port);
    }
    try {
      for (String attribute : List.of("unix:uid", "unix:gid", "unix:mode")) {
        Files.setAttribute(inside, attribute, Files.getAttribute(entry, attribute));
      }
    } catch (FileSystemException _) {
      // Without root, the node's user is the only one, and owns the folder already.
    }
  }

  private static void link(Path entry, Path inside, Path target, int port) throws IOException {
    if (!belongsToAServer(entry, port)) {
      // A relative link, such as ../dev/shm, works only from its own place.
      Files.createSymbolicLink(
          inside, Files.isSymbolicLink(entry) ? Files.readSymbolicLink(entry) : target);
    }
  }
}
