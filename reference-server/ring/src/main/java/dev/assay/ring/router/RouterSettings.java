package dev.assay.ring.router;

import java.util.List;

/**
 * What a router must know; all else is in the ring.
 *
 * @param port 0 for any that is free
 * @param firstServers where the first ensemble takes clients, each as host:port
 * @param mostClients how many connections there may be at once
 * @param memoryBytes for the requests and responses of all clients
 */
public record RouterSettings(
    String host, int port, List<String> firstServers, int mostClients, long memoryBytes) {
  /** With an eighth of the heap: a request has a second copy on its way to an ensemble. */
  public RouterSettings(String host, int port, List<String> firstServers, int mostClients) {
    this(host, port, firstServers, mostClients, Runtime.getRuntime().maxMemory() / 8);
  }

  public RouterSettings {
    firstServers = List.copyOf(firstServers);
  }
}
