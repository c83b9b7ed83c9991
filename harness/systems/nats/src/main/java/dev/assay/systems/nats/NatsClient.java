package dev.assay.systems.nats;

import dev.assay.plugin.OperationClient;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One connection to one server, which is never made again and repeats nothing. */
final class NatsClient implements OperationClient {
  static final Set<String> OPERATIONS =
      Set.of(
          "read",
          "write",
          "cas",
          "increase",
          "count",
          "append",
          "list",
          "add",
          "elements",
          "enqueue",
          "dequeue");
  static final Duration LIMIT = Duration.ofSeconds(2);

  private final Connection connection;
  private final BucketCalls bucket;
  private final StreamCalls stream;

  NatsClient(String address, int replicas) throws IOException, InterruptedException {
    connection =
        Nats.connect(
            Options.builder()
                .server("nats://" + address)
                .noReconnect()
                .ignoreDiscoveredServers()
                .connectionTimeout(LIMIT)
                .errorListener(new ErrorListener() {})
                .build());
    bucket = new BucketCalls(connection, replicas);
    stream = new StreamCalls(connection, replicas);
  }

  @Override
  public @Nullable Object call(String f, String key, @Nullable Object value)
      throws IOException, JetStreamApiException, InterruptedException {
    return switch (f) {
      case "add", "elements", "enqueue", "dequeue" -> stream.call(f, key, value);
      default -> bucket.call(f, key, value);
    };
  }

  @Override
  public void close() {
    Thread.startVirtualThread(() -> {
      try {
        connection.close();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    });
  }
}
