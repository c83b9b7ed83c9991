package dev.assay.cli.backup;

import dev.assay.cli.output.ExitCode;
import dev.assay.core.run.OutputException;
import dev.assay.engine.NoInputException;
import dev.assay.engine.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Puts a backup into a data directory: all of it or nothing, and never over other data. */
@Command(
    name = "restore",
    description = "Restores a backup into the data directory of a stopped reference server.",
    mixinStandardHelpOptions = true)
public final class RestoreCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "BACKUP", description = "A folder from assay backup.")
  private Path backup = Path.of("");

  @Parameters(index = "1", paramLabel = "DATA", description = "The server's dataDir.")
  private Path data = Path.of("");

  @Override
  public Integer call() {
    String manifest = manifest();
    NodeFiles present = NodeFiles.ofDataDirectory(data);
    if (Files.exists(present.snapshots()) || !present.segments().isEmpty()) {
      Path taken = Files.exists(present.snapshots()) ? present.snapshots() : present.log();
      throw new UsageException(taken + " exists: stop the server, and move that folder away");
    }
    OutputException.unlessWritten(present.snapshots(), () -> copy(manifest, present.snapshots()));
    System.out.printf("restored %s to %s%n", backup, data);
    return ExitCode.VALID;
  }

  private String manifest() {
    Path file = backup.resolve(NodeFiles.MANIFEST);
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      throw NoInputException.of(file, unreadable);
    }
  }

  private void copy(String manifest, Path state) throws IOException {
    try (HeldFiles files = HeldFiles.of(NodeFiles.in(backup));
        NewFolder folder = new NewFolder(state)) {
      files.copyTo(folder.path());
      if (manifest.isEmpty() || !NodeFiles.in(folder.path()).manifest().equals(manifest)) {
        throw new NoInputException(
            "the files in " + backup + " differ from its manifest: use another backup", null);
      }
      folder.keep();
    }
  }
}
