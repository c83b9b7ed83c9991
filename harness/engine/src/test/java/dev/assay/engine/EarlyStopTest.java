package dev.assay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Guarantee;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** A run of the workload {@code counter}, whose reads may miss an increment. */
class EarlyStopTest {
  private final List<Entry> history = new ArrayList<>();
  private final List<Guarantee> reported = new ArrayList<>();
  private EarlyStop stop = EarlyStop.onVirtualTime("counter", reported::add);
  private long count;

  private void append(EntryType type, Actor actor, String f, Object value) {
    history.add(Entry.line(history.size(), type, actor, f, value));
    stop.append(history.getLast());
  }

  private void did(String f, long value) {
    append(EntryType.INVOKE, new Actor.Client(0), f, value);
    append(EntryType.OK, new Actor.Client(0), f, value);
  }

  private void work(int rounds) {
    for (int round = 0; round < rounds; round++) {
      did("increase", 1);
      did("read", ++count);
    }
  }

  @Test
  void aViolationIsReportedOnceBeforeTheHistoryHasGrownByAQuarter() {
    work(100);
    assertThat(reported).isEmpty();
    did("read", 0);
    work(25);
    assertThat(reported).extracting(Guarantee::name).containsExactly("counter");
    work(100);
    assertThat(reported).hasSize(1);
  }

  @Test
  void aShortHistoryStopsAtTheEntryOfItsViolation() {
    work(50);
    did("read", 0);
    assertThat(reported).hasSize(1);
  }

  @Test
  void entriesThatArriveDuringACheckAreInTheNextOne() {
    Queue<Runnable> checks = new ArrayDeque<>();
    stop = new EarlyStop("counter", PrefixSchedule.untimed(), checks::add, 1 << 20, reported::add);
    work(10);
    did("read", 0);
    assertThat(checks).hasSize(1);
    checks.remove().run();
    work(1);
    assertThat(reported).isEmpty();
    checks.remove().run();
    work(1);
    assertThat(reported).hasSize(1);
  }

  @Test
  void aHistoryThatOutgrowsItsMemoryIsLeftToTheFinalCheck() {
    stop = new EarlyStop("counter", PrefixSchedule.untimed(), Runnable::run, 8192, reported::add);
    work(100);
    did("read", 0);
    work(100);
    assertThat(reported).isEmpty();
  }

  @Test
  void aMalformedHistoryDoesNotDisturbTheRecording() {
    append(EntryType.OK, new Actor.Client(0), "read", 5L);
    work(10);
    assertThat(reported).isEmpty();
  }

  @Test
  void nothingIsLeftToStopInTheFinalPhase() {
    work(1);
    append(EntryType.EVENT, new Actor.Nemesis(), Events.PHASE, Events.FINAL);
    did("read", 0);
    work(10);
    assertThat(reported).isEmpty();
  }

  @Test
  void aRunStopsOnlyForItsFirstViolation() {
    work(3);
    did("read", 0);
    long first = history.getLast().index();
    did("read", 0);
    assertThat(EarlyStop.stopsFor(history, "counter", "counter", first)).isTrue();
    assertThat(EarlyStop.stopsFor(history, "counter", "counter", first + 2)).isFalse();
    assertThat(EarlyStop.stopsFor(history, "counter", "survives", first)).isFalse();
    assertThat(EarlyStop.stopsFor(history, "lock", "counter", first)).isFalse();
  }
}
