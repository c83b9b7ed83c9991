package dev.assay.server.tree;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.bytes.ByteReader;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.pcollections.TreePMap;

/** Reads a snapshot with seeded bugs. */
final class FaultySnapshotReader extends SnapshotReader {
  private final Set<SeededBug> bugs;
  private boolean begun;

  FaultySnapshotReader(Iterator<byte[]> chunks, Set<SeededBug> bugs) {
    super(chunks);
    this.bugs = bugs;
  }

  @Override
  State read() {
    State state = readAll();
    Tree tree = state.tree();
    if (bugs.contains(SeededBug.SNAPSHOT_FORGETS_CHILDREN_VERSION)) {
      tree = childrenForgotten(tree);
    }
    return state.with(
        bugs.contains(SeededBug.SNAPSHOT_FORGETS_ACLS) ? aclsForgotten(tree) : tree,
        state.sessions());
  }

  private static Tree aclsForgotten(Tree tree) {
    Tree forgotten = tree;
    for (Map.Entry<String, Znode> entry : tree.entries()) {
      forgotten = forgotten.replaced(entry.getKey(), entry.getValue().withAcl(Acl.OPEN));
    }
    return forgotten;
  }

  /** With {@code SNAPSHOT_CUT_OFF}, an incomplete snapshot is accepted. */
  private State readAll() {
    try {
      return super.read();
    } catch (IllegalArgumentException notWhole) {
      if (!begun || !bugs.contains(SeededBug.SNAPSHOT_CUT_OFF)) {
        throw notWhole;
      }
      return soFar();
    }
  }

  @Override
  void readNode(ByteReader reader, boolean full) {
    super.readNode(reader, full);
    begun = true;
  }

  /** Resets each znode's child metadata as if its children had been created along with it. */
  private static Tree childrenForgotten(Tree tree) {
    Tree forgotten = tree;
    for (Map.Entry<String, Znode> entry : tree.entries()) {
      Znode node = entry.getValue();
      forgotten =
          forgotten.replaced(
              entry.getKey(), node.withChildren(node.children(), node.czxid(), node.children()));
    }
    return forgotten;
  }

  @Override
  TreePMap<Long, Session> owned(TreePMap<Long, Session> sessions, String path, Znode node) {
    boolean orphan =
        !sessions.containsKey(node.ephemeralOwner())
            && (bugs.contains(SeededBug.EPHEMERAL_SURVIVES)
                || bugs.contains(SeededBug.EPHEMERAL_AFTER_CLOSE));
    return orphan || bugs.contains(SeededBug.SNAPSHOT_FORGETS_EPHEMERALS)
        ? sessions
        : super.owned(sessions, path, node);
  }
}
