package dev.assay.cli.backup;

import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code backup} and {@code restore}. */
public final class BackupCommands {
  private BackupCommands() {}

  /** Takes a consistent copy of a server's files, and checks that a server can load it. */
  @Command(name = "backup")
  public static final class Create extends Subcommand {
    @Parameters(index = "0", paramLabel = "DATA", descriptionKey = "data")
    private Path data = Path.of("");

    @Parameters(index = "1", paramLabel = "BACKUP", descriptionKey = "backup")
    private Path backup = Path.of("");

    @Option(names = "--log", paramLabel = "DIR")
    private @Nullable Path log;

    @Override
    public Integer call() {
      Backup.create(data, log, backup);
      System.out.printf("backed up %s to %s%n", data, backup);
      return ExitCode.VALID;
    }
  }

  /** Restores a backup atomically into a data directory, and never overwrites other data. */
  @Command(name = "restore")
  public static final class Restore extends Subcommand {
    @Parameters(index = "0", paramLabel = "BACKUP", descriptionKey = "backup")
    private Path backup = Path.of("");

    @Parameters(index = "1", paramLabel = "DATA", descriptionKey = "data")
    private Path data = Path.of("");

    @Override
    public Integer call() {
      Backup.restore(backup, data);
      System.out.printf("restored %s to %s%n", backup, data);
      return ExitCode.VALID;
    }
  }
}
