package dev.assay.core.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes a history as one JSON object per line. Each line goes to the operating system in one
 * unbuffered write before {@link #append} returns, so killing the harness can only truncate the
 * last line. It masks the known secrets.
 */
public final class HistoryWriter implements HistorySink, AutoCloseable {
  private final Path file;
  private final OutputStream out;
  private SecretMask known = Secrets.known();
  private HistoryMask mask = new HistoryMask(known);

  private HistoryWriter(Path file, OutputStream out) {
    this.file = file;
    this.out = out;
  }

  /** Creates the file; throws {@code OutputException} if that fails or the file exists. */
  public static HistoryWriter create(Path file) {
    try {
      return new HistoryWriter(
          file,
          Files.newOutputStream(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    } catch (IOException e) {
      throw OutputException.cannotWrite(file, e);
    }
  }

  @Override
  public void append(Entry entry) {
    if (!known.equals(Secrets.known())) {
      known = Secrets.known();
      mask = new HistoryMask(known);
    }
    byte[] line = (EntryJson.toLine(mask.masked(entry)) + "\n").getBytes(StandardCharsets.UTF_8);
    OutputException.unlessWritten(file, () -> out.write(line));
  }

  @Override
  public void close() {
    OutputException.unlessWritten(file, out::close);
  }
}
