package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.tree.CreateMode;
import dev.assay.server.tree.Znode;
import java.util.Arrays;
import java.util.List;

/** Encodes the requests that routers and moves send themselves, and decodes the replies. */
public final class OwnRequests {
  private static final int ALL_PERMISSIONS = 31;

  private OwnRequests() {}

  /** A reply's error, or 0, and its body. */
  public record Answer(int error, ByteReader body) {
    public static Answer of(byte[] frame) {
      int error = Frames.error(frame);
      byte[] body = Arrays.copyOfRange(frame, Frames.REPLY_HEADER, frame.length);
      return new Answer(error, new ByteReader(body));
    }

    /** The names in the answer to {@link #getChildren}. */
    public List<String> names() {
      return Frames.texts(body);
    }
  }

  /** A node's data and data version. */
  public record Data(String text, int version) {
    /** Parses the reply to {@link #getData}. */
    public static Data of(ByteReader body) {
      String text = Frames.text(body);
      for (int skipped = 0; skipped < 4; skipped++) {
        body.int64();
      }
      return new Data(text, body.int32());
    }
  }

  public static byte[] getData(String path) {
    return Frames.request(Operation.GET_DATA, path).int8(0).toBytes();
  }

  public static byte[] exists(String path) {
    return Frames.request(Operation.EXISTS, path).int8(0).toBytes();
  }

  /** Asks for the whole record of a node. */
  public static byte[] export(String path) {
    return Frames.request(Operation.EXPORT, path).toBytes();
  }

  /** Parses the reply to {@link #export}. */
  public static Znode exported(ByteReader body) {
    return Znode.read(new ByteReader(body.bytes()));
  }

  public static byte[] authenticate(String scheme, byte[] proof) {
    ByteWriter header = new ByteWriter().int32(-4).int32(Operation.AUTH.number());
    return header.int32(0).string(scheme).bytes(proof).toBytes();
  }

  public static byte[] getChildren(String path) {
    return Frames.request(Operation.GET_CHILDREN, path).int8(0).toBytes();
  }

  /** An exists request that sets a watch. */
  public static byte[] watch(String path) {
    return Frames.request(Operation.EXISTS, path).int8(1).toBytes();
  }

  public static byte[] sync(String path) {
    return Frames.request(Operation.SYNC, path).toBytes();
  }

  /** Creates a node with the open ACL. */
  public static byte[] create(String path, byte[] data, CreateMode mode) {
    return open(Frames.request(Operation.CREATE, path).bytes(data), mode).toBytes();
  }

  /** Appends the end of a create: the open ACL and the mode. */
  static ByteWriter open(ByteWriter out, CreateMode mode) {
    return out.int32(1).int32(ALL_PERMISSIONS).string("world").string("anyone").int32(mode.flag());
  }

  public static byte[] setData(String path, byte[] data, int version) {
    return Frames.request(Operation.SET_DATA, path).bytes(data).int32(version).toBytes();
  }

  public static byte[] delete(String path, int version) {
    return Frames.request(Operation.DELETE, path).int32(version).toBytes();
  }

  public static byte[] closeSession() {
    return new ByteWriter().int32(0).int32(Operation.CLOSE_SESSION.number()).toBytes();
  }
}
