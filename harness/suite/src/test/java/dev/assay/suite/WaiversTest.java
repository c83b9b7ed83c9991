package dev.assay.suite;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.batch.PlannedRun;
import dev.assay.batch.Waivers;
import dev.assay.batch.Waivers.Waiver;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.TextFile;
import dev.assay.report.suite.Status;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WaiversTest {
  private static final LocalDate TODAY = LocalDate.of(2027, 1, 15);
  private static final PlannedRun RUN = Requests.planned("register", 1);

  @Test
  void readsCommentsEmptyLinesAndReasonsWithBars() {
    Waivers waivers =
        parsed(
            "# known",
            "",
            "register | reference | linearizable | stale | 2027-03-31 | issue 7 | and 8");
    assertThat(waivers.live())
        .containsExactly(
            new Waiver(
                3,
                "register",
                "reference",
                "linearizable",
                "stale",
                LocalDate.of(2027, 3, 31),
                "issue 7 | and 8"));
  }

  @Test
  void aFileIsReadHoweverItWasSavedOrTheCauseIsNamed(@TempDir Path folder) throws IOException {
    String line = "set | reference | durable | * | 9999-01-01 | café";
    String saved = Character.toString(0xfeff) + line.replace(' ', (char) 0xa0) + "\r\n";
    Path file = folder.resolve("waivers");
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      assertThat(Waivers.read(Files.write(file, saved.getBytes(charset)), Workloads.all()))
          .isEqualTo(parsed(line));
    }
    Files.writeString(file, "# café\n" + line, ISO_8859_1);
    assertThatThrownBy(() -> Waivers.read(file, Workloads.all()))
        .hasMessageContaining(file + ": line 1: the text is not valid UTF-8");
    Files.writeString(file, "#".repeat(2 << 20));
    assertThatThrownBy(() -> Waivers.read(file, Workloads.all()))
        .hasMessageContaining("larger than 1024 KiB");
  }

  @Test
  void aWaiverCountsOnItsLastDayAndNotAfter() {
    Waivers waivers =
        parsed(
            "register | * | linearizable | * | 2027-01-15 | today",
            "register | * | linearizable | * | 2027-01-14 | yesterday");
    assertThat(waivers.live()).extracting(Waiver::reason).containsExactly("today");
    assertThat(waivers.expired()).extracting(Waiver::reason).containsExactly("yesterday");
  }

  @Test
  void anExpiredWaiverDoesNotCount() {
    Waivers waivers = parsed("register | * | linearizable | * | 2027-01-14 | yesterday");
    assertThat(Requests.ended(RUN, Requests.invalid("linearizable", "stale"), waivers).status())
        .isEqualTo(Status.INVALID);
  }

  @Test
  void aWaiverForStaleReadsCoversRevivedKeysButNotTheOtherWayRound() {
    Waivers stale = parsed("register | * | linearizable | stale-read | 2027-03-31 | known");
    Waivers revived = parsed("register | * | linearizable | revived-key | 2027-03-31 | known");
    assertThat(status(stale, "register", "linearizable", "revived-key")).isEqualTo(Status.WAIVED);
    assertThat(status(stale, "register", "linearizable", "missing-at-end"))
        .isEqualTo(Status.INVALID);
    assertThat(status(revived, "register", "linearizable", "stale-read")).isEqualTo(Status.INVALID);
  }

  @Test
  void coversByWorkloadSystemGuaranteeAndAnomaly() {
    Waivers waivers = parsed("register | reference | linearizable | stale | 2027-03-31 | known");
    assertThat(status(waivers, "register", "linearizable", "stale")).isEqualTo(Status.WAIVED);
    assertThat(status(waivers, "set", "linearizable", "stale")).isEqualTo(Status.INVALID);
    assertThat(status(waivers, "register", "durable", "stale")).isEqualTo(Status.INVALID);
    assertThat(status(waivers, "register", "linearizable", "lost")).isEqualTo(Status.INVALID);
  }

  @Test
  void aWaiverForTheEarliestAnomalyDoesNotCoverAWorseOne() {
    Waivers waivers = parsed("register | * | durable | stale | 2027-03-31 | known");
    var both = Requests.broken("durable", "stale").withDetails(Map.of(Earliest.WORST, "lost"));
    assertThat(
            Requests.ended(RUN, Requests.judged(Verdict.INVALID, List.of(), both), waivers)
                .status())
        .isEqualTo(Status.INVALID);
  }

  @Test
  void eachAnomalyOfAGuaranteeNeedsAWaiver() {
    String worst = "register | * | watch-range | event-before-start | 2027-03-31 | known";
    String other = worst.replace("before-start", "during-creation");
    var both =
        AnomalyNames.adding(
            Requests.broken("watch-range", "event-before-start"), List.of("event-during-creation"));
    var judged = Requests.judged(Verdict.INVALID, List.of(), both);
    assertThat(Requests.ended(RUN, judged, parsed(worst)).status()).isEqualTo(Status.INVALID);
    assertThat(Requests.ended(RUN, judged, parsed(worst, other)).status()).isEqualTo(Status.WAIVED);
  }

  @Test
  void aNewViolationBesideAWaivedOneIsNotWaived() {
    Waivers waivers = parsed("register | * | linearizable | * | 2027-03-31 | known");
    Judgement both =
        Requests.judged(
            Verdict.INVALID,
            List.of(),
            Requests.broken("linearizable", "stale"),
            Requests.broken("recovers", "stuck"));
    assertThat(Requests.ended(RUN, both, waivers).status()).isEqualTo(Status.INVALID);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '"',
      value = {
        "register | reference; 2 of 6 fields",
        "register | * | linearizable | * | soon | known; 'soon' is not a date",
        "register | * | linearizable | * | 2027-02-30 | known; '2027-02-30' is not a date",
        "registre | * | linearizable | * | 2027-03-31 | known; unknown workload registre",
        "register | * | * | * | 2027-03-31 | known; name one guarantee",
        "register | * | linearizable |  | 2027-03-31 | known; field 4 is empty",
        "register | * | linearizable | * | 2027-03-31 |; field 6 is empty"
      })
  void aBadLineIsReportedWithAFix(String line, String says) {
    assertThatThrownBy(() -> parsed("# first", line))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("line 2: ")
        .hasMessageContaining(says);
  }

  private static Status status(Waivers waivers, String workload, String guarantee, String anomaly) {
    PlannedRun run = Requests.planned(workload, 1);
    return Requests.ended(run, Requests.invalid(guarantee, anomaly), waivers).status();
  }

  private static Waivers parsed(String... lines) {
    return Waivers.parse(TextFile.of(String.join("\n", lines)), List.of("register", "set"), TODAY);
  }
}
