package dev.assay.server.tree;

import dev.assay.server.bytes.ByteReader;
import dev.assay.server.bytes.ByteWriter;

/**
 * The effect of the nodes that a ring has moved here. They keep the zxids of their old ensemble, so
 * every later zxid in a {@link Stat} is a log position plus an offset. Reply headers, and with them
 * a client's {@code lastZxidSeen}, remain plain positions.
 *
 * @param offset never decreases
 * @param position of the last import; 0 if there was none
 * @param key the top-level node whose subtree is being imported; empty for none. No node can be
 *     imported into any other existing subtree
 */
record Imports(long offset, long position, String key) {
  static final Imports NONE = new Imports(0, 0, "");

  /** Imported zxids and log positions are below this, so their sum cannot overflow. */
  static final long ZXID_LIMIT = 1L << 62;

  /** The zxid of a change at a log position. */
  long zxid(long at) {
    return at + offset;
  }

  /** Whether the path lies in the subtree that is being imported. */
  boolean covers(String path) {
    return !key.isEmpty() && (path + "/").startsWith(key + "/");
  }

  Imports after(String path, Znode node, long at) {
    long raised = Math.max(offset, Math.max(node.mzxid(), node.pzxid()) - at);
    return new Imports(raised, at, path.lastIndexOf('/') == 0 && path.length() > 1 ? path : key);
  }

  /** An import ends when its subtree is deleted, or the fence of the ring's view is. */
  Imports afterDeleting(String path) {
    boolean ends =
        !key.isEmpty() && (path.equals(key) || ZnodePath.parent(path).equals(ZnodePath.RING));
    return ends ? new Imports(offset, position, "") : this;
  }

  /** Writes nothing if there was no import, so older servers can read the snapshot. */
  void write(ByteWriter writer) {
    if (position != 0) {
      writer.int64(offset).int64(position).string(key);
    }
  }

  static Imports read(ByteReader reader) {
    return new Imports(reader.int64(), reader.int64(), reader.string());
  }
}
