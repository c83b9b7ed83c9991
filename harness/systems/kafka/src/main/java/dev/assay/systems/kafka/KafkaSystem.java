package dev.assay.systems.kafka;

import dev.assay.core.run.Arguments;
import dev.assay.core.run.Padding;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.SystemDefinition;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.system.ProtocolSystem;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Kafka's clients and status. A run has one topic, and the leader is that of its first partition.
 */
public final class KafkaSystem extends ProtocolSystem {
  private final AtomicInteger opened = new AtomicInteger();
  private volatile KafkaOptions options = new KafkaOptions(Map.of());

  /** Empty until the set-up. */
  private volatile String topic = "";

  public KafkaSystem() {
    super("kafka", "kafka-txn");
  }

  @Override
  public String name() {
    return "kafka";
  }

  @Override
  public SystemDefinition define(Map<String, String> settings) {
    Map<String, String> given = new TreeMap<>(settings);
    Arguments.refuse(
        "node".equals(given.remove(FOLLOWS)), "Kafka's clients always follow the leader");
    options = new KafkaOptions(given);
    options.validate();
    return definition("");
  }

  @Override
  public Map<String, String> unsupportedWorkloads() {
    Map<String, String> unsupported = new TreeMap<>(super.unsupportedWorkloads());
    options.obstacleToTransactions().ifPresent(why -> unsupported.put("kafka-txn", why));
    return unsupported;
  }

  @Override
  public boolean followsLeader() {
    return true;
  }

  @Override
  public int largestValue(Map<String, String> settings) {
    return Padding.MAX_BYTES;
  }

  @Override
  protected OperationClient open(String node, String address) {
    return new LogClient(
        options,
        List.copyOf(addresses().values()),
        opened.incrementAndGet(),
        created -> topic = created);
  }

  @Override
  public NodeStatus status(NodePlan plan) {
    return BrokerStatus.ask(
        "127.0.0.1",
        plan.clientPort(),
        new BrokerIdentity.Started(
            List.of(plan.name(), plan.hosts().getOrDefault(plan.name(), ""))),
        topic);
  }

  @Override
  public NodeStatus statusOf(String host, int port) {
    List<BrokerAddress> all = addresses().values().stream().map(BrokerAddress::parse).toList();
    return BrokerStatus.ask(
        host, port, new BrokerIdentity.Endpoint(new BrokerAddress(host, port), all), topic);
  }
}
