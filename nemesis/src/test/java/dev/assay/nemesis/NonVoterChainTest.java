package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Role;
import dev.assay.core.run.Seed;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class NonVoterChainTest {
  private static final FaultTarget SIDE =
      new FaultTarget.Current(List.of(Role.LEADER, new Role("n4"), new Role("n5")), List.of());

  private static List<FaultTarget> targets(String kind) {
    var stretches = new Stretches(List.of(kind), 3, List.of("n4", "n5"), new Seed(1));
    return LongStream.rangeClosed(1, 8)
        .mapToObj(number -> new Plan(stretches.draw(number, false).steps()))
        .flatMap(plan -> plan.faults().stream())
        .map(fault -> fault.target())
        .toList();
  }

  @Test
  void anEarlyStretchCutsTheLeaderOffWithTheNonVotersIfPartitionsAreAllowed() {
    assertThat(targets("partition")).contains(SIDE);
    assertThat(targets("kill")).isNotEmpty().doesNotContain(SIDE);
  }
}
