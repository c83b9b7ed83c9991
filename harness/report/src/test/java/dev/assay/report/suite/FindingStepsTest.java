package dev.assay.report.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.JudgementJson;
import dev.assay.checker.verdict.Circumstance;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Remark;
import dev.assay.core.run.RunFiles;
import dev.assay.report.Lines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class FindingStepsTest {
  @TempDir private Path folder;

  private static List<String> steps(List<? extends Remark> remarks, List<Entry> evidence) {
    return FindingSteps.of(remarks, evidence).sentences();
  }

  @Test
  void aKnownIssueIsReadFromTheStoryOfAnOlderVerdict() {
    String stored = "{\"story\": [\"n1 exited.\", \"Known issue in etcd: it loses: a file.\"]}";
    assertThat(FindingSteps.knownIssue(JsonMapper.shared().readTree(stored)))
        .contains(new Remark.KnownIssue("etcd", "it loses: a file."));
  }

  @Test
  void theFaultsAndTheOperationsOfTheLeadingViolationAreInOneOrder() throws IOException {
    List<Entry> evidence =
        new Lines()
            .invoke(600, 0, "write", 1, 5L)
            .complete(610, EntryType.OK, 0, "write", 1, 5L)
            .invoke(800, 2, "write", 3, 6L)
            .invoke(2_000, 1, "read", 2, null)
            .complete(2_010, EntryType.OK, 1, "read", 2, Nil.NIL)
            .history();
    List<Remark> story =
        List.of(
            new Remark.Note("Later, also lost."),
            new Circumstance.Step(1, 524_100_000, -1, "n1 was cut off", List.of("waited")),
            new Circumstance.Fault("kill of n2", 700_000_000, 900_000_000, false));
    assertThat(steps(story, evidence))
        .containsExactly(
            "At 0.524 s: n1 was cut off.",
            "At 0.610 s: n1 acknowledged “write x 5”.",
            "At 0.700 s: kill of n2, until 0.900 s.",
            "At 0.800 s: “write x 6” was sent to n1, with an unknown outcome.",
            "At 2.010 s: n1 answered “read x” with nil.");
  }

  @Test
  void aFindingHasTheStepsOfItsOwnViolationEvenIfAnotherLeadsItsRun() throws IOException {
    List<Entry> history =
        new Lines()
            .event(0, new Actor.Nemesis(), Events.RUN, Map.of("concurrency", 10L))
            .event(1, new Actor.Node("n1"), Events.LEADER, Map.of())
            .event(2, new Actor.Node("n2"), Events.LEADER, Map.of())
            .invoke(600, 13, "acquire", 1, null)
            .complete(610, EntryType.OK, 13, "acquire", 1, null)
            .history();
    Guarantee slow =
        Guarantee.invalid("grants", "slow", "Slow.", List.of(), history.subList(3, 5))
            .remarking(List.of(new Remark.KnownIssue("store", "It is slow.")));
    Guarantee lost = Guarantee.invalid("durable", "lost", "Lost.", List.of(), List.of());
    Judgement judgement =
        Judge.judge(history, List.of((_, _) -> List.of(lost, slow)), Limits.DEFAULT);
    RunFiles files = new RunFiles(folder);
    Files.write(
        files.history(),
        history.stream().map(it -> EntryJson.valueText(EntryJson.toMap(it))).toList());
    Files.writeString(files.verdict(), JudgementJson.toLine(judgement, Map.of()));

    assertThat(FindingSteps.of(files, "Lost.")).isEqualTo(FindingSteps.NONE);
    assertThat(FindingSteps.of(files, "A node exited. Slow."))
        .isEqualTo(
            new FindingSteps(
                "No fault preceded it.",
                List.of(
                    "At 0.002 s: n2 replaces n1 as leader.",
                    "At 0.610 s: client 3 succeeded in “acquire x”."),
                List.of("Known issue in store: It is slow.")));
  }

  @Test
  void theStepsOfALockNameTheClientsInsteadOfTheNode() throws IOException {
    List<Entry> evidence =
        new Lines()
            .invoke(600, 1, "acquire", 1, null)
            .complete(610, EntryType.OK, 1, "acquire", 1, Map.of("token", Nil.NIL))
            .invoke(700, 2, "acquire", 2, null)
            .complete(710, EntryType.OK, 2, "acquire", 2, Map.of("token", 7L))
            .invoke(800, 1, "alive", 3, null)
            .complete(810, EntryType.OK, 1, "alive", 3, null)
            .history();
    assertThat(steps(List.of(), evidence))
        .containsExactly(
            "At 0.610 s: process 1 succeeded in “acquire x”.",
            "At 0.710 s: process 2 succeeded in “acquire x” with {token: 7}.",
            "At 0.810 s: process 1 confirmed its hold with “alive x”.");
  }

  @Test
  void aLongListKeepsItsBeginningAndItsEnd() throws IOException {
    List<Circumstance.Step> story =
        IntStream.rangeClosed(1, 30)
            .mapToObj(
                at -> new Circumstance.Step(at, at * 1_000_000L, -1, "n1 was elected", List.of()))
            .toList();
    assertThat(steps(story, List.of()))
        .hasSize(21)
        .contains("… 10 further steps; see the run's report.")
        .endsWith("At 0.030 s: n1 was elected.");
  }

  @Test
  void aMissingOrDamagedVerdictHasNoSteps() throws IOException {
    RunFiles files = new RunFiles(folder);
    assertThat(FindingSteps.of(files, "Lost.")).isEqualTo(FindingSteps.NONE);
    Files.writeString(files.verdict(), "{\"guarantees\":[");
    assertThat(FindingSteps.of(files, "Lost.")).isEqualTo(FindingSteps.NONE);
  }
}
