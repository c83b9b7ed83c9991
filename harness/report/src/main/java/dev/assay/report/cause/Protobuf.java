package dev.assay.report.cause;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Guesses where a message of Protocol Buffers lies in other bytes, and shows it without a schema,
 * as {@code {1:3 4:"key"}}. Zeros are left out. The harness has no protobuf-java, since that would
 * replace the version that a plugin's gRPC client brings.
 */
final class Protobuf {
  /** Other data often passes for fewer fields. */
  private static final int LEAST_FIELDS = 3;

  private static final int LARGEST_STEP = 8;
  private static final int LONGEST_FIELD = 2_000;

  private final String bytes;
  private final List<String> fields = new ArrayList<>();
  private int at;
  private int end;
  private int count;

  private Protobuf(String bytes, int from) {
    this.bytes = bytes;
    this.at = from;
    this.end = from;
  }

  /** The longest sequence of fields with ascending numbers that begins at this byte. */
  static Optional<Payload.Parsed> message(String bytes, int from) {
    Protobuf reader = new Protobuf(bytes, from);
    long first = bytes.charAt(from) >> 3;
    for (long number = first <= 2 ? reader.field(1) : 0; number > 0; ) {
      number = reader.field(number);
    }
    boolean whole = from == 0 && reader.end == bytes.length() && reader.count > 1;
    return reader.count >= LEAST_FIELDS || whole
        ? Optional.of(new Payload.Parsed("{" + String.join(" ", reader.fields) + "}", reader.end))
        : Optional.empty();
  }

  /** Reads a field whose number is at least this, and returns its number; or 0 if there is none. */
  private long field(long least) {
    long tag = varint();
    long number = tag >>> 3;
    if (at < 0
        || number < least
        || number > least + LARGEST_STEP
        || ((tag & 7) != 0 && (tag & 7) != 2)) {
      return 0;
    }
    long value = varint();
    boolean nested = (tag & 7) == 2;
    if (at < 0 || (nested && (value < 0 || value > bytes.length() - at))) {
      return 0;
    }
    String text = Long.toUnsignedString(value);
    if (nested) {
      text = inner(bytes.substring(at, at + (int) Math.min(value, LONGEST_FIELD)));
      at += (int) value;
    }
    if (value != 0 && !text.equals("{}")) {
      fields.add(number + ":" + text);
    }
    count++;
    end = at;
    return number;
  }

  private static String inner(String content) {
    if (content.chars().allMatch(Payload::isPrintable)) {
      return '"' + content + '"';
    }
    Protobuf reader = new Protobuf(content, 0);
    for (long number = 1; number > 0; ) {
      number = reader.field(number);
    }
    return reader.end == content.length()
        ? "{" + String.join(" ", reader.fields) + "}"
        : Payload.field(content);
  }

  /** Sets the position to -1 if there is none. */
  private long varint() {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && at >= 0 && at < bytes.length(); shift += 7) {
      char next = bytes.charAt(at++);
      value |= (long) (next & 0x7f) << shift;
      if (next < 0x80) {
        return value;
      }
    }
    at = -1;
    return 0;
  }
}
