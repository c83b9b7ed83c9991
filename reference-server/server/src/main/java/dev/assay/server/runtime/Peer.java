package dev.assay.server.runtime;

/** A node's addresses for links and for election messages. An observer serves but has no vote. */
record Peer(Address quorum, Address election, boolean observer) {
  /** As in a line {@code server.N}. */
  @Override
  public String toString() {
    return "%s:%d:%s".formatted(quorum, election.port(), observer ? "observer" : "participant");
  }
}
