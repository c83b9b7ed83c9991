package dev.assay.generate;

/**
 * The parameters of a generated history.
 *
 * @param seed the source of all random choices
 * @param operations the number of operations, excluding those of plants
 * @param clients the concurrency; a client is replaced after an indeterminate operation
 * @param indeterminate the target and maximum count of indeterminate changes; half take effect
 * @param keys the number of objects; 0 for the model's default
 * @param values the number of distinct values reused in register writes; 0 for unique values
 * @param hints whether completions carry the order in which operations took effect
 */
public record HistorySettings(
    long seed,
    int operations,
    int clients,
    int indeterminate,
    int keys,
    int values,
    boolean hints) {
  /** Throws {@code IllegalArgumentException}, with the reason, if the settings are invalid. */
  public HistorySettings {
    atLeast("operations", operations, 1);
    atLeast("clients", clients, 1);
    atLeast("operations of unknown outcome", indeterminate, 0);
    atLeast("keys", keys, 0);
    atLeast("values", values, 0);
    if (indeterminate > operations / 2) {
      throw new IllegalArgumentException(
          "at most half of the %d operations may have an unknown outcome, not %d"
              .formatted(operations, indeterminate));
    }
  }

  private static void atLeast(String what, int number, int least) {
    if (number < least) {
      throw new IllegalArgumentException(
          "the number of %s must be at least %d, not %d".formatted(what, least, number));
    }
  }

  /** Settings with the default key count, unique values and no hints. */
  public static HistorySettings of(long seed, int operations, int clients, int indeterminate) {
    return new HistorySettings(seed, operations, clients, indeterminate, 0, 0, false);
  }

  public HistorySettings withKeys(int other) {
    return new HistorySettings(seed, operations, clients, indeterminate, other, values, hints);
  }

  public HistorySettings withHints() {
    return new HistorySettings(seed, operations, clients, indeterminate, keys, values, true);
  }
}
