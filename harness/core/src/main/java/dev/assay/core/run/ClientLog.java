package dev.assay.core.run;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the standard error of a run's client programs to {@link RunFiles#clientLog}. Each line has
 * the history's time in nanoseconds, the process and the text, separated by tabs. Thread-safe.
 */
public final class ClientLog implements AutoCloseable {
  /** Bound while a client is opened, and while it starts its program. */
  public static final ScopedValue<Consumer<String>> CURRENT = ScopedValue.newInstance();

  /** The clients have equal shares of this, so that one cannot crowd out the others. */
  static final long MOST_BYTES = 64 << 20;

  static final String FULL = "[Assay keeps no further output of this client]";

  private final Path file;
  private final LongSupplier clock;
  private final long[] written;
  private @Nullable OutputStream out;
  private boolean over;

  /** The file is created at the first line. {@code clock} is read on any thread. */
  public ClientLog(Path file, LongSupplier clock, int clients) {
    this.file = file;
    this.clock = clock;
    this.written = new long[Math.max(1, clients)];
  }

  /** Receives the lines of the client that the calling thread opens; outside a run, drops them. */
  public static Consumer<String> current() {
    return CURRENT.orElse(_ -> {});
  }

  /** Receives the lines of one process. */
  public Consumer<String> of(int process) {
    return line -> write(process, line);
  }

  private synchronized void write(int process, String line) {
    int client = Math.floorMod(process, written.length);
    long share = MOST_BYTES / written.length;
    if (over || written[client] > share) {
      return;
    }
    byte[] row = row(process, Secrets.masked(line));
    written[client] += row.length;
    try {
      // Unlike a channel, this stream survives an interrupt.
      out = out == null ? new FileOutputStream(file.toFile(), true) : out;
      out.write(written[client] > share ? row(process, FULL) : row);
    } catch (IOException _) {
      // Results rest on the history, and the run itself reports a full disk.
      over = true;
    }
  }

  private byte[] row(int process, String text) {
    return (clock.getAsLong() + "\t" + process + "\t" + text + "\n")
        .getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public synchronized void close() {
    over = true;
    try {
      if (out != null) {
        out.close();
      }
    } catch (IOException _) {
      // Nothing was buffered.
    }
  }
}
