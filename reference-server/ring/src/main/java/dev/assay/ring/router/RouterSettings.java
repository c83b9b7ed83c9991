package dev.assay.ring.router;

import java.util.List;

/**
 * A router's settings; all else is stored in the ring. Port 0 picks a free one. {@code
 * firstServers} are the first ensemble's client addresses (host:port), {@code mostClients} limits
 * connections, and {@code memoryBytes} covers all clients' requests and responses.
 */
public record RouterSettings(
    String host, int port, List<String> firstServers, int mostClients, long memoryBytes) {
  /** Uses an eighth of the heap, since a request is copied on its way to an ensemble. */
  public RouterSettings(String host, int port, List<String> firstServers, int mostClients) {
    this(host, port, firstServers, mostClients, Runtime.getRuntime().maxMemory() / 8);
  }

  public RouterSettings {
    firstServers = List.copyOf(firstServers);
  }
}
