package dev.assay.cli.results;

import dev.assay.engine.ResultsIndex;
import dev.assay.engine.RunResult;
import dev.assay.engine.define.RecordedRun;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.output.VerdictText;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a run's history again and writes its report. */
@Command(name = "report")
public final class ReportCommand extends Subcommand {
  @Parameters(paramLabel = "RUN", descriptionKey = "run")
  private Path run = Path.of("");

  @Option(names = "--plugin", paramLabel = "JAR", descriptionKey = "workload-plugin")
  private String plugin = "";

  @Override
  public Integer call() throws IOException {
    RunResult checked = RecordedRun.rewrite(run, plugin);
    ResultsIndex.refreshAround(run, System.err::println);
    VerdictText.print(checked, false);
    return ExitCode.of(checked.judgement().verdict());
  }
}
