package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.fault.Aim;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Injection;
import dev.assay.core.spi.NodeGroups;
import dev.assay.nemesis.FaultKinds.Group;
import dev.assay.nemesis.FaultKinds.Means;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names, plans and targets in a cluster of three groups, of which the cache is a side service. */
class GroupFaultsTest {
  private static final Means PLAIN = new Means(FakeCluster.ACTIONS, Map.of(), true, true);
  private static final Means LEADERLESS = new Means(FakeCluster.ACTIONS, Map.of(), true, false);
  static final Means MEANS =
      PLAIN.withGroups(
          "db",
          List.of(new Group("etcd", 3, false, PLAIN), new Group("cache", 1, true, LEADERLESS)));
  static final NodeGroups GROUPS = MEANS.nodeGroups(FakeCluster.NODES);

  static List<String> words(String text) {
    return List.of(text.split(" "));
  }

  @ParameterizedTest
  @CsvSource({
    "kill, etcd:kill kill",
    "db:kill, kill",
    "cache:kill etcd:pause, cache:kill etcd:pause",
    "isolate-clients core, core isolate-clients",
    "cache:partition-one, cache:partition-one",
    "cache:process, cache:kill cache:kill-all cache:pause cache:restart"
  })
  void namesExpandWithinTheGroupsThatTheyAddress(String words, String kinds) {
    assertThat(FaultKinds.expand(words(words), 3, MEANS)).isEqualTo(words(kinds));
    assertThat(FaultKinds.expand(MEANS.naming(words(kinds)), 3, MEANS)).isEqualTo(words(kinds));
  }

  @ParameterizedTest
  @CsvSource({
    "zk:kill, 'db, etcd, cache'",
    "db:etcd:kill, unknown group",
    ":kill, unknown fault",
    "etcd:kil, unknown fault",
    "etcd:none, no group",
    "etcd:isolate-clients, clients use",
    "cache:kill-leader, do not report",
    "cache:partition-ring, at least 3",
    "etcd:disk, etcd:disk"
  })
  void aRefusalSaysWhatIsWrong(String word, String message) {
    assertThatThrownBy(() -> FaultKinds.expand(List.of(word), 3, MEANS))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  @Test
  void aKindThatAnotherGroupCannotHaveIsListedAsLeftOut() {
    Means means = PLAIN.withGroups("db", List.of(new Group("etcd", 3, false, LEADERLESS)));
    assertThat(FaultKinds.expand(words("kill-leader"), 3, means)).containsExactly("kill-leader");
    assertThat(FaultKinds.leftOut(words("kill-leader"), 3, means))
        .containsOnlyKeys("etcd:kill-leader");
  }

  @Test
  void aShortRunKeepsNamedKindsAndHitsTheMainLeaderAndEveryGroup() {
    List<String> words = words("mixed cache:mixed db:delay");
    for (long seed = 0; seed < 20; seed++) {
      assertThat(Shortlist.of(words, FaultKinds.expand(words, 3, MEANS), 4, seed))
          .as("seed %d", seed)
          .hasSize(4)
          .contains("delay")
          .containsAnyOf("kill-leader", "pause-leader", "partition-leader")
          .anyMatch(kind -> kind.startsWith("etcd:"))
          .anyMatch(kind -> kind.startsWith("cache:"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "partition, 1, n1, n2 n3 etcd-1 etcd-2 etcd-3 cache-1",
    "partition, 2, n3, n1 n2 etcd-1 etcd-2 etcd-3 cache-1",
    "partition, 2, n1, n3",
    "etcd:partition, 1, etcd-1, n1 n2 n3 etcd-2 etcd-3 cache-1",
    "etcd:partition, 3, etcd-1, n1 n2 n3 cache-1",
    "cache:partition, 0, cache-1, n1 n2 n3 etcd-1 etcd-2 etcd-3",
    "etcd:partition-bridge, 1, etcd-2, etcd-3",
    "delay, 1, n1, clients n2 n3 etcd-1 etcd-2 etcd-3 cache-1",
    "etcd:delay, 1, etcd-1, n1 n2 n3 etcd-2 etcd-3 cache-1"
  })
  void linkFaultsReachAcrossGroups(String kind, int size, String node, String lost) {
    Aim aim = new Aim(List.of(), size, "", List.of(), false);
    assertThat(Targets.action(new Injection(0, kind, aim, Map.of()), aim, GROUPS, true).links())
        .filteredOn(link -> link.from().equals(node))
        .extracting(Link::to)
        .containsExactlyInAnyOrderElementsOf(words(lost));
  }
}
