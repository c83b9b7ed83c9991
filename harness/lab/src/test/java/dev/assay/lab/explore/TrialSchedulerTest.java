package dev.assay.lab.explore;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.assay.lab.Shard;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.lab.explore.Sources.Stage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialSchedulerTest {
  /**
   * The expected seconds are those of commit e51acef8 on the same fake machine. Its scheduler found
   * the bugs in docs/mutants.md. With 0 lanes, the machine's load decides their number.
   */
  @ParameterizedTest
  @CsvSource({
    // lanes, crash states, a stretch's milliseconds; seconds of stretches, learning and states
    "0, true,   1500, 171,  65, 123",
    "0, true,   2000, 170,  72, 127",
    "0, true,   3000, 162,  85, 112",
    "0, true,   5000, 315, 111,  64",
    "0, true,  10000, 468,  12,  36",
    "0, false,  2000, 150,  16,   0",
    "0, false, 10000, 400,  13,   0",
    "1, true,   2000,  90,  68,  22",
    "4, true,   2000, 160,  72, 292"
  })
  void inTheFirstMinutesEachSourceGetsNearlyTheTimeWithWhichTheMutantsWereFound(
      int lanes, boolean states, long stretchMillis, long stretches, long learning, long onStates) {
    FakeMachine machine = new FakeMachine(states, stretchMillis);
    machine.lanes = lanes > 0 ? Lanes.exactly(lanes) : machine.lanes;
    machine.search(ofMinutes(3));
    assertThat(machine.seconds(Purpose.STRETCH, 0, 180)).isGreaterThan(stretches * 85 / 100);
    assertThat(machine.seconds(Purpose.LEARN, 0, 180)).isGreaterThan(learning * 85 / 100);
    // The last stretches may now take the time of a few states.
    assertThat(machine.seconds(Purpose.STATE, 0, 180)).isGreaterThanOrEqualTo(onStates - 20);
  }

  @Test
  void aLongSearchBeginsLikeAShortOne() {
    List<List<Outcome>> firstTrials =
        Stream.of(3, 12)
            .map(minutes -> {
              FakeMachine machine = new FakeMachine(true, 2_000);
              machine.search(ofMinutes(minutes));
              return machine.outcomes.stream().filter(each -> each.endMillis() < 150_000).toList();
            })
            .toList();
    assertThat(firstTrials.getFirst()).hasSizeGreaterThan(20).isEqualTo(firstTrials.getLast());
  }

  @Test
  void afterAllFirstPassesTheLiveSourcesDivideTheTimeAsTheTableSays() {
    FakeMachine machine = new FakeMachine(false, 2_000);
    machine.search(ofMinutes(30));
    assertThat(machine.seconds(Purpose.STRETCH, 900, 1_800)).isCloseTo(225, within(40L));
    assertThat(machine.seconds(Purpose.CRASH, 900, 1_800)).isCloseTo(266, within(40L));
    assertThat(machine.seconds(Purpose.MIX, 900, 1_800)).isCloseTo(266, within(40L));
    assertThat(machine.seconds(Purpose.VARY, 900, 1_800)).isCloseTo(143, within(40L));
  }

  @Test
  void theManualHasTheTable() throws Exception {
    Sources sources = new OneLane(Searches.target(3, true), new Shard(1, 1)).sources;
    List<String> documented =
        Files.readAllLines(Path.of("../../docs/explore.md")).stream()
            .filter(line -> line.matches("\\|[^|]+(\\| \\d+ ){" + Stage.values().length + "}\\|"))
            .map(line -> List.of(line.replaceAll("\\D+", " ").strip().split(" ")).toString())
            .toList();
    assertThat(documented)
        .isEqualTo(
            sources.table.stream()
                .map(row -> Stream.of(Stage.values()).map(row::share).toList().toString())
                .toList());
  }
}
