package dev.assay.engine;

import dev.assay.checker.KnownNames;
import dev.assay.checker.RefusedName;
import java.util.Collection;
import java.util.function.Supplier;

/** A usage error. The one-line message states what is wrong and how to correct it. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    super(message);
  }

  public UsageException(IllegalArgumentException cause) {
    super(cause.getMessage(), cause);
  }

  /** Calls the supplier, and turns an {@link IllegalArgumentException} into a usage error. */
  public static <T> T unlessGiven(Supplier<T> asked) {
    try {
      return asked.get();
    } catch (IllegalArgumentException unknown) {
      throw new UsageException(unknown);
    }
  }

  public static void refuse(boolean wrong, String why) {
    if (wrong) {
      throw new UsageException(why);
    }
  }

  public static UsageException unknown(String what, String name, Collection<String> known) {
    return new UsageException(new RefusedName(name, KnownNames.unknown(what, name, known)));
  }

  /** Returns an option's value, or throws if it is outside the inclusive range. */
  public static int within(String option, int value, int least, int most) {
    refuse(
        value < least || value > most,
        "%s must be between %d and %d, not %d".formatted(option, least, most, value));
    return value;
  }
}
