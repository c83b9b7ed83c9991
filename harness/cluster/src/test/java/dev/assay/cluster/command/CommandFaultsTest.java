package dev.assay.cluster.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.StillBroken;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node is down while a file of its name exists. */
class CommandFaultsTest {
  private static final FaultAction KILL =
      new FaultAction(1, ActionKind.KILL, List.of("n1"), List.of(), Map.of());
  private static final String PROOF = "test -e {node}";
  private static final Duration EXPIRES = Duration.ofSeconds(3);

  @TempDir private Path folder;
  private volatile String unreachable = "";

  /** Only a test that needs the limit to expire shortens it. */
  private Duration limit = Duration.ofMinutes(1);

  private Path node() {
    return folder.resolve("it's a node");
  }

  private CommandFaults faults(String kill, String heal, String proof) {
    return faults(kill, heal, proof, "");
  }

  private CommandFaults faults(String kill, String heal, String proof, String id) {
    Map<String, String> commands =
        new TreeMap<>(Map.of("kill", kill, "kill.heal", heal, "kill.proof", proof, "kill.id", id));
    commands.values().removeIf(String::isEmpty);
    return new CommandFaults(
        new FaultCommands(commands), Map.of("n1", node().toString()), limit, _ -> unreachable);
  }

  @Test
  void aFaultIsProvenWhenItsProofChanges() throws Exception {
    CommandFaults faults = faults("(sleep 0.3; touch {node}) &", "rm {node}", PROOF);
    assertThat(faults.inject(KILL).proven()).isTrue();
    assertThat(node()).exists();
    assertThat(faults.heal(KILL).proven()).isTrue();
    assertThat(node()).doesNotExist();
    assertThat(faults.healRemaining()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          touch {node}        | true     | exit with 1 (no fault), but `true` exited with 0
          touch {node}        | exit 255 | exit with 1 (no fault), but `exit 255` exited with 255
          touch {node}        | ''       | nothing was verified: give --fault-command kill.proof
          true                | false    | then `false` exited with 1
          echo denied; exit 3 | false    | exited with 3
          sleep 60            | false    | timed out
          """)
  @Tag("runs")
  void nothingElseIsAProof(String kill, String proof, String why) throws Exception {
    limit = EXPIRES;
    CommandFaults faults = faults(kill, "rm -f {node}", proof, "echo 7; echo warning $$ >&2");
    Evidence seen = faults.inject(KILL);
    assertThat(seen.proven()).isFalse();
    assertThat(seen.proof()).contains(why);
    assertThat(faults.healRemaining()).isEmpty();
    assertThat(node()).as("healed at the end").doesNotExist();
  }

  @Test
  void aKillThatIsUndoneAtOnceIsProvenByTheChangeOfTheId() throws Exception {
    Files.writeString(node(), "7");
    Evidence seen = faults("echo 8 >{node}", "true", "false", "cat {node}").inject(KILL);
    assertThat(seen.proven()).isTrue();
    assertThat(seen.proof()).contains("from 7 to 8");
  }

  @Test
  void aFailingHealCommandIsListedAndTheServerIsNotBlamed() throws Exception {
    CommandFaults faults = faults("touch {node}", "exit 5", PROOF);
    assertThat(faults.inject(KILL).proven()).isTrue();
    assertThat(faults.heal(KILL).details()).containsKeys(Events.HARNESS_FAILED, Events.HEAL_FAILED);
    assertThat(faults.healRemaining())
        .containsExactly(
            new StillBroken("n1", node().toString(), "kill", "`exit 5` exited with 5", "exit 5"));
  }

  @Test
  void aNodeThatComesBackLateIsNotListed() throws Exception {
    CommandFaults faults = faults("touch {node}", "exit 5", PROOF);
    assertThat(faults.inject(KILL).proven()).isTrue();
    assertThat(faults.heal(KILL).proven()).isFalse();
    Files.delete(node());
    assertThat(faults.healRemaining()).isEmpty();
  }

  @Test
  @Tag("runs")
  void aNodeThatStaysDownIsListedAndNotStartedTwice() throws Exception {
    limit = EXPIRES;
    CommandFaults faults = faults("touch {node}", "echo started >>{node}", PROOF);
    assertThat(faults.inject(KILL).proven()).isTrue();
    assertThat(faults.heal(KILL).details()).containsKey(Events.HEAL_FAILED);
    assertThat(faults.healRemaining()).hasSize(1);
    assertThat(node()).hasContent("started");
  }

  @Test
  @Tag("runs")
  void anEndpointThatDoesNotFollowTheRestartIsNotTheServersFault() throws Exception {
    limit = EXPIRES;
    CommandFaults faults = faults("touch {node}", "rm {node}", PROOF);
    assertThat(faults.inject(KILL).proven()).isTrue();
    unreachable = "the endpoint a:1 is unreachable";
    Evidence healed = faults.heal(KILL);
    assertThat(healed.details()).containsKey(Events.HEAL_FAILED);
    assertThat(healed.proof()).contains("n1", "a:1", "must stay the same across a restart");
  }

  @Test
  void aHealWithoutAProofDoesNotStopTheFaults() throws Exception {
    CommandFaults faults = faults("touch {node}", "rm {node}", "");
    assertThat(faults.inject(KILL).proven()).isFalse();
    assertThat(faults.heal(KILL).details()).containsOnlyKeys(Events.HARNESS_FAILED);
  }
}
