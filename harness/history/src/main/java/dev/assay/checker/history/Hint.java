package dev.assay.checker.history;

import org.jspecify.annotations.Nullable;

/**
 * An order that the server reported for an operation; the system under test declares its meaning.
 * It may speed up a valid verdict but never decides an invalid one.
 *
 * @param order the kind of number: {@code zxid}, {@code version} or {@code revision}
 * @param scope where the numbers are comparable: a key, or the whole system
 * @param value the number, as text because it may have 64 bits
 */
public record Hint(String order, String scope, String value) {
  /** Marks a read recorded as final ({@code :final? true}), which follows all changes. */
  public static final Hint FINAL = new Hint("final", "", "");

  private static final String HEXADECIMAL = "0x";

  /** The value as an unsigned number; null if it is not one. */
  public @Nullable Long number() {
    boolean hexadecimal = value.startsWith(HEXADECIMAL);
    try {
      return Long.parseUnsignedLong(
          hexadecimal ? value.substring(HEXADECIMAL.length()) : value, hexadecimal ? 16 : 10);
    } catch (NumberFormatException unusable) {
      return null;
    }
  }
}
