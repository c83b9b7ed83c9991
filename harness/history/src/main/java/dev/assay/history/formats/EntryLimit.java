package dev.assay.history.formats;

import dev.assay.checker.history.HistoryReader;
import java.io.IOException;
import java.io.InputStream;

/**
 * Bounds the bytes that a parser reads for one entry. The limit is not per line, since a whole
 * history may be one array on one line. Bytes that the parser buffered earlier are not counted.
 */
final class EntryLimit extends InputStream {
  /** Thrown by a read; the parser's caller adds the line number. */
  static final class Exceeded extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Exceeded() {
      super("an entry is longer than the limit of %d MiB".formatted(MOST_BYTES >> 20));
    }
  }

  /** With room for a line ending. */
  private static final int MOST_BYTES = HistoryReader.LONGEST_LINE_BYTES + 2;

  private final InputStream in;
  private int left = MOST_BYTES;

  EntryLimit(InputStream in) {
    this.in = in;
  }

  void beginEntry() {
    left = MOST_BYTES;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (left == 0) {
      throw new Exceeded();
    }
    int count = in.read(target, offset, Math.min(length, left));
    left -= Math.max(0, count);
    return count;
  }
}
