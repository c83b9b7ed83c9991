package dev.assay.systems.kafka;

import dev.assay.core.run.ErrorText;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * One producer, and one consumer without a group. A send that fails may still be in the log. A
 * transaction has definitely failed if its commit was never requested.
 */
final class LogClient implements OperationClient {
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration LIMIT = Duration.ofSeconds(3);

  private final KafkaOptions options;
  private final List<String> brokers;
  private final int number;
  private final Consumer<String> created;

  /** The offsets at which the consumer continues after a failed transaction. */
  private final Map<TopicPartition, Long> rewind = new HashMap<>();

  private @Nullable KafkaProducer<String, String> producer;
  private @Nullable KafkaConsumer<String, String> consumer;
  private String topic = "";
  private boolean closed;

  /**
   * No other client has this number. {@code created} receives the topic's name after the set-up.
   */
  LogClient(KafkaOptions options, List<String> brokers, int number, Consumer<String> created) {
    this.options = options;
    this.brokers = brokers;
    this.number = number;
    this.created = created;
  }

  @Override
  public synchronized @Nullable Object call(String f, String key, @Nullable Object value)
      throws IOException, ExecutionException, InterruptedException, TimeoutException {
    if (closed) {
      throw new NotDoneException("the client was closed");
    }
    // The library finds its own classes through this loader.
    Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
    topic = "assay-" + key;
    rewind.clear();
    List<?> list = value instanceof List<?> elements ? elements : List.of();
    switch (f) {
      case SET_UP -> setUp("kafka-txn".equals(value));
      case "assign" -> assign(list);
      case "send" -> {
        return send(producer(false), list.getFirst(), list.getLast());
      }
      case "poll" -> {
        return confirmedPoll();
      }
      case "txn-log" -> {
        return transaction(list);
      }
      default -> throw new NotDoneException("the Kafka client has no operation " + f);
    }
    return null;
  }

  /** The first transactional producer makes the brokers create their transaction log. */
  private void setUp(boolean transactional)
      throws IOException, ExecutionException, InterruptedException, TimeoutException {
    TestTopic.create(topic, brokers, options.topic());
    created.accept(topic);
    var _ = producer(transactional);
  }

  private KafkaProducer<String, String> producer(boolean transactional) throws NotDoneException {
    try {
      if (producer == null) {
        producer =
            new KafkaProducer<>(
                options.producer(brokers, transactional ? topic + "-" + number : ""));
        if (transactional) {
          producer.initTransactions();
        }
      }
      return producer;
    } catch (KafkaException e) {
      closeProducer();
      throw new NotDoneException("no producer: " + e.getMessage(), false);
    }
  }

  private KafkaConsumer<String, String> consumer() {
    if (consumer == null) {
      consumer = new KafkaConsumer<>(options.consumer(brokers));
    }
    return consumer;
  }

  private void assign(List<?> positions) throws NotDoneException {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    for (Object each : positions) {
      List<?> pair = (List<?>) each;
      offsets.put(
          new TopicPartition(topic, ((Long) pair.getFirst()).intValue()), (Long) pair.getLast());
    }
    requireLeaders(offsets.keySet());
    consumer().assign(offsets.keySet());
    offsets.forEach(consumer()::seek);
  }

  /** With {@code acks=0}, there is no offset. */
  private @Nullable Long send(KafkaProducer<String, String> sender, Object log, Object message)
      throws ExecutionException, InterruptedException, TimeoutException {
    RecordMetadata stored =
        sender
            .send(new ProducerRecord<>(topic, ((Long) log).intValue(), "", message.toString()))
            .get(LIMIT.toMillis() + 500, TimeUnit.MILLISECONDS);
    return stored.hasOffset() ? stored.offset() : null;
  }

  private List<Object> poll() {
    List<Object> messages = new ArrayList<>();
    for (ConsumerRecord<String, String> each : consumer().poll(POLL)) {
      rewind.putIfAbsent(new TopicPartition(topic, each.partition()), each.offset());
      messages.add(List.of(each.partition(), each.offset(), String.valueOf(each.value())));
    }
    return messages;
  }

  private List<Object> confirmedPoll() throws NotDoneException {
    List<Object> messages = poll();
    if (messages.isEmpty()) {
      requireLeaders(consumer().assignment());
    }
    return messages;
  }

  /** The library assigns and polls without any broker, which must not count as service. */
  private void requireLeaders(Set<TopicPartition> partitions) throws NotDoneException {
    try {
      var _ = consumer().endOffsets(partitions, LIMIT);
    } catch (KafkaException e) {
      throw new NotDoneException("no leader answered: " + ErrorText.of(e), false);
    }
  }

  private List<@Nullable Object> transaction(List<?> steps)
      throws NotDoneException, InterruptedException {
    KafkaProducer<String, String> sender = producer(true);
    List<@Nullable Object> results = new ArrayList<>();
    try {
      sender.beginTransaction();
      for (Object each : steps) {
        List<?> step = (List<?>) each;
        if ("abort".equals(step.getFirst())) {
          sender.abortTransaction();
          throw aborted("aborted", true);
        }
        results.add(
            "poll".equals(step.getFirst()) ? poll() : send(sender, step.get(1), step.getLast()));
      }
    } catch (KafkaException | ExecutionException | TimeoutException e) {
      // The next producer with this id aborts the transaction.
      closeProducer();
      throw aborted("before the commit: " + e, false);
    }
    sender.commitTransaction();
    return results;
  }

  private NotDoneException aborted(String why, boolean answered) {
    rewind.forEach(consumer()::seek);
    return new NotDoneException(why, answered);
  }

  private void closeProducer() {
    KafkaProducer<String, String> old = producer;
    producer = null;
    if (old != null) {
      old.close(Duration.ZERO);
    }
  }

  @Override
  public void close() {
    Thread.startVirtualThread(this::closeAfterCall);
  }

  private synchronized void closeAfterCall() {
    closed = true;
    closeProducer();
    if (consumer != null) {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
  }
}
