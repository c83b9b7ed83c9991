package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Cluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Changes of a ring whose nodes answer by a script. */
final class RingClusterTest {
  private static final FaultAction CHANGE =
      new FaultAction(0, ActionKind.RING_CHANGE, List.of("n2", "n1"), List.of(), Map.of());

  private final VirtualTimeDriver driver = new VirtualTimeDriver();
  private final List<String> asked = new ArrayList<>();
  private final List<Evidence> told = new ArrayList<>();

  /** An empty answer is silence, and so is all behind the last one. */
  private void leaveAndJoin(String... answers) {
    Cluster unused =
        (Cluster)
            java.lang.reflect.Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Cluster.class},
                (_, method, _) -> {
                  throw new AssertionError(method);
                });
    RingCluster ring =
        new RingCluster(
            unused,
            driver,
            3,
            (node, version, done) -> {
              int turn = asked.size();
              asked.add(node + " " + version);
              if (turn < answers.length && !answers[turn].isEmpty()) {
                done.accept(answers[turn]);
              }
            });
    ring.inject(CHANGE, told::add);
    ring.heal(CHANGE, told::add);
    assertThat(driver.runUntil(() -> told.size() == 2, Long.MAX_VALUE)).isTrue();
  }

  @Test
  void theNextNodeResumesUntilTheViewIsAsWanted() {
    leaveAndJoin(
        "view 1 of e1,e2,e3; 0", "", "no server", "view 4 of e1,e3; 7", "view 6 of e1,e3,e2; 7");
    assertThat(asked).containsExactly("n2 0", "n1 1", "n2 1", "n1 1", "n2 4");
    assertThat(told).allMatch(Evidence::proven);
    assertThat(told.getFirst().proof()).isEqualTo("attempt 4, by n1: view 4 of e1,e3; 7");
  }

  @Test
  void withoutAViewThatWasReadBackNothingIsProven() {
    leaveAndJoin("view 1 of e1,e2,e3; 0");
    assertThat(told).noneMatch(Evidence::proven);
  }
}
