package dev.assay.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.TracedEvent;
import dev.assay.report.history.ReportInput;
import dev.assay.report.history.RunHistory;
import dev.assay.report.results.ResultsPage;
import dev.assay.report.results.ResultsScan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReportWriterTest {
  @TempDir private Path folder;

  @Test
  @Tag("runs")
  void opensWithWhatHappenedThenItsPictureAndThenTheProof() throws IOException {
    String page = written(Samples.invalid(2_000));
    assertThat(page.indexOf(">Invalid</strong>")).isPositive();
    assertThat(page).contains("n1 returned an old value after it had acknowledged a write");
    assertThat(page).contains("./assay run <span class=\"option\">--workload</span> register");
    assertThat(page)
        .containsSubsequence(
            ">Invalid</strong>", "class=\"picture\"", ">The proof</h2>", ">Guarantees</h2>")
        .containsOnlyOnce("class=\"picture\"")
        .containsOnlyOnce("and was told 3.");
  }

  @Test
  void anObserversEventIsShownAtItsNodeAndWithItsWholeNumber() throws IOException {
    ReportInput sample = Samples.valid(50);
    List<Entry> history = new ArrayList<>(sample.history());
    Entry event =
        Entry.line(
                history.size(), EntryType.EVENT, new Actor.Client(1_000_002), "watch-response", 7L)
            .withTime(history.getLast().time())
            .withNode("n2");
    history.add(event);
    Guarantee gap =
        Guarantee.invalid("watch-gapless", "gap", "A gap.", List.of("Gap."), List.of(event));
    ReportInput input =
        Samples.input(
            sample.spec(), history, Verdict.INVALID, "A gap.", List.of(gap), "", Map.of());
    assertThat(written(input))
        .contains("\"row\":-1,\"node\":1,")
        .containsPattern("class=\"operation culprit\">.{0,200}client 1000002: watch-response 7");
  }

  @Test
  void aSecondViolationIsFolded() throws IOException {
    ReportInput one = Samples.invalid(50);
    List<Guarantee> both = new ArrayList<>(one.guarantees());
    both.add(Guarantee.invalid("durable", "lost", "A write is lost.", List.of("Lost."), List.of()));
    ReportInput two =
        Samples.input(one.spec(), one.history(), one.verdict(), one.reason(), both, "", Map.of());
    assertThat(written(one)).doesNotContain("<summary>Also:");
    assertThat(written(two))
        .contains("<summary>Also: a write that had been acknowledged or read was lost</summary>");
  }

  @Test
  void showsTheRunVersionsAndTheCheckerVersionIfItDiffers() throws IOException {
    assertThat(written(Samples.invalid(50)))
        .contains("<dt>Assay</dt><dd>0.1.0</dd>", "<dt>reference</dt><dd>0.1.0</dd>")
        .doesNotContain("Checked by");
    ReportInput sample = Samples.invalid(50);
    Map<String, String> versions = Map.of("assay", "0.1.0", ReportInput.JUDGE, "0.2.0");
    ReportInput again =
        Samples.input(
            sample.spec(),
            sample.history(),
            sample.verdict(),
            sample.reason(),
            sample.guarantees(),
            "again",
            versions);
    assertThat(written(again)).contains("<dt>Checked by Assay</dt><dd>0.2.0</dd>");
  }

  @Test
  void aValidRunShowsItsOutageWarningOnce() throws IOException {
    ReportInput valid = Samples.valid(100);
    assertThat(written(Samples.warned(valid, "No operation succeeded under faults.")))
        .contains("<div class=\"verdict valid\">")
        .containsOnlyOnce("No operation succeeded under faults");
    assertThat(written(valid)).doesNotContain("No operation succeeded");
  }

  @Test
  @Tag("runs")
  void showsTheCounterexampleOfAViolatedGuaranteeWithItsOperations() throws IOException {
    String page = written(Samples.invalid(2_000));
    assertThat(page).contains("Client 4 asked for x at 16.532 s, after all that, and was told 3.");
    assertThat(page)
        .containsSubsequence(
            ">x is 4</span>",
            "cas x [4, 1]</bdi> has an unknown outcome",
            "client 4 on n1: ",
            "read x</bdi> returned ",
            ">✕ x cannot be 3</span>");
  }

  @Test
  void namesTheFaultsThatWereAskedForAndNotPossible() throws IOException {
    ReportInput lacking =
        Samples.lacking(Samples.valid(50), Map.of("clock-jump", "it needs <root>", "cpu", "no"));
    assertThat(written(lacking))
        .contains("Left out: clock-jump, cpu")
        .contains("<dt>clock-jump</dt><dd>it needs &lt;root&gt;</dd>");
    assertThat(written(Samples.valid(50))).doesNotContain("Left out");
  }

  @Test
  void showsNoCounterexampleWhenNothingIsBroken() throws IOException {
    assertThat(written(Samples.valid(2_000))).doesNotContain("The proof");
    assertThat(written(Samples.unknown(2_000)))
        .doesNotContain("The proof")
        .contains("no violation was found");
  }

  @Test
  void keepsHostileTextAsText() throws IOException {
    String page = written(Samples.hostile());
    assertThat(page).doesNotContain("<img").doesNotContain("<script>alert");
    assertThat(page).contains("&lt;/script&gt;&lt;script&gt;alert(1)");
    assertThat(page).doesNotContain("\u202e").doesNotContain("\u2028").doesNotContain("\u0000");
    assertThat(page).contains("\\u202egnihton");
    assertThat(occurrences(page, "<script")).isEqualTo(5);
    assertThat(occurrences(page, "</script>")).isEqualTo(5);
  }

  @Test
  void refersToNothingOutsideOfItself() throws IOException {
    String page = written(Samples.invalid(2_000));
    assertThat(page).contains("default-src 'none'; script-src 'sha256-");
    assertThat(page).doesNotContainPattern("(?i)(https?:)?//[a-z0-9]+\\.[a-z]");
    assertThat(page).doesNotContainPattern("(?i)<(link|img|iframe|object|embed)\\b");
    assertThat(page).doesNotContainPattern("(?i)<script[^>]*\\bsrc=|url\\(|@import");
  }

  @Test
  void thePolicyKnowsTheScriptByItsHash() throws Exception {
    String page = written(Samples.invalid(50));
    String script = page.substring(page.lastIndexOf("<script>") + 8, page.lastIndexOf("</script>"));
    byte[] hash =
        MessageDigest.getInstance("SHA-256").digest(script.getBytes(StandardCharsets.UTF_8));
    assertThat(page)
        .contains("script-src 'sha256-" + Base64.getEncoder().encodeToString(hash) + "';");
  }

  @Test
  void givesEveryElementItsOwnId() throws IOException {
    Matcher ids = Pattern.compile("\\sid=\"([^\"]+)\"").matcher(written(Samples.invalid(500)));
    assertThat(ids.results().map(result -> result.group(1)).toList()).doesNotHaveDuplicates();
  }

  @Test
  @Tag("slow")
  void writesAHundredThousandOperationsInAMegabyte() throws IOException {
    Path page = folder.resolve("report.html");
    ReportInput input = Samples.valid(110_000);
    assertThat(RunHistory.of(input.history()).operations()).hasSizeGreaterThan(100_000);
    ReportWriter.write(input, page);
    assertThat(Files.size(page)).isLessThan(1_000_000);
  }

  @Test
  void linksUpToItsSuiteAndItsIndexButNotToAnUnrelatedPage() throws IOException {
    Path run = Files.createDirectories(folder.resolve("kind/run"));
    Files.createDirectory(folder.resolve("suite-1"));
    Files.writeString(run.resolve("suite.txt"), "suite-1\n");
    Files.writeString(folder.resolve("index.html"), "<title>My site</title>");
    ReportWriter.write(Samples.valid(10), run.resolve("report.html"));
    assertThat(Files.readString(run.resolve("report.html")))
        .contains("href=\"../../suite-1/suite.html\"")
        .doesNotContain("index.html");

    ResultsPage.write(new ResultsScan(folder, _ -> false).look(), folder);
    Files.writeString(run.resolve("suite.txt"), "javascript:alert(1)\n");
    ReportWriter.write(Samples.valid(10), run.resolve("report.html"));
    assertThat(Files.readString(run.resolve("report.html")))
        .contains("href=\"../../index.html\"")
        .doesNotContain("suite.html", "javascript:");
  }

  @Test
  @Tag("runs")
  void aValidReportBeginsWithWhatWasTestedAndItsLatency() throws IOException {
    assertThat(written(Samples.valid(2_000)))
        .containsSubsequence(
            "10 clients completed ",
            " on 3 nodes, under ",
            "Held: ",
            "latency-canvas",
            "Repeat this run");
  }

  @Test
  void aDeposedLeaderThatStillClaimsToLeadIsNamedAndDrawn() throws IOException {
    TracedEvent.write(
        List.of(
            TracedEvent.of(1_000_000_000L, TracedEvent.Kind.STATE, "n1", "leader", ""),
            TracedEvent.of(16_000_000_000L, TracedEvent.Kind.STATE, "n2", "leader", ""),
            TracedEvent.of(17_000_000_000L, TracedEvent.Kind.STATE, "n1", "follower", "")),
        folder.resolve("states.jsonl"));

    assertThat(written(Samples.invalid(2_000)))
        .contains("n1 still claimed to lead, although n2 had become leader at 16.000 s.")
        .contains("n1 claims to lead from 1.000 s to", "n2 claims to lead");
  }

  @Test
  void writesThePageOfAnEmptyRun() throws IOException {
    ReportInput sample = Samples.valid(100);
    ReportInput empty =
        Samples.input(
            sample.spec(), List.of(), Verdict.UNKNOWN, "nothing ran", List.of(), "x", Map.of());
    assertThat(written(empty)).contains("nothing ran").contains("No guarantee was checked.");
  }

  @Test
  void aLongExplanationKeepsItsConclusion() throws IOException {
    List<String> story = new ArrayList<>();
    IntStream.range(0, 40).forEach(i -> story.add("Then let number " + i + " happen."));
    story.add("However, there is no order.");
    String page = written(broken(new Lines().invoke(1, 0, "read", 1, null).history(), story));
    assertThat(page)
        .contains("number 14 happen", "… 11 sentences more in verdict.json …", "number 26 happen")
        .contains("<ol class=\"story\" start=\"27\">", "However, there is no order.")
        .doesNotContain("number 15 happen", "number 25 happen");
  }

  @Test
  void showsTheEventsAndFaultsThatLieNearestToTheViolation() throws IOException {
    Lines lines = new Lines();
    for (long i = 0; i < 500; i++) {
      Object begin =
          Map.of("fault", i, "phase", "begin", "proven", true, "proof", "proof " + i + "!");
      lines.event(i * 10, new Actor.Node("n1"), "told", "event " + i + "!");
      lines.nemesis(
          i * 10 + 1, EntryType.INVOKE, "kill", 2 * i, Map.of("fault", i, "phase", "begin"));
      lines.nemesis(i * 10 + 2, EntryType.INFO, "kill", 2 * i, begin);
      lines.nemesis(i * 10 + 3, EntryType.INVOKE, "kill", 2 * i + 1, Map.of("fault", i));
      lines.nemesis(i * 10 + 4, EntryType.INFO, "kill", 2 * i + 1, Map.of("fault", i));
    }
    lines.event(4_999, new Actor.Client(3), "changed", "evidence!");
    String page = written(broken(lines.history(), List.of("Lost.")));
    assertThat(page.substring(0, page.indexOf("<script")))
        .contains("told event 499!", "changed evidence!", "… and 101 events farther from")
        .contains("proof 499!", "… and 200 faults farther from the violation")
        .doesNotContain("event 0!", "proof 0!");
  }

  /** A run of which the last line is the evidence. */
  private static ReportInput broken(List<Entry> history, List<String> story) {
    ReportInput sample = Samples.valid(10);
    List<Entry> evidence = List.of(history.getLast());
    Guarantee lost = Guarantee.invalid("durable", "lost", "Lost.", story, evidence);
    return Samples.input(
        sample.spec(), history, Verdict.INVALID, "Lost.", List.of(lost), "again", Map.of());
  }

  @Test
  void linksOnlyToExistingFiles() throws IOException {
    Files.writeString(folder.resolve("messages.jsonl"), "");
    Files.createDirectories(folder.resolve("nodes/n1"));
    assertThat(written(Samples.valid(100)))
        .contains("href=\"messages.jsonl\"", "href=\"nodes/\"")
        .doesNotContain("href=\"assay.log\"", "href=\"failure.dot\"");
    Files.delete(folder.resolve("nodes/n1"));
    assertThat(written(Samples.valid(100))).doesNotContain("href=\"nodes/\"");
  }

  @Test
  void leavesNoUnfinishedFileBeside() throws IOException {
    written(Samples.valid(100));
    try (var files = Files.list(folder)) {
      assertThat(files.map(file -> file.getFileName().toString())).containsExactly("report.html");
    }
  }

  private String written(ReportInput input) throws IOException {
    Path page = folder.resolve("report.html");
    ReportWriter.write(input, page);
    return Files.readString(page);
  }

  private static int occurrences(String text, String part) {
    return text.split(Pattern.quote(part), -1).length - 1;
  }
}
