package dev.assay.systems.nats;

import dev.assay.plugin.InstalledSystem;
import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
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

  /** How far this client has replayed each queue, and its contents at that point. */
  private final Map<String, Replayed> queues = new HashMap<>();

  private static final class Replayed {
    private final Deque<String> elements = new ArrayDeque<>();
    private long sequence;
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
    if (InstalledSystem.isProbe(key)) {
      // This reports a lost stream as such; a publication would only find no responders.
      connection.jetStreamManagement().getStreamInfo(STREAM);
    }
    String subject = STREAM + "." + key;
    byte[] data = (value == null ? MARK : value.toString()).getBytes(StandardCharsets.UTF_8);
    long sequence = connection.jetStream().publish(subject, data).getSeqno();
    if (value != null || InstalledSystem.isProbe(key)) {
      return null;
    }
    return f.equals("dequeue") ? dequeued(subject, sequence) : elements(subject, sequence);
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

  private @Nullable String dequeued(String subject, long mark)
      throws IOException, JetStreamApiException {
    Replayed queue = queues.computeIfAbsent(subject, _ -> new Replayed());
    JetStreamManagement stream = connection.jetStreamManagement();
    while (true) {
      MessageInfo next = stream.getNextMessage(STREAM, queue.sequence + 1, subject);
      if (next.getSeq() <= queue.sequence || next.getSeq() > mark) {
        throw new IOException("the acknowledged message " + mark + " is misplaced in the stream");
      }
      queue.sequence = next.getSeq();
      if (queue.sequence == mark) {
        return queue.elements.poll();
      }
      String text = new String(Objects.requireNonNull(next.getData()), StandardCharsets.UTF_8);
      if (text.equals(MARK)) {
        queue.elements.poll();
      } else {
        queue.elements.add(text);
      }
    }
  }

  private List<String> elements(String subject, long mark)
      throws IOException, JetStreamApiException, InterruptedException {
    JetStreamSubscription consumer =
        connection
            .jetStream()
            .subscribe(
                subject, PushSubscribeOptions.builder().stream(STREAM).ordered(true).build());
    try {
      List<String> elements = new ArrayList<>();
      while (true) {
        Message next = consumer.nextMessage(NatsClient.LIMIT);
        if (next == null) {
          throw new IOException("the consumer did not reach message " + mark);
        }
        String text = new String(next.getData(), StandardCharsets.UTF_8);
        if (!text.equals(MARK)) {
          elements.add(text);
        }
        if (next.metaData().streamSequence() >= mark) {
          return elements;
        }
      }
    } finally {
      consumer.unsubscribe();
    }
  }
}
