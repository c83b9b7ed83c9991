package dev.assay.server.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks the invariants of a state in one pass. */
final class StateCheck {
  /** Enough violations to show what is wrong. */
  private static final int MOST_KEPT = 20;

  private final State state;
  private final long position;
  private final List<String> found = new ArrayList<>();

  StateCheck(State state, long position) {
    this.state = state;
    this.position = state.tree().imports().zxid(position);
  }

  List<String> inconsistencies() {
    for (String path : Tree.initial().nodes().keySet()) {
      require(state.tree().find(path) != null, "there is no node ", path);
    }
    long footprint = 0;
    for (Map.Entry<String, Znode> entry : state.tree().entries()) {
      node(entry.getKey(), entry.getValue());
      footprint += Tree.cost(entry.getKey(), entry.getValue());
    }
    require(
        footprint == state.footprint(), "the recorded tree size", " is not the sum of all znodes");
    require(
        state.tree().hasQuotas() == !state.tree().below(ZnodePath.QUOTA).isEmpty(),
        "the tree's quota flag disagrees with ",
        ZnodePath.QUOTA);
    state.sessions().values().forEach(this::session);
    return found;
  }

  private void node(String path, Znode node) {
    if (!path.equals(ZnodePath.ROOT)) {
      Znode parent = state.tree().find(ZnodePath.parent(path));
      require(parent != null && parent.children() > 0, path, " is not counted by a parent znode");
    }
    require(
        node.children() == 0 || node.children() == state.tree().children(path).size(),
        path,
        " has a wrong child count");
    require(
        node.expires() == state.tree().expiring().contains(path),
        path,
        " has a type that disagrees with the index of container and TTL znodes");
    if (node.ephemeral()) {
      @Nullable Session owner = state.sessions().get(node.ephemeralOwner());
      require(
          owner != null && owner.ephemerals().contains(path),
          path,
          " is ephemeral, but no open session lists it");
      require(node.children() == 0, path, " is ephemeral and has children");
    }
    require(
        node.czxid() <= node.mzxid()
            && node.czxid() <= node.pzxid()
            && node.mzxid() <= position
            && node.pzxid() <= position,
        path,
        " has an mzxid or pzxid below its czxid or above the last applied zxid");
    require(
        node.ctime() <= node.mtime()
            // An imported node has the times of another ensemble's clock.
            && (node.mtime() <= state.lastTimeMillis() || state.tree().imports().position() > 0),
        path,
        " has an mtime before its ctime or in the future");
    require(
        ZnodePath.fixed(path) || node.creations() >= node.children(),
        path,
        " has more children than were ever created under it");
  }

  private void session(Session session) {
    String name = "session " + session.id();
    require(session.id() < state.nextSession(), name, " exists, but its id was never issued");
    for (String path : session.ephemerals()) {
      Znode node = state.tree().find(path);
      require(
          node != null && node.ephemeralOwner() == session.id(),
          name,
          " lists an ephemeral znode that it does not own");
    }
  }

  private void require(boolean holds, String what, String wrong) {
    if (!holds && found.size() < MOST_KEPT) {
      found.add(what + wrong);
    }
  }
}
