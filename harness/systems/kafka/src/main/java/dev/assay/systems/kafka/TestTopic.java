package dev.assay.systems.kafka;

import dev.assay.plugin.NotDoneException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.TopicExistsException;

/** Creates a run's topic. */
final class TestTopic {
  /** One for each log of the workload (docs/reference/operations.md). */
  private static final int PARTITIONS = 4;

  private static final long SECONDS = 4;

  private TestTopic() {}

  /**
   * Every broker is a replica. All partitions prefer the same leader, so that one fault of the
   * leader tests the failover of all.
   */
  static void create(String name, List<String> brokers, Map<String, String> settings)
      throws ExecutionException, InterruptedException, TimeoutException, NotDoneException {
    Admin admin = Admin.create(KafkaOptions.common(brokers));
    try {
      List<Integer> ids =
          admin.describeCluster().nodes().get(SECONDS, TimeUnit.SECONDS).stream()
              .map(Node::id)
              .sorted()
              .toList();
      if (ids.size() < brokers.size()) {
        throw new NotDoneException("only the brokers " + ids + " have registered");
      }
      Map<Integer, List<Integer>> replicas = new TreeMap<>();
      IntStream.range(0, PARTITIONS).forEach(partition -> replicas.put(partition, ids));
      admin
          .createTopics(List.of(new NewTopic(name, replicas).configs(settings)))
          .all()
          .get(SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof TopicExistsException)) {
        throw e;
      }
    } finally {
      admin.close(Duration.ZERO);
    }
  }
}
