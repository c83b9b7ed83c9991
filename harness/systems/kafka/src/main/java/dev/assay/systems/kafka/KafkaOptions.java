package dev.assay.systems.kafka;

import dev.assay.core.run.Arguments;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The configuration of the clients and the topic, with the user's options on top. */
record KafkaOptions(Map<String, String> given) {
  private static final String PRODUCER = "producer.";
  private static final String CONSUMER = "consumer.";
  private static final String TOPIC = "topic.";

  /** The workload depends on these, or has no library for them. */
  private static final String FIXED =
      "\\w+\\.(bootstrap\\.servers|transactional\\.id|group\\.id|auto\\.offset\\.reset"
          + "|compression\\.type|.*serializer)";

  /**
   * A topic inherits the broker's defaults. With others than Kafka's own, the broker would compress
   * with a codec that the consumer lacks, or discard messages that the checker expects.
   */
  private static final Map<String, String> TOPIC_DEFAULTS =
      Map.of(
          "compression.type", "producer",
          "cleanup.policy", "delete",
          "retention.bytes", "-1",
          "retention.ms", Long.toString(Duration.ofDays(7).toMillis()));

  private static final int DELIVERY_MILLIS = 3_000;

  /** Throws {@link IllegalArgumentException}: Kafka itself would ignore a misspelt option. */
  void validate() {
    for (String key : given.keySet()) {
      String name = key.substring(key.indexOf('.') + 1);
      boolean known =
          key.startsWith(TOPIC)
              || (key.startsWith(PRODUCER) && inLibrary(ProducerConfig::configNames).contains(name))
              || (key.startsWith(CONSUMER)
                  && inLibrary(ConsumerConfig::configNames).contains(name));
      Arguments.refuse(
          !known,
          "unknown option "
              + key
              + ": write producer.NAME, consumer.NAME or topic.NAME with one of Kafka's names");
      Arguments.refuse(key.matches(FIXED), "Assay sets " + key + " itself: remove it");
      Arguments.refuse(
          isIdleSecurity(key),
          "Kafka would ignore " + key + " with this security.protocol: remove it");
    }
    if (!given.isEmpty()) {
      buildClients();
    }
  }

  /** Whether this is an option of TLS or SASL that its client's protocol does not use. */
  private boolean isIdleSecurity(String key) {
    String[] parts = key.split("\\.", 3);
    String protocol = given.getOrDefault(parts[0] + ".security.protocol", "");
    return parts[1].matches("ssl|sasl") && !protocol.toLowerCase(Locale.ROOT).contains(parts[1]);
  }

  /**
   * Only the clients' constructors check all rules between options. A producer connects at once, so
   * it gets a socket of ours that never answers.
   */
  private void buildClients() {
    try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      List<String> brokers = List.of("127.0.0.1:" + silent.getLocalPort());
      inLibrary(() -> new KafkaProducer<>(producer(brokers, ""))).close(Duration.ZERO);
      inLibrary(() -> new KafkaConsumer<>(consumer(brokers)))
          .close(CloseOptions.timeout(Duration.ZERO));
    } catch (KafkaException e) {
      throw new IllegalArgumentException(reason(e), e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Why these valid options allow no transactional producer. */
  Optional<String> obstacleToTransactions() {
    try {
      var _ = inLibrary(() -> new ProducerConfig(producer(List.of("n1:1"), "id")));
      return Optional.empty();
    } catch (KafkaException e) {
      return Optional.of(
          "transactions need an idempotent producer, with acks=all and retries above 0 (%s)"
              .formatted(reason(e)));
    }
  }

  /** The constructors wrap the reason in an exception that only says that they failed. */
  private static String reason(KafkaException error) {
    Throwable cause = error;
    while (cause.getCause() != null && String.valueOf(cause.getMessage()).startsWith("Failed to")) {
      cause = cause.getCause();
    }
    return String.valueOf(cause.getMessage());
  }

  /** The library finds its own classes through the thread's loader. */
  private static <T> T inLibrary(Supplier<T> call) {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(KafkaOptions.class.getClassLoader());
    try {
      return call.get();
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  static Map<String, Object> common(List<String> brokers) {
    return new HashMap<>(
        Map.of(
            "bootstrap.servers",
            brokers,
            "request.timeout.ms",
            2_000,
            "socket.connection.setup.timeout.ms",
            1_000,
            "socket.connection.setup.timeout.max.ms",
            1_000,
            "metadata.max.age.ms",
            5_000,
            "enable.metrics.push",
            false,
            "metric.reporters",
            ""));
  }

  /** Only an idempotent producer retries by default, since another could duplicate a message. */
  Map<String, Object> producer(List<String> brokers, String transactionalId) {
    Map<String, Object> all = common(brokers);
    all.putAll(
        Map.of(
            "linger.ms",
            0,
            "max.block.ms",
            3_000,
            "buffer.memory",
            1 << 20,
            "retry.backoff.ms",
            20,
            "key.serializer",
            StringSerializer.class,
            "value.serializer",
            StringSerializer.class));
    if (!transactionalId.isEmpty()) {
      // An abandoned transaction blocks all consumers until it times out.
      all.putAll(Map.of("transactional.id", transactionalId, "transaction.timeout.ms", 5_000));
    }
    all.putAll(below(PRODUCER));
    // Kafka turns idempotence off for some values of acks and retries, but unless it is off
    // explicitly, still limits the requests in flight.
    Map<String, Object> unlimited = new HashMap<>(all);
    unlimited.remove("max.in.flight.requests.per.connection");
    ProducerConfig config = new ProducerConfig(unlimited);
    boolean idempotent = config.getBoolean("enable.idempotence");
    all.putIfAbsent("enable.idempotence", idempotent);
    all.putIfAbsent("retries", idempotent ? Integer.MAX_VALUE : 0);
    // Kafka refuses a delivery timeout that is shorter than one attempt.
    long attempt = config.getLong("linger.ms") + config.getInt("request.timeout.ms");
    all.putIfAbsent("delivery.timeout.ms", Math.clamp(attempt, DELIVERY_MILLIS, Integer.MAX_VALUE));
    return all;
  }

  Map<String, Object> consumer(List<String> brokers) {
    Map<String, Object> all = common(brokers);
    all.putAll(
        Map.of(
            "isolation.level",
            "read_committed",
            "auto.offset.reset",
            "none",
            "allow.auto.create.topics",
            false,
            "fetch.max.wait.ms",
            20,
            "key.deserializer",
            StringDeserializer.class,
            "value.deserializer",
            StringDeserializer.class));
    all.putAll(below(CONSUMER));
    return all;
  }

  Map<String, String> topic() {
    Map<String, String> all = new HashMap<>(TOPIC_DEFAULTS);
    all.putAll(below(TOPIC));
    return all;
  }

  private Map<String, String> below(String prefix) {
    return given.entrySet().stream()
        .filter(each -> each.getKey().startsWith(prefix))
        .collect(
            Collectors.toMap(
                each -> each.getKey().substring(prefix.length()), Map.Entry::getValue));
  }
}
