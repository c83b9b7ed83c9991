package dev.assay.cli.results;

import dev.assay.batch.serve.ResultsServer;
import dev.assay.engine.Interruption;
import dev.assay.engine.NoInputException;
import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Serves all runs to a browser on this machine. */
@Command(name = "serve")
public final class ServeCommand extends Subcommand {
  @Option(names = "--port", paramLabel = "P")
  private int port = 7878;

  @Option(names = "--results", paramLabel = "DIR")
  private Path results = Path.of("results");

  @Override
  public Integer call() throws IOException, InterruptedException {
    int _ = UsageException.within("--port", port, 0, 65_535);
    if (!Files.isDirectory(results)) {
      throw new NoInputException(
          "there is no folder " + results + "; run a test first, or pass --results DIR", null);
    }
    try (Interruption interruption = Interruption.watch();
        ResultsServer server = ResultsServer.start(results, port)) {
      System.out.println(server.address());
      System.err.println("serving " + results + " to this machine only; press Ctrl-C to stop");
      interruption.await();
    }
    return ExitCode.INTERRUPTED;
  }
}
