package dev.assay.ring.admin;

import dev.assay.ring.link.SocketTransport;
import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.RingNodes;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.CreateMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Creates rings of ensembles, reads their views and changes them. Throws {@link RingException}, or
 * {@link IllegalArgumentException} for an invalid ring.
 */
public final class RingAdministration {

  private RingAdministration() {}

  /**
   * The parameters of a change: the first ensemble's client addresses (host:port), the auth
   * requests that identify the operator to ACLs, and a listener that is notified before each step.
   */
  public record Command(List<String> firstServers, List<byte[]> proofs, Consumer<String> steps) {}

  public static View view(List<String> firstServers) {
    return with(List.of(), ensembles -> new Relocation(ensembles, firstServers, _ -> {}).view());
  }

  /** Runs work with sessions over sockets, and closes them. */
  static <T> T with(List<byte[]> proofs, Function<Ensembles, T> work) {
    return SocketTransport.with(
        UnaryOperator.identity(),
        transport -> {
          try (Ensembles ensembles = new Ensembles(transport, proofs)) {
            return work.apply(ensembles);
          }
        });
  }

  /** Adds an empty ensemble to a ring, and moves its share of the keys to it. */
  public static void join(Ensemble added, Command command) {
    var _ = relocate(command, move -> move.carryOut(move.joining(move.view(), added)));
  }

  /** Removes an ensemble, and moves its keys to the others. */
  public static void leave(String name, Command command) {
    var _ = relocate(command, move -> move.carryOut(move.view().leaving(name)));
  }

  /** Resumes an interrupted change; returns false if there is none. */
  public static boolean resume(Command command) {
    if (view(command.firstServers()).change().isEmpty()) {
      return false;
    }
    var _ = relocate(command, move -> move.carryOut(Relocation.continued(move.view())));
    return true;
  }

  /** Aborts a change that has not flipped; returns the outcome in one line. */
  public static String abort(Command command) {
    return relocate(
        command,
        relocation -> {
          View view = relocation.view();
          if (view.change().isEmpty()) {
            return "there was nothing to abort";
          }
          String left = relocation.abort(view);
          return left.isEmpty() ? "aborted" : "aborted, but " + left;
        });
  }

  private static <T> T relocate(Command command, Function<Relocation, T> work) {
    return with(
        command.proofs(),
        ensembles -> {
          Relocation relocation =
              new Relocation(ensembles, command.firstServers(), command.steps());
          try {
            return work.apply(relocation);
          } catch (RingException stopped) {
            String advice =
                relocation.changing()
                    ? "the join or leave is unfinished: unless another command is completing it,"
                        + " run 'ring resume' to continue or 'ring abort' to try to undo it"
                    : "this command has changed nothing";
            throw new RingException(stopped.getMessage() + "; " + advice);
          }
        });
  }

  /** Creates a ring; repeatable if interrupted. Existing keys must be at their owners. */
  public static void create(View view) {
    for (Ensemble each : view.ensembles()) {
      if (each.servers().isEmpty()) {
        throw new RingException("the file gives no server address for ensemble " + each.name());
      }
    }
    var _ =
        with(
            List.of(),
            ensembles -> {
              create(view, ensembles);
              return true;
            });
  }

  static void create(View view, Ensembles ensembles) {
    view.ensembles().forEach(each -> checkKeys(view, each, ensembles.at(each)));
    for (Ensemble each : view.ensembles()) {
      ensure(ensembles.at(each), RingNodes.ALL);
      ensure(ensembles.at(each), RingNodes.OWNERS);
      ensure(ensembles.at(each), RingNodes.fence(view.version()));
    }
    // The view comes last, since routers start serving once it exists.
    EnsembleClient first = ensembles.at(view.first());
    ensure(first, RingNodes.SESSIONS);
    byte[] text = view.toString().getBytes(StandardCharsets.UTF_8);
    first.require(
        "store the view", OwnRequests.create(RingNodes.VIEW, text, CreateMode.PERSISTENT));
  }

  private static void checkKeys(View view, Ensemble ensemble, EnsembleClient client) {
    if (client.read(RingNodes.VIEW).error() == 0) {
      throw new RingException("ensemble " + ensemble.name() + " already belongs to a ring");
    }
    for (String key : client.children("its top-level znodes", "/")) {
      String owner = view.owner("/" + key).name();
      if (!key.equals("zookeeper") && !owner.equals(ensemble.name())) {
        throw new RingException(
            ("ensemble %s holds /%s, but the new ring assigns that path to ensemble %s, so clients"
                    + " could not reach the data")
                .formatted(ensemble.name(), key, owner));
      }
    }
  }

  static void ensure(EnsembleClient client, String path) {
    byte[] create = OwnRequests.create(path, new byte[0], CreateMode.PERSISTENT);
    if (client.ask(create).error() != Code.NODE_EXISTS.number()) {
      client.require("create " + path, OwnRequests.getData(path));
    }
  }
}
