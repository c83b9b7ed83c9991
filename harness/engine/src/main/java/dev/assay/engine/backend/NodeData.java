package dev.assay.engine.backend;

import dev.assay.cluster.disk.CallLog;
import dev.assay.cluster.disk.DiskJournal;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.linux.Mounts;
import dev.assay.core.run.HostClock;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.DataLimit;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the files that a run's stopped nodes leave in its folder. Links are not followed and
 * mounts are not entered, since what lies behind them is not the run's. A failure is reported by
 * {@link #notice} and not thrown, so that it cannot cost the run its verdict.
 */
final class NodeData {
  /** Reports and the explorer read these, so they are neither counted nor deleted. */
  private static final Set<String> LOGS =
      Set.of("server.log", CallLog.FILE, DiskJournal.FILE, HostClock.FILE);

  private static final int MOST_LISTED = 1_000;

  private final RunFiles files;
  private final DataLimit limit;
  private final List<Item> dropped = new ArrayList<>();
  private String failure = "";

  /** A path relative to the folder {@code nodes}. Only regular files have bytes. */
  private record Item(Path name, long bytes) {
    boolean isLog() {
      return name.getNameCount() == 2 && LOGS.contains(name.getName(1).toString());
    }

    boolean isCredential() {
      return name.getNameCount() > 1 && name.getName(1).toString().equals(RunFiles.CREDENTIALS);
    }

    boolean inDataDirectory() {
      return name.getNameCount() > 1 && name.getName(1).toString().equals(NodeDisk.DATA);
    }
  }

  NodeData(RunFiles files, DataLimit limit) {
    this.files = files;
    this.limit = limit;
  }

  /** Deletes the nodes' data directories, which a valid run does not need. */
  void discard() {
    dropped.removeIf(Item::inDataDirectory);
    items().stream().filter(Item::inDataDirectory).forEach(this::delete);
  }

  /** Deletes the largest files until the rest fits the limit, and lists them in a file. */
  void trim() {
    items().stream().filter(Item::isCredential).forEach(this::delete);
    List<Item> data =
        items().stream()
            .filter(item -> item.bytes > 0 && !item.isLog())
            .sorted(Comparator.comparingLong(Item::bytes).reversed().thenComparing(Item::name))
            .toList();
    long left = bytes(data);
    for (Item item : data) {
      if (left > limit.bytes()) {
        left -= item.bytes;
        if (delete(item)) {
          dropped.add(item);
        }
      }
    }
    try {
      Files.deleteIfExists(files.droppedData());
      if (!dropped.isEmpty()) {
        Files.write(
            files.droppedData(),
            dropped.stream()
                .limit(MOST_LISTED)
                .map(item -> item.bytes + "\tnodes/" + item.name)
                .toList());
      }
    } catch (IOException e) {
      failed(e);
    }
  }

  /** One line on what was dropped or could not be; empty if there is nothing to report. */
  Optional<String> notice() {
    if (dropped.isEmpty()) {
      return Optional.of(failure).filter(text -> !text.isEmpty());
    }
    return Optional.of(
        ("node data exceeded %s: dropped %s (%s), largest first, listed in %s; to keep everything,"
                + " use --keep-data all or ASSAY_KEEP_DATA=all%s")
            .formatted(
                size(limit.bytes()),
                Wording.count(dropped.size(), "file"),
                size(bytes(dropped)),
                files.droppedData(),
                failure.isEmpty() ? "" : "; " + failure));
  }

  private static long bytes(List<Item> items) {
    return items.stream().mapToLong(Item::bytes).sum();
  }

  private static String size(long bytes) {
    return bytes < 1 << 20 ? Math.ceilDiv(bytes, 1 << 10) + " KiB" : (bytes >> 20) + " MiB";
  }

  private boolean delete(Item item) {
    try {
      return Files.deleteIfExists(files.nodes().resolve(item.name));
    } catch (DirectoryNotEmptyException _) {
      // It holds a mount, or a file whose failure is already noted.
      return false;
    } catch (IOException e) {
      failed(e);
      return false;
    }
  }

  private void failed(IOException cause) {
    failure = "cannot clean up all node data; check the permissions of " + cause.getMessage();
  }

  /** Everything in the folder {@code nodes}, each directory after its content. */
  private List<Item> items() {
    List<Item> items = new ArrayList<>();
    try {
      Path root = new RunFiles(files.folder().toRealPath()).nodes();
      Files.walkFileTree(root, new Lister(root, Mounts.points(), items));
    } catch (NoSuchFileException _) {
      // The run's folder was deleted, which the run itself reports.
    } catch (IOException e) {
      failed(e);
    }
    return items;
  }

  private final class Lister extends SimpleFileVisitor<Path> {
    private final Path root;
    private final Set<String> mounts;
    private final List<Item> items;

    Lister(Path root, Set<String> mounts, List<Item> items) {
      this.root = root;
      this.mounts = mounts;
      this.items = items;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
      return mounts.contains(folder.toString())
          ? FileVisitResult.SKIP_SUBTREE
          : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (!mounts.contains(file.toString())) {
        items.add(
            new Item(root.relativize(file), attributes.isRegularFile() ? attributes.size() : 0));
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException cause) {
      if (!(cause instanceof NoSuchFileException)) {
        failed(cause);
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException cause) {
      items.add(new Item(root.relativize(folder), 0));
      return cause == null ? FileVisitResult.CONTINUE : visitFileFailed(folder, cause);
    }
  }
}
