package dev.assay.core.fault;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The place of one <em>resident</em> client, which lives through a whole run and which faults can
 * hit. If the client is killed, its successor has the same site. Any thread may call it.
 */
public interface ClientSite {
  /** The site in a cluster that has no faults of clients. */
  ClientSite PLAIN = new ClientSite() {};

  /** Bound while a resident client is opened, and while it starts its program. */
  ScopedValue<ClientSite> CURRENT = ScopedValue.newInstance();

  static Optional<ClientSite> current() {
    return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
  }

  /**
   * The {@code host:port} at which this client reaches a node. Its traffic must still meet the
   * faults of {@code usual}, the address for all other clients. Must not block for long.
   *
   * @param program whether the client is a program that {@link #launch} starts
   */
  default String address(String node, String usual, boolean program) {
    return usual;
  }

  /**
   * Waits until a timer or a reply wakes a thread of the program, and returns whether that has
   * happened within the limit. What the caller sends next then races with that thread.
   */
  default boolean awaitWake(Duration limit) throws InterruptedException {
    return false;
  }

  /** Starts the client's program; by default, on the real machine. May block. */
  default Process launch(ProcessBuilder program) throws IOException {
    return program.start();
  }
}
