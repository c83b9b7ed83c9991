package dev.assay.checker.history;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The recognized fields of one line of a text format, as plain values. */
@SuppressWarnings("EnumOrdinal") // Ordinals index arrays in memory, and are never stored.
public final class LineFields {
  private static final Field[] ALL = Field.values();
  private static final Map<String, Field> NAMED = new HashMap<>();

  static {
    for (Field field : ALL) {
      NAMED.put(field.word(), field);
    }
  }

  private final @Nullable Object[] values = new @Nullable Object[ALL.length];

  /** The {@code ASSAY_} fields hold data that other tools' formats have no field for. */
  public enum Field {
    INDEX,
    TIME,
    TYPE,
    PROCESS,
    F,
    OP,
    KEY,
    VALUE,
    ERROR,
    NODE,
    SESSION,
    HINT,
    ANSWERED,
    ANSWERED_BY,
    FINAL,
    REBALANCE_LOG,
    ASSAY_TYPE,
    ASSAY_PROCESS,
    ASSAY_OP,
    ASSAY_KEY,
    ASSAY_SILENT,
    ASSAY_SESSION,
    ASSAY_HINT,
    ASSAY_ANSWERED,
    ASSAY_ANSWERED_BY;

    private final String word =
        name()
            .toLowerCase(Locale.ROOT)
            .replace("assay_", "assay/")
            .replace("_by", "By")
            .replace('_', '-')
            .replace("final", "final?");

    /** The field's name in a file. */
    public String word() {
      return word;
    }
  }

  /** Looks up each field by its name. */
  public static LineFields of(Function<String, @Nullable Object> line) {
    LineFields fields = new LineFields();
    for (Field field : ALL) {
      Object value = line.apply(field.word());
      fields.set(field, value == null ? null : PlainValue.of(value));
    }
    return fields;
  }

  static @Nullable Field named(String word) {
    return NAMED.get(word);
  }

  public @Nullable Object get(Field field) {
    return values[field.ordinal()];
  }

  /** As {@link #get}, but null for nil too. */
  public @Nullable Object given(Field field) {
    Object value = get(field);
    return value == Nil.NIL ? null : value;
  }

  public void set(Field field, @Nullable Object value) {
    values[field.ordinal()] = value;
  }
}
