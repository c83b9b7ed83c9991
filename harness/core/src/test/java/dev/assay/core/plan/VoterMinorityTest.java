package dev.assay.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.Aim;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VoterMinorityTest {
  private static List<String> hit(String order, String first, boolean bareQuorum) {
    Aim drawn = new Aim(List.of(order.split(" ")), 2, first, List.of(), false);
    Aim aim = VoterMinority.limited(drawn, List.of("n1", "n2", "n3"), bareQuorum);
    assertThat(aim.order()).containsExactlyInAnyOrderElementsOf(drawn.order());
    return aim.order().subList(0, aim.size());
  }

  @Test
  void anObserverIsHitInsteadOfASecondVoter() {
    assertThat(hit("n2 n1 n5 n3 n4", "", false)).containsExactly("n2", "n5");
    assertThat(hit("n2 n1 n5 n3 n4", "n3", false)).containsExactly("n3", "n5");
  }

  @Test
  void aBareQuorumLacksOnlyVoters() {
    assertThat(hit("n4 n5 n2 n1 n3", "", true)).containsExactly("n2");
  }
}
