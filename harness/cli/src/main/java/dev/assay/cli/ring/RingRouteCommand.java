package dev.assay.cli.ring;

import dev.assay.cluster.EnvironmentException;
import dev.assay.engine.Interruption;
import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.ring.admin.RingAdministration;
import dev.assay.ring.router.Router;
import dev.assay.ring.router.RouterSettings;
import dev.assay.ring.view.View;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a router until it is stopped. */
@Command(name = "route")
final class RingRouteCommand extends RingCommand.OnRunningRing {
  private static final int LAST_PORT = 65_535;
  private static final int MOST_CLIENTS = 1_000_000;

  @Option(names = "--port", paramLabel = "P")
  private int port = 2181;

  @Option(names = "--host", paramLabel = "HOST")
  private String host = "127.0.0.1";

  @Option(names = "--clients")
  private int clients = 1_000;

  @Override
  public Integer call() throws IOException, InterruptedException {
    int _ = UsageException.within("--port", port, 0, LAST_PORT);
    int _ = UsageException.within("--clients", clients, 1, MOST_CLIENTS);
    List<String> first = RingCommand.servers(at);
    View view = RingAdministration.view(first);
    try (Interruption interruption = Interruption.watch();
        Router router = start(new RouterSettings(host, port, first, clients))) {
      System.out.printf(
          "the ring (configuration version %d) has %d ensembles; the router listens on %s:%d%n",
          view.version(), view.ensembles().size(), host, router.port());
      interruption.await();
    }
    return ExitCode.INTERRUPTED;
  }

  private static Router start(RouterSettings settings) throws EnvironmentException {
    try {
      return Router.start(settings);
    } catch (IOException taken) {
      throw new EnvironmentException(String.valueOf(taken.getMessage()), taken);
    }
  }
}
