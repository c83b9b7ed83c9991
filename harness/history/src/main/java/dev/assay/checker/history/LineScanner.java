package dev.assay.checker.history;

import dev.assay.checker.history.LineFields.Field;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A fast path that reads typical JSON and EDN lines straight from their bytes: one map per line,
 * holding integers, ASCII strings without escapes, keywords, lists, maps and sets of numbers. It
 * reports no errors but declines any other line, which goes to the full parser. That parser must
 * read every accepted line identically. Used by one thread.
 *
 * <p>Without it, a check of 500,000 register operations takes half as long again for JSON lines
 * (5.2 instead of 3.5 s), and twice as long for EDN (medians of three, on two cores).
 */
public final class LineScanner {
  private static final int DEEPEST = 20;
  private static final int MOST_DIGITS = 18;
  private static final int LONGEST_TEXT = 40_000;
  private static final int MOST_UNKNOWN_FIELDS = 32;

  /** Short strings recur, so they are cached until another one takes their slot. */
  private static final int LONGEST_CACHED = 32;

  private static final int CACHE_BITS = 13;
  private static final int CACHE_SLOTS = 1 << CACHE_BITS;
  private static final long ONES = 0x0101010101010101L;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /** By byte: whether it continues a keyword or a literal, ends an EDN token, is plain text. */
  private static final boolean[] IN_WORD = new boolean[256];

  private static final boolean[] ENDS_TOKEN = new boolean[256];
  private static final boolean[] IN_TEXT = new boolean[256];

  static {
    for (int unit = 0; unit < 128; unit++) {
      IN_WORD[unit] = Character.isLetterOrDigit(unit) || "*!_?$%&=<>.+-/".indexOf(unit) >= 0;
      ENDS_TOKEN[unit] = " \t,\"()[]{}".indexOf(unit) >= 0;
      IN_TEXT[unit] = unit >= ' ' && unit != '"' && unit != '\\';
    }
  }

  private final boolean edn;
  private LineFields fields = new LineFields();
  private final List<String> unknown = new ArrayList<>();
  private final @Nullable Word[] cache = new @Nullable Word[CACHE_SLOTS];
  private final @Nullable Word[] shortWords = new @Nullable Word[CACHE_SLOTS];
  private final long[] shortKeys = new long[CACHE_SLOTS];

  /** By position in the line. A line with more fields is declined before it gets that far. */
  private final @Nullable Label[] labels =
      new @Nullable Label[Field.values().length + MOST_UNKNOWN_FIELDS + 1];

  private byte[] bytes = {};
  private int at;

  /** The elements of the lists that are open. */
  private Object[] stack = new Object[64];

  private int top;

  private static final class Word {
    private final byte[] bytes;
    private final String text;
    private final @Nullable Field field;

    private Word(byte[] bytes) {
      this.bytes = bytes;
      this.text = new String(bytes, StandardCharsets.ISO_8859_1);
      this.field = bytes.length > LONGEST_CACHED ? null : LineFields.named(text);
    }
  }

  /** The bytes between two values of a line, such as {@code ,"time":}, as two masked longs. */
  private record Label(
      Word name, int length, long first, long firstMask, long second, long secondMask) {
    private static final int LONGEST = 2 * Long.BYTES;
  }

  /** Reads EDN if {@code edn} is true, else JSON. */
  public LineScanner(boolean edn) {
    this.edn = edn;
  }

  /** The fields of the last line that was accepted. */
  public LineFields fields() {
    return fields;
  }

  /**
   * Reads the line at {@code from}, whose line feed must be in the array. Returns the start of the
   * next line, or -1 if the line is declined.
   */
  public int scan(byte[] lines, int from) {
    bytes = lines;
    at = from;
    top = 0;
    fields = new LineFields();
    unknown.clear();
    if (edn && bytes[at] == '#' && bytes[at + 1] >= 'a' && bytes[at + 1] <= 'z') {
      at++;
      var _ = longWord(IN_WORD); // Jepsen prints operations as records: #jepsen.history.Op{…}.
    }
    if (!take('{')) {
      return -1;
    }
    for (int position = 0; ; position++) {
      Word name = usualName(position);
      if (name == null) {
        int before = at;
        if (position > 0 && !separated('}')) {
          return -1;
        }
        if (take('}')) {
          break;
        }
        name = name();
        if (name == null) {
          return -1;
        }
        remember(position, before, name);
      }
      Object value = value(0);
      if (value == null || !keep(name, value)) {
        return -1;
      }
    }
    at += peek() == '\r' ? 1 : 0;
    return bytes[at] == '\n' ? at + 1 : -1;
  }

  /** Most lines have their fields in the same order, so two comparisons find a field's name. */
  private @Nullable Word usualName(int position) {
    Label label = labels[position];
    if (label == null
        || at + Label.LONGEST > bytes.length
        || (eight(at) & label.firstMask) != label.first
        || (eight(at + Long.BYTES) & label.secondMask) != label.second) {
      return null;
    }
    at += label.length;
    return label.name;
  }

  private void remember(int position, int from, Word name) {
    var _ = peek();
    int length = at - from;
    boolean closed = bytes[at - 1] == ' ' || bytes[at - 1] == ':';
    if (closed && length < Label.LONGEST && from + Label.LONGEST <= bytes.length) {
      long first = length < Long.BYTES ? (1L << (Byte.SIZE * length)) - 1 : -1;
      long second = (1L << (Byte.SIZE * Math.max(0, length - Long.BYTES))) - 1;
      labels[position] =
          new Label(
              name, length, eight(from) & first, first, eight(from + Long.BYTES) & second, second);
    }
  }

  private long eight(int from) {
    return (long) LONGS.get(bytes, from);
  }

  /** Stores a field; false if it is a duplicate or there are too many unknown fields. */
  private boolean keep(Word name, Object value) {
    Field field = name.field;
    if (field == null) {
      return unknown.size() < MOST_UNKNOWN_FIELDS
          && !unknown.contains(name.text)
          && unknown.add(name.text);
    }
    boolean first = fields.get(field) == null;
    fields.set(field, value);
    return first;
  }

  /** The next non-blank byte. */
  private byte peek() {
    byte unit = bytes[at];
    return unit > ',' || unit == '"' ? unit : afterBlanks();
  }

  private byte afterBlanks() {
    byte unit = bytes[at];
    while (unit == ' ' || unit == '\t' || (unit == ',' && edn)) {
      unit = bytes[++at];
    }
    return unit;
  }

  private boolean take(char expected) {
    if (bytes[at] != expected && peek() != expected) {
      return false;
    }
    at++;
    return true;
  }

  private boolean separated(char closing) {
    return edn || take(',') || bytes[at] == closing;
  }

  private @Nullable Word name() {
    if (edn) {
      return take(':') ? token() : null;
    }
    Word name = take('"') ? text() : null;
    return name != null && take(':') ? name : null;
  }

  private @Nullable Object value(int depth) {
    byte first = peek();
    if (first == '-' || (first >= '0' && first <= '9')) {
      return number();
    }
    if (first >= 'a') {
      return first == '{' ? map(depth) : literal();
    }
    if (first == '"' || (first == ':' && edn)) {
      at++;
      Word word = first == '"' ? text() : token();
      return word == null ? null : word.text;
    }
    if (first == '[' || (first == '(' && edn)) {
      Object[] elements = elements(first == '[' ? ']' : ')', depth);
      return elements == null ? null : new PlainList(elements);
    }
    return edn && first == '#' && bytes[++at] == '{' ? set(depth) : null;
  }

  private @Nullable Object number() {
    byte[] line = bytes;
    boolean negative = line[at] == '-';
    int from = negative ? at + 1 : at;
    int end = from;
    long number = 0;
    for (int digit = line[end] - '0'; digit >= 0 && digit <= 9; digit = line[++end] - '0') {
      number = number * 10 + digit;
    }
    at = end;
    int digits = end - from;
    boolean padded = line[from] == '0' && (digits > 1 || negative);
    if (digits == 0 || digits > MOST_DIGITS || padded || !ENDS_TOKEN[line[end] & 0xff]) {
      return null;
    }
    return negative ? -number : number;
  }

  private @Nullable Object literal() {
    Word word = token();
    return switch (word == null ? "" : word.text) {
      case "true" -> true;
      case "false" -> false;
      case "nil" -> edn ? Nil.NIL : null;
      case "null" -> edn ? null : Nil.NIL;
      default -> null;
    };
  }

  private @Nullable Word token() {
    Word word = word(IN_WORD, ' ', ',');
    return word.bytes.length > 0 && ENDS_TOKEN[bytes[at] & 0xff] ? word : null;
  }

  private @Nullable Word text() {
    Word word = word(IN_TEXT, '"', '"');
    return word.bytes.length <= LONGEST_TEXT && bytes[at++] == '"' ? word : null;
  }

  /**
   * Reads the run of bytes that the table allows. Most words fit into one long together with their
   * usual terminator, and are looked up by that long without a loop.
   */
  private Word word(boolean[] allowed, char usualEnd, char otherEnd) {
    long eight = at + Long.BYTES <= bytes.length ? eight(at) : 0;
    long ends = zeroBytes(eight ^ usualEnd * ONES) | zeroBytes(eight ^ otherEnd * ONES);
    long key = eight & (ends ^ (ends - 1));
    int length = Long.numberOfTrailingZeros(ends) / Byte.SIZE;
    int slot = (int) ((key * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - CACHE_BITS));
    Word known = shortWords[slot];
    if (ends != 0 && known != null && shortKeys[slot] == key) {
      at += length;
      return known;
    }
    Word word = longWord(allowed);
    if (ends != 0 && word.bytes.length == length) {
      shortKeys[slot] = key;
      shortWords[slot] = word;
    }
    return word;
  }

  /** The result's lowest set bit is the highest bit of the first zero byte. */
  private static long zeroBytes(long eight) {
    return (eight - ONES) & ~eight & ONES << 7;
  }

  private Word longWord(boolean[] allowed) {
    byte[] line = bytes;
    int from = at;
    int end = from;
    int hash = 0;
    while (allowed[line[end] & 0xff]) {
      hash = 31 * hash + line[end++];
    }
    at = end;
    int slot = (hash ^ hash >>> CACHE_BITS) & (CACHE_SLOTS - 1);
    Word word = cache[slot];
    if (word == null || !spells(word.bytes, from, end)) {
      word = new Word(Arrays.copyOfRange(line, from, end));
      cache[slot] = end - from <= LONGEST_CACHED ? word : cache[slot];
    }
    return word;
  }

  private boolean spells(byte[] word, int from, int end) {
    int same = 0;
    while (same < word.length && word[same] == bytes[from + same]) {
      same++;
    }
    return same == word.length && same == end - from;
  }

  private Object @Nullable [] elements(char closing, int depth) {
    int first = top;
    at++;
    while (!take(closing)) {
      Object element = depth < DEEPEST ? value(depth + 1) : null;
      if (element == null || !separated(closing)) {
        return null;
      }
      stack = top < stack.length ? stack : Arrays.copyOf(stack, 2 * top);
      stack[top++] = element;
    }
    Object[] elements = Arrays.copyOfRange(stack, first, top);
    top = first;
    return elements;
  }

  /** Reads a set as a list in ascending order. */
  private @Nullable Object set(int depth) {
    Object[] elements = elements('}', depth);
    if (elements == null || !Arrays.stream(elements).allMatch(Long.class::isInstance)) {
      return null;
    }
    Arrays.sort(elements);
    for (int i = 1; i < elements.length; i++) {
      if (elements[i].equals(elements[i - 1])) {
        return null;
      }
    }
    return new PlainList(elements);
  }

  private @Nullable Object map(int depth) {
    Map<String, Object> map = new LinkedHashMap<>();
    at++;
    while (!take('}')) {
      Word name = depth < DEEPEST ? name() : null;
      Object value = name == null ? null : value(depth + 1);
      if (name == null || value == null || map.put(name.text, value) != null || !separated('}')) {
        return null;
      }
    }
    return map;
  }
}
