package dev.assay.server.tree;

import java.util.List;

/** The session (0: the server itself) and the identities (scheme:id) behind a request. */
public record Caller(long session, List<String> identities) {
  /** A pseudo-identity, added if the receiving server enforces the hard limits of quotas. */
  public static final String HELD_TO_QUOTAS = "quota:";

  /** The server itself, or a client from before there were ACLs. */
  static Caller unlimited(long session) {
    return new Caller(session, List.of(Acl.SUPER));
  }

  boolean may(int permissions, Znode node) {
    return node.acl().allows(permissions, identities);
  }

  boolean heldToQuotas() {
    return identities.contains(HELD_TO_QUOTAS);
  }
}
