package dev.assay.server.env;

import dev.assay.server.client.ClientRequest;

/**
 * An input to a node. The driver delivers an event only to the incarnation that it belongs to, and
 * drops the completions of earlier incarnations.
 */
public sealed interface Event {
  /** A link that this node opened is up. */
  record LinkUp(long link) implements Event {}

  /** A peer opened a link to this node. */
  record LinkAccepted(long link) implements Event {}

  /** A link ended, or could not be opened. Nothing follows on it. */
  record LinkDown(long link) implements Event {}

  record LinkMessage(long link, byte[] message) implements Event {}

  /** An election message arrived. */
  record Datagram(byte[] message) implements Event {}

  record TimerFired(long token) implements Event {}

  /** A file or directory sync completed. */
  record Synced(long token) implements Event {}

  /** A write or a sync failed, so the disk's content is unknown. */
  record DiskFailed(String reason) implements Event {}

  /** A client request. The first one on a connection is a {@link ClientRequest.Connect}. */
  record FromClient(long connection, ClientRequest request) implements Event {}

  /** A client has read some of its queued replies. */
  record ClientRead(long connection) implements Event {}

  /** A client's connection ended. */
  record ClientGone(long connection) implements Event {}
}
