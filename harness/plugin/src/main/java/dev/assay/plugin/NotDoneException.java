package dev.assay.plugin;

import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The operation had no effect and never will. */
public final class NotDoneException extends IOException {
  /** For {@code cas}: the register held another value, or none. */
  public static final String MISMATCH = "mismatch";

  /** The operation lost a race, or a transaction was aborted. */
  public static final String CONTENDED = "contended";

  /** Another client holds the lock, or leads. */
  public static final String HELD = "held";

  /** The resource has seen a higher token. */
  public static final String FENCED = "fenced";

  /** The client's lease or connection has ended, and with it its lock or candidacy. */
  public static final String EXPIRED = "expired";

  /** The client has given the operation up, as it was asked to. */
  public static final String CANCELLED = "cancelled";

  /** The refusals of a working server. */
  public static final Set<String> REFUSALS = Set.of(MISMATCH, CONTENDED, HELD, FENCED, EXPIRED);

  private static final long serialVersionUID = 1L;

  private final @Nullable Boolean answered;

  /** Counts as an answer of the server only if the message is one of this class's constants. */
  public NotDoneException(String message) {
    super(message);
    this.answered = null;
  }

  /**
   * States whether a working server refused the operation, which counts as service. Pass false if
   * it was not served: no connection, no leader, overload.
   */
  public NotDoneException(String message, boolean answered) {
    super(message);
    this.answered = answered;
  }

  /** What the constructor was given as {@code answered}; null if nothing. */
  public @Nullable Boolean statedAnswer() {
    return answered;
  }

  /** Whether the message is this word, such as {@link #HELD}. */
  public boolean is(String word) {
    return word.equals(getMessage());
  }
}
