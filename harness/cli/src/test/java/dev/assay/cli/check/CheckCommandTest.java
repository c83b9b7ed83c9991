package dev.assay.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.Main;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that others recorded are judged through the command line. */
final class CheckCommandTest {
  private static final String VALID =
      """
      {:process 0, :type :invoke, :f :write, :value 1}
      {:process 0, :type :ok, :f :write, :value 1}
      """;
  private static final String STALE =
      VALID
          + """
          {:process 0, :type :invoke, :f :read, :value nil}
          {:process 0, :type :ok, :f :read, :value 4}
          """;
  private static final String BROKEN = VALID + "{:process 9, :type :ok, :f :read, :value 1}\n";

  private static final String BANK =
      """
      {:process 0, :type :invoke, :f :read}
      {:process 0, :type :ok, :f :read, :value {0 90, 1 10}}
      {:process 1, :type :invoke, :f :transfer, :value {:from 0, :to 1, :amount 5}}
      {:process 1, :type :ok, :f :transfer, :value {:from 0, :to 1, :amount 5}}
      {:process 0, :type :invoke, :f :read}
      {:process 0, :type :ok, :f :read, :value {0 85, 1 %d}}
      """;

  @TempDir private Path folder;

  private int check(String options, String... histories) throws IOException {
    List<String> command = new ArrayList<>(List.of("check"));
    command.addAll(List.of(options.split(" ")));
    for (String history : histories) {
      Path file = folder.resolve("h%d.edn".formatted(command.size()));
      command.add(Files.writeString(file, history).toString());
    }
    return Main.execute(command.toArray(String[]::new));
  }

  @Test
  void aFileThatCannotBeReadDoesNotHideAViolationInAnother() throws IOException {
    assertThat(check("--model register", BROKEN, STALE)).isEqualTo(ExitCode.INVALID);
    assertThat(check("--model register", BROKEN, VALID)).isEqualTo(ExitCode.NO_INPUT);
    assertThat(check("--model register --json", VALID, BROKEN)).isEqualTo(ExitCode.NO_INPUT);
    assertThat(check("--model register", VALID, VALID)).isEqualTo(ExitCode.VALID);
  }

  @ParameterizedTest
  @CsvSource({
    "--model register h, true",
    "h --json --independent --model a --nil b --failed-ops c --consistency d i, true",
    "--model register, false",
    "h --model, false",
    "--model --json h, false",
    "--model a --model b h, false",
    "--model=register h, false",
    "--model register --help h, false",
    "--model register @more, false",
    "--model register --timeout 1s h, false"
  })
  void allButTheUsualArgumentsGoToPicocli(String arguments, boolean usual) {
    assertThat(CheckCommand.ofPlain(("check " + arguments).split(" ")) != null).isEqualTo(usual);
  }

  @ParameterizedTest
  @CsvSource({
    "--model queue --initial 3, 64",
    "--model counter --initial x, 64",
    "--model multi-register --initial 3, 64",
    "--model register --initial [3, 64",
    "--model register --initial 3, 0",
    "--model register --initial a, 0",
    "--model register --total 3, 64",
    "--model register --failed-ops never, 64",
    "--model register --nil zero, 64",
    "--model register --failed-ops mismatch --nil absent, 0",
    "--model nothing, 64",
    "--workload nothing, 64",
    "--workload set --model set, 64",
  })
  void meaninglessSettingsAreUsageErrors(String options, int code) throws IOException {
    assertThat(check(options, VALID)).isEqualTo(code);
  }

  @Test
  void theBankTotalComesFromTheFirstRead() throws IOException {
    assertThat(check("--workload bank", BANK.formatted(15))).isEqualTo(ExitCode.VALID);
    assertThat(check("--workload bank", BANK.formatted(10))).isEqualTo(ExitCode.INVALID);
    assertThat(check("--workload bank --total 100", BANK.formatted(15))).isEqualTo(ExitCode.VALID);
    assertThat(check("--workload bank --total 200", BANK.formatted(15)))
        .isEqualTo(ExitCode.INVALID);
  }

  @Test
  void aRunThatWasCutOffIsUnknown() throws IOException {
    String run =
        """
        {"index":0,"time":1,"type":"event","process":"nemesis","f":"run","value":{"nodes":["n1"]}}
        {"index":1,"time":2,"type":"invoke","process":0,"f":"write","op":0,"key":"k","value":1}
        {"index":2,"time":3,"type":"ok","process":0,"f":"write","op":0,"key":"k","value":1}
        """;
    assertThat(check("--workload register", run)).isEqualTo(ExitCode.UNKNOWN);
    assertThat(check("--model register", run)).isEqualTo(ExitCode.VALID);
  }
}
