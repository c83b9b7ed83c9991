package dev.assay.history.formats;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntrySource;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.LineFields;
import dev.assay.checker.history.LineFields.Field;
import dev.assay.checker.history.PlainValue;
import dev.assay.history.edn.Edn;
import dev.assay.history.edn.EdnReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads Jepsen's log and its {@code history.txt}: process, type, f and value, separated by
 * whitespace, after any prefix. Lines without an operation are skipped and counted in a notice. An
 * overlong line is an error, since it may hold an operation.
 */
final class JepsenLogReader implements EntrySource {
  private static final List<String> TYPES = List.of(":invoke", ":ok", ":fail", ":info");
  private static final int MOST_KNOWN = 1_000;
  private static final int LONGEST_KNOWN = 40;
  private static final Pattern NAME = Pattern.compile("nemesis|:[\\w.*+!?<>=/-]+");

  private final BufferedReader lines;
  private final EntryLimit limit;
  private final LooseEntries entries = new LooseEntries();

  /** Most tests use few values, so what follows {@code f} is parsed once. */
  private final Map<String, List<Object>> known = new HashMap<>();

  private long line;
  private long skipped;

  JepsenLogReader(InputStream utf8) {
    this.limit = new EntryLimit(utf8);
    this.lines = new BufferedReader(TextInput.characters(limit));
  }

  private @Nullable String nextLine() throws IOException {
    line++;
    try {
      limit.beginEntry();
      return lines.readLine();
    } catch (EntryLimit.Exceeded e) {
      throw new HistoryException("line %d: %s".formatted(line, e.getMessage()), e);
    }
  }

  @Override
  public @Nullable Entry next() throws IOException {
    for (String text = nextLine(); text != null; text = nextLine()) {
      if (text.isBlank()) {
        continue;
      }
      Logged logged = Logged.in(text);
      if (logged != null) {
        return entry(logged);
      }
      skipped++;
    }
    return null;
  }

  @Override
  public List<String> notices() {
    return skipped == 0
        ? List.of()
        : List.of("%d lines without an operation were skipped".formatted(skipped));
  }

  static boolean holdsOperation(String line) {
    return Logged.in(line) != null;
  }

  /** The parts of a line, without the colons of type and f. {@code rest} may be empty. */
  private record Logged(String process, String type, String f, String rest) {
    /** The operation that begins the line, or else the last one in it; null if there is none. */
    static @Nullable Logged in(String line) {
      Logged found = null;
      String process = "";
      String type = "";
      int processStart = 0;
      int typeStart = 0;
      for (int from = skip(line, 0, true), to; from < line.length(); from = skip(line, to, true)) {
        to = skip(line, from, false);
        String word = line.substring(from, to);
        if (word.length() > 1
            && word.charAt(0) == ':'
            && TYPES.contains(type)
            && isProcess(process)) {
          found = new Logged(process, type.substring(1), word.substring(1), line.substring(to));
          if (processStart == 0) {
            break;
          }
        }
        process = type;
        processStart = typeStart;
        type = word;
        typeStart = from;
      }
      return found;
    }

    private static int skip(String line, int from, boolean blanks) {
      int at = from;
      while (at < line.length() && (line.charAt(at) <= ' ') == blanks) {
        at++;
      }
      return at;
    }

    private static boolean isProcess(String word) {
      int digits = 0;
      while (digits < word.length() && word.charAt(digits) >= '0' && word.charAt(digits) <= '9') {
        digits++;
      }
      return digits > 0 ? digits == word.length() : NAME.matcher(word).matches();
    }
  }

  private Entry entry(Logged logged) {
    try {
      String type = logged.type();
      List<Object> parsed = known.get(logged.rest());
      if (parsed == null) {
        parsed = values(logged.rest());
        if (known.size() < MOST_KNOWN && logged.rest().length() <= LONGEST_KNOWN) {
          known.put(logged.rest(), parsed);
        }
      }
      boolean failed = type.equals("fail") || type.equals("info");
      boolean reason = failed && !parsed.isEmpty() && parsed.getFirst() instanceof Edn.Keyword;
      Object value = parsed.isEmpty() || reason ? null : EdnValues.value(parsed.getFirst());
      Object error =
          reason ? parsed.getFirst() : failed && parsed.size() > 1 ? parsed.get(1) : null;
      LineFields fields = new LineFields();
      fields.set(Field.PROCESS, process(logged.process()));
      fields.set(Field.TYPE, type);
      fields.set(Field.F, logged.f());
      fields.set(Field.VALUE, value == null ? null : PlainValue.of(value));
      fields.set(Field.ERROR, EdnValues.text(error));
      return entries.entry(fields);
    } catch (HistoryException e) {
      throw new HistoryException("line %d: %s".formatted(line, e.getMessage()), e);
    }
  }

  private static Object process(String word) {
    try {
      return Long.valueOf(word);
    } catch (NumberFormatException name) {
      return word.startsWith(":") ? word.substring(1) : word;
    }
  }

  /** Parses the value and the optional error after it; ignores the rest of the line. */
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
    } catch (HistoryException | IOException e) {
      if (values.isEmpty()) {
        throw new HistoryException(String.valueOf(e.getMessage()), e);
      }
    }
    return values;
  }
}
