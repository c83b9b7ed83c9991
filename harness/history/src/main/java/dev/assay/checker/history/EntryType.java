package dev.assay.checker.history;

import java.util.Locale;

/** The type of a history line. */
public enum EntryType {
  INVOKE,
  OK,
  FAIL,
  INFO,
  EVENT;

  private final String word = name().toLowerCase(Locale.ROOT);

  /** The word used in files. */
  public String word() {
    return word;
  }

  /** Whether a line of this type ends an operation. */
  public boolean completes() {
    return this == OK || this == FAIL || this == INFO;
  }
}
