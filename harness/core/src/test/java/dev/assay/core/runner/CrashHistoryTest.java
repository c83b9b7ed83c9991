package dev.assay.core.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class CrashHistoryTest {
  private static Entry add(long time, EntryType type, int process) {
    return Entry.line(time, type, new Actor.Client(process), "add", (long) process)
        .withTime(time)
        .withOp(process);
  }

  @Test
  void onlyAnswersBeforeTheCrashCount() {
    List<Entry> history =
        List.of(
            add(0, EntryType.INVOKE, 0),
            add(1, EntryType.INVOKE, 1),
            add(2, EntryType.INVOKE, 2),
            Entry.line(3, EntryType.INVOKE, new Actor.Nemesis(), "kill", Map.of()).withTime(3),
            add(4, EntryType.OK, 0),
            add(5, EntryType.OK, 1),
            add(6, EntryType.FAIL, 2),
            add(7, EntryType.INVOKE, 3));
    assertThat(CrashHistory.cut(history, 5, Map.of()))
        .extracting(each -> each.index() + " " + each.type().name() + " " + each.op())
        .containsExactly(
            "0 INVOKE 0",
            "1 INVOKE 1",
            "2 INVOKE 2",
            "3 OK 0",
            "4 INFO 1",
            "5 INFO 2",
            "6 EVENT -1");
  }
}
