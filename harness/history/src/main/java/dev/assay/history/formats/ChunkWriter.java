package dev.assay.history.formats;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Hint;
import dev.assay.checker.history.Nil;
import dev.assay.history.formats.BinaryForm.Column;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Encodes the entries of one chunk in columns, with a string table. */
final class ChunkWriter {
  private final Map<Column, BinaryOutput> columns = new EnumMap<>(Column.class);
  private final Map<String, Integer> numbers = new HashMap<>();
  private final BinaryOutput texts = new BinaryOutput();
  private final long firstIndex;
  private int entries;
  private long lastTime;
  private long lastOp;

  ChunkWriter(long firstIndex) {
    this.firstIndex = firstIndex;
    for (Column column : Column.values()) {
      columns.put(column, new BinaryOutput());
    }
  }

  boolean isEmpty() {
    return entries == 0;
  }

  boolean full() {
    long bytes = texts.length();
    for (BinaryOutput column : columns.values()) {
      bytes += column.length();
    }
    return entries == BinaryForm.CHUNK_ENTRIES || bytes >= BinaryForm.CHUNK_BYTES;
  }

  void add(Entry entry) {
    int fields = 0;
    column(Column.TIME).signed(entry.time() - lastTime);
    lastTime = entry.time();
    column(Column.F).number(text(entry.f()));
    if (entry.op() >= 0) {
      fields |= BinaryForm.HAS_OP;
      column(Column.OP).signed(entry.op() - lastOp);
      lastOp = entry.op();
    }
    Object value = entry.value();
    if (value != null) {
      fields |= BinaryForm.HAS_VALUE;
      value(column(Column.VALUE), value);
    }
    fields |= text(Column.KEY, entry.key(), BinaryForm.HAS_KEY);
    fields |= text(Column.ERROR, entry.error(), BinaryForm.HAS_ERROR);
    fields |= text(Column.NODE, entry.node(), BinaryForm.HAS_NODE);
    fields |= text(Column.SESSION, entry.session(), BinaryForm.HAS_SESSION);
    fields |= hint(entry.hint());
    fields |= answer(entry);
    column(Column.SHAPE).octet(BinaryForm.number(entry.type()) | actor(entry.actor()) << 3);
    column(Column.SHAPE).octet(fields);
    entries++;
  }

  byte[] toBytes() {
    BinaryOutput out = new BinaryOutput();
    out.number(entries);
    out.number(firstIndex);
    out.number(numbers.size());
    out.append(texts);
    columns.forEach((name, column) -> {
      if (name != Column.ANSWER || column.length() > 0) {
        out.number(column.length());
        out.append(column);
      }
    });
    return out.toBytes();
  }

  private BinaryOutput column(Column column) {
    return Objects.requireNonNull(columns.get(column));
  }

  private int actor(Actor actor) {
    return switch (actor) {
      case Actor.Client(int number, _) -> {
        column(Column.ACTOR).number(number);
        yield 0;
      }
      case Actor.Nemesis _ -> 1;
      case Actor.Node(String name) -> {
        column(Column.ACTOR).number(text(name));
        yield 2;
      }
    };
  }

  private int answer(Entry entry) {
    if (entry.answered() == null && entry.answeredBy() == null) {
      return 0;
    }
    value(column(Column.ANSWER), Objects.requireNonNullElse(entry.answered(), Nil.NIL));
    value(column(Column.ANSWER), Objects.requireNonNullElse(entry.answeredBy(), Nil.NIL));
    return BinaryForm.HAS_ANSWER;
  }

  private int hint(@Nullable Hint hint) {
    if (hint == null) {
      return 0;
    }
    column(Column.HINT).number(text(hint.order()));
    column(Column.HINT).number(text(hint.scope()));
    column(Column.HINT).number(text(hint.value()));
    return BinaryForm.HAS_HINT;
  }

  private int text(Column column, @Nullable String text, int bit) {
    if (text == null) {
      return 0;
    }
    column(column).number(text(text));
    return bit;
  }

  /** The string's table index. Uses UTF-16 for lone surrogates, which UTF-8 cannot hold. */
  private int text(String text) {
    Integer known = numbers.get(text);
    if (known != null) {
      return known;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    boolean broken = !new String(bytes, StandardCharsets.UTF_8).equals(text);
    byte[] written = broken ? utf16(text) : bytes;
    texts.number(written.length + 1L);
    texts.octet(broken ? 1 : 0);
    texts.append(written, written.length);
    int number = numbers.size();
    numbers.put(text, number);
    return number;
  }

  private static byte[] utf16(String text) {
    ByteBuffer out = ByteBuffer.allocate(2 * text.length());
    out.asCharBuffer().put(text);
    return out.array();
  }

  private void value(BinaryOutput out, Object value) {
    switch (value) {
      case Nil _ -> out.octet(BinaryForm.NIL);
      case Boolean truth -> out.octet(truth ? BinaryForm.TRUE : BinaryForm.FALSE);
      case Long number -> {
        out.octet(BinaryForm.LONG);
        out.signed(number);
      }
      case Double number -> {
        out.octet(BinaryForm.DOUBLE);
        out.fixed(Double.doubleToRawLongBits(number));
      }
      case String text -> {
        out.octet(BinaryForm.TEXT);
        out.number(text(text));
      }
      case List<?> list -> {
        out.octet(BinaryForm.LIST);
        out.number(list.size());
        list.forEach(element -> value(out, (Object) element));
      }
      case Map<?, ?> map -> {
        out.octet(BinaryForm.MAP);
        out.number(map.size());
        map.forEach((key, element) -> {
          out.number(text((String) key));
          value(out, (Object) element);
        });
      }
      default -> throw new IllegalArgumentException("a history cannot hold " + value);
    }
  }

  /** A growable buffer. Numbers are varints: seven bits per byte, lowest first. */
  static final class BinaryOutput {
    private byte[] bytes = new byte[256];
    private int length;

    int length() {
      return length;
    }

    void octet(int value) {
      room(1);
      bytes[length++] = (byte) value;
    }

    /** Writes an unsigned varint. */
    void number(long value) {
      room(10);
      long rest = value;
      while ((rest & ~0x7fL) != 0) {
        bytes[length++] = (byte) (rest | 0x80);
        rest >>>= 7;
      }
      bytes[length++] = (byte) rest;
    }

    /** Writes a zigzag varint, which keeps small numbers of either sign short. */
    void signed(long value) {
      number(value << 1 ^ value >> 63);
    }

    /** Writes eight bytes, big-endian. */
    void fixed(long value) {
      for (int shift = 56; shift >= 0; shift -= 8) {
        octet((int) (value >>> shift));
      }
    }

    void append(byte[] other, int count) {
      room(count);
      System.arraycopy(other, 0, bytes, length, count);
      length += count;
    }

    void append(BinaryOutput other) {
      append(other.bytes, other.length);
    }

    byte[] toBytes() {
      return Arrays.copyOf(bytes, length);
    }

    private void room(int more) {
      int needed = Math.addExact(length, more);
      if (needed > bytes.length) {
        bytes = Arrays.copyOf(bytes, (int) Math.max(needed, Math.min(2L * bytes.length, 1L << 30)));
      }
    }
  }
}
