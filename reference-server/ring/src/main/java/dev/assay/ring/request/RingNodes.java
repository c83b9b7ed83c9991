package dev.assay.ring.request;

import java.util.Optional;

/** The nodes that the ring keeps for itself, below one that every ensemble has. */
public final class RingNodes {
  /** All of them; clients are kept away. */
  public static final String ALL = "/zookeeper/ring";

  /** The view, at the first ensemble. */
  public static final String VIEW = ALL + "/view";

  /** A node for each session, at the first ensemble, that names its sessions at the others. */
  public static final String SESSIONS = ALL + "/sessions";

  /** At each ensemble a node for each session of a client, which says how the client knows it. */
  public static final String OWNERS = ALL + "/owners";

  private static final String FENCE = ALL + "/fence-";

  private RingNodes() {}

  /** Is there as long as an ensemble takes requests by this version of the view. */
  public static String fence(long version) {
    return FENCE + version;
  }

  public static String session(long id) {
    return SESSIONS + "/" + Long.toHexString(id);
  }

  public static String owner(long session) {
    return OWNERS + "/" + Long.toHexString(session);
  }

  /** Beside {@link #owner}: a node whose name tells whose part a session is. */
  public static String part(long client, long session) {
    return OWNERS + "/" + partOf(client) + Long.toHexString(session);
  }

  /** How the names of such nodes begin. */
  public static String partOf(long client) {
    return "of-" + Long.toHexString(client) + "-";
  }

  /** The version that a node of that name is the fence of. */
  public static Optional<Long> fenced(String name) {
    String prefix = FENCE.substring(ALL.length() + 1);
    return name.startsWith(prefix)
        ? Optional.of(Long.parseLong(name.substring(prefix.length())))
        : Optional.empty();
  }

  static boolean holds(String path) {
    return path.startsWith(ALL)
        && (path.length() == ALL.length() || path.charAt(ALL.length()) == '/');
  }
}
