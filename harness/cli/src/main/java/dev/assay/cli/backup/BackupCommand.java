package dev.assay.cli.backup;

import dev.assay.cli.output.ExitCode;
import dev.assay.core.run.OutputException;
import dev.assay.engine.NoInputException;
import dev.assay.engine.UsageException;
import dev.assay.server.log.CorruptionException;
import dev.assay.server.log.LogBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies a server's files as they are at one instant, and checks that a server accepts them. */
@Command(
    name = "backup",
    description = "Backs up the data of a reference server, which may be running.",
    mixinStandardHelpOptions = true)
public final class BackupCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "DATA", description = "The server's dataDir.")
  private Path data = Path.of("");

  @Parameters(index = "1", paramLabel = "BACKUP", description = "The new folder.")
  private Path backup = Path.of("");

  @Option(
      names = "--log",
      paramLabel = "DIR",
      description = "The dataLogDir, if the server knows it by another path, as in a container.")
  private @Nullable Path log;

  @Override
  public Integer call() {
    NodeFiles source =
        log == null
            ? NodeFiles.ofDataDirectory(data)
            : new NodeFiles(data.resolve(NodeFiles.STATE), log.resolve(NodeFiles.STATE));
    if (source.segments().isEmpty()) {
      throw new NoInputException(
          "there is no log in " + source.log() + ": name a server's dataDir", null);
    }
    if (Files.exists(backup)) {
      throw new UsageException(backup + " exists: name a new folder");
    }
    OutputException.unlessWritten(backup, () -> copy(source));
    System.out.printf("backed up %s to %s%n", data, backup);
    return ExitCode.VALID;
  }

  private void copy(NodeFiles source) throws IOException {
    try (HeldFiles files = HeldFiles.of(source);
        NewFolder folder = new NewFolder(backup)) {
      files.copyTo(folder.path());
      LogBytes.check(new ReadOnlyDisk(folder.path()));
      Files.writeString(
          folder.path().resolve(NodeFiles.MANIFEST), NodeFiles.in(folder.path()).manifest());
      folder.keep();
    } catch (CorruptionException | IllegalArgumentException damaged) {
      throw new NoInputException(
          "the data in %s are damaged: %s; back up another server"
              .formatted(data, damaged.getMessage()),
          damaged);
    }
  }
}
