package dev.assay.checker.history;

import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Streams {@code history.jsonl}, so that a history need not fit in memory. Skips blank lines,
 * comments and a comma after an object. A truncated last line, as a killed harness leaves, is
 * dropped with a notice. Used by one thread; does not close the stream.
 */
public final class HistoryReader implements EntrySource {
  /** The default limit of a line's length. */
  public static final int LONGEST_LINE_BYTES = 64 << 20;

  private final InputStream in;
  private final int longestLineBytes;
  private final LineScanner scanner = new LineScanner(false);
  private byte[] buffer = new byte[64 << 10];
  private int start;
  private int end;

  /** The offset just after the last line feed known to be in the buffer. */
  private int wholeLines;

  private long lines;
  private long entries;
  private List<String> notices = List.of();

  public HistoryReader(InputStream in) {
    this(in, LONGEST_LINE_BYTES);
  }

  public HistoryReader(InputStream in, int longestLineBytes) {
    this.in = in;
    this.longestLineBytes = longestLineBytes;
  }

  /** Null at the end. A {@code HistoryException} names a malformed or out-of-order line. */
  @Override
  public @Nullable Entry next() throws IOException {
    while (true) {
      if (start >= wholeLines && !findWholeLines()) {
        return end > start ? last() : null;
      }
      lines++;
      int from = start;
      int next = scanner.scan(buffer, from);
      if (next >= 0) {
        start = next;
        return entry(() -> EntryJson.entry(scanner.fields()));
      }
      int newline = findNewline();
      start = newline + 1;
      if (!blank(from, newline)) {
        return parse(from, length(from, newline));
      }
    }
  }

  private boolean findWholeLines() throws IOException {
    if (findNewline() < 0) {
      wholeLines = 0;
      return false;
    }
    wholeLines = end;
    while (buffer[wholeLines - 1] != '\n') {
      wholeLines--;
    }
    return true;
  }

  private boolean blank(int from, int to) {
    for (int at = from; at < to; at++) {
      if (buffer[at] != ' ' && buffer[at] != '\t' && buffer[at] != '\r') {
        boolean slashes = buffer[at] == '/' && at + 1 < to && buffer[at + 1] == '/';
        return buffer[at] == '#' || slashes;
      }
    }
    return true;
  }

  /** The line's length without a trailing comma, as in lines copied from an array. */
  private int length(int from, int to) {
    int last = to - 1;
    while (last > from && (buffer[last] == ' ' || buffer[last] == '\t' || buffer[last] == '\r')) {
      last--;
    }
    return buffer[last] == ',' ? last - from : to - from;
  }

  /** Reads what follows the last newline. A truncated object never parses as a whole one. */
  private @Nullable Entry last() {
    int from = start;
    start = end;
    lines++;
    if (blank(from, end)) {
      return null;
    }
    int length = length(from, end);
    if (EntryJson.isObject(buffer, from, length)) {
      return parse(from, length);
    }
    notices =
        List.of(
            "line %d is truncated and is ignored: the recorder was stopped while writing it"
                .formatted(lines));
    return null;
  }

  @Override
  public List<String> notices() {
    return notices;
  }

  private Entry parse(int from, int length) {
    return entry(() -> EntryJson.parse(buffer, from, length));
  }

  private Entry entry(Supplier<Entry> line) {
    Entry entry;
    try {
      entry = line.get();
    } catch (HistoryException e) {
      throw new HistoryException("line %d: %s".formatted(lines, e.getMessage()), e);
    }
    if (entry.index() != entries) {
      throw new HistoryException(
          "line %d: the index is %d, expected %d: indexes must be consecutive"
              .formatted(lines, entry.index(), entries));
    }
    entries++;
    return entry;
  }

  /** Where the line that begins at {@code start} ends, or -1 when the input ends first. */
  private int findNewline() throws IOException {
    int from = start;
    while (true) {
      for (int at = from; at < end; at++) {
        if (buffer[at] == '\n') {
          return at;
        }
      }
      int searched = end - start;
      if (searched > longestLineBytes) {
        throw new HistoryException(
            "line %d is longer than the limit of %d bytes".formatted(lines + 1, longestLineBytes));
      }
      if (!fill()) {
        return -1;
      }
      from = start + searched;
    }
  }

  private boolean fill() throws IOException {
    if (start > 0) {
      System.arraycopy(buffer, start, buffer, 0, end - start);
      end -= start;
      start = 0;
    }
    if (end == buffer.length) {
      long wanted = Math.min(2L * buffer.length, longestLineBytes + 2L);
      buffer = Arrays.copyOf(buffer, (int) Math.max(wanted, buffer.length + 1L));
    }
    int read = in.read(buffer, end, buffer.length - end);
    end += Math.max(read, 0);
    return read >= 0;
  }
}
