package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultStrikeTest {
  /** Clients of n1 and n2 write while n2 leads; at 30 ms n1 is to be killed, and dies at 36 ms. */
  private static final String HISTORY =
      """
      {"time":1,"type":"event","process":"n2","f":"leader","value":{"node":"n2","epoch":1}}
      {"time":2,"type":"event","process":"nemesis","f":"phase","value":"main"}
      {"time":10,"type":"invoke","process":1,"f":"write","op":1,"value":1,"node":"n1"}
      {"time":12,"type":"invoke","process":2,"f":"write","op":2,"value":2,"node":"n2"}
      {"time":14,"type":"ok","process":1,"f":"write","op":1,"value":1,"node":"n1"}
      {"time":16,"type":"invoke","process":1,"f":"read","op":3,"node":"n1"}
      {"time":30,"type":"invoke","process":"nemesis","f":"kill","op":4,\
      "value":{"fault":7,"phase":"begin"}}
      {"time":33,"type":"ok","process":2,"f":"write","op":2,"value":2,"node":"n2"}
      {"time":36,"type":"event","process":"n1","f":"died","value":{"provoked":true,"detail":""}}
      {"time":40,"type":"info","process":"nemesis","f":"kill","op":4,\
      "value":{"fault":7,"phase":"begin","applied":true,"proven":true,\
      "nodes":["n1"],"links":[],"waitedMillis":1}}
      {"time":41,"type":"info","process":1,"f":"read","op":3,"error":"connection lost","node":"n1"}
      """;

  private static List<Entry> history() {
    List<Entry> entries = new ArrayList<>();
    for (String line : HISTORY.lines().toList()) {
      Entry entry = EntryJson.parse("{\"index\":" + entries.size() + "," + line.substring(1));
      entries.add(entry.withTime(entry.time() * 1_000_000));
    }
    return entries;
  }

  @Test
  void reportsTheLeaderTheOpenOperationsAndTheLatestRequest() {
    FaultStrike strike = FaultStrike.all(history(), List.of()).getFirst();
    assertThat(strike.fault()).isEqualTo(7);
    assertThat(strike.nanos()).isEqualTo(21_000_000);
    assertThat(strike.feltNanos()).isEqualTo(5_000_000);
    assertThat(strike.told())
        .isEqualTo(
            "n2 was leader, and 1 operation was in flight at n1; 20.0 ms earlier, a client had sent"
                + " read to n1");
  }

  @Test
  void aLineThatShowsTheViolationCountsMoreThanAnotherOne() {
    List<Entry> history = history();
    FaultStrike strike = FaultStrike.all(history, List.of(history.get(7))).getFirst();
    assertThat(strike.last()).isEqualTo(history.get(7));
    assertThat(strike.told()).endsWith("3.0 ms earlier, n2 had answered write");
  }

  @Test
  void aFaultWithoutEffectIsNotReportedAsAStrike() {
    List<Entry> history = new RunHistory().event("phase", "main").notApplied(1, "kill").build();
    assertThat(FaultStrike.all(history, List.of())).isEmpty();
  }
}
