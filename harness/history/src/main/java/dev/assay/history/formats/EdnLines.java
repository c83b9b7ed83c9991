package dev.assay.history.formats;

import dev.assay.checker.history.LineFields;
import dev.assay.checker.history.LineScanner;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of an EDN file, shared by the line scanner and the full parser. A read never goes past
 * a line feed, so that the scanner can take over again at the next line.
 */
final class EdnLines extends InputStream {
  private final InputStream in;
  private final LineScanner scanner = new LineScanner(true);

  /** Longer lines are left to the full parser. */
  private final byte[] buffer = new byte[1 << 18];

  private int start;
  private int end;

  /** The offset just after the last line feed in the buffer. */
  private int wholeLines;

  EdnLines(InputStream in) {
    this.in = in;
  }

  /** Takes the next line if the scanner accepts it. */
  @Nullable LineFields scan() throws IOException {
    if (start >= wholeLines) {
      fill();
    }
    int next = start < wholeLines ? scanner.scan(buffer, start) : -1;
    if (next < 0) {
      return null;
    }
    start = next;
    return scanner.fields();
  }

  private void fill() throws IOException {
    System.arraycopy(buffer, start, buffer, 0, end - start);
    end -= start;
    start = 0;
    end += Math.max(0, in.read(buffer, end, buffer.length - end));
    wholeLines = end;
    while (wholeLines > 0 && buffer[wholeLines - 1] != '\n') {
      wholeLines--;
    }
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (start == end) {
      fill();
    }
    int count = 0;
    byte last = 0;
    while (count < length && start < end && last != '\n') {
      last = buffer[start++];
      target[offset + count++] = last;
    }
    return count == 0 && length > 0 ? -1 : count;
  }
}
