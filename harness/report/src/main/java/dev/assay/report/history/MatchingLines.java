package dev.assay.report.history;

import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Counts the lines with a user's regular expression, which may backtrack without end. */
final class MatchingLines {
  /** The characters that the matcher may read in one log, which takes about a second. */
  private static final long MAX_READS = 200_000_000;

  /** One bad line must not use all of them. */
  private static final long MAX_READS_PER_LINE = MAX_READS / 100;

  private final Pattern pattern;
  private long reads;

  private MatchingLines(Pattern pattern) {
    this.pattern = pattern;
  }

  /** A line that takes too long does not count, and an invalid expression matches none. */
  static long count(String expression, Stream<String> lines) {
    try {
      // A leading .* changes no answer, but takes quadratic time.
      Pattern pattern = Pattern.compile(expression.replaceFirst("^\\.\\*(?![?+{])", ""));
      return lines.filter(new MatchingLines(pattern)::matches).count();
    } catch (PatternSyntaxException _) {
      return 0;
    }
  }

  private boolean matches(String line) {
    try {
      return reads < MAX_READS && pattern.matcher(new Metered(line)).find();
    } catch (TooSlowException | StackOverflowError _) {
      return false;
    }
  }

  private static final class TooSlowException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private final class Metered implements CharSequence {
    private final String line;
    private final long limit = reads + MAX_READS_PER_LINE;

    Metered(String line) {
      this.line = line;
    }

    @Override
    public char charAt(int index) {
      if (++reads > limit) {
        throw new TooSlowException();
      }
      return line.charAt(index);
    }

    @Override
    public int length() {
      return line.length();
    }

    @Override
    public CharSequence subSequence(int start, int end) {
      return line.subSequence(start, end);
    }

    @Override
    public String toString() {
      return line;
    }
  }
}
