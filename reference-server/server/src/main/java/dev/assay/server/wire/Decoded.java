package dev.assay.server.wire;

import dev.assay.server.client.ClientRequest;

/** A decoded frame. */
public sealed interface Decoded {
  /** A request for the node. */
  record Request(ClientRequest request) implements Decoded {}

  /** A SASL message. SASL is not supported; the caller sends this answer. */
  record Sasl(byte[] answer) implements Decoded {}

  /** An invalid frame; the caller closes the connection. */
  record Malformed(String reason) implements Decoded {}
}
