package dev.assay.report.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.core.run.TracedEvent;
import dev.assay.core.run.TracedEvent.Kind;
import dev.assay.report.Lines;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogLinesTest {
  private static final long MILLI = 1_000_000;

  private static TracedEvent log(long millis, String node, String bytes) {
    return TracedEvent.of(millis * MILLI, Kind.LOG, node, "", bytes);
  }

  @Test
  void thePiecesOfALineAreOneEventAtTheTimeOfTheFirst() {
    TracedEvent sync = TracedEvent.of(3 * MILLI, Kind.SYNC, "n1", "log", "");
    List<TracedEvent> calls =
        List.of(
            log(1, "n1", "12:00 "),
            log(2, "n2", "up\n"),
            sync,
            log(4, "n1", "elected"),
            log(5, "n1", "\n\nfirst\nsec"),
            log(6, "n1", "ond"));
    assertThat(LogLines.joined(calls, List.of()))
        .containsExactly(
            log(1, "n1", "12:00 elected"),
            log(2, "n2", "up"),
            sync,
            log(5, "n1", "first"),
            log(5, "n1", "second"));
  }

  @Test
  void aNewProcessDoesNotContinueTheLineOfTheKilledOne() {
    List<Entry> starts = new Lines().event(2, new Actor.Node("n1"), "started", null).history();
    List<TracedEvent> calls =
        List.of(log(1, "n1", "half"), log(1, "n2", "a"), log(3, "n1", "up"), log(3, "n2", "b"));
    assertThat(LogLines.joined(calls, starts))
        .containsExactly(log(1, "n1", "half"), log(1, "n2", "ab"), log(3, "n1", "up"));
  }
}
