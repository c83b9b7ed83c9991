package dev.assay.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.define.TestSetup;
import dev.assay.workloads.BuiltInWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which runs delete keys. */
final class DeletesTest {
  @TempDir private Path folder;

  /** A run as an earlier release has stored it, whose client declares these operations. */
  private RunSpec stored(String operations) throws IOException {
    Files.writeString(
        folder.resolve("greeting"),
        "{\"operations\":[\"%s\"]}\n".formatted(operations.replace(" ", "\",\"")));
    String yaml = "name: a\nport: 1\ncommand: a\nclient: {program: exec cat greeting -}\n";
    Path file = Files.writeString(folder.resolve("assay.yaml"), yaml);
    return RunRequest.DEFAULTS
        .withSystem("a")
        .withCluster("namespace")
        .withOwn(RunSpec.Own.described(file.toString()));
  }

  private static TestDefinition defined(RunSpec spec) throws IOException {
    return TestSetup.of(spec).test(spec, List.of("none"), List.of());
  }

  private TestDefinition fresh(String operations) throws IOException {
    return defined(TestSetup.withUsualExtras(stored(operations), Backends.NAMESPACE));
  }

  /** The stored variety must say the same as the workload. */
  private static boolean deletes(TestDefinition test) {
    List<String> chosen = ((BuiltInWorkload) test.workload()).chosen();
    assertThat(test.spec().variety().withProbes(false).features().chosen()).isEqualTo(chosen);
    return chosen.contains(BuiltInWorkload.DELETES);
  }

  @Test
  void aNewRunDeletesAndStoresThatButAnEarlierRunDoesNot() throws IOException {
    TestDefinition test = fresh("read write delete");
    assertThat(deletes(test)).isTrue();
    assertThat(test.spec().variety().entries()).isEqualTo(Map.of("with", "deletes,probes"));
    assertThat(deletes(defined(stored("read write delete")))).isFalse();
  }

  @Test
  void aClientThatLacksDeleteOrHasItForRevisionsGetsNone() throws IOException {
    assertThat(deletes(fresh("read write cas"))).isFalse();
    assertThat(deletes(fresh("read write put delete txn-if range watch unwatch progress messages")))
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "millis=500, true",
    "without=deletes, false",
    "rate=10, false",
    "rate=10;with=deletes, true"
  })
  void aScheduleThatFixesTheLoadDeletesOnlyIfItSaysSo(String lines, boolean expected)
      throws IOException {
    FaultSchedule schedule = FaultSchedule.parse("s", lines.replace(';', '\n'));
    TestDefinition test = schedule.in(fresh("read write delete"), true);
    assertThat(deletes(test)).isEqualTo(expected);
    assertThat(test.faults().notice()).isEmpty();
    assertThat(deletes(schedule.in(fresh("read write delete"), false)))
        .as("with a built-in client")
        .isEqualTo(lines.contains("with=deletes"));
  }
}
