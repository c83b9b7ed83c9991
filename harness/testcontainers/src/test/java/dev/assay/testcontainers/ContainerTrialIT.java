package dev.assay.testcontainers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.testcontainers.containers.Network;
import org.testcontainers.lifecycle.Startables;

@Tag("release")
@Timeout(300)
@EnabledIfEnvironmentVariable(named = "ASSAY_REQUIRE_DOCKER", matches = "1")
class ContainerTrialIT {
  private static final Map<String, String> QUICK = Map.of("tickTime", "200");

  @Test
  void runningContainersGetFaultsAndAreRestoredWithTheirData() throws Exception {
    try (Network network = Network.newNetwork();
        ReferenceServerContainer neighbour = new ReferenceServerContainer().withNetwork(network)) {
      List<ReferenceServerContainer> nodes = ReferenceServerContainer.ensemble(3, network, QUICK);
      try {
        Startables.deepStart(Stream.concat(nodes.stream(), Stream.of(neighbour))).join();
        ContainerTrial.Outcome outcome =
            ContainerTrial.of(nodes)
                .settings(QUICK)
                .faults("kill-all", "pause", "partition")
                .timeLimit(Duration.ofSeconds(12))
                .seed(30)
                .run();
        outcome.requireValid();
        assertThat(outcome.judgement().kindsProven()).contains("kill-all", "pause", "partition");
        var theirs =
            neighbour.getCurrentContainerInfo().getNetworkSettings().getNetworks().keySet();
        assertThat(theirs).hasSize(1);
        for (ReferenceServerContainer node : nodes) {
          assertThat(node.getCurrentContainerInfo().getNetworkSettings().getNetworks())
              .containsOnlyKeys(theirs);
          assertThat(keys(node)).hasSize(2);
        }
        assertThat(keys(neighbour)).containsExactly("zookeeper");
      } finally {
        nodes.forEach(ReferenceServerContainer::stop);
      }
    }
  }

  private static List<String> keys(ReferenceServerContainer server) throws Exception {
    CountDownLatch connected = new CountDownLatch(1);
    ZooKeeper client = new ZooKeeper(server.getConnectString(), 60_000, _ -> connected.countDown());
    try {
      assertThat(connected.await(1, TimeUnit.MINUTES)).isTrue();
      return client.getChildren("/", false);
    } finally {
      client.close();
    }
  }

  @Test
  void aServerThatForgetsItsDataIsInvalid() throws Exception {
    ReferenceServerContainer forgetful =
        new ReferenceServerContainer().withTmpFs(Map.of("/data", "rw"));
    ContainerTrial.Outcome outcome =
        ContainerTrial.of(List.of(forgetful))
            .workload("set")
            .faults("kill")
            .timeLimit(Duration.ofSeconds(5))
            .seed(30)
            .run();
    assertThatThrownBy(outcome::requireValid).hasMessageStartingWith("INVALID");
    assertThat(forgetful.isRunning()).isFalse();
  }
}
