package dev.assay.report.history;

/**
 * The template of a log line is its first words without those that hold a digit, such as times, ids
 * and addresses.
 */
final class LogTemplates {
  private static final int BITS = 18;

  /** Enough to reach the message of a JSON line; what follows it tends to vary. */
  private static final int WORDS = 20;

  private LogTemplates() {}

  /** A hash of the template. */
  static int of(String line) {
    long hash = 0;
    int word = 0;
    boolean variable = false;
    for (int at = 0, words = 0; at <= line.length() && words < WORDS; at++) {
      char c = at < line.length() ? line.charAt(at) : ' ';
      if (Character.isLetterOrDigit(c) || (c == '-' && word != 0)) {
        word = 31 * word + c;
        variable |= Character.isDigit(c);
      } else if (word != 0) {
        hash = variable ? hash : (hash + word) * 0x9E3779B97F4A7C15L;
        words += variable ? 0 : 1;
        word = 0;
        variable = false;
      }
    }
    return (int) (hash >>> (Long.SIZE - BITS));
  }
}
