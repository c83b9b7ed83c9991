package dev.assay.cli.bugs;

import dev.assay.cli.output.ExitCode;
import dev.assay.cli.output.Subcommand;
import dev.assay.cli.output.TerminalListener;
import dev.assay.engine.NewFile;
import dev.assay.engine.UsageException;
import dev.assay.testbed.search.WorthMeasurement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Measures which seeded bugs are found at each level of load. */
@Command(name = "worth")
final class BugsWorthCommand extends Subcommand {
  private static final int MOST_RUNS = 1_000;

  @Parameters(paramLabel = "NAME", descriptionKey = "names")
  private List<String> names = List.of();

  @Option(names = "--seed")
  private @Nullable Long seed;

  @Option(names = "--runs")
  private int runs = 3;

  @Option(names = "--file")
  private Path file = Path.of("worth.json");

  @Option(names = "--out", paramLabel = "DIR")
  private Path out = Path.of("results", "worth");

  @Override
  public Integer call() throws IOException, InterruptedException {
    int _ = UsageException.within("--runs", runs, 1, MOST_RUNS);
    long from = givenOrRandom(seed);
    WorthMeasurement measurement = new WorthMeasurement(names, runs, from, file);
    // Bad names and an unusable file are reported before the first round.
    var _ = measurement.bugs();
    var _ = measurement.read();
    NewFile.begin(file).close();
    measurement.run(out, new TerminalListener());
    System.out.println("the results are in " + file);
    return ExitCode.VALID;
  }
}
