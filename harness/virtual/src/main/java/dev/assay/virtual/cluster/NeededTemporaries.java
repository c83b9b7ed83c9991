package dev.assay.virtual.cluster;

import dev.assay.virtual.linux.RootFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the entries of the machine's temporary folders that guests must see, although they have
 * their own such folders: those that the user names, and those that symbolic links lead through.
 */
final class NeededTemporaries {
  private static final Pattern TEMPORARY = Pattern.compile("(?<![\\w./-])/tmp/([\\w.@+-]+)");

  /** An absolute path, or one that leaves the description's folder. */
  private static final Pattern PATH =
      Pattern.compile("(?U)(?:(?<![\\w./}-])/(?!/)|\\.\\./)[\\w./@+-]+");

  /** The system's own folders, which are large and have no links to temporary files. */
  private static final Pattern SYSTEM =
      Pattern.compile("/(usr(?!/local/s?bin)|proc|sys|dev(?!/shm/)|run|etc)(/.*)?");

  /** Every run looks for links anew, so this bounds its cost. */
  private static final int MAX_FILES = 5_000;

  /** Linux's limit for one path. */
  private static final int MAX_LINKS = 40;

  private final Set<Path> needed = new TreeSet<>();
  private final Set<Path> seen = new HashSet<>();
  private final Queue<Path> folders = new ArrayDeque<>();

  private NeededTemporaries() {}

  /**
   * Returns the entries, sorted.
   *
   * @param texts may contain paths, or be lists of them with colons in between
   * @param here the description's folder
   * @param nodes the run's folder of nodes; the results around it are not searched
   */
  static Set<Path> of(List<String> texts, Optional<Path> here, Path nodes) {
    NeededTemporaries found = new NeededTemporaries();
    here.ifPresent(found::add);
    for (String text : texts) {
      TEMPORARY
          .matcher(text)
          .results()
          .filter(name -> !Set.of(".", "..").contains(name.group(1)))
          .forEach(name -> found.needed.add(Path.of(name.group())));
      Stream.concat(
              PATH.matcher(text).results().map(path -> path.group()),
              Stream.of(text.split(":")).filter(path -> path.startsWith("/")))
          .forEach(path -> found.add(here.orElse(Path.of("/")), path));
    }
    found.search(nodes);
    return found.needed;
  }

  private void add(Path here, String path) {
    try {
      // A server that names a file in /dev/shm wants its own.
      if (!here.resolve(path).startsWith(RootFolder.MEMORY)) {
        add(here.resolve(path));
      }
    } catch (InvalidPathException _) {
      // The text only resembles a path.
    }
  }

  private void add(Path path) {
    if (!Files.exists(path)) {
      return;
    }
    try {
      Path real = follow(path, 0);
      if (real.getNameCount() > 1
          && !SYSTEM.matcher(real.toString()).matches()
          && Files.isDirectory(real)
          && seen.add(real)) {
        folders.add(real);
      }
    } catch (IOException _) {
      // The link has just changed. A guest that uses it gets the error.
    }
  }

  /** Resolves an absolute path as Linux does, and notes each temporary entry on the way. */
  private Path follow(Path path, int links) throws IOException {
    Path real = Path.of("/");
    for (Path name : path) {
      real = real.resolve(name).normalize();
      Path parent = real.resolveSibling("");
      if (parent.equals(RootFolder.TMP) || parent.equals(RootFolder.MEMORY)) {
        needed.add(real);
      }
      if (links < MAX_LINKS && Files.isSymbolicLink(real)) {
        real = follow(parent.resolve(Files.readSymbolicLink(real)), links + 1);
      }
    }
    return real;
  }

  /** Breadth first, because programs are seldom deep in a folder. */
  private void search(Path nodes) {
    int left = MAX_FILES;
    while (left > 0 && !folders.isEmpty()) {
      for (Path entry : entries(folders.remove(), left)) {
        left--;
        if (Files.isSymbolicLink(entry)) {
          add(entry);
        } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
            && !nodes.startsWith(entry)
            && !entry.endsWith(".git")
            && seen.add(entry)) {
          folders.add(entry);
        }
      }
    }
  }

  private static List<Path> entries(Path folder, int most) {
    try (Stream<Path> all = Files.list(folder)) {
      return all.limit(most).sorted().toList();
    } catch (IOException | UncheckedIOException _) {
      // A folder may be passable without being readable.
      return List.of();
    }
  }
}
