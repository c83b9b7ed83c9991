package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Parts of frames that several classes read and write. */
public final class Frames {
  /** The size of the xid and the opcode. */
  static final int REQUEST_HEADER = 8;

  /** The size of the xid, the position (zxid) and the error. */
  public static final int REPLY_HEADER = 16;

  /** The size of the opcode, the done flag and the error. */
  static final int MULTI_HEADER = 9;

  /** The size of one error result in the reply to a failed multi. */
  static final int FAILED_PART = MULTI_HEADER + Integer.BYTES;

  static final byte[] MULTI_END = multiHeader(new ByteWriter(), -1, true).toBytes();

  /** The size of a serialized stat. */
  static final int STAT = 68;

  private static final int NONE = -1;

  private Frames() {}

  /** Begins a router's own request for one path. */
  static ByteWriter request(Operation operation, String path) {
    return new ByteWriter().int32(0).int32(operation.number()).string(path);
  }

  /** A router's own reply, without a body. */
  public static byte[] reply(int xid, int error) {
    return header(xid, 0, error).toBytes();
  }

  static ByteWriter header(int xid, long position, int error) {
    return new ByteWriter().int32(xid).int64(position).int32(error);
  }

  /** A reply's position (zxid), which clients report as the last one seen. */
  public static long position(byte[] reply) {
    return ByteBuffer.wrap(reply).getLong(Integer.BYTES);
  }

  /** The error in an answer, or 0. */
  public static int error(byte[] reply) {
    return ByteBuffer.wrap(reply).getInt(REPLY_HEADER - Integer.BYTES);
  }

  public static void position(byte[] reply, long position) {
    ByteBuffer.wrap(reply).putLong(Integer.BYTES, position);
  }

  static ByteWriter multiHeader(ByteWriter to, int type, boolean done) {
    return to.int32(type).int8(done ? 1 : 0).int32(NONE);
  }

  static byte[] joined(byte[] head, byte[] source, int from, int to, byte... tail) {
    ByteBuffer all = ByteBuffer.allocate(head.length + to - from + tail.length);
    return all.put(head).put(source, from, to - from).put(tail).array();
  }

  /** Reads null as an empty string, and leaves its rejection to the ensemble. */
  static String text(ByteReader in) {
    byte[] bytes = in.nullable();
    return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
  }

  public static List<String> texts(ByteReader in) {
    List<String> texts = new ArrayList<>();
    for (int left = count(in); left > 0; left--) {
      texts.add(text(in));
    }
    return texts;
  }

  public static void texts(ByteWriter out, List<String> texts) {
    out.int32(texts.size());
    texts.forEach(out::string);
  }

  /** The length of a list, 0 if null; every item takes at least four bytes. */
  static int count(ByteReader in) {
    int count = in.int32();
    if (count < NONE || (long) count * Integer.BYTES > in.remaining()) {
      throw new IllegalArgumentException("invalid list length " + count);
    }
    return Math.max(count, 0);
  }
}
