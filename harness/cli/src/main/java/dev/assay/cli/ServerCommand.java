package dev.assay.cli;

import dev.assay.core.run.PastedCommand;
import dev.assay.engine.UsageException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Listed for the help only: the launcher starts the server's own program. */
@Command(name = "server")
final class ServerCommand implements Runnable {
  @Parameters(arity = "0..*", hidden = true)
  private List<String> arguments = List.of();

  @Override
  public void run() {
    throw new UsageException(
        "only the launcher script can start the reference server; run "
            + new PastedCommand("server").words(arguments));
  }
}
