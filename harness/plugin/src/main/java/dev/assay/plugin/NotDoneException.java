package dev.assay.plugin;

import java.io.IOException;
import java.util.Set;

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

  /** The refusals of a working server; any other failure means that it is not working. */
  static final Set<String> REFUSALS = Set.of(MISMATCH, CONTENDED, HELD, FENCED, EXPIRED);

  private static final long serialVersionUID = 1L;

  public NotDoneException(String message) {
    super(message);
  }

  boolean is(String word) {
    return word.equals(getMessage());
  }

  boolean isRefusal() {
    return REFUSALS.contains(String.valueOf(getMessage()));
  }
}
