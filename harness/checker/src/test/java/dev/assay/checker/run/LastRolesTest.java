package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/** The reason of {@code recovers}, if the nodes answer but do not have exactly one leader. */
final class LastRolesTest {
  private static String reason(String n1, String n2, String n3) {
    List<Entry> history = new ArrayList<>();
    BiConsumer<String, Map<String, Object>> event =
        (name, value) ->
            history.add(
                Entry.line(history.size(), EntryType.EVENT, new Actor.Nemesis(), name, value));
    event.accept(Events.RUN, Map.of("nodes", List.of("n1", "n2", "n3")));
    event.accept(Events.HEALED, Map.of("deadlineMillis", 9_000L));
    event.accept(Events.NOT_SERVING, Map.of("n1", n1, "n2", n2, "n3", n3, "zk-1", "leader"));
    event.accept(Events.END, Map.of());
    Guarantee result = new RecoveryChecker().check(history, Limits.DEFAULT).getFirst();
    assertThat(result.anomaly()).isEqualTo("no-recovery");
    return result.reason();
  }

  @Test
  void theLeadersOfTheMainGroupAreNamed() {
    assertThat(reason("leader (leads: true)", "leader in epoch 3; its log ends: x", "follower"))
        .isEqualTo(
            "The system did not recover within 9000 ms after everything was healed: n1 and n2 both"
                + " lead.");
    assertThat(reason("leader", "standalone", "leader")).endsWith(": n1, n2 and n3 all lead.");
    assertThat(reason("follower", "follower (leader)", "observer")).endsWith(": no node leads.");
  }

  @Test
  void anyOtherAnswerMeansThatANodeDoesNotServe() {
    assertThat(reason("leader", "leader", "looking")).contains("Not serving: ");
    assertThat(reason("leader", "follower", "follower")).contains("Not serving: ");
    assertThat(reason("leader changed", "leader changed", "follower")).contains("Not serving: ");
  }
}
