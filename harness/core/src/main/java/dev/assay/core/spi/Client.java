package dev.assay.core.spi;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The client of one process, with at most one open operation. After an {@link Outcome.Info} or a
 * timeout, the runner closes it and opens another for the renumbered process.
 */
public interface Client extends AutoCloseable {
  /** Starts an operation. Every error is reported as an outcome. */
  void invoke(Operation operation, Consumer<Outcome> completion);

  /** Registers the listener for notices. Called once, before the first operation. */
  default void listen(Consumer<Notice> listener) {}

  /**
   * A notification that is recorded as an event of the client's process. {@code f} is its kind
   * ({@code watch}, {@code session}), and {@code key} is the object concerned.
   */
  record Notice(String f, @Nullable String key, @Nullable Object value) {}

  /** The session id, or empty if there is none (yet). */
  String session();

  /**
   * For a client that chooses its server: the name of the node that handled the latest operation,
   * or empty if unknown. Called on the driver after each completion; must not block.
   */
  default String answeredBy() {
    return "";
  }

  /** Closes the client; must not block or throw. */
  @Override
  void close();

  /** Opens clients. Opening must not change the state under test. */
  interface Factory {
    /** Opens a client without blocking: it may connect in the background or on first use. */
    Client open(int process, String node);
  }
}
