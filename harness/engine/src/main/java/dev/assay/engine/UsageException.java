package dev.assay.engine;

import dev.assay.checker.KnownNames;
import java.util.Collection;
import java.util.function.Supplier;

/** Wrong usage. The message is one line: what is wrong, and what would be right. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    super(message);
  }

  public UsageException(IllegalArgumentException cause) {
    super(cause.getMessage(), cause);
  }

  /** What is asked for; an {@link IllegalArgumentException} says that there is no such thing. */
  public static <T> T unlessGiven(Supplier<T> asked) {
    try {
      return asked.get();
    } catch (IllegalArgumentException unknown) {
      throw new UsageException(unknown);
    }
  }

  /** Throws if {@code wrong}. */
  public static void refuse(boolean wrong, String why) {
    if (wrong) {
      throw new UsageException(why);
    }
  }

  /** A name that is not known. */
  public static UsageException unknown(String what, String name, Collection<String> known) {
    return new UsageException(KnownNames.unknown(what, name, known));
  }

  /** The number that an option has, if it lies between two others. */
  public static int within(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new UsageException(
          "%s must be between %d and %d, not %d".formatted(option, least, most, value));
    }
    return value;
  }
}
