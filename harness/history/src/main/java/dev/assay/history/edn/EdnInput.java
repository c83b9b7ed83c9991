package dev.assay.history.edn;

import dev.assay.checker.history.HistoryException;
import java.io.IOException;
import java.io.Reader;

/** A character stream with one character of lookahead and a line number. */
final class EdnInput {
  static final int END = -1;

  private static final boolean[] ENDS_TOKEN = new boolean[128];

  static {
    for (int unit = 0; unit < ENDS_TOKEN.length; unit++) {
      ENDS_TOKEN[unit] = Character.isWhitespace(unit) || ",;\"()[]{}".indexOf(unit) >= 0;
    }
  }

  private final Reader in;
  private final char[] buffer = new char[1024];
  private int at;
  private int end;
  private long line = 1;

  EdnInput(Reader in) {
    this.in = in;
  }

  int peek() throws IOException {
    if (at == end) {
      end = Math.max(0, in.read(buffer, 0, buffer.length));
      at = 0;
    }
    return at == end ? END : buffer[at];
  }

  int next() throws IOException {
    int unit = peek();
    if (unit != END) {
      at++;
      line += unit == '\n' || (unit == '\r' && peek() != '\n') ? 1 : 0;
    }
    return unit;
  }

  /** Skips the rest of the line if it is blank and nothing of the next line has been read. */
  boolean finishLine() {
    int rest = at;
    while (rest < end && (buffer[rest] == ' ' || buffer[rest] == ',')) {
      rest++;
    }
    rest += rest < end && buffer[rest] == '\r' ? 1 : 0;
    if (rest == end - 1 && buffer[rest] == '\n') {
      at = end;
      line++;
    }
    return at == end && (end == 0 || buffer[end - 1] == '\n');
  }

  void countLine() {
    line++;
  }

  long line() {
    return line;
  }

  /** Skips blanks, commas and comments. */
  void skipBlanks() throws IOException {
    while (true) {
      int unit = peek();
      if (unit == ';') {
        while (unit != END && unit != '\n' && unit != '\r') {
          unit = next();
        }
      } else if (unit == ',' || (unit != END && isBlank(unit))) {
        next();
      } else {
        return;
      }
    }
  }

  /** The characters up to the next blank, delimiter or end. */
  String token() throws IOException {
    int from = at;
    while (at < end && !endsToken(buffer[at])) {
      at++;
    }
    if (at < end) {
      return new String(buffer, from, at - from);
    }
    StringBuilder token = new StringBuilder().append(buffer, from, at - from);
    for (int unit = peek(); unit != END && !endsToken(unit); unit = peek()) {
      token.append((char) unit);
      at++;
    }
    return token.toString();
  }

  private static boolean endsToken(int unit) {
    return unit < ENDS_TOKEN.length ? ENDS_TOKEN[unit] : isBlank(unit);
  }

  /** Includes Unicode spaces (pasted text) and the byte order mark (concatenated files). */
  private static boolean isBlank(int unit) {
    return Character.isWhitespace(unit)
        || (unit >= ENDS_TOKEN.length && (Character.isSpaceChar(unit) || unit == 0xfeff));
  }

  HistoryException broken(String what) {
    return new HistoryException("line %d: %s".formatted(line, what));
  }
}
