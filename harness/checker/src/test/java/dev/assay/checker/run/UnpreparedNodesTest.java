package dev.assay.checker.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnpreparedNodesTest {
  /** The deadline runs from 100 to 200. */
  @ParameterizedTest
  @CsvSource({
    "preparing 190, UNKNOWN",
    "preparing 110; preparing 150; prepared 170, UNKNOWN",
    "preparing 110; prepared 130, INVALID",
    "preparing 10; prepared 110, INVALID",
    "preparing 10; died 20, INVALID",
    "preparing 10; crash 20, INVALID",
    "preparing 210, INVALID"
  })
  void onlyAWaitThatUsedUpTheDeadlineExcusesIt(String events, Verdict expected) {
    List<Entry> history = new ArrayList<>();
    for (String event : events.split("; ", -1)) {
      String[] words = event.split(" ", 2);
      Actor actor = words[0].equals(Events.CRASH) ? new Actor.Nemesis() : new Actor.Node("n1");
      history.add(
          new Entry(
              history.size(),
              Long.parseLong(words[1]),
              EntryType.EVENT,
              actor,
              words[0],
              -1,
              null,
              Map.of("detail", "it failed"),
              null,
              null,
              null,
              null));
    }
    Guarantee missed = Guarantee.invalid("progress", "no-progress", "Late.", List.of(), List.of());
    assertThat(new GapExcuses(history).stall(missed, 100, 200).verdict()).isEqualTo(expected);
  }
}
