package dev.assay.history.formats;

import dev.assay.checker.history.Nil;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Writes an entry's values as EDN, so that they round-trip. */
final class EdnText {
  private static final Pattern NAME =
      Pattern.compile("[A-Za-z*!_?$%&=<>][A-Za-z0-9*!_?$%&=<>.+-]*");
  private static final Set<String> STEPS = Set.of("append", "r", "w");

  private final StringBuilder out;

  EdnText(StringBuilder out) {
    this.out = out;
  }

  /** Writes a keyword if the word is a valid one, else a string. */
  void word(String word) {
    if (NAME.matcher(word).matches()) {
      out.append(':').append(word);
    } else {
      quote(word);
    }
  }

  /** Writes transaction steps with keywords for their functions; other values unchanged. */
  void steps(Object value) {
    if (!(value instanceof List<?> steps) || !steps.stream().allMatch(EdnText::isStep)) {
      value(value);
      return;
    }
    vector(steps, step -> step((List<?>) step));
  }

  private static boolean isStep(Object value) {
    return value instanceof List<?> step
        && !step.isEmpty()
        && step.getFirst() instanceof String name
        && STEPS.contains(name);
  }

  private void step(List<?> step) {
    out.append('[');
    word(String.valueOf(step.getFirst()));
    for (Object argument : step.subList(1, step.size())) {
      out.append(' ');
      value(argument);
    }
    out.append(']');
  }

  void value(Object value) {
    switch (value) {
      case Nil _ -> out.append("nil");
      case Boolean truth -> out.append(truth.booleanValue());
      case Long number -> out.append(number.longValue());
      case Double number -> out.append(number.doubleValue());
      case String text -> quote(text);
      case List<?> list -> vector(list, this::value);
      case Map<?, ?> map -> map(map);
      default -> throw new IllegalArgumentException("a history cannot hold " + value);
    }
  }

  private void vector(List<?> list, Consumer<Object> write) {
    out.append('[');
    String separator = "";
    for (Object element : list) {
      out.append(separator);
      write.accept(element);
      separator = " ";
    }
    out.append(']');
  }

  private void map(Map<?, ?> map) {
    out.append('{');
    String separator = "";
    for (Map.Entry<?, ?> field : map.entrySet()) {
      out.append(separator);
      quote((String) field.getKey());
      out.append(' ');
      value(field.getValue());
      separator = ", ";
    }
    out.append('}');
  }

  void quote(String text) {
    out.append('"');
    for (int at = 0; at < text.length(); at++) {
      char unit = text.charAt(at);
      switch (unit) {
        case '"', '\\' -> out.append('\\').append(unit);
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> {
          if (isCoded(unit)) {
            out.append("\\u").append(HexFormat.of().toHexDigits(unit));
          } else {
            out.append(unit);
          }
        }
      }
    }
    out.append('"');
  }

  private static boolean isCoded(char unit) {
    return unit < ' ' || unit == 0x7f || Character.isSurrogate(unit);
  }
}
