package dev.assay.core.runner;

import dev.assay.core.run.Padding;
import dev.assay.core.spi.Client;

/** A client that can send its workload's values with {@link Padding}. */
public interface PaddingClient extends Client {
  /** The client to use in place of this one. Called once, before any other method. */
  Client with(Padding padding);

  /** The same clients, with values of up to this size; with 0, the factory itself. */
  static Client.Factory padded(Client.Factory clients, int valueBytes) {
    if (valueBytes == 0) {
      return clients;
    }
    Padding padding = new Padding(valueBytes);
    return (process, node) -> {
      Client client = clients.open(process, node);
      return client instanceof PaddingClient able ? able.with(padding) : client;
    };
  }
}
