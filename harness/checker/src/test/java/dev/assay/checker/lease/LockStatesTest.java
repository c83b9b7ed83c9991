package dev.assay.checker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.lease.LockStates.End;
import dev.assay.checker.lease.LockStates.Hold;
import org.junit.jupiter.api.Test;

final class LockStatesTest {
  private static LockStates after(LeaseHistory history) {
    LockStates states = new LockStates(LeaseHistory.CLIENTS, _ -> {});
    history.entries().forEach(states::accept);
    return states;
  }

  @Test
  void aClientWaitsThroughRefusalsAndUnknownOutcomesUntilItReleases() {
    LeaseHistory history =
        new LeaseHistory().holds(0, 0, 1).polls(1, 2, 2).info(2, "acquire", 2, 3);
    assertThat(after(history).holders()).containsExactly(0);
    assertThat(after(history).waiters()).containsExactly(1, 2);
    assertThat(after(history.releases(2, 4)).waiters()).containsExactly(1);
    assertThat(after(history.ended(1, 5)).waiters()).isEmpty();
  }

  @Test
  void aCandidateWaitsUntilItLeads() {
    LeaseHistory history = new LeaseHistory().on("e0").ok(0, "campaign", 0, 1);
    assertThat(after(history).waiters()).containsExactly(0);
    assertThat(after(history).isFull(lead("e0"))).isFalse();
    LockStates leading = after(history.ok(0, "lead", 2, 3));
    assertThat(leading.waiters()).isEmpty();
    assertThat(leading.isFull(lead("e0"))).isTrue();
    assertThat(leading.isFull(lead("e1"))).isFalse();
  }

  private static Entry lead(String key) {
    return new LeaseHistory().on(key).invoke(1, "lead", 0).entries().getLast();
  }

  @Test
  void aHoldEndsInOneOfFourWays() {
    LeaseHistory history = new LeaseHistory();
    history.holds(0, 0, 1).info(0, "alive", 2, 3).info(0, "release", 4, 9);
    history.holds(1, 10, 11).fail(1, "alive", 12, 13, "expired");
    history.holds(2, 20, 21).ended(2, 22).holds(3, 30, 31);
    var holds = LockStates.holds(history.entries());
    assertThat(holds)
        .extracting(Hold::end)
        .containsExactly(End.RELEASED, End.LOST, End.CLIENT_ENDED, End.OPEN);
    assertThat(holds)
        .extracting(Hold::untilNanos)
        .containsExactly(4_000_000L, 13_000_000L, 22_000_000L, Long.MAX_VALUE);
  }
}
