package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Parts of frames that several classes read and write. */
public final class Frames {
  /** The xid and the operation's number. */
  static final int REQUEST_HEADER = 8;

  /** The xid, the position and the error. */
  public static final int REPLY_HEADER = 16;

  /** An operation's number, whether it is the end, and an error. */
  static final int MULTI_HEADER = 9;

  /** An error in the answer to a multi that failed. */
  static final int FAILED_PART = MULTI_HEADER + Integer.BYTES;

  /** Ends a multi. */
  static final byte[] MULTI_END = multiHeader(new ByteWriter(), -1, true).toBytes();

  /** The body of a ZooKeeper's stat. */
  static final int STAT = 68;

  private static final int NONE = -1;

  private Frames() {}

  /** A request of the router's own, about one path. */
  static ByteWriter request(Operation operation, String path) {
    return new ByteWriter().int32(0).int32(operation.number()).string(path);
  }

  /** An answer of the router's own, without a body. */
  public static byte[] reply(int xid, int error) {
    return header(xid, 0, error).toBytes();
  }

  static ByteWriter header(int xid, long position, int error) {
    return new ByteWriter().int32(xid).int64(position).int32(error);
  }

  /** The position in an answer, by which clients say what they have seen. */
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

  /** What is null on the wire is an empty text: the ensemble that gets it refuses it. */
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

  /** The length of a list, which may be null; every item has four bytes at least. */
  static int count(ByteReader in) {
    int count = in.int32();
    if (count < NONE || (long) count * Integer.BYTES > in.remaining()) {
      throw new IllegalArgumentException("a list of " + count);
    }
    return Math.max(count, 0);
  }
}
