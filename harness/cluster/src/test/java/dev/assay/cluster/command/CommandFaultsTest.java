package dev.assay.cluster.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node is down while a file of its name exists. */
class CommandFaultsTest {
  private static final FaultAction KILL =
      new FaultAction(1, ActionKind.KILL, List.of("n1"), List.of(), Map.of());
  private static final String PROOF = "test -e {node}";

  @TempDir private Path folder;

  private Path node() {
    return folder.resolve("it's a node");
  }

  private CommandFaults faults(String kill, String heal, String proof) {
    Map<String, String> commands =
        new TreeMap<>(Map.of("kill", kill, "kill.heal", heal, "kill.proof", proof));
    commands.values().remove("");
    return new CommandFaults(
        new FaultCommands(commands), Map.of("n1", node().toString()), Duration.ofSeconds(3));
  }

  @Test
  void aFaultIsProvenWhenItsProofChanges() throws Exception {
    try (CommandFaults faults = faults("(sleep 0.3; touch {node}) &", "rm {node}", PROOF)) {
      assertThat(faults.inject(KILL).proven()).isTrue();
      assertThat(node()).exists();
      assertThat(faults.heal(KILL).proven()).isTrue();
      assertThat(node()).doesNotExist();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          touch {node}        | true     | ended with 0 before the fault
          touch {node}        | exit 255 | ended with 255 before the fault
          touch {node}        | ''       | there is no command kill.proof
          true                | false    | then `false` ended with 1
          echo denied; exit 3 | false    | ended with 3
          sleep 60            | false    | did not end in time
          """)
  void nothingElseIsAProof(String kill, String proof, String why) throws Exception {
    try (CommandFaults faults = faults(kill, "rm -f {node}", proof)) {
      Evidence seen = faults.inject(KILL);
      assertThat(seen.proven()).isFalse();
      assertThat(seen.proof()).contains(why);
    }
    assertThat(node()).as("healed at the end").doesNotExist();
  }

  @Test
  void theServerIsNotBlamedForACommandThatDoesNotHeal() throws Exception {
    try (CommandFaults faults = faults("touch {node}", "exit 5", PROOF)) {
      assertThat(faults.inject(KILL).proven()).isTrue();
      assertThat(faults.heal(KILL).details()).containsEntry(Events.HARNESS_FAILED, true);
    }
  }
}
