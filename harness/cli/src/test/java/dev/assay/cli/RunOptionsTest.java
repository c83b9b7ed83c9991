package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.cli.run.RunCommand;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.RepeatCommand;
import dev.assay.engine.RunOption;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** An option reaches the run, its file and its repeat command. */
class RunOptionsTest {
  private static final String UNUSUAL =
      "--cluster sim --nodes 5 --workload set --faults kill --fault-duration 1s-2s"
          + " --fault-interval 500ms --steady-partitions --concurrency 4 --rate 12.5"
          + " --time-limit 20s --bug quorum-short --set snapshotEvery=77 --seed 7";

  private static RunSpec spec(String options) throws IOException {
    RunCommand run = new RunCommand();
    var _ =
        Commands.WrongUsage.withConverters(new CommandLine(run)).parseArgs(options.split(" ", -1));
    return run.tests().getFirst().spec();
  }

  @Test
  void theRepeatCommandHasEveryGivenOptionAndGivesTheSameRun() throws IOException {
    RunSpec spec = spec(UNUSUAL);
    String again = RepeatCommand.of(spec, List.of("kill")).replace("./assay run ", "");
    assertThat(again.split(" ", -1)).containsSubsequence(UNUSUAL.split(" ", -1));
    assertThat(spec(again)).isEqualTo(spec);
  }

  @Test
  void theFileKeepsEveryGivenOption() throws IOException {
    var run = new RunDescription(spec(UNUSUAL), List.of("kill"), "", Map.of(), List.of(), Map.of());
    assertThat(RunSpecJson.parse(RunSpecJson.toText(run))).isEqualTo(run);
  }

  @Test
  void theCommandAcceptsEveryOptionOfTheTable() throws IOException {
    RunSpec spec = spec(UNUSUAL);
    assertThat(RunOption.all())
        .extracting(option -> option.uses(spec).getFirst().getFirst())
        .isSubsetOf(new CommandLine(new RunCommand()).getCommandSpec().optionsMap().keySet());
  }
}
