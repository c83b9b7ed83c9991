package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.verdict.Finding;
import dev.assay.checker.verdict.Findings;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.history.NodeStory;
import dev.assay.report.history.ReportInput;
import dev.assay.report.history.RunHistory;
import dev.assay.report.page.OperationPack;
import dev.assay.report.page.PageModel;
import dev.assay.report.text.Wording;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a run's report states about its violation, its faults and its values. */
final class StatementsTest {
  private static final Actor HARNESS = new Actor.Nemesis();
  private static final Actor N1 = new Actor.Node("n1");
  private static final Actor N2 = new Actor.Node("n2");

  @TempDir private Path folder = Path.of("");

  private static ReportInput input(List<Entry> history, Guarantee... broken) {
    return Samples.input(
        Samples.toldTwice().spec(), history, Verdict.INVALID, "", List.of(broken), "", Map.of());
  }

  private String page(List<Entry> history, Guarantee... broken) throws IOException {
    ReportWriter.write(input(history, broken), folder.resolve("report.html"));
    String page = Files.readString(folder.resolve("report.html"));
    return page.substring(page.indexOf("<body>"));
  }

  private static List<Entry> reads(Object... values) {
    Lines lines = new Lines();
    for (int op = 0; op < values.length; op++) {
      lines.invoke(2L * op, 0, "read", op, null);
      lines.complete(2L * op + 1, EntryType.OK, 0, "read", op, values[op]);
    }
    return lines.history();
  }

  @Test
  void theProofEndsWithItsConclusionAndTheHeadlineCountsTheWorseAnomaly() throws IOException {
    List<Entry> history = reads(1L, 2L);
    Findings found = new Findings("durable", List.of("lost", "resurrected"));
    List<String> proof = List.of("An add failed.", "However, a read showed it.");
    found.note("resurrected", () -> new Finding("it is back", proof, history.subList(0, 2)));
    for (int lost = 0; lost < 998; lost++) {
      found.note("lost", () -> new Finding("it is gone", List.of(), history.subList(2, 4)));
    }

    assertThat(page(history, found.invalid(Map.of()).followedBy(List.of("Any remark."))))
        .containsPattern("whose write had failed; later, [^<]* was lost \\(998 times\\)<")
        .containsPattern("However, a read showed it.</li>\\s*</ol>")
        .containsSubsequence("</ol>", "Later, also lost", "Any remark.");
  }

  private static Map<String, Object> applied(long position) {
    return Map.of("leads", false, "values", Map.of("applied", position));
  }

  @Test
  void thePageChartsTheNodesPositionsAndListsTheGapsInTheEmulation() throws IOException {
    List<Entry> history =
        new Lines()
            .event(100, N1, "state", applied(1))
            .event(200, N2, "state", applied(1))
            .event(300, N1, "state", applied(7))
            .event(400, N2, "gap", Map.of("detail", "read <hidden>"))
            .history();

    assertThat(page(history))
        .containsSubsequence("id=\"gaps\"", "<td>n2</td><td>read &lt;hidden&gt;</td><td>no</td>")
        .containsSubsequence(
            "<path class=\"position line0\" d=\"M",
            "<path class=\"position line1\"",
            "n1, last at 7",
            "n2, last at 1");
  }

  private static Map<String, Object> crash(String kind) {
    return Map.of("kind", kind, "text", "on all nodes, a " + kind, "first", List.of("n1"));
  }

  private static Lines crashed() {
    return new Lines()
        .event(0, HARNESS, "run", Map.of("nodes", List.of("n1", "n2")))
        .event(100, N1, "leader", Map.of())
        .event(1_000, HARNESS, "crash", crash("kill"));
  }

  @Test
  void aComputedCrashIsAFaultThatEndsTheLeadAndTheExitAfterItLeadsTheReport() throws IOException {
    List<Entry> history =
        crashed()
            .event(1_100, HARNESS, "healed", Map.of())
            .event(1_200, N1, "started", Map.of())
            .event(1_300, N2, "started", Map.of())
            .event(2_450, N1, "died", Map.of("provoked", false))
            .history();
    List<Entry> healed = List.of(history.get(3));
    List<Entry> died = List.of(history.getLast());

    assertThat(
            page(
                history,
                Guarantee.invalid("recovers", "no-recovery", "Late.", List.of(), healed),
                Guarantee.invalid("survives", "unprovoked-death", "Dead.", List.of(), died)))
        .containsSubsequence("id=\"violation-survives\"", "<h1", "id=\"violation-recovers\"")
        .contains("kill of n1, n2, until 1.300 s", "n2 is down from 1.000 s to 1.300 s")
        .containsPattern("Faults proven</dt>\\s*<dd>1 of 1");
    assertThat(NodeStory.of(RunHistory.of(history)).getFirst().reigns())
        .containsExactly(new NodeStory.Reign(100_000_000, 1_000_000_000, List.of()));
  }

  @Test
  void theNodesAreNotDownBetweenTwoComputedCrashes() {
    RunHistory history =
        RunHistory.of(
            crashed()
                .event(3_000, HARNESS, "crash", crash("power-loss"))
                .event(3_200, N1, "started", Map.of())
                .history());

    assertThat(history.faults())
        .map(it -> it.kind() + " " + Wording.at(it.asked(history.end()).to()))
        .containsExactly("kill 1.000 s", "power-loss 3.200 s");
    assertThat(NodeStory.of(history).getFirst().downs())
        .map(NodeStory.Down::from)
        .containsExactly(3_000_000_000L);
  }

  @Test
  void aShortenedValueStatesItsOwnLength() throws IOException {
    List<Entry> history =
        reads(
            Collections.nCopies(100, 7L),
            Collections.nCopies(500, 7L),
            Collections.nCopies(50_000, 7L));
    String packed = OperationPack.of(PageModel.of(input(history), List.of())).dictionary();

    try (InputStream in =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(packed)))) {
      assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
          .contains("(300 characters)", "(1,500 characters)", "(over 100,000 characters)");
    }
  }
}
