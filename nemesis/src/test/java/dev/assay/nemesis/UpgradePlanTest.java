package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.NodeGroups;
import dev.assay.history.fault.Parameters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UpgradePlanTest {
  @Test
  void eachNodeChangesOnceEachWayWithOtherFaultsBetween() {
    List<String> nodes = List.of("n1", "n2", "n3");
    for (int seed = 0; seed < 50; seed++) {
      List<PlannedFault> plan =
          RandomPlan.draw(
              List.of("kill", "partition", "rollback", "upgrade"),
              NodeGroups.of(nodes),
              Duration.ofSeconds(60),
              new Seed(seed),
              List.of(),
              true,
              FaultPolicy.DEFAULT);
      List<String> kinds = plan.stream().map(PlannedFault::kind).toList();
      assertThat(nodes(plan, "upgrade"))
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(nodes)
          .isEqualTo(nodes(plan, "rollback").reversed());
      assertThat(kinds.lastIndexOf("upgrade")).isLessThan(kinds.indexOf("rollback"));
      assertThat(kinds.subList(kinds.indexOf("upgrade"), kinds.lastIndexOf("upgrade")))
          .as("seed %d", seed)
          .contains("kill");
    }
  }

  private static List<String> nodes(List<PlannedFault> plan, String kind) {
    return plan.stream()
        .filter(it -> it.kind().equals(kind))
        .map(it -> it.texts(Parameters.ORDER).getFirst())
        .toList();
  }
}
