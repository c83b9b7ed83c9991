package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.LeaderSeen;
import dev.assay.checker.verdict.Guarantee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which faults and changes of leader a counterexample names. */
class CircumstanceTest {
  private final List<Entry> history = new ArrayList<>();

  private Entry line(long second, EntryType type, Actor actor, String f, Object value) {
    history.add(Entry.line(history.size(), type, actor, f, value).withTime(second * 1_000_000_000));
    return history.getLast();
  }

  private void fault(long from, long to, String kind, Map<String, Object> more) {
    for (String phase : List.of("begin", "end")) {
      Map<String, Object> value =
          new HashMap<>(
              Map.of(
                  "fault",
                  from,
                  "phase",
                  phase,
                  "applied",
                  true,
                  "proven",
                  true,
                  "nodes",
                  List.of("n1")));
      value.putAll(more);
      for (EntryType type : List.of(EntryType.INVOKE, EntryType.INFO)) {
        line(phase.equals("begin") ? from : to, type, new Actor.Nemesis(), kind, value);
      }
    }
  }

  private void leader(long second, String node) {
    line(
        second,
        EntryType.EVENT,
        new Actor.Node(node),
        "leader",
        Map.of("node", node, "epoch", -1L));
  }

  private List<String> story(long from, long to) {
    List<Entry> evidence =
        LongStream.of(from, to)
            .mapToObj(second -> line(second, EntryType.EVENT, new Actor.Client(1), "seen", "x"))
            .toList();
    Checker broken =
        (_, _) -> List.of(Guarantee.invalid("durable", "lost", "Lost.", List.of(), evidence));
    return Judge.judge(history, List.of(broken), Limits.DEFAULT).guarantees().getFirst().story();
  }

  @Test
  void overlappingAndImmediatelyPrecedingFaultsAreNamed() {
    leader(0, "n1");
    fault(1, 2, "kill", Map.of());
    fault(3, 4, "pause", Map.of("proven", false));
    fault(5, 8, "partition", Map.of("flapMillis", 600L));
    fault(6, 7, "reset", Map.of("applied", false, "proven", false));
    leader(7, "n2");
    fault(12, 13, "stop", Map.of());
    leader(12, "n3");
    assertThat(story(6, 10))
        .containsExactly(
            "Lost.",
            "Shortly before: pause of n1 (not proven), from 3.0000 s to 4.0000 s.",
            "Meanwhile: partition (flapping every 600 ms) of n1, from 5.0000 s to 8.0000 s.",
            "Meanwhile: n2 replaces n1 as leader, seen at 7.0000 s.");
  }

  @Test
  void aClientsDelayIsGivenSinceItCanOutlastItsFault() {
    fault(5, 6, "client-delay", Map.of("delayMillis", 4_620L));
    assertThat(story(5, 10).getLast()).contains("client-delay", " by 4620 ms, from 5.0000 s");
  }

  @Test
  void ofManyFaultsThoseNearestToTheEvidenceAreNamed() {
    LongStream.range(0, 50)
        .forEach(i -> fault(10 * i, 10 * i + 2, i == 3 ? "partition" : "kill", Map.of()));
    assertThat(story(31, 600)).hasSize(5).anyMatch(line -> line.startsWith("Meanwhile: partition"));
  }

  @Test
  void aFaultLongBeforeIsNotNamedAndAMissingEpochIsEmpty() {
    leader(0, "n1");
    fault(1, 2, "kill", Map.of());
    assertThat(story(20, 21)).isEmpty();
    assertThat(Judge.judge(history, List.of(), Limits.DEFAULT).leaders())
        .containsExactly(new LeaderSeen(0, "n1", ""));
  }
}
