package dev.assay.history.formats;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntrySource;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.JsonValues;
import dev.assay.checker.history.LineFields;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * Reads elle-cli's format: Jepsen's operations in JSON, as one array or a series of objects. Names
 * may have a keyword's colon; indexes and times may be missing.
 */
final class ElleJsonReader implements EntrySource {

  private static final Pattern NUMBER = Pattern.compile("\\s*\\d{1,9}\\s*");

  private final EntryLimit limit;
  private final JsonParser parser;
  private final LooseEntries entries = new LooseEntries();
  private final boolean guessed;
  private boolean inArray;

  /** If the format was only {@code guessed}, a notice reports that. */
  ElleJsonReader(InputStream in, boolean guessed) {
    this.guessed = guessed;
    this.limit = new EntryLimit(in);
    this.parser = JsonValues.LENIENT.createParser(ObjectReadContext.empty(), limit);
  }

  @Override
  public @Nullable Entry next() {
    try {
      limit.beginEntry();
      return read();
    } catch (JacksonException e) {
      throw located(JsonValues.notJson(e));
    } catch (HistoryException | EntryLimit.Exceeded e) {
      throw located(e);
    }
  }

  @Override
  public List<String> notices() {
    return guessed
        ? List.of(
            "assuming --format elle-json, since the file does not start like Assay's own jsonl")
        : List.of();
  }

  private @Nullable Entry read() {
    JsonToken token = parser.nextToken();
    while (token == (inArray ? JsonToken.END_ARRAY : JsonToken.START_ARRAY)) {
      inArray = !inArray;
      token = parser.nextToken();
    }
    if (token == null) {
      return null;
    }
    if (JsonValues.read(parser) instanceof Map<?, ?> map) {
      if (entries.atStart()) {
        UnsupportedFormats.reject(map);
      }
      return entries.entry(LineFields.of(name -> field(map, name)));
    }
    throw new HistoryException("expected an object");
  }

  private static @Nullable Object field(Map<?, ?> map, String name) {
    Object value = map.get(name);
    return switch (name) {
      case "value" -> value instanceof List<?> steps ? bareSteps(steps) : value;
      case "process" ->
          value instanceof String text && NUMBER.matcher(text).matches()
              ? Long.valueOf(text.strip())
              : bare(value);
      case "type", "f" -> bare(value);
      default -> value;
    };
  }

  /** Strips the keyword colon from the function name of each transaction step. */
  private static List<?> bareSteps(List<?> steps) {
    return steps.stream().map(ElleJsonReader::bareStep).toList();
  }

  private static Object bareStep(Object step) {
    if (!(step instanceof List<?> words)
        || words.isEmpty()
        || !(words.getFirst() instanceof String first)
        || !first.startsWith(":")) {
      return step;
    }
    List<Object> bare = new ArrayList<>(words);
    bare.set(0, first.substring(1));
    return bare;
  }

  private static @Nullable Object bare(@Nullable Object value) {
    return value instanceof String word && word.startsWith(":") ? word.substring(1) : value;
  }

  private HistoryException located(RuntimeException cause) {
    int line = parser.currentLocation().getLineNr();
    return new HistoryException("line %d: %s".formatted(line, cause.getMessage()), cause);
  }
}
