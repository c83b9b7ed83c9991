package dev.assay.cluster.bounds;

import dev.assay.cluster.linux.Mounts;
import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Measures a node's folders once. It follows no links, and does not touch a mount point in a
 * folder: a faulty disk would count or stall the call, and its backing files are measured anyway.
 */
public final class DiskUse extends SimpleFileVisitor<Path> {
  /** The least that a file counts for, so that empty files cannot use up the inodes. */
  private static final long BLOCK_BYTES = 4_096;

  /** Bounds the command line of {@code du}. With more paths, sparse files count in full. */
  private static final int MOST_ROOTS = 2_000;

  private static final Duration DU_LIMIT = Duration.ofSeconds(30);

  /** {@code du} fails if a file disappears meanwhile, but still prints its sums. */
  private static final String DU = "du -skx \"$@\" 2>/dev/null | cut -f1";

  private final Set<String> mounts = Mounts.points();
  private final long limit;

  /** The paths that together hold all visited files. */
  private final List<String> roots = new ArrayList<>();

  private long files;
  private long apparentBytes;

  private DiskUse(long limit) throws IOException {
    this.limit = limit;
  }

  /** Whether the folders take more than {@code limit} bytes, not counting the file {@code log}. */
  public static boolean exceeds(List<Path> folders, Path log, long limit)
      throws IOException, InterruptedException {
    DiskUse use = new DiskUse(limit);
    for (Path folder : folders) {
      try {
        use.add(folder, log);
      } catch (NoSuchFileException _) {
        // The node has no such folder.
      }
    }
    return use.tooManyFiles() || (use.apparentBytes > limit && use.allocatedBytes() > limit);
  }

  private void add(Path folder, Path log) throws IOException {
    Path real = folder.toRealPath();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(real)) {
      for (Path entry : entries) {
        if (tooManyFiles()) {
          return;
        }
        if (!mounts.contains(entry.toString())
            && !folder.resolve(real.relativize(entry)).equals(log)) {
          if (roots.size() <= MOST_ROOTS) {
            roots.add(entry.toString());
          }
          Files.walkFileTree(entry, this);
        }
      }
    } catch (DirectoryIteratorException e) {
      throw new IOException("cannot list " + folder, e);
    }
  }

  private boolean tooManyFiles() {
    return files * BLOCK_BYTES > limit;
  }

  /** Java cannot see that a file is sparse. */
  private long allocatedBytes() throws IOException, InterruptedException {
    if (roots.size() > MOST_ROOTS) {
      return apparentBytes;
    }
    List<String> words = new ArrayList<>(List.of("sh", "-c", DU, "sh"));
    words.addAll(roots);
    long kibibytes =
        Program.run("", words, Map.of(), DU_LIMIT)
            .lines()
            .filter(line -> line.matches("\\d{1,15}"))
            .mapToLong(Long::parseLong)
            .sum();
    return kibibytes << 10;
  }

  @Override
  public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
    return mounts.contains(folder.toString())
        ? FileVisitResult.SKIP_SUBTREE
        : visitFile(folder, attributes);
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
    files++;
    // Capped, since the sizes of sparse files can overflow the sum.
    apparentBytes = Math.min(limit + 1, apparentBytes + Math.min(limit + 1, attributes.size()));
    return tooManyFiles() || Thread.currentThread().isInterrupted()
        ? FileVisitResult.TERMINATE
        : FileVisitResult.CONTINUE;
  }

  /** The node deletes files at any time. */
  @Override
  public FileVisitResult visitFileFailed(Path file, IOException cause) {
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException cause) {
    return FileVisitResult.CONTINUE;
  }
}
