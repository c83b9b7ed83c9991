package dev.assay.plugin.clients;

import dev.assay.checker.history.Nil;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messages between {@link ClientJvm} and {@link ClientHost}. They are not JSON, because a
 * client must get the Java types that it gets on real time.
 */
final class HostMessages {
  private static final int MOST_BYTES = 64 << 20;

  private HostMessages() {}

  /** What a message is, and the values that it has. */
  enum Kind {
    /** Calls the system: the name of the query, and its arguments. */
    QUERY,
    /** Opens a client, which gets the id of this request: the arguments. */
    OPEN,
    /** Calls a client: its id, the operation, the key and the value. */
    CALL,
    /** Interrupts the request with this id. It has no reply. */
    INTERRUPT,
    /** Closes the client with this id. It has no reply. */
    CLOSE,
    /** The reply to a request that succeeded: the node that answered, and the result. */
    DONE,
    /**
     * A {@link dev.assay.plugin.NotDoneException}: the node that answered, the message, and the
     * stated answer.
     */
    NOT_DONE,
    /** Any other error: the node that answered, and the error's text. */
    FAILED
  }

  private enum Tag {
    NULL,
    NIL,
    BOOLEAN,
    INTEGER,
    FRACTION,
    TEXT,
    LIST,
    MAP
  }

  /** A reply has the id of its request. */
  record Message(Kind kind, long id, List<? extends @Nullable Object> values) {
    static Message of(Kind kind, long id, @Nullable Object... values) {
      return new Message(kind, id, Arrays.<@Nullable Object>asList(values));
    }

    String text(int index) {
      return String.valueOf(values.get(index));
    }
  }

  /** An object of any other type than those of a history becomes its text. */
  static byte[] bytes(Message message) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeByte(index(message.kind));
    out.writeLong(message.id);
    writeAll(out, message.values);
    return bytes.toByteArray();
  }

  @SuppressWarnings("EnumOrdinal") // Both ends run the same classes.
  private static int index(Enum<?> constant) {
    return constant.ordinal();
  }

  private static void writeAll(DataOutputStream out, Collection<?> values) throws IOException {
    Object[] all = values.toArray();
    out.writeInt(all.length);
    for (Object each : all) {
      write(out, each);
    }
  }

  private static void write(DataOutputStream out, @Nullable Object value) throws IOException {
    switch (value) {
      case null -> tag(out, Tag.NULL);
      case Nil _ -> tag(out, Tag.NIL);
      case Boolean truth -> tag(out, Tag.BOOLEAN).writeBoolean(truth);
      case Long _, Integer _, Short _, Byte _ ->
          tag(out, Tag.INTEGER).writeLong(((Number) value).longValue());
      case Double _, Float _ -> tag(out, Tag.FRACTION).writeDouble(((Number) value).doubleValue());
      case Collection<?> elements -> writeAll(tag(out, Tag.LIST), elements);
      case Map<?, ?> map -> {
        List<@Nullable Object> pairs = new ArrayList<>();
        map.forEach((key, each) -> pairs.addAll(Arrays.<@Nullable Object>asList(key, each)));
        writeAll(tag(out, Tag.MAP), pairs);
      }
      default -> {
        byte[] text = value.toString().getBytes(StandardCharsets.UTF_8);
        tag(out, Tag.TEXT).writeInt(text.length);
        out.write(text);
      }
    }
    if (out.size() > MOST_BYTES) {
      throw new IOException("a value of more than " + (MOST_BYTES >> 20) + " MiB");
    }
  }

  private static DataOutputStream tag(DataOutputStream out, Tag tag) throws IOException {
    out.writeByte(index(tag));
    return out;
  }

  /** Throws {@link java.io.EOFException} at the end of the stream. */
  static Message read(DataInputStream in) throws IOException {
    return new Message(constant(in, Kind.values()), in.readLong(), readAll(in));
  }

  private static <T> T constant(DataInputStream in, T[] all) throws IOException {
    return all[below(all.length, in.readByte())];
  }

  private static int below(int limit, int number) throws IOException {
    if (number < 0 || number >= limit) {
      throw new IOException("it wrote something that is not a message");
    }
    return number;
  }

  private static List<@Nullable Object> readAll(DataInputStream in) throws IOException {
    List<@Nullable Object> values = new ArrayList<>();
    for (int left = below(MOST_BYTES, in.readInt()); left > 0; left--) {
      values.add(value(in));
    }
    return values;
  }

  private static @Nullable Object value(DataInputStream in) throws IOException {
    return switch (constant(in, Tag.values())) {
      case NULL -> null;
      case NIL -> Nil.NIL;
      case BOOLEAN -> in.readBoolean();
      case INTEGER -> in.readLong();
      case FRACTION -> in.readDouble();
      case TEXT ->
          new String(in.readNBytes(below(MOST_BYTES, in.readInt())), StandardCharsets.UTF_8);
      case LIST -> readAll(in);
      case MAP -> {
        List<@Nullable Object> pairs = readAll(in);
        Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
        for (int at = 1; at < pairs.size(); at += 2) {
          map.put(pairs.get(at - 1), pairs.get(at));
        }
        yield map;
      }
    };
  }
}
