package dev.assay.ring.request;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.tree.CreateMode;
import dev.assay.server.tree.Znode;
import java.util.Arrays;
import java.util.List;

/** What routers and moves ask of ensembles for themselves, and what they read of the answers. */
public final class OwnRequests {
  private static final int ALL_PERMISSIONS = 31;

  private OwnRequests() {}

  /** What an answer says: its error, or 0, and its body. */
  public record Answer(int error, ByteReader body) {
    /** Reads one. */
    public static Answer of(byte[] frame) {
      ByteReader header = new ByteReader(frame);
      header.int32();
      header.int64();
      int error = header.int32();
      return new Answer(
          error, new ByteReader(Arrays.copyOfRange(frame, Frames.REPLY_HEADER, frame.length)));
    }
  }

  /** What a node has: its data and the version of them. */
  public record Data(String text, int version) {
    /** Of the answer to {@link #getData}. */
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

  /** Of the answer to {@link #export}. */
  public static Znode exported(ByteReader body) {
    return Znode.read(new ByteReader(body.bytes()));
  }

  /** Says who asks, in one of ZooKeeper's schemes. */
  public static byte[] authenticate(String scheme, byte[] proof) {
    return new ByteWriter()
        .int32(-4)
        .int32(Operation.AUTH.number())
        .int32(0)
        .string(scheme)
        .bytes(proof)
        .toBytes();
  }

  public static byte[] getChildren(String path) {
    return Frames.request(Operation.GET_CHILDREN, path).int8(0).toBytes();
  }

  /** Of the answer to {@link #getChildren}. */
  public static List<String> names(ByteReader body) {
    return Frames.texts(body);
  }

  /** Asks whether a node is there, and to be told when that changes. */
  public static byte[] watch(String path) {
    return Frames.request(Operation.EXISTS, path).int8(1).toBytes();
  }

  public static byte[] sync(String path) {
    return Frames.request(Operation.SYNC, path).toBytes();
  }

  /** Creates a node that everybody may do everything with. */
  public static byte[] create(String path, byte[] data, CreateMode mode) {
    ByteWriter out = Frames.request(Operation.CREATE, path).bytes(data);
    Frames.raw(out, openAcl());
    return out.int32(mode.flag()).toBytes();
  }

  /** As requests and answers have it. */
  static byte[] openAcl() {
    return new ByteWriter()
        .int32(1)
        .int32(ALL_PERMISSIONS)
        .string("world")
        .string("anyone")
        .toBytes();
  }

  public static byte[] setData(String path, byte[] data, int version) {
    return Frames.request(Operation.SET_DATA, path).bytes(data).int32(version).toBytes();
  }

  public static byte[] delete(String path, int version) {
    return Frames.request(Operation.DELETE, path).int32(version).toBytes();
  }

  /** Ends the session. */
  public static byte[] closeSession() {
    return new ByteWriter().int32(0).int32(Operation.CLOSE_SESSION.number()).toBytes();
  }
}
