package dev.assay.core.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class VarietyTest {
  private static final List<Variety> DRAWN =
      IntStream.range(0, 500).mapToObj(seed -> Variety.draw(new Seed(seed).random())).toList();

  @Test
  void theDrawsReachBothTails() {
    assertThat(DRAWN)
        .anyMatch(it -> it.timing().sync().least() > 5 * it.timing().latency().most())
        .anyMatch(it -> it.timing().latency().least() > 3 * it.timing().sync().most())
        .extracting(Variety::keys)
        .contains(0, 1, 2, 16);
  }

  @Test
  void anElectionAlwaysFitsIntoAShortTimeout() {
    assertThat(DRAWN)
        .extracting(Variety::timing)
        .allMatch(it -> 4 * it.latency().most() + 12 * it.sync().most() < 60_000);
  }

  @Test
  void itsEntriesAndItsJsonRestoreIt() {
    JsonMapper json = new JsonMapper();
    for (Variety each : DRAWN.subList(0, 20)) {
      assertThat(Variety.USUAL.with(each.entries())).isEqualTo(each);
      assertThat(json.readValue(json.writeValueAsString(each), Variety.class)).isEqualTo(each);
    }
    assertThat(Variety.USUAL.lines()).isEmpty();
  }

  @Test
  void readsTheJournalsOfEarlierReleases() {
    String first =
        """
        {"latency": {"least": 70, "most": 90}, "sync": {"least": 200, "most": 1000},
         "preemption": 3, "keys": 2\
        """;
    String later =
        """
        , "without": ["cas"], "tuning": {"snap": "7"}, "valueBytes": 99, "extras": ["deletes"],
        "classArchive": true}
        """;
    JsonMapper json = new JsonMapper();
    String shared = "latencyMicros=70-90, preemption=3, keys=2";
    assertThat(json.readValue(first + "}", Variety.class).text()).isEqualTo(shared);
    assertThat(json.readValue(first + later, Variety.class).text())
        .isEqualTo(
            shared
                + ", with=deletes, without=cas, tuning=snap:7, valueBytes=99, classArchive=true");
    assertThat(json.<JsonNode>valueToTree(json.readValue(first + later, Variety.class)))
        .isEqualTo(json.readTree(first + later));
  }

  @ParameterizedTest
  @CsvSource({
    "latencyMicros, 10-300",
    "latencyMicros, 300-",
    "syncMicros, 900-800",
    "syncMicros, 100-99999999999",
    "preemption, 0",
    "keys, -1",
    "keys, many"
  })
  void aValueOutsideItsBoundsIsRefused(String name, String value) {
    assertThatThrownBy(() -> Variety.USUAL.with(Map.of(name, value)))
        .hasMessageStartingWith(name + " must be")
        .hasMessageEndingWith("not '" + value + "'");
  }
}
