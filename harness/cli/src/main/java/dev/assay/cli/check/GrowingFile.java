package dev.assay.cli.check;

import dev.assay.core.machine.Machine;
import dev.assay.engine.Stopwatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Reads a file that is still being written: at its end, waits for more until it is idle. */
final class GrowingFile extends InputStream {
  private static final long POLL_MILLIS = 50;

  private final Path file;
  private final Duration idle;
  private final BooleanSupplier wanted;
  private final long initialSize;
  private final InputStream in;
  private Stopwatch sinceGrowth = new Stopwatch();
  private long position;

  /** Calls {@code wanted} before each attempt to read; if it returns false, the file ends there. */
  GrowingFile(Path file, Duration idle, BooleanSupplier wanted) throws IOException {
    this.file = file;
    this.idle = idle;
    this.wanted = wanted;
    this.initialSize = Files.size(file);
    this.in = Files.newInputStream(file);
  }

  /** Whether all that the file held when it was opened has been read. */
  boolean hasCaughtUp() {
    return position >= initialSize;
  }

  @Override
  public int read(byte[] bytes, int from, int count) throws IOException {
    while (wanted.getAsBoolean()) {
      int got = in.read(bytes, from, count);
      if (got >= 0) {
        position += got;
        sinceGrowth = new Stopwatch();
        return got;
      }
      if (Files.size(file) < position) {
        throw new IOException("it was truncated while being read");
      }
      if (sinceGrowth.millis() >= idle.toMillis()) {
        break;
      }
      pause();
    }
    return -1;
  }

  private void pause() throws IOException {
    try {
      Machine.real().sleep(Duration.ofMillis(Math.min(POLL_MILLIS, idle.toMillis())));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for more lines", interrupted);
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
