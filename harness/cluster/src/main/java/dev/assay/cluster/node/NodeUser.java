package dev.assay.cluster.node;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.linux.Program;
import dev.assay.core.proc.KernelText;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.system.Abilities;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one node as another user than root. The user gets the files that the launcher writes. The
 * node's folder stays root's and is sticky, so the user cannot replace the harness's own files.
 */
public final class NodeUser {
  private static final int SHARED_FOLDER = 01775;
  private static final int LOCKED_FOLDER = 0700;
  private static final int SHARED_LOG = 0664;
  private static final int MOST_ENTRIES = 200;

  /**
   * Covers each absolute path among its arguments with an empty folder, and mounts the entries
   * named after it there. The working directory still leads to the covered folder.
   */
  private static final String REVEAL =
      """
      (for p; do case $p in
        --) break;;
        /*) d=$p; cd "$d" && "$0" -n -t tmpfs -o mode=755 assay "$d";;
        *) if [ -d "$p" ]; then mkdir "$d/$p"; else : >"$d/$p"; fi &&
          "$0" -n -c --rbind "$p" "$d/$p";;
      esac || exit; done) || exit
      while [ "$1" != -- ]; do shift; done; shift; exec "$@"
      """;

  private final String name;
  private final int uid;

  /** The primary group comes first. */
  private final List<Integer> gids;

  private final Path folder;

  /** False in a user namespace with a single id, where root can only appear as the user. */
  private final boolean separate;

  /** The launcher's files and folders, parents first; null before the first start. */
  private @Nullable List<Path> configuration;

  private NodeUser(String name, Path folder) throws IOException, InterruptedException {
    this.name = name;
    this.folder = folder;
    this.uid = ids("-u").getFirst();
    this.gids = ids("-G");
    this.separate = !KernelText.read(Path.of("/proc/self/uid_map")).strip().matches("0 +\\d+ +1");
  }

  /** By node, the users that the servers ask for; none unless the harness's {@code uid} is root. */
  public static Map<String, NodeUser> of(List<PlannedNode> nodes, long uid)
      throws IOException, InterruptedException {
    Map<String, NodeUser> users = new TreeMap<>();
    for (PlannedNode node : nodes) {
      Optional<Abilities.User> user = node.server().ability(Abilities.User.class);
      if (uid == 0 && user.isPresent()) {
        users.put(node.name(), new NodeUser(user.get().name(), node.plan().folder()));
      }
    }
    return users;
  }

  private List<Integer> ids(String option) throws IOException, InterruptedException {
    try {
      String ids = name.matches("\\d+") ? name : Program.run("", List.of("id", option, "--", name));
      return Stream.of(ids.strip().split(" ")).map(Integer::valueOf).toList();
    } catch (IOException unknown) {
      throw new EnvironmentException(
          "the user %s does not exist: create it, or change 'user' in the description"
              .formatted(name),
          unknown);
    }
  }

  /** As {@code uid:gid}. */
  public String ids() {
    return uid + ":" + gids.getFirst();
  }

  /** The FUSE options that give the user a disk. */
  public String mountOptions() {
    return separate
        ? ",allow_other,default_permissions,uid=%d,gid=%d".formatted(uid, gids.getFirst())
        : "";
  }

  /** Lets the launcher write the stopped node's files as root, and gives them to the user. */
  public synchronized Command configure(Supplier<Command> launcher) throws IOException {
    Command command = separate ? handOver(launcher) : launcher.get();
    Map<String, String> environment =
        new TreeMap<>(Map.of("HOME", folder.toString(), "USER", name, "LOGNAME", name));
    environment.putAll(command.environment());
    return new Command(command.words(), environment);
  }

  private Command handOver(Supplier<Command> launcher) throws IOException {
    // Other nodes may run as the same user meanwhile.
    Files.setAttribute(folder, "unix:mode", LOCKED_FOLDER);
    List<Path> ofHarness = configuration == null ? files() : List.of();
    for (Path file : Objects.requireNonNullElse(configuration, List.<Path>of())) {
      if (Files.isSymbolicLink(file)) {
        throw new IOException(file + " has become a link, which Assay does not follow as root");
      }
    }
    Command command = launcher.get();
    if (configuration == null) {
      configuration = files().stream().filter(file -> !ofHarness.contains(file)).toList();
      share(Files.write(folder.resolve("server.log"), new byte[0]), SHARED_LOG);
    }
    for (Path file : configuration) {
      if (Files.exists(file, NOFOLLOW_LINKS) && attribute(file, "uid") != uid) {
        Files.setAttribute(file, "unix:uid", uid, NOFOLLOW_LINKS);
        Files.setAttribute(file, "unix:gid", gids.getFirst(), NOFOLLOW_LINKS);
      }
    }
    share(folder, SHARED_FOLDER);
    return command;
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> tree = Files.walk(folder)) {
      return tree.filter(file -> !file.startsWith(folder.resolve(NodeDisk.BACKING))).toList();
    }
  }

  private void share(Path file, int mode) throws IOException {
    Files.setAttribute(file, "unix:gid", gids.getFirst());
    Files.setAttribute(file, "unix:mode", mode);
  }

  private static int attribute(Path file, String name) throws IOException {
    return (int) Files.getAttribute(file, "unix:" + name, NOFOLLOW_LINKS);
  }

  private boolean canEnter(Path directory) throws IOException {
    Path real = directory.toRealPath();
    int shift = attribute(real, "uid") == uid ? 6 : gids.contains(attribute(real, "gid")) ? 3 : 0;
    return ((attribute(real, "mode") >> shift) & 1) != 0;
  }

  /** A folder of scripts, or its visible entries if the user cannot enter it. */
  public List<Path> scripts(Path here) throws IOException {
    try (Stream<Path> entries = Files.list(here)) {
      return canEnter(here)
          ? List.of(here)
          : entries
              .filter(entry ->
                  Files.exists(entry) && !entry.toFile().isHidden() && !folder.startsWith(entry))
              .sorted()
              .limit(MOST_ENTRIES)
              .toList();
    }
  }

  /**
   * The prefix that runs a command as the user. In a mount namespace of its own, it can reach its
   * folder and the paths in these texts even below a folder that is closed to it.
   */
  public List<String> entering(List<String> texts) throws IOException {
    if (!separate) {
      return List.of("unshare", "--map-user=" + uid, "--map-group=" + gids.getFirst());
    }
    List<String> words = new ArrayList<>();
    Map<Path, Set<String>> closed = closedAbove(texts);
    if (!closed.isEmpty()) {
      words.addAll(List.of("unshare", "-m", "sh", "-c", REVEAL, Program.path("mount")));
      closed.forEach((directory, entries) -> {
        words.add(directory.toString());
        words.addAll(entries);
      });
      words.add("--");
    }
    words.addAll(List.of("setpriv", "--reuid=" + uid, "--regid=" + gids.getFirst()));
    words.add(gids.stream().map(String::valueOf).collect(Collectors.joining(",", "--groups=", "")));
    return List.copyOf(words);
  }

  /** The closed folders on the way to the paths, outermost first, with the entries that lead on. */
  private Map<Path, Set<String>> closedAbove(List<String> texts) throws IOException {
    List<Path> paths = new ArrayList<>(List.of(folder, folder.toRealPath()));
    for (String part : String.join(":", texts).split("[=:]|/\\*", -1)) {
      // The contents of the nodes' folders are under their users' control.
      if (part.startsWith("/")
          && new File(part).exists()
          && !Path.of(part).startsWith(folder.resolveSibling(""))) {
        paths.addAll(List.of(Path.of(part).normalize(), Path.of(part).toRealPath()));
      }
    }
    Map<Path, Set<String>> closed = new TreeMap<>();
    for (Path path : paths) {
      Path above = Path.of("/");
      for (Path entry : path) {
        if (!canEnter(above)) {
          closed.computeIfAbsent(above.toRealPath(), _ -> new TreeSet<>()).add("./" + entry);
        }
        above = above.resolve(entry);
      }
    }
    return closed;
  }

  /** Whether a command line still has the prefix of {@link #entering}. */
  public static boolean isEntering(List<String> command) {
    return command.contains(REVEAL);
  }
}
