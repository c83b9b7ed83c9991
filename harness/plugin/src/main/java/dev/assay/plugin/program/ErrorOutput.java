package dev.assay.plugin.program;

import dev.assay.core.run.Secrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Drains a client program's standard error, passes its lines on, and keeps the last one. */
public final class ErrorOutput {
  /** What a program may write in all, besides its allowance for each operation. */
  static final long MOST_BYTES = 64 << 20;

  private static final long BYTES_PER_OPERATION = 64 << 10;
  private static final int SHOWN_LENGTH = 200;
  private static final int KEPT_BYTES = 2_000;
  private static final int LOGGED_LINES = 20;

  private final AtomicLong allowance = new AtomicLong(MOST_BYTES);
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Consumer<String> log;
  private final Consumer<String> everyLine;
  private boolean cut;
  private int logged;
  private volatile String last = "";

  /** {@code log} receives the first lines. Both receive only the start of a long line. */
  public ErrorOutput(Consumer<String> log, Consumer<String> everyLine) {
    this.everyLine = everyLine;
    this.log = log;
  }

  public void allowOperation() {
    allowance.addAndGet(BYTES_PER_OPERATION);
  }

  /** The last line that was not blank; empty if there is none. */
  public String last() {
    return last;
  }

  /** Reads to the end of the stream. Returns false as soon as the program exceeds its allowance. */
  public boolean drain(InputStream in) throws IOException {
    byte[] bytes = new byte[8_192];
    for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
      for (int at = 0; at < count; at++) {
        if (bytes[at] == '\n') {
          endLine();
        } else if (line.size() < KEPT_BYTES) {
          line.write(bytes[at]);
        } else {
          cut = true;
        }
      }
      if (allowance.addAndGet(-count) < 0) {
        return false;
      }
    }
    endLine();
    return true;
  }

  private void endLine() {
    String text = Secrets.masked(line.toString(StandardCharsets.UTF_8) + (cut ? Secrets.CUT : ""));
    line.reset();
    cut = false;
    if (!text.isBlank()) {
      everyLine.accept(text);
      last = text.substring(0, Math.min(SHOWN_LENGTH, text.length()));
      if (logged < LOGGED_LINES) {
        logged++;
        log.accept(last);
      }
    }
  }
}
