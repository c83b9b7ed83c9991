package dev.assay.systems.nats;

import dev.assay.plugin.NotDoneException;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.KeyValue;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.KeyValueEntry;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Registers, counters and lists in a key-value bucket. Replicas may return stale data, so every
 * operation that reads a value does a write conditional on its revision; a read rewrites the value.
 */
final class BucketCalls {
  private static final String BUCKET = "assay";
  private static final String ABSENT = "-";

  /** The bucket's stream. */
  static final String STREAM = "KV_" + BUCKET;

  /**
   * The errors that refuse an update before it is proposed: its revision is wrong (10071), or, from
   * 2.11 on, another update of the key is in flight (10164).
   */
  private static final Set<Integer> CONFLICTS = Set.of(10071, 10164);

  private static final int MOST_ATTEMPTS = 5;

  private final Connection connection;
  private final int replicas;
  private @Nullable KeyValue opened;

  BucketCalls(Connection connection, int replicas) {
    this.connection = connection;
    this.replicas = replicas;
  }

  @Nullable Object call(String f, String key, @Nullable Object value)
      throws IOException, JetStreamApiException {
    KeyValue bucket = bucket();
    if (f.equals("write")) {
      return bucket.put(key, String.valueOf(value));
    }
    if (value instanceof List<?> pair) {
      String expected = pair.getFirst().toString();
      if (!update(bucket, key, old -> old.equals(expected) ? pair.getLast().toString() : old)
          .equals(expected)) {
        throw new NotDoneException(NotDoneException.MISMATCH);
      }
      return null;
    }
    UnaryOperator<String> change =
        switch (f) {
          case "increase" ->
              old -> old.equals(ABSENT) ? "1" : Long.toString(Long.parseLong(old) + 1);
          case "append" -> old -> (old.equals(ABSENT) ? "" : old + " ") + value;
          default -> old -> old;
        };
    String before = update(bucket, key, change);
    return before.equals(ABSENT) ? null : f.equals("list") ? List.of(before.split(" ")) : before;
  }

  /** Creates the bucket unless it exists. */
  void create() throws IOException, JetStreamApiException {
    try {
      opened = connection.keyValue(BUCKET);
    } catch (IOException e) {
      if (!StreamCalls.noSuchStream(e.getCause())) {
        throw e;
      }
      connection
          .keyValueManagement()
          .create(KeyValueConfiguration.builder().name(BUCKET).replicas(replicas).build());
    }
  }

  private KeyValue bucket() throws NotDoneException {
    try {
      if (opened == null) {
        opened = connection.keyValue(BUCKET);
      }
      return opened;
    } catch (IOException e) {
      throw new NotDoneException("no bucket: " + e.getMessage());
    }
  }

  /** Returns the replaced value. Every attempt before the last was definitely rejected. */
  static String update(KeyValue bucket, String key, UnaryOperator<String> change)
      throws IOException, JetStreamApiException {
    for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
      KeyValueEntry entry = get(bucket, key);
      String old = entry == null ? ABSENT : String.valueOf(entry.getValueAsString());
      try {
        bucket.update(key, change.apply(old), entry == null ? 0 : entry.getRevision());
        return old;
      } catch (JetStreamApiException refused) {
        if (!CONFLICTS.contains(refused.getApiErrorCode())) {
          throw refused;
        }
      }
    }
    throw new NotDoneException(NotDoneException.CONTENDED);
  }

  private static @Nullable KeyValueEntry get(KeyValue bucket, String key) throws NotDoneException {
    try {
      return bucket.get(key);
    } catch (IOException | JetStreamApiException e) {
      throw new NotDoneException("the read failed: " + e.getMessage());
    }
  }
}
