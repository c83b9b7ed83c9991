package dev.assay.server.tree;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;

/**
 * The tree's in-memory form of a znode. Most are small leaves with the open ACL; each of those is
 * packed into one array, its numbers as varints and then its data, which saves about 70 bytes.
 * Others are stored unchanged, so that large data is never copied.
 */
final class PackedZnode {
  private static final int MOST_DATA_BYTES = 512;

  /** Enough for the numbers of most znodes. */
  private static final int NUMBER_BYTES = 40;

  private PackedZnode() {}

  static Object pack(Znode node) {
    byte[] data = node.data();
    if (data == null
        || data.length > MOST_DATA_BYTES
        || node.children() > 0
        || !node.acl().isOpen()) {
      return node;
    }
    return new ByteWriter(NUMBER_BYTES + data.length)
        .varint(node.czxid())
        .varint(node.ctime())
        .varint(node.aversion())
        .varint(node.mzxid() - node.czxid())
        .varint(node.pzxid() - node.czxid())
        .varint(node.mtime() - node.ctime())
        .varint(node.version())
        .varint(node.creations())
        .varint(node.ephemeralOwner())
        .raw(data)
        .toBytes();
  }

  static Znode unpack(Object held) {
    if (!(held instanceof byte[] packed)) {
      return (Znode) held;
    }
    ByteReader in = new ByteReader(packed);
    long czxid = in.varint();
    long ctime = in.varint();
    int aversion = (int) in.varint();
    long mzxid = czxid + in.varint();
    long pzxid = czxid + in.varint();
    long mtime = ctime + in.varint();
    int version = (int) in.varint();
    long creations = in.varint();
    long owner = in.varint();
    byte[] data = in.rest();
    return new Znode(
        data, Acl.OPEN, aversion, czxid, mzxid, pzxid, ctime, mtime, version, creations, owner, 0);
  }
}
