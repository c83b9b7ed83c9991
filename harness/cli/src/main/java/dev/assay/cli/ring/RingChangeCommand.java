package dev.assay.cli.ring;

import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.ring.admin.RingAdministration;
import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.view.Ensemble;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds an ensemble to a running ring, or removes one. */
abstract class RingChangeCommand extends RingCommand.OnRunningRing {
  @Option(names = "--auth", paramLabel = "SCHEME:ID")
  private @Nullable String auth;

  /** Makes the change, and returns the line to print. */
  abstract String change(RingAdministration.Command command);

  @Override
  public final Integer call() {
    RingAdministration.Command command =
        new RingAdministration.Command(
            RingCommand.servers(at), proofs(), step -> System.err.println("  " + step));
    System.out.println(UsageException.unlessGiven(() -> change(command)));
    return ExitCode.VALID;
  }

  private List<byte[]> proofs() {
    if (auth == null) {
      return List.of();
    }
    String[] parts = auth.split(":", 2);
    UsageException.refuse(parts.length < 2, "--auth needs SCHEME:ID, as in digest:super:PASSWORD");
    return List.of(OwnRequests.authenticate(parts[0], parts[1].getBytes(StandardCharsets.UTF_8)));
  }

  @Command(name = "join")
  static final class Join extends RingChangeCommand {
    @Parameters(index = "0", paramLabel = "NAME", descriptionKey = "name")
    private String name = "";

    @Parameters(index = "1", split = ",", paramLabel = "HOST:PORT", descriptionKey = "servers")
    private List<String> servers = List.of();

    @Option(names = "--weight")
    private int weight = 1;

    @Override
    String change(RingAdministration.Command command) {
      RingAdministration.join(new Ensemble(name, weight, servers), command);
      return "the ensemble " + name + " has joined the ring";
    }
  }

  @Command(name = "leave")
  static final class Leave extends RingChangeCommand {
    @Parameters(paramLabel = "NAME", descriptionKey = "name")
    private String name = "";

    @Override
    String change(RingAdministration.Command command) {
      RingAdministration.leave(name, command);
      return "the ensemble " + name + " has left the ring";
    }
  }

  @Command(name = "resume")
  static final class Resume extends RingChangeCommand {
    @Override
    String change(RingAdministration.Command command) {
      return RingAdministration.resume(command)
          ? "the interrupted change is now complete"
          : "nothing to resume: the ring has no unfinished join or leave";
    }
  }

  @Command(name = "abort")
  static final class Abort extends RingChangeCommand {
    @Override
    String change(RingAdministration.Command command) {
      return RingAdministration.abort(command);
    }
  }
}
