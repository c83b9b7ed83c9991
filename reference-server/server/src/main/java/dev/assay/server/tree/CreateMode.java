package dev.assay.server.tree;

import java.util.List;
import java.util.Optional;

/** How a znode is created, with ZooKeeper's flags. */
public enum CreateMode {
  PERSISTENT(0),
  EPHEMERAL(1),
  PERSISTENT_SEQUENTIAL(2),
  EPHEMERAL_SEQUENTIAL(3),
  CONTAINER(4),
  PERSISTENT_WITH_TTL(5),
  PERSISTENT_SEQUENTIAL_WITH_TTL(6);

  private static final List<CreateMode> BY_FLAG = List.of(values());

  private final int flag;

  CreateMode(int flag) {
    this.flag = flag;
  }

  /** The mode with a flag, if there is one. */
  public static Optional<CreateMode> of(int flag) {
    return flag < 0 || flag >= BY_FLAG.size() ? Optional.empty() : Optional.of(BY_FLAG.get(flag));
  }

  /** ZooKeeper's flag on the wire. */
  public int flag() {
    return flag;
  }

  public boolean ephemeral() {
    return flag == EPHEMERAL.flag || flag == EPHEMERAL_SEQUENTIAL.flag;
  }

  public boolean sequential() {
    return (flag & 2) != 0;
  }

  /** Whether the node is deleted when it has no children and is unchanged for its TTL. */
  public boolean ttl() {
    return flag >= PERSISTENT_WITH_TTL.flag;
  }
}
