package dev.assay.cli.check;

import dev.assay.checker.history.Entry;
import dev.assay.core.run.OutputException;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Interruption;
import dev.assay.engine.NewFile;
import dev.assay.engine.UsageException;
import dev.assay.history.formats.EntrySink;
import dev.assay.history.formats.HistoryFormat;
import dev.assay.history.formats.HistorySinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The history file that {@code convert} or {@code generate} writes, completely or not at all. */
final class NewHistory {
  final Path file;
  final HistoryFormat format;
  private volatile boolean interrupted;

  interface Source<T> {
    T writeTo(Consumer<Entry> sink) throws IOException;
  }

  /** Takes the format that {@code option} has named, or else that of the file's extension. */
  NewHistory(Path file, @Nullable String named, String option) {
    this.file = file;
    List<String> known = HistorySinks.names();
    String advice = "use " + option + " with one of " + String.join(", ", known);
    String unnamed = "cannot infer a format from the extension of " + file + "; " + advice;
    this.format =
        named == null
            ? HistoryFormat.ofName(String.valueOf(file.getFileName()))
                .orElseThrow(() -> new UsageException(unnamed))
            : HistoryFormat.of(named)
                .filter(HistoryFormat::written)
                .orElseThrow(() -> UsageException.unknown("output format", named, known));
  }

  /** Only a regular file is replaced, and only with {@code force}. */
  void requireNew(boolean force) {
    if (!force && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw OutputException.cannotWrite(
          file, new IOException("the file already exists; use --force to replace it"));
    }
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw OutputException.cannotWrite(file, new IOException("it is not a regular file"));
    }
  }

  /** Returns the source's result. Ctrl-C leaves no file behind. */
  <T> T write(boolean independent, Source<T> source) throws IOException {
    try (Interruption interruption = Interruption.watch();
        NewFile fresh = NewFile.begin(file)) {
      interruption.then(() -> interrupted = true);
      T result;
      try (EntrySink sink = HistorySinks.open(fresh.stream(), format, independent)) {
        result = source.writeTo(entry -> write(sink, entry));
      }
      fresh.keep();
      return result;
    }
  }

  private void write(EntrySink sink, Entry entry) {
    if (interrupted) {
      throw new InterruptedRunException();
    }
    OutputException.unlessWritten(file, () -> sink.write(entry));
  }
}
