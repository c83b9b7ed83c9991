package dev.assay.history.formats;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Hint;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.history.formats.BinaryForm.Column;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Decodes the entries of a chunk. Its exceptions do not name an offset. */
final class ChunkReader {
  private final Map<Column, BinaryInput> columns = new EnumMap<>(Column.class);
  private final String[] texts;
  private long left;
  private long index;
  private long lastTime;
  private long lastOp;

  ChunkReader(byte[] content) {
    BinaryInput in = new BinaryInput(content, 0, content.length);
    left = in.count();
    index = in.number();
    texts = new String[in.count()];
    for (int at = 0; at < texts.length; at++) {
      texts[at] = text(in.part());
    }
    for (Column column : Column.values()) {
      columns.put(column, column == Column.ANSWER && in.left() == 0 ? in : in.part());
    }
  }

  long firstIndex() {
    return index;
  }

  @Nullable Entry next() {
    if (left == 0) {
      return null;
    }
    left--;
    int shape = column(Column.SHAPE).octet();
    int fields = column(Column.SHAPE).octet();
    lastTime += column(Column.TIME).signed();
    if ((fields & BinaryForm.HAS_OP) != 0) {
      lastOp += column(Column.OP).signed();
    }
    return new Entry(
        index++,
        lastTime,
        BinaryForm.type(shape & 7),
        actor(shape >> 3),
        text(Column.F),
        (fields & BinaryForm.HAS_OP) != 0 ? lastOp : -1,
        text(Column.KEY, fields & BinaryForm.HAS_KEY),
        (fields & BinaryForm.HAS_VALUE) == 0 ? null : value(column(Column.VALUE), 0),
        text(Column.ERROR, fields & BinaryForm.HAS_ERROR),
        text(Column.NODE, fields & BinaryForm.HAS_NODE),
        text(Column.SESSION, fields & BinaryForm.HAS_SESSION),
        (fields & BinaryForm.HAS_HINT) == 0 ? null : hint(),
        answer(fields) instanceof Boolean answered ? answered : null,
        answer(fields) instanceof String by ? by : null);
  }

  private BinaryInput column(Column column) {
    return Objects.requireNonNull(columns.get(column));
  }

  private Actor actor(int kind) {
    return switch (kind) {
      case 0 -> {
        long number = column(Column.ACTOR).number();
        if (number < 0 || number > Integer.MAX_VALUE) {
          throw new HistoryException("the process number %d is out of range".formatted(number));
        }
        yield new Actor.Client((int) number);
      }
      case 1 -> new Actor.Nemesis();
      case 2 -> new Actor.Node(text(Column.ACTOR));
      default -> throw new HistoryException("unknown kind of process " + kind);
    };
  }

  private Object answer(int fields) {
    return (fields & BinaryForm.HAS_ANSWER) == 0 ? Nil.NIL : value(column(Column.ANSWER), 0);
  }

  private Hint hint() {
    return new Hint(text(Column.HINT), text(Column.HINT), text(Column.HINT));
  }

  private @Nullable String text(Column column, int present) {
    return present == 0 ? null : text(column);
  }

  private String text(Column column) {
    return known(column(column));
  }

  /** Reads an index into the string table and returns that string. */
  private String known(BinaryInput in) {
    long number = in.number();
    if (number < 0 || number >= texts.length) {
      throw new HistoryException("the chunk's string table has no entry %d".formatted(number));
    }
    return texts[(int) number];
  }

  /** Decodes one entry of the string table. */
  private static String text(BinaryInput in) {
    boolean utf8 = in.octet() == 0;
    ByteBuffer bytes = ByteBuffer.wrap(in.bytes, in.at, in.left());
    return utf8
        ? new String(in.bytes, in.at, in.left(), StandardCharsets.UTF_8)
        : bytes.asCharBuffer().toString();
  }

  private Object value(BinaryInput in, int depth) {
    if (depth > BinaryForm.DEEPEST) {
      throw new HistoryException(
          "values are nested more than %d deep".formatted(BinaryForm.DEEPEST));
    }
    int kind = in.octet();
    return switch (kind) {
      case BinaryForm.NIL -> Nil.NIL;
      case BinaryForm.FALSE -> false;
      case BinaryForm.TRUE -> true;
      case BinaryForm.LONG -> in.signed();
      case BinaryForm.DOUBLE -> Double.longBitsToDouble(in.fixed());
      case BinaryForm.TEXT -> known(in);
      case BinaryForm.LIST -> list(in, depth);
      case BinaryForm.MAP -> map(in, depth);
      default -> throw new HistoryException("unknown kind of value " + kind);
    };
  }

  private List<Object> list(BinaryInput in, int depth) {
    int count = in.count();
    List<Object> list = new ArrayList<>(count);
    for (int at = 0; at < count; at++) {
      list.add(value(in, depth + 1));
    }
    return list;
  }

  private Map<String, Object> map(BinaryInput in, int depth) {
    int count = in.count();
    Map<String, Object> map = new LinkedHashMap<>();
    for (int at = 0; at < count; at++) {
      map.put(known(in), value(in, depth + 1));
    }
    return map;
  }

  /** A slice of bytes, decoded as {@link ChunkWriter} encoded them. */
  static final class BinaryInput {
    private final byte[] bytes;
    private int at;
    private final int end;

    BinaryInput(byte[] bytes, int from, int length) {
      this.bytes = bytes;
      this.at = from;
      this.end = from + length;
    }

    int left() {
      return end - at;
    }

    int octet() {
      if (at == end) {
        throw new HistoryException("the chunk ends early");
      }
      return bytes[at++] & 0xff;
    }

    long number() {
      long value = 0;
      for (int shift = 0; shift < 64; shift += 7) {
        int octet = octet();
        value |= (octet & 0x7fL) << shift;
        if (octet < 0x80) {
          return value;
        }
      }
      throw new HistoryException("a number has more than 64 bits");
    }

    long signed() {
      long value = number();
      return value >>> 1 ^ -(value & 1);
    }

    long fixed() {
      long value = 0;
      for (int octets = 0; octets < 8; octets++) {
        value = value << 8 | octet();
      }
      return value;
    }

    /** Reads a count of items, each of which takes at least one of the remaining bytes. */
    int count() {
      long count = number();
      if (count < 0 || count > left()) {
        throw new HistoryException("a length of %d exceeds the rest of the chunk".formatted(count));
      }
      return (int) count;
    }

    /** Reads a length-prefixed slice. */
    BinaryInput part() {
      int length = count();
      BinaryInput part = new BinaryInput(bytes, at, length);
      at += length;
      return part;
    }
  }
}
