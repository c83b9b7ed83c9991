package dev.assay.core.runner;

import static dev.assay.core.runner.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.view.ClusterView;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RoleWaitTest {
  private final World world = new World(1);
  private final ClusterView view = new ClusterView(world.driver, world.cluster);
  private final List<Boolean> seen = new ArrayList<>();

  @Test
  void aChangeOfRoleIsSeenWithinMillisecondsAndCountsForTheWholeRun() {
    world.cluster.leader = "n1";
    view.awaitRole("n2", "leader", 5 * SECOND, seen::add);
    world.driver.after(SECOND, () -> world.cluster.leader = "n2");
    assertThat(world.driver.runUntil(() -> !seen.isEmpty(), SECOND + SECOND / 50)).isTrue();
    assertThat(seen).containsExactly(true);
    assertThat(view.leader()).isEqualTo("n2");
  }

  @Test
  void aRoleThatTheNodeHasAllTheTimeDoesNotCount() {
    world.cluster.leader = "n1";
    view.awaitRole("n1", "leader", SECOND, seen::add);
    var _ = world.driver.runUntil(() -> false, 2 * SECOND);
    assertThat(seen).containsExactly(false);
  }
}
