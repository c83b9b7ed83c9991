package dev.assay.checker;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Builds the message for an unknown name, with the known names and the closest match. */
public final class KnownNames {
  /** Longer names get no suggestion. */
  private static final int LONGEST = 100;

  /** The shortest prefix that counts as a match. */
  private static final int BEGINNING = 3;

  /** One typo is allowed per this many letters, and always at least one. */
  private static final int LETTERS_FOR_MISTAKE = 3;

  private KnownNames() {}

  /** {@code unknown workload regster (did you mean register?); expected one of: append, ...}. */
  public static String unknown(String what, String name, Collection<String> known) {
    return "unknown %s %s%s; expected one of: %s"
        .formatted(what, name, guess(name, known), String.join(", ", known));
  }

  /** {@code (did you mean register?)} after a space; empty if no known name is similar. */
  public static String guess(String name, Collection<String> known) {
    return closest(name, known).map(" (did you mean %s?)"::formatted).orElse("");
  }

  private static Optional<String> closest(String name, Collection<String> known) {
    String wrong = plain(name);
    int most = Math.max(1, wrong.length() / LETTERS_FOR_MISTAKE);
    return known.stream()
        .filter(each -> wrong.length() <= LONGEST && mistakes(wrong, plain(each)) <= most)
        .min(Comparator.comparingInt(each -> mistakes(wrong, plain(each))));
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static int mistakes(String wrong, String right) {
    boolean begun = wrong.length() >= BEGINNING && right.startsWith(wrong);
    int distance = distance(wrong, right);
    return begun ? Math.min(1, distance) : distance;
  }

  /** Edit distance: insertions, deletions, substitutions and swaps of adjacent letters. */
  private static int distance(String from, String to) {
    int[][] steps = new int[from.length() + 1][to.length() + 1];
    for (int i = 0; i <= from.length(); i++) {
      for (int j = 0; j <= to.length(); j++) {
        if (i == 0 || j == 0) {
          steps[i][j] = i + j;
          continue;
        }
        int other = from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1;
        int least = Math.min(steps[i - 1][j], steps[i][j - 1]) + 1;
        steps[i][j] = Math.min(least, steps[i - 1][j - 1] + other);
        if (i > 1
            && j > 1
            && from.charAt(i - 1) == to.charAt(j - 2)
            && from.charAt(i - 2) == to.charAt(j - 1)) {
          steps[i][j] = Math.min(steps[i][j], steps[i - 2][j - 2] + 1);
        }
      }
    }
    return steps[from.length()][to.length()];
  }
}
