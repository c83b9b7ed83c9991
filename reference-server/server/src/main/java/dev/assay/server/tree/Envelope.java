package dev.assay.server.tree;

import java.util.List;

/**
 * A request as it is replicated; {@code apply} reads nothing else.
 *
 * @param session 0 when a session is being created
 * @param attachment the session's connection number, counted by the state machine; requests of an
 *     earlier one are refused. 0 if the server itself acts on the session (attach, expiry)
 * @param sequence the request's number within the attachment, from 1; gaps and repeats are refused.
 *     0 if the attachment is 0
 * @param identities the client's identities (scheme:id)
 * @param timeMillis the leader's wall clock at ordering; 0 until the leader seals it
 * @param featureLevel the level that the request is written in
 */
public record Envelope(
    long session,
    long attachment,
    long sequence,
    List<String> identities,
    long timeMillis,
    int featureLevel,
    Request request) {
  public Envelope {
    identities = List.copyOf(identities);
  }
}
