package dev.assay.cli.ring;

import dev.assay.cli.output.ExitCode;
import dev.assay.engine.UsageException;
import dev.assay.ring.admin.RingAdministration;
import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.view.Ensemble;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lets an ensemble join or leave a ring that is in use. */
abstract class RingChangeCommand extends RingCommand.OnRunningRing {
  @Option(
      names = "--auth",
      paramLabel = "SCHEME:ID",
      description = "Who does it, where ACLs hold others back: digest:super:PASSWORD.")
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

  @Command(
      name = "join",
      description = "Lets an empty ensemble join, and moves to it what it owns then.")
  static final class Join extends RingChangeCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The new ensemble.")
    private String name = "";

    @Parameters(
        index = "1",
        split = ",",
        paramLabel = "HOST:PORT",
        description = "Its servers, with commas between them.")
    private List<String> servers = List.of();

    @Option(names = "--weight", description = "From 1 to 100 (1).")
    private int weight = 1;

    @Override
    String change(RingAdministration.Command command) {
      RingAdministration.join(new Ensemble(name, weight, servers), command);
      return name + " has joined";
    }
  }

  @Command(
      name = "leave",
      description = "Lets an ensemble leave, and moves to the others what it owns.")
  static final class Leave extends RingChangeCommand {
    @Parameters(paramLabel = "NAME", description = "The ensemble.")
    private String name = "";

    @Override
    String change(RingAdministration.Command command) {
      RingAdministration.leave(name, command);
      return name + " has left";
    }
  }

  @Command(name = "resume", description = "Carries on with a join or a leave that was broken off.")
  static final class Resume extends RingChangeCommand {
    @Override
    String change(RingAdministration.Command command) {
      return RingAdministration.resume(command) ? "done" : "there was nothing to finish";
    }
  }

  @Command(
      name = "abort",
      description = "Undoes a join or a leave that has not flipped, and unfreezes its keys.")
  static final class Abort extends RingChangeCommand {
    @Override
    String change(RingAdministration.Command command) {
      return RingAdministration.abort(command);
    }
  }
}
