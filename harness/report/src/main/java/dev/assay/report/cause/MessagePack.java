package dev.assay.report.cause;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a MessagePack map with named fields, as {@code {Term=3 Success=true}}. The library
 * msgpack-core would make Java print a warning about {@code Unsafe} in every test that uses Assay.
 */
final class MessagePack {
  private static final int DEEPEST = 8;
  private static final String NIL = "nil";

  private final String bytes;
  private int at;

  private MessagePack(String bytes, int from) {
    this.bytes = bytes;
    this.at = from;
  }

  static Optional<Payload.Parsed> map(String bytes, int from) {
    char first = bytes.charAt(from);
    if (first <= 0x80 || first > 0x8f) {
      return Optional.empty();
    }
    MessagePack reader = new MessagePack(bytes, from);
    return Optional.ofNullable(reader.value(0)).map(text -> new Payload.Parsed(text, reader.at));
  }

  /** Null if the bytes are something else. */
  private @Nullable String value(int depth) {
    if (at >= bytes.length() || depth > DEEPEST) {
      return null;
    }
    char type = bytes.charAt(at++);
    if (type < 0x80 || type >= 0xe0) {
      return Byte.toString((byte) type);
    }
    if (type < 0xc0) {
      return type < 0xa0 ? items(type & 0xf, type < 0x90, depth) : string(type & 0x1f);
    }
    return switch (type) {
      case 0xc0 -> NIL;
      case 0xc2, 0xc3 -> Boolean.toString(type == 0xc3);
      case 0xc4, 0xc5, 0xc6 -> string(number(1 << (type - 0xc4)));
      case 0xd9, 0xda, 0xdb -> string(number(1 << (type - 0xd9)));
      case 0xcc, 0xcd, 0xce, 0xcf -> Long.toUnsignedString(number(1 << (type - 0xcc)));
      case 0xd0, 0xd1, 0xd2, 0xd3 -> {
        int unused = Long.SIZE - (Byte.SIZE << (type - 0xd0));
        yield Long.toString(number(1 << (type - 0xd0)) << unused >> unused);
      }
      case 0xdc, 0xde -> items(number(2), type == 0xde, depth);
      default -> null;
    };
  }

  private long number(int size) {
    long value = 0;
    for (int left = size; left > 0 && at < bytes.length(); left--) {
      value = value << 8 | bytes.charAt(at++);
    }
    return value;
  }

  private @Nullable String string(long size) {
    if (size > bytes.length() - at) {
      return null;
    }
    at += (int) size;
    return Payload.field(bytes.substring(at - (int) size, at));
  }

  private @Nullable String items(long count, boolean named, int depth) {
    List<String> items = new ArrayList<>();
    for (long left = count; left > 0; left--) {
      String name = named ? value(depth + 1) : "";
      String value = name == null ? null : value(depth + 1);
      if (name == null || value == null || (named && !name.matches("\"[\\w.-]+\""))) {
        return null;
      }
      if (!named) {
        items.add(value);
      } else if (!value.equals(NIL)) {
        items.add(name.substring(1, name.length() - 1) + "=" + value);
      }
    }
    return (named ? "{" : "[") + String.join(" ", items) + (named ? "}" : "]");
  }
}
