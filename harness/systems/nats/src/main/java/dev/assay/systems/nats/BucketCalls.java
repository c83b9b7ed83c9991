package dev.assay.systems.nats;

import dev.assay.plugin.NotDoneException;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.KeyValue;
import io.nats.client.api.KeyValueConfiguration;
import io.nats.client.api.KeyValueEntry;
import io.nats.client.api.MessageInfo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Registers, counters and lists in a key-value bucket. Replicas may return stale data, so every
 * operation that reads a value does a write conditional on its revision; a read rewrites the value.
 */
final class BucketCalls {
  static final String BUCKET = "assay";
  private static final String ABSENT = "-";

  /** The bucket's stream. */
  static final String STREAM = "KV_" + BUCKET;

  /** The prefix of the keys' subjects. */
  static final String KEYS = "$KV." + BUCKET + ".";

  /** The error for a subject without a message. */
  static final int NO_MESSAGE = 10037;

  /**
   * The errors that refuse an update before it is proposed: its revision is wrong (10071), or, from
   * 2.11 on, another update of the key is in flight (10164).
   */
  static final Set<Integer> CONFLICTS = Set.of(10071, 10164);

  private static final int MOST_ATTEMPTS = 5;

  private final Connection connection;
  private final int replicas;
  private @Nullable KeyValue opened;

  /** The requests that the operations consist of. A value's sequence number is its revision. */
  interface Bucket {
    StreamCalls.@Nullable Stored get(String key) throws IOException, JetStreamApiException;

    long put(String key, String value) throws IOException, JetStreamApiException;

    /** Writes a delete marker, which {@link #get} returns as an empty text. */
    void delete(String key) throws IOException, JetStreamApiException;

    /** Returns false if the server refuses it as one of the {@link #CONFLICTS}. */
    boolean update(String key, String value, long revision)
        throws IOException, JetStreamApiException;
  }

  /** The library's bucket. */
  record OfLibrary(KeyValue bucket, JetStreamManagement streams) implements Bucket {
    @Override
    public StreamCalls.@Nullable Stored get(String key) throws IOException, JetStreamApiException {
      KeyValueEntry entry = bucket.get(key);
      return entry == null
          ? marker(key)
          : new StreamCalls.Stored(entry.getRevision(), String.valueOf(entry.getValueAsString()));
    }

    /** The library hides a delete marker, but an update needs its revision. */
    private StreamCalls.@Nullable Stored marker(String key)
        throws IOException, JetStreamApiException {
      try {
        MessageInfo last = streams.getLastMessage(STREAM, KEYS + key);
        byte[] data = last.getData();
        return new StreamCalls.Stored(
            last.getSeq(), data == null ? "" : new String(data, StandardCharsets.UTF_8));
      } catch (JetStreamApiException refused) {
        if (refused.getApiErrorCode() != NO_MESSAGE) {
          throw refused;
        }
        return null;
      }
    }

    @Override
    public void delete(String key) throws IOException, JetStreamApiException {
      bucket.delete(key);
    }

    @Override
    public long put(String key, String value) throws IOException, JetStreamApiException {
      return bucket.put(key, value);
    }

    @Override
    public boolean update(String key, String value, long revision)
        throws IOException, JetStreamApiException {
      try {
        bucket.update(key, value, revision);
        return true;
      } catch (JetStreamApiException refused) {
        if (!CONFLICTS.contains(refused.getApiErrorCode())) {
          throw refused;
        }
        return false;
      }
    }
  }

  BucketCalls(Connection connection, int replicas) {
    this.connection = connection;
    this.replicas = replicas;
  }

  @Nullable Object call(String f, String key, @Nullable Object value)
      throws IOException, JetStreamApiException {
    return call(new OfLibrary(bucket(), connection.jetStreamManagement()), f, key, value);
  }

  static @Nullable Object call(Bucket bucket, String f, String key, @Nullable Object value)
      throws IOException, JetStreamApiException {
    if (f.equals("write")) {
      return bucket.put(key, String.valueOf(value));
    }
    if (f.equals("delete")) {
      bucket.delete(key);
      return null;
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
  static String update(Bucket bucket, String key, UnaryOperator<String> change)
      throws IOException, JetStreamApiException {
    for (int attempt = 0; attempt < MOST_ATTEMPTS; attempt++) {
      StreamCalls.Stored entry = get(bucket, key);
      String old = entry == null || entry.text().isEmpty() ? ABSENT : entry.text();
      if (bucket.update(key, change.apply(old), entry == null ? 0 : entry.sequence())) {
        return old;
      }
    }
    throw new NotDoneException(NotDoneException.CONTENDED);
  }

  private static StreamCalls.@Nullable Stored get(Bucket bucket, String key)
      throws NotDoneException {
    try {
      return bucket.get(key);
    } catch (IOException | JetStreamApiException e) {
      throw new NotDoneException("the read failed: " + e.getMessage());
    }
  }
}
