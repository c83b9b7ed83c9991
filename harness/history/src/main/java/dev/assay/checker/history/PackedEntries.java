package dev.assay.checker.history;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * Entries packed into byte pages, with each string stored once. {@link #get} decodes a new {@link
 * Entry}. Filled by one thread, then read by any.
 *
 * <p>An entry is a row of varints: its type with a presence bit for each field, then those fields.
 * Rows beat columns here: a checker visits one key's operations, which are scattered over the
 * history, and a row costs one cache miss.
 */
@SuppressWarnings("EnumOrdinal") // Ordinals index arrays in memory, and are never stored.
final class PackedEntries extends AbstractList<Entry> implements RandomAccess {
  private static final int FIRST_PAGE = 1 << 12;
  private static final int FULL_PAGE = 1 << 20;
  private static final EntryType[] TYPES = EntryType.values();

  /** The estimated memory of a constant and its place in the tables, apart from its characters. */
  private static final int CONSTANT_BYTES = 100;

  private static final int TYPE = 7;
  private static final int OP = 1 << 3;
  private static final int KEY = 1 << 4;
  private static final int VALUE = 1 << 5;
  private static final int NODE = 1 << 6;
  private static final int SESSION = 1 << 7;
  private static final int ERROR = 1 << 8;
  private static final int HINT = 1 << 9;
  private static final int INDEX = 1 << 10;
  private static final int NO_CLIENT = 1 << 11;
  private static final int ANSWERED = 1 << 12;
  private static final int ANSWERED_BY = 1 << 13;

  /** A value begins with one of these in its two lowest bits. */
  private static final int NUMBER = 0;

  private static final int CONSTANT = 1;
  private static final int LIST = 2;
  private static final int MAP = 3;

  private final List<Object> constants = new ArrayList<>();
  private final Map<Object, Integer> numbers = new HashMap<>();
  private final @Nullable String[] recent = new @Nullable String[1 << 12];
  private final int[] recentNumbers = new int[recent.length];
  private final List<byte[]> pages = new ArrayList<>();

  /** Two ints for each entry: its page and its offset there. */
  private final IntColumn places = new IntColumn();

  /** See {@link Actor.Client#clients}. */
  int clients;

  private byte[] page = {};
  private int used;
  private byte[] row = new byte[256];
  private int length;
  private long bytesHeld;

  @SuppressWarnings("UnusedVariable") // Keeps the compiler from removing the loads of prefetch.
  private int prefetched;

  void append(Entry entry) {
    length = 0;
    int shape = shape(entry);
    put(shape);
    put(zigzag(entry.time()));
    put(entry.actor() instanceof Actor.Client client ? client.number() : constant(entry.actor()));
    put(constant(entry.f()));
    if ((shape & INDEX) != 0) {
      put(zigzag(entry.index()));
    }
    if ((shape & OP) != 0) {
      put(zigzag(entry.op()));
    }
    optional(entry.key());
    optional(entry.error());
    optional(entry.node());
    optional(entry.session());
    optional(entry.hint());
    optional(entry.answered());
    optional(entry.answeredBy());
    Object value = entry.value();
    if (value != null) {
      value(value, 0);
    }
    store();
  }

  private int shape(Entry entry) {
    return entry.type().ordinal()
        | (entry.op() != -1 ? OP : 0)
        | (entry.key() != null ? KEY : 0)
        | (entry.value() != null ? VALUE : 0)
        | (entry.node() != null ? NODE : 0)
        | (entry.session() != null ? SESSION : 0)
        | (entry.error() != null ? ERROR : 0)
        | (entry.hint() != null ? HINT : 0)
        | (entry.answered() != null ? ANSWERED : 0)
        | (entry.answeredBy() != null ? ANSWERED_BY : 0)
        | (entry.index() != size() ? INDEX : 0)
        | (entry.actor() instanceof Actor.Client ? 0 : NO_CLIENT);
  }

  private void store() {
    if (length > page.length - used) {
      page = new byte[Math.max(length, Math.clamp(2L * page.length, FIRST_PAGE, FULL_PAGE))];
      pages.add(page);
      bytesHeld += page.length;
      used = 0;
    }
    places.add(pages.size() - 1);
    places.add(used);
    System.arraycopy(row, 0, page, used, length);
    used += length;
  }

  private void optional(@Nullable Object field) {
    if (field != null) {
      put(constant(field));
    }
  }

  /** Readers reuse the same object for a recurring string, which saves the lookup. */
  @SuppressWarnings("ReferenceEquality")
  private int constant(Object constant) {
    if (!(constant instanceof String text)) {
      return number(constant);
    }
    int slot = text.hashCode() & (recent.length - 1);
    if (recent[slot] != text) {
      recent[slot] = text;
      recentNumbers[slot] = number(text);
    }
    return recentNumbers[slot];
  }

  private int number(Object constant) {
    Integer known = numbers.get(constant);
    if (known == null) {
      known = constants.size();
      numbers.put(constant, known);
      constants.add(constant);
      bytesHeld += CONSTANT_BYTES + (constant instanceof String text ? text.length() : 0);
    }
    return known;
  }

  /** Stores a number as a delta from the previous one in its list; returns the last number. */
  private long value(Object value, long before) {
    if (value instanceof Long number && zigzag(number - before) >>> (Long.SIZE - 2) == 0) {
      put(zigzag(number - before) << 2 | NUMBER);
      return number;
    }
    if (value instanceof String || value instanceof Nil) {
      put((long) constant(value) << 2 | CONSTANT);
    } else {
      compound(value);
    }
    return before;
  }

  private void compound(Object value) {
    if (value instanceof List<?> list) {
      put((long) list.size() << 2 | LIST);
      long before = 0;
      for (Object element : list.toArray()) {
        before = value(element, before);
      }
    } else if (value instanceof Map<?, ?> map) {
      put((long) map.size() << 2 | MAP);
      for (Map.Entry<?, ?> field : map.entrySet()) {
        put(constant(field.getKey()));
        value(field.getValue(), 0);
      }
    } else {
      put((long) constant(value) << 2 | CONSTANT);
    }
  }

  /** Writes a varint: seven bits per byte, lowest first. */
  private void put(long number) {
    if (row.length - length < 10) {
      row = Arrays.copyOf(row, Math.addExact(length, length));
    }
    long rest = number;
    while ((rest & ~0x7fL) != 0) {
      row[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    row[length++] = (byte) rest;
  }

  private static long zigzag(long number) {
    return number << 1 ^ number >> 63;
  }

  private static long signed(long zigzag) {
    return zigzag >>> 1 ^ -(zigzag & 1);
  }

  @Override
  public Entry get(int position) {
    Objects.checkIndex(position, size());
    Cursor in = new Cursor(pages.get(places.get(2 * position)), places.get(2 * position + 1));
    int shape = (int) in.next();
    long time = signed(in.next());
    Actor actor =
        (shape & NO_CLIENT) == 0 ? new Actor.Client((int) in.next(), clients) : (Actor) in.known();
    String f = (String) in.known();
    long index = (shape & INDEX) == 0 ? position : signed(in.next());
    long op = (shape & OP) == 0 ? -1 : signed(in.next());
    String key = (shape & KEY) == 0 ? null : (String) in.known();
    String error = (shape & ERROR) == 0 ? null : (String) in.known();
    String node = (shape & NODE) == 0 ? null : (String) in.known();
    String session = (shape & SESSION) == 0 ? null : (String) in.known();
    Hint hint = (shape & HINT) == 0 ? null : (Hint) in.known();
    Boolean answered = (shape & ANSWERED) == 0 ? null : (Boolean) in.known();
    String by = (shape & ANSWERED_BY) == 0 ? null : (String) in.known();
    Object value = (shape & VALUE) == 0 ? null : in.lastValue();
    return new Entry(
        index,
        time,
        TYPES[shape & TYPE],
        actor,
        f,
        op,
        key,
        value,
        error,
        node,
        session,
        hint,
        answered,
        by);
  }

  /**
   * Brings the rows at these positions into the processor's cache. The loads of a short loop
   * overlap, whereas decoding would wait for each in turn. Negative positions are skipped.
   */
  void prefetch(int[] positions, int from, int to) {
    int sum = 0;
    for (int at = from; at < to; at++) {
      sum += places.get(2 * Math.max(0, positions[at]));
    }
    for (int at = from; at < to; at++) {
      int place = 2 * Math.max(0, positions[at]);
      sum += pages.get(places.get(place))[places.get(place + 1)];
    }
    prefetched = sum;
  }

  @Override
  public int size() {
    return places.size() / 2;
  }

  /** The approximate memory of the pages and the constants. */
  long bytes() {
    return bytesHeld;
  }

  private List<Object> list(byte[] bytes, int from, int count) {
    return new PlainList(() -> new Cursor(bytes, from).elements(count));
  }

  /** Reads a row. The cursor of {@link #get} does not escape, so it need not be allocated. */
  private final class Cursor {
    private final byte[] bytes;
    private int at;

    private Cursor(byte[] bytes, int at) {
      this.bytes = bytes;
      this.at = at;
    }

    private long next() {
      long number = 0;
      for (int shift = 0; ; shift += 7) {
        byte part = bytes[at++];
        number |= (part & 0x7fL) << shift;
        if (part >= 0) {
          return number;
        }
      }
    }

    private Object known() {
      return constants.get((int) next());
    }

    /** Reads the row's last field; since nothing follows, a list can be decoded lazily. */
    private Object lastValue() {
      long head = next();
      if ((head & 3) == NUMBER) {
        return signed(head >>> 2);
      }
      return (head & 3) == LIST
          ? list(bytes, at, (int) (head >>> 2))
          : new Cursor(bytes, at).other(head);
    }

    private Object other(long head) {
      int number = (int) (head >>> 2);
      if ((head & 3) == CONSTANT) {
        return constants.get(number);
      }
      if ((head & 3) == LIST) {
        return new PlainList(elements(number));
      }
      Map<Object, Object> map = new LinkedHashMap<>();
      for (int field = 0; field < number; field++) {
        map.put(known(), elements(1)[0]);
      }
      return map;
    }

    private Object[] elements(int count) {
      Object[] elements = new Object[count];
      long before = 0;
      for (int i = 0; i < count; i++) {
        long head = next();
        if ((head & 3) == NUMBER) {
          before += signed(head >>> 2);
          elements[i] = before;
        } else {
          elements[i] = other(head);
        }
      }
      return elements;
    }
  }
}
