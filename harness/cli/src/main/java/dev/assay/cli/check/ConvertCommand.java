package dev.assay.cli.check;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntrySource;
import dev.assay.checker.history.HistoryException;
import dev.assay.engine.NoInputException;
import dev.assay.history.formats.HistoryFiles;
import dev.assay.history.formats.HistoryFormat;
import dev.assay.history.formats.Independent;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a history in another format. */
@Command(name = "convert")
public final class ConvertCommand extends Subcommand {
  @Parameters(index = "0", paramLabel = "IN", descriptionKey = "in")
  private Path in = Path.of("");

  @Parameters(index = "1", paramLabel = "OUT", descriptionKey = "output")
  private Path out = Path.of("");

  @Option(names = "--input-format")
  private String inputFormat = "auto";

  @Option(names = "--output-format")
  private @Nullable String outputFormat;

  @Option(names = "--independent")
  private boolean independent;

  @Option(names = "--force")
  private boolean force;

  @Override
  public Integer call() {
    HistoryFormat source = CheckCommand.format(inputFormat);
    NewHistory target = new NewHistory(out, outputFormat, "--output-format");
    target.requireNew(force);
    if (Files.isDirectory(in)) {
      throw NoInputException.of(in, new IOException("it is a folder"));
    }
    try (InputStream bytes = new BufferedInputStream(Files.newInputStream(in))) {
      EntrySource history = HistoryFiles.open(bytes, source, target.format);
      long entries = target.write(independent, sink -> copy(history, sink));
      history.notices().forEach(notice -> notice(in + ": " + notice));
      System.out.printf("wrote %s: %d lines in %s format%n", out, entries, target.format.word());
      return ExitCode.VALID;
    } catch (IOException | HistoryException unreadable) {
      throw NoInputException.of(in, unreadable);
    }
  }

  private long copy(EntrySource history, Consumer<Entry> sink) throws IOException {
    long entries = 0;
    for (Entry entry = history.next(); entry != null; entry = history.next(), entries++) {
      sink.accept(independent ? Independent.split(entry) : entry);
    }
    return entries;
  }
}
