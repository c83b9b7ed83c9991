package dev.assay.systems.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaOptionsTest {
  @ParameterizedTest
  @CsvSource({"producer.ssl.truststore.location", "consumer.sasl.mechanism"})
  void aSecurityOptionThatThePlainProtocolIgnoresIsRefused(String key) {
    assertThatThrownBy(() -> new KafkaOptions(Map.of(key, "x")).validate())
        .hasMessageStartingWith("Kafka would ignore " + key);
  }

  @ParameterizedTest
  @CsvSource({
    "acks, all, 2147483647",
    "acks, 1, 0",
    "acks, 0, 0",
    "enable.idempotence, false, 0",
    "retries, 0, 0"
  })
  void onlyAnIdempotentProducerRetries(String name, String value, int retries) {
    KafkaOptions options = new KafkaOptions(Map.of("producer." + name, value));
    options.validate();

    Map<String, Object> producer = options.producer(List.of("n1:1"), "");
    assertThat(producer).containsEntry(name, value);
    assertThat(new ProducerConfig(producer).getInt("retries")).isEqualTo(retries);
    assertThat(new ProducerConfig(producer).getBoolean("enable.idempotence"))
        .isEqualTo(retries > 0);
  }

  @ParameterizedTest
  @CsvSource({
    "acks, all, true",
    "acks, 1, false",
    "retries, 0, false",
    "enable.idempotence, false, false"
  })
  void transactionsAreOfferedOnlyWithAnIdempotentProducer(String name, String value, boolean can) {
    Map<String, String> unsupported =
        new KafkaSystem()
            .define(Map.of("producer." + name, value))
            .clients()
            .unsupportedWorkloads();

    assertThat(unsupported).doesNotContainKey("kafka");
    assertThat(unsupported.containsKey("kafka-txn")).isEqualTo(!can);
  }

  @ParameterizedTest
  @CsvSource({"linger.ms, 5, 3000", "linger.ms, 1500, 3500", "request.timeout.ms, 4000, 4000"})
  void theDeliveryTimeoutAllowsOneAttempt(String name, String value, int millis) {
    KafkaOptions options = new KafkaOptions(Map.of("producer." + name, value));
    options.validate();

    assertThat(options.producer(List.of("n1:1"), "")).containsEntry("delivery.timeout.ms", millis);
  }

  @Test
  void withoutIdempotenceManyRequestsMayBeInFlight() {
    KafkaOptions options =
        new KafkaOptions(
            Map.of("producer.acks", "1", "producer.max.in.flight.requests.per.connection", "9"));
    options.validate();

    assertThat(options.producer(List.of("n1:1"), "")).containsEntry("enable.idempotence", false);
  }

  @Test
  void theTopicInheritsNeitherCompressionNorCompactionFromTheBroker() {
    assertThat(new KafkaOptions(Map.of("topic.retention.ms", "60000")).topic())
        .containsEntry("compression.type", "producer")
        .containsEntry("cleanup.policy", "delete")
        .containsEntry("retention.ms", "60000");
  }

  @ParameterizedTest
  @CsvSource({
    "producer.ack, 1, unknown option producer.ack",
    "acks, 1, unknown option acks",
    "producer.acks, 2, Invalid value 2",
    "producer.max.in.flight.requests.per.connection, 6, at most 5",
    "producer.delivery.timeout.ms, 100, delivery.timeout.ms should be",
    "producer.interceptor.classes, no.Such, no.Such",
    "consumer.enable.auto.commit, true, enable.auto.commit cannot be",
    "consumer.group.id, g, Assay sets consumer.group.id itself"
  })
  void aWrongOptionIsRefused(String name, String value, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(new KafkaOptions(Map.of(name, value))::validate)
        .withMessageContaining(message);
  }
}
