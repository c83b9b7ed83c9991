package dev.assay.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.play.HistoryTable;
import dev.assay.checker.run.Suspects;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LikeliestCauseTest {
  private static final String FAULT =
      """
      @%2$d nemesis - invoke %4$s#10%1$d - {'fault':%1$d,'phase':'begin'}
      @%2$d nemesis - info %4$s#10%1$d - {'fault':%1$d,'phase':'begin','proven':true,'nodes':['n1']}
      @%3$d nemesis - invoke %4$s#20%1$d - {'fault':%1$d,'phase':'end'}
      @%3$d nemesis - info %4$s#20%1$d - {'fault':%1$d,'phase':'end','proven':true}
      """;

  private static String lead(String faults, String end) {
    List<Entry> history =
        HistoryTable.of(
            """
            @0 nemesis - event run - {'workload':'set'}
            @100 0/n1 s invoke add k 1
            @110 0/n1 s ok add k 1
            """
                + faults
                + "@9000 0/n1 s invoke read k\n@9010 0/n1 s ok read k []\n"
                + end);
    List<Entry> evidence = history.stream().filter(Events::isOfOperation).toList();
    var suspects = new Suspects("durable", evidence, -1, history);
    return new LikeliestCause(suspects, history).find().orElseThrow().sentence();
  }

  @Test
  void aLostWriteFollowsTheFaultAfterItAndNotTheOneBeforeTheRead() {
    String faults =
        FAULT.formatted(1, 500, 900, "kill") + FAULT.formatted(2, 8_000, 8_999, "pause");
    String end =
        "@9020 nemesis - event healed - {}\n@9100 1/n1 s invoke read k\n@9110 1/n1 s ok read k []";
    assertThat(lead(faults, end))
        .isEqualTo(
            "It followed the kill of n1, from 0.5000 s to 0.9000 s (the likeliest of 2 faults).");
    assertThat(lead(faults, "")).startsWith("It followed the pause of n1");
  }

  @Test
  void aLaterFaultIsNoSuspect() {
    assertThat(lead("", FAULT.formatted(1, 9_500, 9_900, "kill")))
        .isEqualTo("No fault preceded it.");
  }
}
