package dev.assay.core.stall;

import dev.assay.core.spi.Client;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Tracks the clients that close in the background, so that none of their programs or connections
 * outlives the run, even if the driver has stalled.
 */
public final class OpenClients implements AutoCloseable {
  private static final Duration CLOSE_LIMIT = Duration.ofSeconds(5);

  private final Set<ClosesInBackground> open = ConcurrentHashMap.newKeySet();
  private final Consumer<String> warnings;

  public OpenClients(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  /** A client whose {@code close} only starts the work. Any thread may call it, repeatedly. */
  public interface ClosesInBackground extends Client {
    /** Completes once the client has been closed and has released everything. */
    CompletableFuture<?> released();
  }

  /** A factory of the same clients, which are tracked. */
  public Client.Factory tracking(Client.Factory factory) {
    return (process, node) -> {
      Client client = factory.open(process, node);
      if (client instanceof ClosesInBackground tracked) {
        open.add(tracked);
        var _ = tracked.released().thenRun(() -> open.remove(tracked));
      }
      return client;
    };
  }

  /** Closes the remaining clients, and waits a few seconds for them. */
  @Override
  public void close() {
    List<ClosesInBackground> left = List.copyOf(open);
    left.forEach(Client::close);
    try {
      CompletableFuture.allOf(
              left.stream().map(ClosesInBackground::released).toArray(CompletableFuture<?>[]::new))
          .get(CLOSE_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException _) {
      warnings.accept(
          "%d of the clients did not close within %d s"
              .formatted(open.size(), CLOSE_LIMIT.toSeconds()));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
