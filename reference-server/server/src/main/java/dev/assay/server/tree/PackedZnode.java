package dev.assay.server.tree;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The tree's in-memory form of a znode. Most are small leaves with the open ACL; each of those is
 * packed into one array, its numbers as varints and then its data, which saves about 70 bytes.
 * Others are stored unchanged, so that large data is never copied.
 */
final class PackedZnode {
  private static final int MOST_DATA_BYTES = 512;
  private static final int MOST_NUMBER_BYTES = 9 * 10;

  private PackedZnode() {}

  static Object pack(Znode node) {
    byte[] data = node.data();
    if (data == null
        || data.length > MOST_DATA_BYTES
        || node.children() > 0
        || !Acl.OPEN.equals(node.acl())) {
      return node;
    }
    ByteBuffer out = ByteBuffer.allocate(MOST_NUMBER_BYTES + data.length);
    put(out, node.czxid());
    put(out, node.ctime());
    put(out, node.aversion());
    put(out, node.mzxid() - node.czxid());
    put(out, node.pzxid() - node.czxid());
    put(out, node.mtime() - node.ctime());
    put(out, node.version());
    put(out, node.creations());
    put(out, node.ephemeralOwner());
    return Arrays.copyOf(out.put(data).array(), out.position());
  }

  static Znode unpack(Object held) {
    if (!(held instanceof byte[] packed)) {
      return (Znode) held;
    }
    ByteBuffer in = ByteBuffer.wrap(packed);
    long czxid = number(in);
    long ctime = number(in);
    int aversion = (int) number(in);
    long mzxid = czxid + number(in);
    long pzxid = czxid + number(in);
    long mtime = ctime + number(in);
    int version = (int) number(in);
    long creations = number(in);
    long owner = number(in);
    byte[] data = Arrays.copyOfRange(packed, in.position(), packed.length);
    return new Znode(
        data, Acl.OPEN, aversion, czxid, mzxid, pzxid, ctime, mtime, version, creations, owner, 0);
  }

  private static void put(ByteBuffer out, long number) {
    long left = number;
    for (; (left & ~0x7fL) != 0; left >>>= 7) {
      out.put((byte) (left | 0x80));
    }
    out.put((byte) left);
  }

  private static long number(ByteBuffer in) {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = in.get();
      number |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }
}
