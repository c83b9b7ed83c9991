package dev.assay.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.spi.Cluster.NodeStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class VoterListTest {
  private final VoterList list = new VoterList(List.of("n1", "n2", "n3"), List.of("n3", "n5"));

  private List<String> after(String node, String mode, Map<String, String> state) {
    list.note(node, new NodeStatus(!mode.isEmpty(), mode, -1, "", state));
    return list.voters();
  }

  @Test
  void aDeclaredLearnerVotesOnceItReportsThat() {
    assertThat(after("n3", "follower", Map.of())).containsExactly("n1", "n2");
    assertThat(after("n3", "follower", Map.of("voter", "n1"))).containsExactly("n1", "n2");
    assertThat(after("n3", "follower", Map.of("voter", "True"))).containsExactly("n1", "n2", "n3");
  }

  @Test
  void anObserverStaysOneWhileItIsDownOrLooking() {
    assertThat(after("n2", "observer", Map.of())).containsExactly("n1");
    assertThat(after("n2", "", Map.of())).containsExactly("n1");
    assertThat(after("n2", "looking", Map.of())).containsExactly("n1");
    assertThat(after("n2", "follower", Map.of())).containsExactly("n1", "n2");
  }

  @Test
  void aLeaderVotes() {
    assertThat(after("n3", "leader", Map.of())).contains("n3");
  }
}
