package dev.assay.checker.formats;

import dev.assay.checker.edn.Edn;
import dev.assay.checker.edn.EdnException;
import dev.assay.checker.edn.EdnReader;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntrySource;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.HistoryReader;
import dev.assay.checker.history.LineFields;
import dev.assay.checker.history.LineFields.Field;
import dev.assay.checker.history.PlainValue;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The operations among the lines that Jepsen logs, and its {@code history.txt}: process, type, f
 * and value, divided by blanks, whatever stands before them. Lines that hold no operation are
 * skipped, and counted in a notice; one that is too long to be looked at is an error, for it may
 * hold an operation.
 */
final class JepsenLogReader implements EntrySource {
  private static final Pattern OPERATION =
      Pattern.compile(
          "(?:^|.*\\s)(?<process>\\d+|nemesis|:[\\w.*+!?<>=/-]+)\\s+:(?<type>invoke|ok|fail|info)"
              + "\\s+:(?<f>\\S+)(?:\\s+(?<value>.*))?");
  private final BufferedReader lines;
  private final int longestLine;
  private final LooseEntries entries = new LooseEntries();
  private long line;
  private long skipped;

  JepsenLogReader(Reader in) {
    this(in, HistoryReader.LONGEST_LINE_BYTES);
  }

  /** One that takes lines of so many characters at most. */
  JepsenLogReader(Reader in, int longestLine) {
    this.lines = new BufferedReader(in);
    this.longestLine = longestLine;
  }

  @Override
  public @Nullable Entry next() throws IOException {
    for (String text = lines.readLine(); text != null; text = lines.readLine()) {
      line++;
      if (text.length() > longestLine) {
        throw new HistoryException(
            "line %d is longer than %d characters".formatted(line, longestLine));
      }
      if (text.isBlank()) {
        continue;
      }
      Matcher matcher = OPERATION.matcher(text);
      if (matcher.matches()) {
        return entry(matcher);
      }
      skipped++;
    }
    return null;
  }

  @Override
  public List<String> notices() {
    return skipped == 0
        ? List.of()
        : List.of("%d lines hold no operation and were skipped".formatted(skipped));
  }

  /** Whether the line holds an operation. */
  static boolean holdsOperation(String line) {
    return OPERATION.matcher(line).matches();
  }

  private Entry entry(Matcher matcher) {
    try {
      String type = group(matcher, "type");
      List<Object> said = values(group(matcher, "value"));
      boolean failed = type.equals("fail") || type.equals("info");
      boolean reason = failed && !said.isEmpty() && said.getFirst() instanceof Edn.Keyword;
      Object value = said.isEmpty() || reason ? null : EdnValues.value(said.getFirst());
      Object error = reason ? said.getFirst() : failed && said.size() > 1 ? said.get(1) : null;
      LineFields fields = new LineFields();
      fields.set(Field.PROCESS, process(group(matcher, "process")));
      fields.set(Field.TYPE, type);
      fields.set(Field.F, group(matcher, "f"));
      fields.set(Field.VALUE, value == null ? null : PlainValue.of(value));
      fields.set(Field.ERROR, EdnValues.text(error));
      return entries.entry(fields);
    } catch (HistoryException e) {
      throw new HistoryException("line %d: %s".formatted(line, e.getMessage()), e);
    }
  }

  private static String group(Matcher matcher, String name) {
    String group = matcher.group(name);
    return group == null ? "" : group;
  }

  private static Object process(String word) {
    try {
      return Long.valueOf(word);
    } catch (NumberFormatException name) {
      return word.startsWith(":") ? word.substring(1) : word;
    }
  }

  /** The value, and the error that may stand behind it; what else the line says is left. */
  private static List<Object> values(String text) {
    EdnReader reader = new EdnReader(new StringReader(text));
    List<Object> values = new ArrayList<>();
    try {
      Object value = reader.next();
      if (value != null) {
        values.add(value);
        Object error = reader.next();
        values.addAll(error == null ? List.of() : List.of(error));
      }
    } catch (EdnException | IOException e) {
      if (values.isEmpty()) {
        throw new HistoryException(String.valueOf(e.getMessage()), e);
      }
    }
    return values;
  }
}
