package dev.assay.checker.history;

import org.jspecify.annotations.Nullable;

/** Thrown for an unreadable or inconsistent history; the message gives the position. */
public final class HistoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public HistoryException(String message) {
    super(message);
  }

  public HistoryException(String message, Throwable cause) {
    super(message, cause);
  }

  /** How messages name the entry with this index: {@code line 1} for the first. */
  public static String place(long index) {
    return "line " + (index + 1);
  }

  /** An exception that names a line; {@code what} is a {@link String#formatted} template. */
  @SuppressWarnings("AnnotateFormatMethod") // Its annotation would be one more library.
  public static HistoryException at(Entry line, String what, @Nullable Object... parts) {
    return new HistoryException(place(line.index()) + ": " + what.formatted(parts));
  }

  /** An exception for an operation that is not one of the known ones. */
  public static HistoryException unknown(Entry line, String known) {
    return at(line, "unknown operation %2$s; %1$s", known, line.f());
  }
}
