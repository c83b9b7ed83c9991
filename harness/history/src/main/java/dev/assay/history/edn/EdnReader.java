package dev.assay.history.edn;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads successive EDN values. Used by one thread; does not close the underlying reader. */
public final class EdnReader {
  private static final int DEEPEST = 500;

  private final EdnInput in;
  private int depth;

  public EdnReader(Reader in) {
    this.in = new EdnInput(in);
  }

  /** The next value, or Java's null at the end. Throws {@code HistoryException} if malformed. */
  public @Nullable Object next() throws IOException {
    Object value = nextOrClosing();
    if (value instanceof Closing(char bracket)) {
      throw in.broken("unexpected " + bracket);
    }
    return value;
  }

  /**
   * Whether all buffered input is consumed and ended with a line feed. If the underlying reader
   * returns at most a line per read, the caller may then take a line from it and call {@link
   * #countLine}.
   */
  public boolean finishLine() {
    return in.finishLine();
  }

  /** Counts a line that the caller consumed itself. */
  public void countLine() {
    in.countLine();
  }

  /** The current line number, from 1. */
  public long line() {
    return in.line();
  }

  /** Enters a vector or list, if one comes next, for reading with {@link #nextElement}. */
  public boolean enterSequence() throws IOException {
    in.skipBlanks();
    if (in.peek() != '[' && in.peek() != '(') {
      return false;
    }
    in.next();
    return true;
  }

  /** The next element of the entered sequence, or Java's null after the last one. */
  public @Nullable Object nextElement() throws IOException {
    Object value = nextOrClosing();
    if (value == null) {
      throw in.broken("the text ends before a list or vector is closed");
    }
    return value instanceof Closing ? null : value;
  }

  /** The end of a collection. */
  private record Closing(char bracket) {}

  private @Nullable Object nextOrClosing() throws IOException {
    while (true) {
      in.skipBlanks();
      int unit = in.peek();
      switch (unit) {
        case EdnInput.END -> {
          return null;
        }
        case ')', ']', '}' -> {
          return new Closing((char) in.next());
        }
        case '#' -> {
          in.next();
          Object value = dispatch();
          if (value != null) {
            return value;
          }
        }
        default -> {
          return plain(unit);
        }
      }
    }
  }

  private Object plain(int unit) throws IOException {
    if ("([{\"\\^".indexOf(unit) < 0) {
      return EdnTokens.atom(in, in.token());
    }
    return switch (in.next()) {
      case '(' -> elements(')');
      case '[' -> elements(']');
      case '{' -> map("");
      case '"' -> EdnTokens.quoted(in, false);
      case '\\' -> EdnTokens.character(in);
      default -> {
        required("metadata after ^");
        yield required("a value after its metadata");
      }
    };
  }

  /** Reads the form after a {@code #}; returns Java's null if it is discarded. */
  private @Nullable Object dispatch() throws IOException {
    if ("{_#:\"^".indexOf(in.peek()) < 0) {
      return symbolOrTagged();
    }
    return switch (in.next()) {
      case '{' -> set();
      case '#' -> EdnTokens.symbolic(in, in.token());
      case ':' -> namespaced(in.token());
      case '"' -> EdnTokens.quoted(in, true);
      case '_' -> discard("a value to discard");
      default -> discard("metadata after #^");
    };
  }

  private @Nullable Object discard(String what) throws IOException {
    required(what);
    return null;
  }

  private Object symbolOrTagged() throws IOException {
    if (in.peek() == '<') {
      return new Edn.Symbol(EdnTokens.unreadable(in));
    }
    String tag = in.token();
    if (tag.isEmpty()) {
      throw in.broken("a # is not followed by a tag (EDN comments begin with ;)");
    }
    return tag.startsWith("'") // A var: #'name.space/name.
        ? new Edn.Symbol(tag.substring(1))
        : new Edn.Tagged(tag, required("a value for the tag " + tag));
  }

  private Object namespaced(String namespace) throws IOException {
    in.skipBlanks();
    if (in.next() != '{') {
      throw in.broken("expected a map after #:" + namespace);
    }
    return map(namespace);
  }

  private Object required(String what) throws IOException {
    deeper();
    Object value = next();
    depth--;
    if (value == null) {
      throw in.broken("expected " + what);
    }
    return value;
  }

  private void deeper() {
    depth++;
    if (depth > DEEPEST) {
      throw in.broken("values are nested more than %d deep".formatted(DEEPEST));
    }
  }

  private List<Object> elements(char closing) throws IOException {
    long from = in.line();
    deeper();
    List<Object> elements = new ArrayList<>();
    while (true) {
      Object value = nextOrClosing();
      if (value == null) {
        throw in.broken("the bracket opened on line %d is not closed".formatted(from));
      }
      if (value instanceof Closing(char bracket)) {
        if (bracket != closing) {
          throw in.broken("expected %c, not %c".formatted(closing, bracket));
        }
        depth--;
        return elements;
      }
      elements.add(value);
    }
  }

  private Set<Object> set() throws IOException {
    List<Object> elements = elements('}');
    Set<Object> set = new LinkedHashSet<>(elements);
    if (set.size() < elements.size()) {
      throw in.broken("a set has a duplicate element");
    }
    return set;
  }

  private Map<Object, Object> map(String namespace) throws IOException {
    List<Object> elements = elements('}');
    if (elements.size() % 2 != 0) {
      throw in.broken("a map has a key without a value");
    }
    Map<Object, Object> map = new LinkedHashMap<>();
    for (int at = 0; at < elements.size(); at += 2) {
      Object key = elements.get(at);
      if (!namespace.isEmpty() && key instanceof Edn.Keyword(String own, String name)) {
        key = new Edn.Keyword(own.isEmpty() ? namespace : own.equals("_") ? "" : own, name);
      }
      if (map.put(key, elements.get(at + 1)) != null) {
        throw in.broken("the key '%s' appears twice in a map".formatted(key));
      }
    }
    return map;
  }
}
