package dev.assay.cli.backup;

import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.NoInputException;
import dev.assay.engine.UsageException;
import dev.assay.server.log.CorruptionException;
import dev.assay.server.log.LogBytes;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.Nullable;

/** Creates and restores backups atomically, and never overwrites existing data. */
public final class Backup {
  private static final String MANIFEST = "manifest";

  private Backup() {}

  /** Validates a copy before it is renamed into place. */
  private interface Check {
    void of(Path copy) throws IOException;
  }

  /**
   * Copies a server's files as of one instant, and checks that a server accepts them. {@code log}
   * is the {@code dataLogDir}, or null for the one that the data directory names.
   */
  public static void create(Path data, @Nullable Path log, Path backup) {
    NodeFiles source =
        log == null
            ? NodeFiles.ofDataDirectory(data)
            : new NodeFiles(data.resolve(NodeFiles.STATE), log.resolve(NodeFiles.STATE));
    if (source.segments().isEmpty()) {
      throw new NoInputException(
          "there is no transaction log in " + source.log() + ": name a server's dataDir", null);
    }
    UsageException.refuse(Files.exists(backup), backup + " exists: name a new folder");
    OutputException.unlessWritten(backup, () -> copy(source, backup, copy -> seal(copy, data)));
  }

  private static void seal(Path copy, Path data) throws IOException {
    try {
      LogBytes.check(new ReadOnlyDisk(copy));
    } catch (CorruptionException | IllegalArgumentException damaged) {
      String what = "the data in " + data + " is damaged: " + damaged.getMessage();
      throw new NoInputException(what + "; back up another server instead", damaged);
    }
    Files.writeString(copy.resolve(MANIFEST), NodeFiles.in(copy).manifest());
  }

  public static void restore(Path backup, Path data) {
    Path file = backup.resolve(MANIFEST);
    String manifest = NoInputException.unlessRead(file, () -> Files.readString(file));
    NodeFiles present = NodeFiles.ofDataDirectory(data);
    Path state = present.snapshots();
    if (Files.exists(state) || !present.segments().isEmpty()) {
      Path taken = Files.exists(state) ? state : present.log();
      throw new UsageException(
          taken
              + " exists, and a restore never overwrites data: stop the server, and move that"
              + " folder away");
    }
    Check complete =
        copy -> {
          if (manifest.isEmpty() || !NodeFiles.in(copy).manifest().equals(manifest)) {
            throw new NoInputException(
                "the files in "
                    + backup
                    + " differ from the manifest, so the backup is damaged: use another backup",
                null);
          }
        };
    OutputException.unlessWritten(state, () -> copy(NodeFiles.in(backup), state, complete));
  }

  /** Copies to an owner-only folder, which is renamed into place once checked and durable. */
  private static void copy(NodeFiles source, Path target, Check check) throws IOException {
    try (HeldFiles files = HeldFiles.of(source)) {
      Path parent = Files.createDirectories(target.toAbsolutePath().resolveSibling(""));
      Path partial = Files.createTempDirectory(parent, "incomplete.");
      try {
        files.copyTo(partial);
        check.of(partial);
        for (Path file : NodeFiles.named(partial, "")) {
          sync(file);
        }
        sync(partial);
        Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
        sync(parent);
      } finally {
        if (Files.exists(partial)) {
          RunFiles.delete(partial);
        }
      }
    }
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }
}
