package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import java.util.regex.Pattern;

/** Tells the part of an error on which a verdict may depend from the text that is only shown. */
public final class ErrorWords {
  /** Such as {@code expired} or {@code no-node}. */
  private static final Pattern CODE = Pattern.compile("[A-Za-z_-]{1,40}");

  /** Such as {@code the member is gone}. */
  private static final Pattern REFUSAL = Pattern.compile("[a-z -]+");

  private ErrorWords() {}

  /** Whether an error is one word, which a workload may give a meaning. */
  public static boolean isCode(String error) {
    return CODE.matcher(error).matches();
  }

  /** How many characters at the start of the entry's error a checker may interpret. */
  public static int interpretedLength(Entry entry) {
    String error = entry.error();
    if (error == null) {
      return 0;
    }
    boolean refused = entry.type() == EntryType.FAIL && !Boolean.FALSE.equals(entry.answered());
    if ((refused ? REFUSAL : CODE).matcher(error).matches()) {
      return error.length();
    }
    return AnsweredOperations.NOT_CONNECTED.stream()
        .filter(error::startsWith)
        .mapToInt(String::length)
        .max()
        .orElse(0);
  }
}
