package dev.assay.systems.nats;

import dev.assay.core.spi.ClientSecurity;
import dev.assay.plugin.OperationClient;
import io.nats.client.Connection;
import io.nats.client.ErrorListener;
import io.nats.client.JetStreamApiException;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One connection to one server, without reconnects or retries. */
final class NatsClient implements OperationClient {
  static final Duration LIMIT = Duration.ofSeconds(2);
  static final Set<String> OF_STREAMS = Set.of("add", "elements", "enqueue", "dequeue");

  static final Set<String> STREAM_WORKLOADS = Set.of("set", "set-full", "queue", "total-queue");

  private final Connection connection;
  private final BucketCalls bucket;
  private final StreamCalls stream;
  private final Consumer<String> used;

  /** {@code host} is the name in the certificate; {@code used} receives each call's stream. */
  NatsClient(
      String address, int replicas, ClientSecurity security, String host, Consumer<String> used)
      throws IOException, InterruptedException {
    Options.Builder options =
        Options.builder()
            .server("nats://" + address)
            .noReconnect()
            .ignoreDiscoveredServers()
            .connectionTimeout(LIMIT)
            .errorListener(new ErrorListener() {});
    security.tls().ifPresent(tls -> TlsPort.use(options, tls, host));
    if (!security.user().isEmpty()) {
      options.userInfo(security.user(), security.password());
    } else if (!security.password().isEmpty()) {
      options.token(security.password().toCharArray());
    }
    this.used = used;
    connection = Nats.connect(options.build());
    bucket = new BucketCalls(connection, replicas);
    stream = new StreamCalls(connection, replicas);
  }

  @Override
  public @Nullable Object call(String f, String key, @Nullable Object value)
      throws IOException, JetStreamApiException, InterruptedException {
    if (f.equals(SET_UP)) {
      if (STREAM_WORKLOADS.contains(String.valueOf(value))) {
        stream.create();
      } else {
        bucket.create();
      }
      return null;
    }
    boolean streamed = OF_STREAMS.contains(f);
    used.accept(streamed ? StreamCalls.STREAM : BucketCalls.STREAM);
    return streamed ? stream.call(f, key, value) : bucket.call(f, key, value);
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
