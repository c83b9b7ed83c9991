package dev.assay.core.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.FaultReport;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReachabilityTest {
  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final Evidence PROVEN = new Evidence(true, "", Map.of());

  private final Reachability reach = new Reachability(NODES);

  private void remove(int id, String way, String node) {
    boolean cut = way.equals("cut");
    List<Link> links =
        NODES.stream()
            .filter(other -> cut && !other.equals(node))
            .flatMap(other -> Stream.of(new Link(node, other), new Link(other, node)))
            .toList();
    var action =
        new FaultAction(id, cut ? ActionKind.CUT : ActionKind.KILL, List.of(node), links, Map.of());
    reach.begun(
        cut ? FaultKind.PARTITION_ONE : FaultKind.KILL,
        new FaultReport(PROVEN, action, cut ? List.of() : List.of(node)));
  }

  @ParameterizedTest
  @CsvSource({"cut, cut", "cut, kill", "kill, cut", "kill, kill"})
  void theVoterIsTheNodeThatNeitherFaultHasRemoved(String first, String second) {
    remove(0, first, "n1");
    assertThat(reach.leastAffected("n2")).isEqualTo("n3");
    assertThat(reach.leastAffected("n3")).isEqualTo("n2");
    remove(1, second, "n3");
    assertThat(NODES).allSatisfy(leader -> assertThat(reach.leastAffected(leader)).isEqualTo("n2"));
  }
}
