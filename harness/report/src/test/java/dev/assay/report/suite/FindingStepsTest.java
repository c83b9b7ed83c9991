package dev.assay.report.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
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

class FindingStepsTest {
  @TempDir private Path folder;

  private List<String> steps(List<String> story, List<Entry> evidence) throws IOException {
    Map<String, Object> other =
        Map.of("verdict", "invalid", "reason", "Slow.", "story", List.of("Step 1, at 1.0 ms: no."));
    var lines = evidence.stream().map(EntryJson::toMap).toList();
    Map<String, Object> leading =
        Map.of("verdict", "invalid", "reason", "Lost.", "story", story, "evidence", lines);
    Files.writeString(
        new RunFiles(folder).verdict(),
        EntryJson.valueText(Map.of("reason", "Lost.", "guarantees", List.of(other, leading))));
    return FindingSteps.of(new RunFiles(folder), "Lost.");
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
    List<String> story =
        List.of(
            "Let w1 be the write of 5.",
            "Step 1, at 524.1 ms: n1 was cut off. Assay then waited for a leader.",
            "Meanwhile: kill of n2, from 700.0 ms to 900.0 ms.");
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
    assertThat(steps(List.of("Step 1, at 2.0 ms: yes."), List.of()))
        .containsExactly("At 0.002 s: yes.");
    assertThat(FindingSteps.of(new RunFiles(folder), "A node exited. Slow."))
        .containsExactly("At 0.001 s: no.");
  }

  @Test
  void theStepsOfALockNameTheClientsInsteadOfTheNode() throws IOException {
    List<Entry> evidence =
        new Lines()
            .invoke(600, 1, "acquire", 1, null)
            .complete(610, EntryType.OK, 1, "acquire", 1, Map.of("token", Nil.NIL))
            .invoke(700, 2, "acquire", 2, null)
            .complete(710, EntryType.OK, 2, "acquire", 2, Map.of("token", 7L))
            .invoke(800, 1, "work", 3, null)
            .complete(810, EntryType.OK, 1, "work", 3, null)
            .history();
    assertThat(steps(List.of(), evidence))
        .containsExactly(
            "At 0.610 s: process 1 succeeded in “acquire x”.",
            "At 0.710 s: process 2 succeeded in “acquire x” with {token: 7}.",
            "At 0.810 s: process 1 succeeded in “work x”.");
  }

  @Test
  void aLongListKeepsItsBeginningAndItsEnd() throws IOException {
    List<String> story =
        IntStream.rangeClosed(1, 30)
            .mapToObj(at -> "Step %d, at %d.0 ms: n1 was elected.".formatted(at, at))
            .toList();
    assertThat(steps(story, List.of()))
        .hasSize(21)
        .contains("… 10 further steps; see the run's report.")
        .endsWith("At 0.030 s: n1 was elected.");
  }

  @Test
  void aMissingOrDamagedVerdictHasNoSteps() throws IOException {
    RunFiles files = new RunFiles(folder);
    assertThat(FindingSteps.of(files, "Lost.")).isEmpty();
    Files.writeString(files.verdict(), "{\"guarantees\":[");
    assertThat(FindingSteps.of(files, "Lost.")).isEmpty();
  }
}
