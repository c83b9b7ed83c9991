package dev.assay.cluster.disk;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.DataFolder;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.RunFiles;
import dev.assay.history.fault.Parameters;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * {@code disk-wipe} and {@code disk-rollback}: kills a node, and empties its data folder or
 * restores an older copy of it. The copy is taken while the node is paused, like a snapshot of its
 * volume. As proof, the folder is read before and after the change. Healing restarts the node.
 */
public final class WipeAndRollbackFaults implements FaultFamily {
  public static final Set<ActionKind> KINDS =
      Set.of(ActionKind.DISK_WIPE, ActionKind.DISK_ROLLBACK);

  /** A larger folder is not copied. */
  private static final long MAX_BYTES = 1L << 30;

  private final Map<String, NodeDisk> disks;
  private final NodeFaults processes;

  /** Only some nodes, or none, may have one of the {@code disks}. */
  WipeAndRollbackFaults(Map<String, NodeDisk> disks, NodeFaults processes) {
    this.disks = disks;
    this.processes = processes;
  }

  @Override
  public Set<ActionKind> kinds() {
    return KINDS;
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    List<Evidence> parts = new ArrayList<>();
    for (String name : action.nodes()) {
      FaultAction own = action.on(List.of(name));
      FaultyNode node = processes.node(name);
      if (!processes.awaitRunning(own).isEmpty()) {
        parts.add(Evidence.inapplicableNow(name + " is not running"));
      } else if (isEmpty(data(node))) {
        parts.add(Evidence.inapplicableNow(name + " has no file in its data/ folder"));
      } else {
        parts.add(action.kind() == ActionKind.DISK_WIPE ? replace(own, null) : rollBack(own));
      }
    }
    return Evidence.all(parts, "; ");
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    return processes.restart(action);
  }

  private Evidence rollBack(FaultAction action) throws IOException, InterruptedException {
    FaultyNode node = processes.node(action.nodes().getFirst());
    Path copy = Files.createDirectory(data(node).resolveSibling("data-copy-" + action.id()));
    try {
      String obstacle = backUp(action, node, copy);
      if (!obstacle.isEmpty()) {
        return Evidence.inapplicableNow(obstacle);
      }
      long millis = action.figure(Parameters.AGE_MILLIS);
      Deadline.in(Duration.ofMillis(millis)).sleep();
      return hasChanged(data(node), copy)
          ? replace(action, copy)
          : Evidence.inapplicableNow(
              "%s did not change its data within %d ms".formatted(node.name(), millis));
    } finally {
      RunFiles.delete(copy);
    }
  }

  /** Returns why it has made no copy, or the empty string. */
  private String backUp(FaultAction action, FaultyNode node, Path copy)
      throws IOException, InterruptedException {
    var pause = new FaultAction(action.id(), ActionKind.PAUSE, action.nodes(), List.of(), Map.of());
    try {
      Evidence paused = processes.inject(pause);
      if (!paused.proven()) {
        return "the data of %s cannot be copied: %s".formatted(node.name(), paused.proof());
      }
      List<Path> entries = entries(data(node));
      if (bytes(data(node), entries) > MAX_BYTES) {
        return "%s has more than 1 GiB of data".formatted(node.name());
      }
      DataFolder.copy(data(node), entries, copy);
      return "";
    } finally {
      var _ = processes.heal(pause);
    }
  }

  /** Kills the node, and replaces its data with the {@code copy}, if there is one. */
  private Evidence replace(FaultAction action, @Nullable Path copy)
      throws IOException, InterruptedException {
    FaultyNode node = processes.node(action.nodes().getFirst());
    if (!node.excuses().isEmpty()) {
      return Evidence.inapplicableNow(
          "another fault may make the disk of " + node.name() + " fail");
    }
    Evidence killed = processes.kill(action);
    if (node.running().isPresent()) {
      return Evidence.unproven(killed.proof() + ", so its data was left alone");
    }
    node.lostPower();
    Map<Path, String> before = contents(data(node));
    String had = size(data(node));
    Optional<NodeDisk> disk = Optional.ofNullable(disks.get(node.name()));
    disk.ifPresent(each -> each.configuring(true));
    try {
      node.eraseData();
      if (copy != null) {
        node.restoreData(copy);
      }
    } finally {
      disk.ifPresent(each -> each.configuring(false));
    }
    Map<Path, String> after = contents(data(node));
    boolean replaced = after.equals(copy == null ? Map.of() : contents(copy));
    String now =
        copy == null || !replaced
            ? "now has " + size(data(node))
            : "now equals a copy that is %d ms older, with %s"
                .formatted(action.figure(Parameters.AGE_MILLIS), size(copy));
    return new Evidence(
        killed.proven() && replaced && !after.equals(before),
        "%s; its data/ folder had %s, and %s".formatted(killed.proof(), had, now),
        killed.details());
  }

  private static Path data(FaultyNode node) {
    return node.statusPlan().folder().resolve(NodeDisk.DATA);
  }

  private static boolean isOurs(Path entry) {
    return entry.toString().equals(FaultyDisk.PROBE);
  }

  /** A folder that the server has replaced with a link is not Assay's. */
  private static boolean isEmpty(Path folder) throws IOException {
    if (!Files.isDirectory(folder, NOFOLLOW_LINKS)) {
      return true;
    }
    try (Stream<Path> top = Files.list(folder)) {
      return top.map(Path::getFileName).allMatch(WipeAndRollbackFaults::isOurs);
    }
  }

  private static List<Path> entries(Path folder) throws IOException {
    return DataFolder.entries(folder).stream().filter(entry -> !isOurs(entry)).toList();
  }

  private static boolean hasChanged(Path live, Path copy) throws IOException {
    try {
      return !contents(live).equals(contents(copy));
    } catch (NoSuchFileException _) {
      // The node has just deleted it.
      return true;
    }
  }

  /** Each file's checksum, and each link's target. */
  private static Map<Path, String> contents(Path folder) throws IOException {
    Map<Path, String> contents = new TreeMap<>();
    for (Path entry : entries(folder)) {
      Path path = folder.resolve(entry);
      if (Files.isRegularFile(path, NOFOLLOW_LINKS)) {
        var sum = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32C());
        try (InputStream in = Files.newInputStream(path, NOFOLLOW_LINKS)) {
          contents.put(entry, in.transferTo(sum) + " " + sum.getChecksum().getValue());
        }
      } else {
        contents.put(entry, Files.isSymbolicLink(path) ? "-> " + Files.readSymbolicLink(path) : "");
      }
    }
    return contents;
  }

  private static long bytes(Path folder, List<Path> entries) throws IOException {
    long bytes = 0;
    for (Path entry : entries) {
      Path path = folder.resolve(entry);
      bytes += Files.isRegularFile(path, NOFOLLOW_LINKS) ? Files.size(path) : 0;
    }
    return bytes;
  }

  private static String size(Path folder) throws IOException {
    List<Path> entries = entries(folder);
    long files =
        entries.stream()
            .filter(it -> !Files.isDirectory(folder.resolve(it), NOFOLLOW_LINKS))
            .count();
    return files == 0
        ? "no file"
        : String.format(
            Locale.ROOT,
            "%,d bytes in %d %s",
            bytes(folder, entries),
            files,
            files == 1 ? "file" : "files");
  }
}
