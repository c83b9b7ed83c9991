package dev.assay.plugin.program;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads lines of bounded length from a stream. An exception's message is to follow "wrote". */
final class LineReader implements AutoCloseable {
  static final int LONGEST = 16 << 20;

  /** Only a few readers at a time may hold more than this, or many floods would fill the heap. */
  private static final int LONG = 256 << 10;

  private static final Semaphore LONG_LINES = new Semaphore(4, true);
  private static final long TURN_SECONDS = 30;

  private final InputStream in;
  private final byte[] buffer = new byte[8_192];
  private int from;
  private int to;
  private boolean hasTurn;

  LineReader(InputStream in) {
    this.in = in;
  }

  /** The next line, or null at the end. Drops an unterminated one; throws if one is too long. */
  @Nullable String next() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try {
      while (from < to || fill()) {
        int end = from;
        while (end < to && buffer[end] != '\n') {
          end++;
        }
        admit(line.size() + end - from);
        line.write(buffer, from, end - from);
        from = end + 1;
        if (end < to) {
          return line.toString(StandardCharsets.UTF_8);
        }
      }
      return null;
    } finally {
      if (hasTurn) {
        hasTurn = false;
        LONG_LINES.release();
      }
    }
  }

  private boolean fill() throws IOException {
    from = 0;
    to = in.read(buffer);
    return to > 0;
  }

  private void admit(int length) throws IOException {
    if (length > LONGEST) {
      throw new IOException("a line of more than " + LONGEST + " bytes");
    }
    if (length <= LONG || hasTurn) {
      return;
    }
    try {
      hasTurn = LONG_LINES.tryAcquire(TURN_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("a long line, whose reading was interrupted");
    }
    if (!hasTurn) {
      throw new IOException("a long line while other client programs did not finish theirs");
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
