package dev.assay.server.tree;

import dev.assay.server.bug.SeededBug;
import java.util.List;
import java.util.Set;
import org.pcollections.TreePMap;

/** An edit with seeded bugs. */
final class FaultyEdit extends Edit {
  private final Set<SeededBug> bugs;
  private boolean inMulti;

  FaultyEdit(State state, Caller caller, long position, Set<SeededBug> bugs) {
    super(state, caller, position);
    this.bugs = bugs;
  }

  @Override
  Result multi(Request.Multi multi) {
    inMulti = true;
    return super.multi(multi);
  }

  @Override
  boolean permitted(int permission, Znode node) {
    return (inMulti && bugs.contains(SeededBug.ACL_IGNORED_IN_MULTI))
        || bugs.contains(SeededBug.ACL_CHECKED_LOCALLY)
        || super.permitted(permission, node);
  }

  @Override
  Result deleteContainer(String path) {
    if (bugs.contains(SeededBug.CONTAINER_USED_AGAIN) && tree().find(path) != null) {
      List.copyOf(tree().below(path).keySet()).reversed().forEach(this::remove);
      remove(path);
      return new Result.Deleted();
    }
    return super.deleteContainer(path);
  }

  @Override
  void undo(Tree treeBefore, TreePMap<Long, Session> sessionsBefore) {
    if (!bugs.contains(SeededBug.MULTI_TORN)) {
      super.undo(treeBefore, sessionsBefore);
    }
  }

  @Override
  void deleteEphemerals(Session closed) {
    if (!bugs.contains(SeededBug.EPHEMERAL_SURVIVES)) {
      super.deleteEphemerals(closed);
    }
  }

  @Override
  long nextNumber(String prefix, Znode parent) {
    if (!bugs.contains(SeededBug.SEQUENCE_REUSED)) {
      return super.nextNumber(prefix, parent);
    }
    long number = parent.children();
    while (tree().find(prefix + tenDigits(number)) != null) {
      number++;
    }
    return number;
  }

  @Override
  boolean outdated(Request.SetData request, Znode node) {
    return !bugs.contains(SeededBug.CAS_IGNORES_VERSION) && super.outdated(request, node);
  }
}
