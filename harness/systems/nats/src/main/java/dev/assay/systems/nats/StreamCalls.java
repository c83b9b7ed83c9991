package dev.assay.systems.nats;

import dev.assay.plugin.system.InstalledSystem;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PushSubscribeOptions;
import io.nats.client.api.MessageInfo;
import io.nats.client.api.StreamConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sets and queues as subjects of a stream, with one message per element. To read or dequeue, a
 * client publishes a marker and consumes the subject up to it. The marker's position is the
 * linearization point, and each marker removes a queue's first element.
 */
final class StreamCalls {
  static final String STREAM = "assay";
  private static final String MARK = "?";
  static final int NO_SUCH_STREAM = 10059;

  private final Connection connection;
  private final int replicas;

  private final Operations operations = new Operations(new OfLibrary());

  record Stored(long sequence, String text) {}

  /** The requests that the operations consist of. */
  interface Messages {
    void requireStream() throws IOException, JetStreamApiException;

    /** Returns the message's sequence number. */
    long publish(String subject, String text) throws IOException, JetStreamApiException;

    /** A subject's first message from a sequence number on. */
    Stored next(String subject, long sequence) throws IOException, JetStreamApiException;

    /** A subject's messages, up to the first one at or beyond a sequence number. */
    List<String> upTo(String subject, long mark)
        throws IOException, JetStreamApiException, InterruptedException;
  }

  StreamCalls(Connection connection, int replicas) {
    this.connection = connection;
    this.replicas = replicas;
  }

  static boolean noSuchStream(@Nullable Throwable e) {
    return e instanceof JetStreamApiException refused
        && refused.getApiErrorCode() == NO_SUCH_STREAM;
  }

  @Nullable Object call(String f, String key, @Nullable Object value)
      throws IOException, JetStreamApiException, InterruptedException {
    return operations.call(f, key, value);
  }

  /** Creates the stream unless it exists. */
  void create() throws IOException, JetStreamApiException {
    try {
      connection.jetStreamManagement().getStreamInfo(STREAM);
    } catch (JetStreamApiException refused) {
      if (!noSuchStream(refused)) {
        throw refused;
      }
      connection
          .jetStreamManagement()
          .addStream(
              StreamConfiguration.builder()
                  .name(STREAM)
                  .subjects(STREAM + ".*")
                  .replicas(replicas)
                  .build());
    }
  }

  /** One client's operations. */
  static final class Operations {
    private final Messages stream;

    /** How far this client has replayed each queue, and its contents at that point. */
    private final Map<String, Replayed> queues = new HashMap<>();

    private static final class Replayed {
      private final Deque<String> elements = new ArrayDeque<>();
      private long sequence;
    }

    Operations(Messages stream) {
      this.stream = stream;
    }

    @Nullable Object call(String f, String key, @Nullable Object value)
        throws IOException, JetStreamApiException, InterruptedException {
      if (InstalledSystem.isProbe(key)) {
        // This reports a lost stream as such; a publication would only find no responders.
        stream.requireStream();
      }
      String subject = STREAM + "." + key;
      long sequence = stream.publish(subject, value == null ? MARK : value.toString());
      if (value != null || InstalledSystem.isProbe(key)) {
        return null;
      }
      return f.equals("dequeue")
          ? dequeued(subject, sequence)
          : stream.upTo(subject, sequence).stream().filter(text -> !text.equals(MARK)).toList();
    }

    private @Nullable String dequeued(String subject, long mark)
        throws IOException, JetStreamApiException {
      Replayed queue = queues.computeIfAbsent(subject, _ -> new Replayed());
      while (true) {
        Stored next = stream.next(subject, queue.sequence + 1);
        if (next.sequence <= queue.sequence || next.sequence > mark) {
          throw new IOException("the acknowledged message " + mark + " is misplaced in the stream");
        }
        queue.sequence = next.sequence;
        if (queue.sequence == mark) {
          return queue.elements.poll();
        }
        if (next.text.equals(MARK)) {
          queue.elements.poll();
        } else {
          queue.elements.add(next.text);
        }
      }
    }
  }

  /** The library's requests. */
  private final class OfLibrary implements Messages {
    @Override
    public void requireStream() throws IOException, JetStreamApiException {
      connection.jetStreamManagement().getStreamInfo(STREAM);
    }

    @Override
    public long publish(String subject, String text) throws IOException, JetStreamApiException {
      return connection
          .jetStream()
          .publish(subject, text.getBytes(StandardCharsets.UTF_8))
          .getSeqno();
    }

    @Override
    public Stored next(String subject, long sequence) throws IOException, JetStreamApiException {
      MessageInfo next = connection.jetStreamManagement().getNextMessage(STREAM, sequence, subject);
      byte[] data = Objects.requireNonNull(next.getData());
      return new Stored(next.getSeq(), new String(data, StandardCharsets.UTF_8));
    }

    @Override
    public List<String> upTo(String subject, long mark)
        throws IOException, JetStreamApiException, InterruptedException {
      JetStreamSubscription consumer =
          connection
              .jetStream()
              .subscribe(
                  subject, PushSubscribeOptions.builder().stream(STREAM).ordered(true).build());
      try {
        List<String> texts = new ArrayList<>();
        while (true) {
          Message next = consumer.nextMessage(NatsClient.LIMIT);
          if (next == null) {
            throw new IOException("the consumer did not reach message " + mark);
          }
          texts.add(new String(next.getData(), StandardCharsets.UTF_8));
          if (next.metaData().streamSequence() >= mark) {
            return texts;
          }
        }
      } finally {
        consumer.unsubscribe();
      }
    }
  }
}
