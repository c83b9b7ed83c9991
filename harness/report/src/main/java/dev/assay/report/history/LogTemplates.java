package dev.assay.report.history;

/**
 * Counts how common the templates of log lines are in a run. A template is the first words of a
 * line without those that hold a digit, such as times, ids and addresses. Memory is fixed:
 * templates are counted by their hash, so a collision can make a rare one look common.
 */
final class LogTemplates {
  private static final int BITS = 18;

  /** Enough to reach the message of a JSON line; what follows it tends to vary. */
  private static final int WORDS = 20;

  private final long[] counts = new long[1 << BITS];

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

  void add(String line, int weight) {
    counts[of(line)] += weight;
  }

  long count(int template) {
    return counts[template];
  }
}
