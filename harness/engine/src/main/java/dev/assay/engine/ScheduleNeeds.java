package dev.assay.engine;

import dev.assay.core.run.StartDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options in a schedule's comment {@code # Needs}. It can only select virtual time and a seed,
 * so a schedule from someone else runs no command and chooses no path.
 *
 * @param seed null if it names none
 */
public record ScheduleNeeds(boolean virtualTime, @Nullable Long seed) {
  static final ScheduleNeeds NONE = new ScheduleNeeds(false, null);

  /** The comment for a run on virtual time, with its newline. */
  public static String line(long seed) {
    return "# Needs --cluster " + StartDate.CLUSTER + " --seed " + seed + "\n";
  }

  /** These needs, and those of a line. Throws {@link IllegalArgumentException} for others. */
  ScheduleNeeds and(String line) {
    if (!line.matches("\\s*#\\s*Needs\\s+--.*")) {
      return this;
    }
    List<String> words = List.of(line.substring(line.indexOf("--")).strip().split("[\\s=]+"));
    ScheduleNeeds needs = this;
    for (int at = 0; at < words.size(); at += 2) {
      String value = at + 1 < words.size() ? words.get(at + 1) : "";
      if (words.get(at).equals("--cluster") && value.equals(StartDate.CLUSTER)) {
        needs = new ScheduleNeeds(true, needs.seed);
      } else if (words.get(at).equals("--seed") && value.matches("-?\\d{1,19}")) {
        needs = new ScheduleNeeds(needs.virtualTime, seed(value));
      } else {
        throw new IllegalArgumentException(
            "# Needs takes only --cluster virtual and --seed N: move the rest to the command line");
      }
    }
    return needs;
  }

  private static long seed(String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException large) {
      throw new IllegalArgumentException("the seed of # Needs must fit into 64 bits", large);
    }
  }
}
