package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.judge.Worth;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.report.history.ReportInput;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** A run for the page of a CI job. */
final class RunMarkdownTest {
  @Test
  void opensWithTheVerdictTheReasonAndTheCommand() {
    String text = RunMarkdown.of(Samples.invalid(500));
    assertThat(text)
        .startsWith("## Assay run: INVALID\n\nClient 4 read x = 3 from n1 although")
        .contains("seed 4815162342", "To repeat: <code>./assay run --workload register")
        .contains("| ✕ invalid | linearizable | Client 4 read")
        .containsPattern("\\| \\d+ \\| process 4 \\| read x 3 \\| ✕ x cannot be 3 \\|")
        .contains("### linearizable&#58; stale-read\n\n- Client 2 wrote x = 3")
        .containsPattern("Operations&#58; [\\d,]+ ok, [\\d,]+ failed, [\\d,]+ unknown. Faults")
        .contains("proven.");
    assertThat(RunMarkdown.of(Samples.valid(500))).contains("run: VALID").doesNotContain("###");
  }

  @Test
  void anotherSystemGetsTheOutageWarningButNoDetectionRate() {
    assertThat(RunMarkdown.of(ofEtcd(new Worth(40, OptionalInt.of(2), 10))))
        .doesNotContain("seeded bugs", "under faults");
    assertThat(RunMarkdown.of(ofEtcd(new Worth(0, OptionalInt.empty(), 10))))
        .contains("No operation succeeded under faults");
  }

  private static ReportInput ofEtcd(Worth worth) {
    return new ReportInput(
        new RunSpec("etcd", "process", 3, "register", List.of(), 1, 0, 1, 1, "", Map.of()),
        List.of(),
        Verdict.VALID,
        "Fine.",
        List.of(),
        "",
        Map.of(),
        Map.of(),
        List.of(),
        List.of(),
        Optional.of(worth),
        List.of());
  }

  @Test
  void reportsTheDetectionRateOfAValidRun() {
    ReportInput valid = Samples.valid(100);
    assertThat(RunMarkdown.of(Samples.worth(valid, new Worth(9_000, OptionalInt.of(7), 10))))
        .startsWith("## Assay run: VALID\n")
        .contains("\n\n9,000 operations succeeded", "enough to find 7 of the 10 seeded bugs");
    assertThat(RunMarkdown.of(Samples.worth(valid, new Worth(18, OptionalInt.empty(), 10))))
        .startsWith("## Assay run: VALID\n")
        .contains("\n\n18 operations succeeded under faults, fewer than");
  }

  @Test
  void reportsWhichFaultsWereUnavailableAndWhy() {
    ReportInput lacking =
        Samples.lacking(Samples.valid(100), Map.of("clock-jump", "it needs <b>root", "cpu", "no"));
    assertThat(RunMarkdown.of(lacking))
        .endsWith(
            """
            Faults that were left out:

            - clock-jump&#58; it needs &#60;b&#62;root
            - cpu&#58; no
            """);
    assertThat(RunMarkdown.of(Samples.valid(100))).doesNotContain("left out");
  }

  @Test
  void escapesMarkupInDisplayedText() {
    String text = RunMarkdown.of(Samples.hostile());
    assertThat(text).doesNotContain("<img", "<script", "\u202e", "\u0000");
    assertThat(text.lines().filter(line -> line.startsWith("| ✕")).toList())
        .singleElement()
        .asString()
        .matches("(\\|[^|]*){3}\\|");
  }
}
