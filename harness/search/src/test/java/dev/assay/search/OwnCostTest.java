package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnCostTest {
  private static Entry event(long millis, String node, String f, String value) {
    return Entry.line(0, EntryType.EVENT, new Actor.Node(node), f, value)
        .withTime(millis * 1_000_000);
  }

  @Test
  void countsLaunchesSetUpAndCleanupButNeitherTheElectionNorTheTest() {
    List<Entry> history =
        List.of(
            event(100, "n1", Events.STARTED, ""),
            event(120, "n2", Events.STARTED, ""),
            event(300, "n1", Events.PHASE, "set-up"),
            event(600, "n1", Events.LEADER, ""),
            event(650, "n1", Events.PHASE, "main"),
            event(900, "n2", Events.LEADER, ""),
            event(950, "n1", Events.STARTED, ""),
            event(2_000, "n1", Events.END, ""));
    assertThat(OwnCost.millis(2_007, history)).isEqualTo(120 + 50 + 7);
  }
}
