package dev.assay.history.formats;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntrySource;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.LineFields;
import dev.assay.history.edn.Edn;
import dev.assay.history.edn.EdnReader;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads an EDN history: a series of maps, or one vector or list of maps. */
final class EdnHistoryReader implements EntrySource {
  private final EdnLines lines;
  private final EntryLimit limit;
  private final EdnReader reader;
  private final LooseEntries entries = new LooseEntries();
  private boolean inSequence;

  EdnHistoryReader(InputStream utf8) {
    this.lines = new EdnLines(utf8);
    this.limit = new EntryLimit(lines);
    this.reader = new EdnReader(TextInput.characters(limit));
  }

  @Override
  public @Nullable Entry next() throws IOException {
    // Only the full parser keeps the unknown fields that reveal an unsupported format.
    LineFields scanned = !entries.atStart() && reader.finishLine() ? lines.scan() : null;
    if (scanned != null) {
      Entry entry = entry(scanned);
      reader.countLine();
      return entry;
    }
    try {
      limit.beginEntry();
      Object value = nextValue();
      return value == null ? null : entry(fields(value));
    } catch (EntryLimit.Exceeded e) {
      throw broken(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public List<String> notices() {
    return List.of();
  }

  private @Nullable Object nextValue() throws IOException {
    while (true) {
      if (!inSequence && !reader.enterSequence()) {
        return reader.next();
      }
      Object value = reader.nextElement();
      inSequence = value != null;
      if (value != null) {
        return value;
      }
    }
  }

  private LineFields fields(Object value) {
    Object bare = value instanceof Edn.Tagged(String _, Object inner) ? inner : value;
    if (!(bare instanceof Map<?, ?> map)) {
      throw broken("expected a map, not " + EdnValues.text(value));
    }
    if (entries.atStart()) {
      UnsupportedFormats.reject(map);
    }
    return LineFields.of(name -> field(map, name));
  }

  private Entry entry(LineFields fields) {
    try {
      return entries.entry(fields);
    } catch (HistoryException e) {
      throw broken(String.valueOf(e.getMessage()));
    }
  }

  private static @Nullable Object field(Map<?, ?> map, String name) {
    int slash = name.indexOf('/');
    Object value =
        map.get(
            slash < 0
                ? new Edn.Keyword("", name)
                : new Edn.Keyword(name.substring(0, slash), name.substring(slash + 1)));
    Object found = value != null ? value : map.get(name);
    return found == null ? null : EdnValues.value(found);
  }

  private HistoryException broken(String what) {
    return new HistoryException("line %d: %s".formatted(reader.line(), what));
  }
}
