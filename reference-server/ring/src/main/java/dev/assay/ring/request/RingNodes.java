package dev.assay.ring.request;

import java.util.Optional;

/** The paths of the ring's own znodes. */
public final class RingNodes {
  /** Their root, at every ensemble; clients have no access. */
  public static final String ALL = "/zookeeper/ring";

  /** The view, at the first ensemble. */
  public static final String VIEW = ALL + "/view";

  /** At the first ensemble: a node per client session that lists its backing sessions. */
  public static final String SESSIONS = ALL + "/sessions";

  /** At each ensemble: a node per backing session that holds the client's session id. */
  public static final String OWNERS = ALL + "/owners";

  private static final String FENCE = ALL + "/fence-";

  private RingNodes() {}

  /** Exists as long as an ensemble accepts requests for this view version. */
  public static String fence(long version) {
    return FENCE + version;
  }

  public static String session(long id) {
    return SESSIONS + "/" + Long.toHexString(id);
  }

  public static String owner(long session) {
    return OWNERS + "/" + Long.toHexString(session);
  }

  /** A sibling of {@link #owner} whose name includes the client's session id. */
  public static String part(long client, long session) {
    return OWNERS + "/" + partOf(client) + Long.toHexString(session);
  }

  /** The prefix of those names for one client. */
  public static String partOf(long client) {
    return "of-" + Long.toHexString(client) + "-";
  }

  /** The view version in a fence's name; empty for other names. */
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
