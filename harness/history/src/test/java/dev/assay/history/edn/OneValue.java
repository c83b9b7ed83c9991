package dev.assay.history.edn;

import dev.assay.checker.history.HistoryException;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;

/** Parses EDN texts for tests. */
public final class OneValue {
  private OneValue() {}

  /** Throws {@link HistoryException} unless the text holds exactly one well-formed value. */
  public static Object parse(String text) {
    EdnReader reader = new EdnReader(new StringReader(text));
    try {
      Object value = reader.next();
      if (value == null || reader.next() != null) {
        throw new HistoryException("expected one value: " + text);
      }
      return value;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
