package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.run.CircumstanceFinder;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.report.history.ReportInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The report of a violation in the last of 50 stretches, each of 8 overlapping faults. */
final class StretchReportTest {
  private final List<Entry> history = new ArrayList<>();

  private void line(EntryType type, String f, Map<String, Object> value) {
    int index = history.size();
    history.add(
        Entry.line(index, type, new Actor.Nemesis(), f, value)
            .withTime(index * 1_000_000L)
            .withOp(index / 2));
  }

  private ReportInput input() {
    for (long step = 0; step < 50 * 16; step++) {
      Map<String, Object> value = new HashMap<>(Map.of("proven", true, "nodes", List.of("n1")));
      value.putAll(Map.of("fault", step / 16 * 8 + step % 8, "stretch", step / 16 + 1));
      value.put("phase", step % 16 < 8 ? "begin" : "end");
      line(EntryType.INVOKE, "pause", value);
      line(EntryType.INFO, "pause", value);
    }
    line(EntryType.EVENT, "pace", Map.of("stretches", 50L));
    Guarantee lost =
        Guarantee.invalid("durable", "lost", "Lost.", List.of(), List.of(history.getLast()));
    TimeRange times = new TimeRange(9_000, 12_000);
    RunSpec spec =
        RunSpec.of("etcd")
            .withWorkload("set")
            .withFaults(List.of("delay"))
            .withClients(1, 0, 1)
            .withSeed(1)
            .withFaultPolicy(
                new FaultPolicy(times, times, true, List.of("kill", "pause"), false, false));
    return new ReportInput(
        spec,
        history,
        Verdict.INVALID,
        "Lost.",
        List.of(CircumstanceFinder.addedTo(lost, history)),
        "",
        Map.of(),
        Map.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of());
  }

  @Test
  void theSummaryHasEveryStepAndOnlyInjectedKindsOfStretches() {
    assertThat(RunMarkdown.of(input()))
        .contains(
            "50 stretches",
            "under delay, pause;",
            "\n- Stretch 50, a series of faults, ran",
            "\n  - Step 16,")
        .doesNotContain("omitted");
  }

  @Test
  void thePageIsBoundedAndOmitsTheDefaultTiming(@TempDir Path folder) throws IOException {
    ReportWriter.write(input(), folder.resolve("report.html"));
    assertThat(Files.readString(folder.resolve("report.html")))
        .contains("50 stretches", "<b>n1 was paused.</b>", "Stretch 50, at", "200 faults farther")
        .contains("\"faultRows\":[\"pause\",\"pause\",\"pause\",\"pause\"]")
        .doesNotContain("Stretch 1, at", "; duration 9");
  }
}
