package dev.assay.engine.backend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.engine.RunListener;
import dev.assay.report.history.RunProgress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What is said while a run goes on. */
final class ProgressLinesTest {
  @Test
  void aLineShowsTimeOutcomesRateLeaderAndFaults() {
    RunProgress.Now start = new RunProgress().now();
    RunProgress.Now now =
        new RunProgress.Now(
            7.2,
            "main",
            100,
            2,
            1,
            41.7,
            900,
            9_000,
            3,
            10,
            "n2",
            List.of("kill", "delay"),
            List.of("pause ends"),
            2.6,
            start.course());
    assertThat(ProgressLines.line(7, now))
        .isEqualTo(
            "   7 s, main phase: 100 ok, 2 failed, 1 unknown; 42 ok/s; nothing served for 3 s;"
                + " leader n2; faults: kill, delay, pause ends");
    assertThat(ProgressLines.line(0, start))
        .isEqualTo(
            "   0 s, start phase: 0 ok, 0 failed, 0 unknown; 0 ok/s; leader none; faults: none");
  }

  @Test
  void aLineNamesTheNodesOfAFaultWhileItLasts() {
    ProgressLines lines = new ProgressLines(_ -> {}, () -> 0);
    lines.append(pause("begin"));
    assertThat(lines.line()).endsWith("faults: pause on n1, n3");
    lines.append(pause("end"));
    assertThat(lines.line()).endsWith("faults: none");
  }

  @Test
  void theRateFallsWhileTheHistoryDoesNotGrow() {
    AtomicLong clock = new AtomicLong(1_000_000_000L);
    ProgressLines lines = new ProgressLines(_ -> {}, clock::get);
    lines.append(Entry.line(0, EntryType.EVENT, new Actor.Nemesis(), "phase", "main"));
    for (int i = 0; i < 50; i++) {
      lines.append(Entry.line(0, EntryType.OK, new Actor.Client(0), "read", 1L));
    }
    assertThat(lines.line()).contains("; 50 ok/s");
    clock.set(30_000_000_000L);
    assertThat(lines.line()).contains("; 0 ok/s; nothing served for 30 s");
  }

  @Test
  @Timeout(60)
  void aListenerThatBlocksDoesNotBlockTheSenderOfANotice() {
    Semaphore terminal = new Semaphore(0);
    BlockingQueue<String> told = new LinkedBlockingQueue<>();
    RunListener listener =
        line -> {
          terminal.acquireUninterruptibly();
          told.add(line);
        };
    ProgressLines lines = new ProgressLines(listener, () -> 0);
    try (ProgressLines.Ticker _ = lines.tick()) {
      lines.notice("stopping");
      terminal.release(1_000);
    }
    assertThat(told).contains("stopping");
  }

  private static Entry pause(String phase) {
    Map<String, Object> fields =
        Map.of("fault", 1L, "phase", phase, "applied", true, "nodes", List.of("n3", "n1"));
    return Entry.line(0, EntryType.INFO, new Actor.Nemesis(), "pause", fields);
  }

  @Test
  void theListenerIsNotifiedAtItsIntervalAndOnceAtTheEnd() throws InterruptedException {
    BlockingQueue<String> told = new LinkedBlockingQueue<>();
    RunListener listener =
        new RunListener() {
          @Override
          public void notice(String line) {
            throw new AssertionError("not a status: " + line);
          }

          @Override
          public void status(String line) {
            told.add(line);
          }

          @Override
          public Duration statusEvery() {
            return Duration.ofMillis(1);
          }
        };
    try (ProgressLines.Ticker _ = new ProgressLines(listener, () -> 0).tick()) {
      assertThat(told.poll(30, TimeUnit.SECONDS)).contains("ok/s");
    }
    List<String> rest = List.copyOf(told);
    assertThat(rest).endsWith("").filteredOn(String::isEmpty).hasSize(1);
  }

  @Test
  void aListenerThatCannotOverwriteGetsLines() {
    BlockingQueue<String> told = new LinkedBlockingQueue<>();
    RunListener listener = told::add;
    listener.status("a line");
    listener.status("");
    assertThat(told).containsExactly("a line");
    assertThat(listener.statusEvery()).isEqualTo(Duration.ofSeconds(5));
  }
}
