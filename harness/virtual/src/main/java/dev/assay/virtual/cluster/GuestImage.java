package dev.assay.virtual.cluster;

import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.image.ImageCache;
import dev.assay.cluster.image.RootedFolder;
import dev.assay.cluster.image.UnpackedImage;
import dev.assay.core.run.RunFiles;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.system.Container;
import dev.assay.core.system.Container.Mount;
import dev.assay.virtual.kernel.Guest;
import dev.assay.virtual.linux.ImageRoot;
import dev.assay.virtual.linux.RootFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A container as a guest. Each of its volumes is a link to a folder on the node's disk, so that the
 * disk's model sees every write.
 */
final class GuestImage {
  private static final String VOLUMES = NodeDisk.DATA + "/volumes/";
  private static final int MOST_COPIED_FILES = 10_000;

  final Container container;
  private final UnpackedImage image;
  private final Path nodes;
  private final String guest;

  /** By their paths without links. */
  private final SortedMap<String, Mount> mounts = new TreeMap<>();

  /** {@code nodes} is the real folder of the nodes' folders, and {@code guest} the guest's name. */
  GuestImage(Container container, String guest, Path nodes) throws IOException {
    this.container = container;
    this.image = ImageCache.ofUser().get(container.image());
    this.nodes = nodes;
    this.guest = guest;
    for (String volume : image.volumes()) {
      mounts.put(image.files().resolve(volume), new Container.Disk(volume));
    }
    for (Mount mount : container.mounts()) {
      mounts.put(image.files().resolve(mount.target()), mount);
    }
    // A mount within a folder on the disk is a part of that folder.
    mounts.keySet().removeAll(mounts.keySet().stream().filter(this::isRedundant).toList());
  }

  private boolean isRedundant(String path) {
    return mounts.get(path) instanceof Container.Disk
        && (path.equals("/") || around(path).isPresent());
  }

  /** The outermost folder on a disk that has this path in it. */
  private Optional<String> around(String path) {
    return mounts.keySet().stream()
        .filter(it -> path.startsWith(it + "/") && isLinked(mounts.get(it)))
        .findFirst();
  }

  private static boolean isLinked(@Nullable Mount mount) {
    return mount instanceof Container.Disk || mount instanceof Container.Shared;
  }

  /** Where a folder's files are, below the folder of the nodes. */
  private String place(String path) {
    return mounts.get(path) instanceof Container.Shared(_, String volume)
        ? "n1/" + RunFiles.CREDENTIALS + "/volume-" + volume
        : (isNode() ? guest + "/" + VOLUMES : "n1/" + RunFiles.CREDENTIALS + "/" + guest + "-")
            + path.substring(1).replace("-", "--").replace('/', '-');
  }

  private boolean isNode() {
    return Files.isDirectory(nodes.resolve(guest));
  }

  /**
   * A file that is mounted inside a linked folder or inside one of the emulation's is elsewhere in
   * the overlay, and a link leads to it.
   */
  private String shownAt(String path) {
    return around(path).isPresent() || isReplaced(path) ? "/.mounts" + path : path;
  }

  private static boolean isReplaced(String path) {
    return ImageRoot.REPLACED.stream().anyMatch(it -> (path + "/").startsWith(it + "/"));
  }

  ImageRoot root() {
    SortedMap<String, Path> readOnly = new TreeMap<>();
    mounts.forEach((path, mount) -> {
      if (mount instanceof Container.Bound(_, Path source, boolean writable) && !writable) {
        readOnly.put(shownAt(path), source);
      }
    });
    return new ImageRoot(image.files().root(), readOnly, this::change);
  }

  private void change(Path upper) throws IOException {
    RootedFolder layer = new RootedFolder(upper);
    for (Map.Entry<String, Mount> each : mounts.entrySet()) {
      Path at = layer.real(shownAt(each.getKey()));
      Files.createDirectories(at.resolveSibling(""));
      switch (each.getValue()) {
        case Container.Disk _, Container.Shared _ ->
            Files.createSymbolicLink(at, Path.of(RootFolder.NODES, place(each.getKey())));
        case Container.Text(_, String content) -> Files.writeString(at, content);
        case Container.Bound(_, Path source, boolean writable) when writable -> copy(source, at);
        case Container.Bound _ -> {}
      }
    }
    String folder = image.files().resolve(image.folder(container.program()));
    if (!isReplaced(folder)
        && mounts.keySet().stream().noneMatch(it -> (folder + "/").startsWith(it + "/"))) {
      Files.createDirectories(layer.real(folder));
    }
    Files.writeString(
        Files.createDirectories(layer.real("/etc")).resolve("hostname"), hostName() + "\n");
  }

  /**
   * Call before each start. As in Docker, a new volume begins with the image's files.
   *
   * @param temporary the real folder with the guest's {@code tmp} and {@code run}
   */
  void prepare(Path temporary) throws IOException {
    for (String path : mounts.keySet()) {
      Path folder = nodes.resolve(place(path));
      if (isLinked(mounts.get(path)) && Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
        Files.createDirectories(folder.resolveSibling(""));
        Path first = image.files().real(path);
        copy(Files.isDirectory(first) ? first : null, folder);
      }
      if (!shownAt(path).equals(path)) {
        Optional<String> outer = around(path);
        RootedFolder within =
            new RootedFolder(outer.map(it -> nodes.resolve(place(it))).orElse(temporary));
        link(within, path.substring(outer.orElse("").length()), shownAt(path));
      }
    }
  }

  private static void link(RootedFolder within, String path, String target) throws IOException {
    Path inside = Path.of(path);
    Path at =
        Files.createDirectories(within.real(String.valueOf(inside.getParent())))
            .resolve(inside.getFileName());
    if (!Files.isSymbolicLink(at)) {
      if (Files.exists(at)) {
        RunFiles.delete(at);
      }
      Files.createSymbolicLink(at, Path.of(target));
    }
  }

  /** Copies links as links. Without a source, it makes an empty folder. */
  private static void copy(@Nullable Path source, Path target) throws IOException {
    if (source == null) {
      Files.createDirectories(target);
      return;
    }
    try (Stream<Path> tree = Files.walk(source)) {
      List<Path> all = tree.limit(MOST_COPIED_FILES + 1L).sorted().toList();
      EnvironmentException.refuse(
          all.size() > MOST_COPIED_FILES,
          source + " has too many files to copy for each run: mount it read-only");
      for (Path each : all) {
        Files.copy(
            each, target.resolve(source.relativize(each).toString()), LinkOption.NOFOLLOW_LINKS);
      }
    }
  }

  private String hostName() {
    return container.names().getFirst();
  }

  void introduce(Guest own) throws IOException {
    UnpackedImage.Account account = image.account(container.program());
    own.appearAs(hostName(), account.user(), account.group());
  }

  String folder() {
    return image.folder(container.program());
  }

  /** {@code given} has further variables, and the arguments unless it has no words. */
  Command command(Command given) throws IOException {
    Container.Program own = container.program();
    var arguments = given.words().isEmpty() ? own.arguments() : Optional.of(given.words());
    List<String> words =
        image.command(new Container.Program(own.entryPoint(), arguments, Map.of(), "", ""));
    EnvironmentException.refuse(
        words.isEmpty(), container.image() + " has no entry point or command: give it one");
    return new Command(words, environment(given.environment()));
  }

  private Map<String, String> environment(Map<String, String> further) throws IOException {
    Map<String, String> all = new TreeMap<>(Layout.forRepeatability());
    all.put("HOME", image.account(container.program()).home());
    all.put("HOSTNAME", hostName());
    all.putAll(image.environment());
    all.putAll(container.program().environment());
    all.putAll(further);
    all.merge(
        Layout.JAVA_OPTIONS,
        Layout.javaOptions(),
        (own, ours) -> own.equals(ours) ? own : ours + " " + own);
    return all;
  }

  Container.Health health() {
    return container.health().map(it -> it.over(image.health())).orElse(image.health());
  }

  /** Empty if it has no health check. */
  Optional<Command> healthCheck() throws IOException {
    List<String> test = health().test();
    List<String> words = new ArrayList<>(test.subList(1, test.size()));
    if (test.getFirst().equals("CMD-SHELL")) {
      words.addAll(0, List.of("/bin/sh", "-c"));
    }
    return words.isEmpty()
        ? Optional.empty()
        : Optional.of(new Command(words, environment(Map.of())));
  }
}
