package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.cli.run.RunCommand;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class EndpointOptionsTest {
  @TempDir private Path folder;

  private static RunSpec spec(String... arguments) throws IOException {
    RunCommand options = new RunCommand();
    var _ = Commands.WrongUsage.withConverters(new CommandLine(options)).parseArgs(arguments);
    return options.tests().getFirst().spec();
  }

  @Test
  void theNodesAreTheEndpointsAndTheFaultsThoseOfClientsLinks() throws IOException {
    RunSpec spec = spec("--endpoints", "a:1,[::1]:2181", "--seed", "7");
    assertThat(spec.own().endpoints()).containsExactly("a:1", "[::1]:2181");
    assertThat(spec.cluster()).isEqualTo("endpoints");
    assertThat(spec.nodes()).isEqualTo(2);
    assertThat(spec.faults())
        .containsExactly("bandwidth", "delay", "isolate-clients", "loss", "reset");
    assertThat(RepeatCommand.of(spec, List.of("mixed")))
        .isEqualTo(
            "./assay run --endpoints 'a:1,[::1]:2181' --workload register --faults mixed"
                + " --time-limit 30s --seed 7");
  }

  @Test
  void anEarlierRunIsRepeatedOnTheSameEndpoints() throws IOException {
    RunSpec spec = spec("--endpoints", "a:1,b:2", "--faults", "reset", "--seed", "7");
    Path file = folder.resolve("run.json");
    RunSpecJson.write(
        file, new RunDescription(spec, List.of("reset"), "now", Map.of(), List.of(), Map.of()));
    assertThat(spec("--replay", file.toString())).isEqualTo(spec);
    assertThat(spec("--replay", file.toString(), "--endpoints", "c:3").own().endpoints())
        .containsExactly("c:3");
    assertThatThrownBy(() -> spec("--replay", file.toString(), "--nodes", "3"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("--nodes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --endpoints a:1 --cluster process | --cluster does not apply
          --endpoints a:1 --nodes 1         | --nodes does not apply
          --endpoints a:1 --bug sync-skipped | --bug does not apply
          --endpoints a:1 --set x=y         | --set does not apply
          --endpoints a:1 --faults kill     | the fault kill is not possible here
          --endpoints a:1,b:1 --faults partition | faults can affect only client links here
          --endpoints a                     | host:port
          --endpoints a:1,a:1               | names a node twice
          --endpoints a:1,,b:2              | not nothing
          --cluster endpoints               | no endpoints
          --fault-set docker                | need --endpoints
          --endpoints a:1 --fault-set ssh   | docker, kubectl or ssh:PROGRAM
          --endpoints a:1 --fault-command kill=x | needs --fault-command kill.heal=
          --endpoints a:1 --fault-command kil=x | kill
          --endpoints a:1,a:2 --fault-set docker | give --node-names
          --endpoints a:1 --fault-set docker --node-names a;b | not 'a;b'
          --server x                        | --server needs --client
          --server x --client y --endpoints a:1 | --server does not apply
          --client=                         | --client is empty
          --cluster sim --workload list-append | has no transactions
          --endpoints a:1 --consistency nice | unknown consistency
          """)
  void aUsageErrorIsReportedInOneLine(String arguments, String message) {
    assertThatThrownBy(() -> spec(arguments.strip().split(" +")))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(message)
        .message()
        .doesNotContain("\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --endpoints a:1 --client x --fault-set kubectl --faults kill | a graceful stop
          --endpoints a:1 --fault-timeout 1m | needs --fault-command
          --connect tls=true                | use --set secure=true
          --endpoints a:1 --connect tls=no  | tls accepts only true
          --endpoints a:1 --connect password=x | give password-file=FILE
          --endpoints a:1 --connect cacert=x | cacert
          --endpoints a:1 --connect cert=x  | both cert and key
          --endpoints a:1 --connect user=x  | user needs password-file
          """)
  void wrongFaultAndConnectionOptionsAreRefusedInOneLine(String arguments, String message) {
    aUsageErrorIsReportedInOneLine(arguments, message);
  }

  @Test
  void faultCommandsAreRepeatedOnTheSameClusterOnly() throws IOException {
    RunSpec spec =
        spec(
            "--endpoints",
            "a:1",
            "--client",
            "true",
            "--fault-set",
            "kubectl",
            "--node-names",
            "pod-0",
            "--fault-timeout",
            "90s",
            "--connect",
            "ca=ca.pem");
    assertThat(spec.own().connect().get("ca")).startsWith("/");
    assertThat(spec.faults()).contains("stop").doesNotContain("pause", "kill");
    assertThat(spec(spec.own().options().toArray(String[]::new)).own()).isEqualTo(spec.own());
    Path file = folder.resolve("run.json");
    RunSpecJson.write(
        file, new RunDescription(spec, List.of("mixed"), "now", Map.of(), List.of(), Map.of()));
    assertThat(spec("--replay", file.toString())).isEqualTo(spec);
    RunSpec.Own other = spec("--replay", file.toString(), "--endpoints", "c:3").own();
    assertThat(other.faultCommands()).isEmpty();
    assertThat(other.connect()).isEmpty();
  }

  @Test
  void aUserDefinedKillIsHealedAndProvenByTheKubectlCommands() throws IOException {
    RunSpec spec =
        spec(
            "--endpoints",
            "a:1",
            "--client",
            "true",
            "--fault-set",
            "kubectl",
            "--fault-command",
            "kill=x",
            "--faults",
            "kill");
    assertThat(spec.own().faultCommands())
        .containsEntry("kill", "x")
        .containsKeys("kill.heal", "kill.proof");
  }
}
