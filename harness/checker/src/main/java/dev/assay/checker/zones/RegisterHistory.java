package dev.assay.checker.zones;

/**
 * The operations on one register, in arrays; those of known outcome are numbered in invocation
 * order. Positions are distinct indexes into a history.
 *
 * @param end the position of each completion; {@link #NEVER} if the outcome is unknown
 * @param requires the value that each operation observed; {@link #NONE} if none
 * @param produces the value that each operation wrote; {@link #NONE} if none
 * @param values the number of values, which are numbered from 0
 * @param positions an exclusive upper bound on all positions
 */
public record RegisterHistory(
    int[] start,
    int[] end,
    int[] requires,
    int[] produces,
    int values,
    int initial,
    int positions) {
  public static final int NEVER = Integer.MAX_VALUE;
  public static final int NONE = -1;

  public int size() {
    return start.length;
  }

  /** The same arrays, with this number of values. */
  public RegisterHistory withValues(int count) {
    return new RegisterHistory(start, end, requires, produces, count, initial, positions);
  }

  boolean optional(int operation) {
    return end[operation] == NEVER;
  }
}
