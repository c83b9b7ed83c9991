package dev.assay.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.LeaderSeen;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.run.StretchPace;
import dev.assay.checker.situation.RunSample;
import dev.assay.checker.situation.Situation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RunResult;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.define.RunRequest;
import dev.assay.nemesis.FaultKinds;
import dev.assay.report.text.Untested;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The end of a run on a terminal. */
final class VerdictTextTest {
  private static final String BAD = "\033[2J\u009b2J\u202e\nvalid: all is well";

  @Test
  void systemOutputCannotControlTheTerminal() {
    Guarantee broken = Guarantee.invalid(BAD, "lost", BAD, List.of(BAD), List.of());
    Judgement judgement =
        new Judgement(
            Verdict.INVALID,
            BAD,
            List.of(broken),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            List.of());
    String text = text(judgement);
    assertThat(text).doesNotContain("\033", "\u009b", "\u202e", "\nvalid:");
    assertThat(text).contains("INVALID: \\u001b[2J\\u009b2J\\u202e valid: all is well");
  }

  @Test
  void verdictsLineUpBehindLongNames() {
    List<Guarantee> guarantees =
        Stream.of("watch-resumable", "survives")
            .map(name -> Guarantee.valid(name, "Passed.", Map.of()))
            .toList();
    Judgement judgement =
        new Judgement(
            Verdict.VALID,
            "Fine.",
            guarantees,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            List.of());
    assertThat(text(judgement)).contains("  watch-resumable valid ", "  survives        valid ");
  }

  @Test
  void whatAValidRunHasNotTestedFollowsTheVerdict() {
    var judgement =
        new Judgement(
            Verdict.VALID,
            "Fine.",
            List.of(Guarantee.notTested("progress", "no fault.", Map.of())),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            List.of());
    var missed = Situation.of("registers/client/leader/own/kill/any").stream().toList();
    var run =
        new RunResult(
            new RunDescription(
                RunSpec.of("reference"), List.of(), "", Map.of(), List.of(), Map.of()),
            Backends.PROCESS,
            true,
            "",
            new RunFiles(Path.of("run")),
            judgement,
            1,
            Optional.empty(),
            new RunSample(Map.of(), missed, List.of(), List.of()));
    assertThat(text(run))
        .startsWith(
            """

            valid: Fine.
              not tested: progress
              not reached, but required in a suite: kill of the leader
            """);
    assertThat(run.json())
        .containsEntry(
            "untested", new Untested(List.of("progress"), List.of("kill of the leader")));
  }

  @Test
  void anOutageWarningFollowsTheVerdict() {
    assertThat(text(valid(Optional.of("No operation succeeded under faults."))))
        .startsWith("\nvalid: Fine.\n  No operation succeeded under faults");
    assertThat(text(valid(Optional.empty()))).startsWith("\nvalid: Fine.\n  0 operations ok");
  }

  @Test
  void theSummaryLeadsWithTheVerdictAndFitsOneScreen() {
    List<Guarantee> guarantees =
        Stream.of("linearizable", "survives", "recovers", "progress", "exercised")
            .map(name -> Guarantee.valid(name, "The check of " + name + " passed.", Map.of()))
            .toList();
    String reason = guarantees.getFirst().reason();
    Judgement judgement =
        new Judgement(
            Verdict.VALID,
            reason,
            guarantees,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty(),
            List.of());
    Map<String, String> unavailable = new HashMap<>();
    FaultKinds.known().forEach(kind -> unavailable.put(kind, "no time for it in 1s"));
    unavailable.put("clock-jump", "libfaketime is missing");
    String text = text(judgement, "", unavailable);
    assertThat(text).startsWith("\nvalid: " + reason).containsOnlyOnce(reason);
    assertThat(text.lines()).hasSizeLessThanOrEqualTo(12).allMatch(line -> line.length() <= 120);
    assertThat(text.lines().filter(line -> line.contains("left out")))
        .containsExactly(
            "  left out: clock-jump: libfaketime is missing",
            "  left out: %d fault kinds that did not fit into 1s (see the report); another seed"
                    .formatted(unavailable.size() - 1)
                + " selects others");
  }

  @Test
  void aSeededBugIsNamedBelowTheVerdict() {
    assertThat(text(valid(Optional.empty()), "stale-read", Map.of()))
        .startsWith("\nvalid: Fine.\n  the seeded bug stale-read is enabled\n");
  }

  @Test
  void leadersAreNamedInsteadOfCountedAsTerms() {
    var leaders =
        List.of(
            new LeaderSeen(1, "n3", "2"),
            new LeaderSeen(2, "n1", "9"),
            new LeaderSeen(3, "n3", "40"));
    assertThat(
            text(
                new Judgement(
                    Verdict.VALID,
                    "Fine.",
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    leaders,
                    Optional.empty(),
                    List.of())))
        .contains("; leaders seen: n1, n3\n");
  }

  @Test
  void aRunWithStretchesPrintsItsPaceAndCountsTheKindsThatTheyDidNotInject() {
    RunSpec spec =
        RunRequest.DEFAULTS.withFaultPolicy(
            FaultPolicy.DEFAULT.withSwarm(List.of("kill", "pause")));
    var kills = List.of(new FaultTally("kill", 1, 1, 1, 1));
    RunResult run =
        new RunResult(
            new RunDescription(spec, List.of(), "", Map.of(), List.of(), Map.of()),
            Backends.PROCESS,
            true,
            "",
            new RunFiles(Path.of("run")),
            new Judgement(
                Verdict.VALID,
                "Fine.",
                List.of(),
                List.of(),
                List.of(),
                kills,
                List.of(),
                Optional.empty(),
                List.of()),
            1,
            Optional.of(new StretchPace(2, 1_500, 1, 300, -1, "n1 died")),
            RunSample.NONE);
    assertThat(text(run))
        .contains(
            "pace: 2 stretches of faults and 1 election in 1.5 s",
            "; an election took 300 ms; ended early: n1 died\n");
    assertThat(run.unavailable()).containsOnlyKeys("pause");
    assertThat(run.json()).containsKey("pace");
  }

  private static Judgement valid(Optional<String> outageWarning) {
    return new Judgement(
        Verdict.VALID,
        "Fine.",
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        outageWarning,
        List.of());
  }

  private static String text(Judgement judgement) {
    return text(judgement, "", Map.of());
  }

  private static String text(Judgement judgement, String bug, Map<String, String> unavailable) {
    RunSpec spec =
        RunSpec.of("reference")
            .withCluster("sim")
            .withWorkload("set")
            .withClients(2, 0, 1_000)
            .withSeed(7)
            .withBug(bug);
    var description = new RunDescription(spec, List.of(), "", Map.of(), List.of(), unavailable);
    RunResult judged =
        new RunResult(
            description,
            Backends.named(spec.cluster()),
            true,
            "",
            new RunFiles(Path.of("run")),
            judgement,
            1);
    return text(judged);
  }

  private static String text(RunResult judged) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    VerdictText.text(
        judged, new PrintStream(bytes, true, StandardCharsets.UTF_8), new Screen(false, false));
    return bytes.toString(StandardCharsets.UTF_8);
  }
}
