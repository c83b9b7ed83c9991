package dev.assay.report.history;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log's lines, and truncates long ones. A file that is missing or unreadable just ends,
 * because results rest on the history.
 */
public final class LineCursor implements AutoCloseable {
  public static final int LONGEST_BYTES = 2_000;

  private final InputStream in;
  private final byte[] buffer = new byte[1 << 16];
  private final byte[] line = new byte[LONGEST_BYTES];
  private int at;
  private int filled;
  private long offset;

  public LineCursor(Path file) {
    in = open(file);
  }

  /** A server may have replaced its log by a pipe, whose reader would wait forever. */
  private static InputStream open(Path file) {
    try {
      return Files.isRegularFile(file) ? Files.newInputStream(file) : InputStream.nullInputStream();
    } catch (IOException _) {
      return InputStream.nullInputStream();
    }
  }

  /** The next line without its line break; null at the end. */
  public @Nullable String next() {
    long length = 0;
    boolean ended = false;
    while (!ended && fill()) {
      int from = at;
      while (at < filled && buffer[at] != '\n') {
        at++;
      }
      if (length < LONGEST_BYTES) {
        int kept = (int) Math.min(at - from, LONGEST_BYTES - length);
        System.arraycopy(buffer, from, line, (int) length, kept);
      }
      length += at - from;
      ended = at < filled;
      at += ended ? 1 : 0;
    }
    offset += length + (ended ? 1 : 0);
    String text =
        new String(line, 0, (int) Math.min(length, LONGEST_BYTES), StandardCharsets.UTF_8);
    return length == 0 && !ended ? null : length > LONGEST_BYTES ? text + "…" : text;
  }

  /** The offset in bytes at which the last line ended. */
  long offset() {
    return offset;
  }

  private boolean fill() {
    if (at == filled) {
      at = 0;
      try {
        filled = Math.max(0, in.read(buffer));
      } catch (IOException _) {
        filled = 0;
      }
    }
    return at < filled;
  }

  @Override
  public void close() {
    try {
      in.close();
    } catch (IOException _) {
      // It was only read.
    }
  }
}
