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
 * Makes rings of ensembles, reads their views and changes them. Throws {@link RingException}, and
 * {@link IllegalArgumentException} for what no ring can be.
 */
public final class RingAdministration {

  private RingAdministration() {}

  /**
   * What a change needs to know.
   *
   * @param firstServers where the first ensemble takes clients, each as host:port
   * @param proofs who carries it out, where ACLs want to know: requests to authenticate
   * @param steps hears what is done next
   */
  public record Command(List<String> firstServers, List<byte[]> proofs, Consumer<String> steps) {}

  public static View view(List<String> firstServers) {
    return with(List.of(), ensembles -> new Relocation(ensembles, firstServers, _ -> {}).view());
  }

  /** Lends work its sessions, over sockets. */
  static <T> T with(List<byte[]> proofs, Function<Ensembles, T> work) {
    return SocketTransport.with(
        UnaryOperator.identity(),
        transport -> {
          try (Ensembles ensembles = new Ensembles(transport, proofs)) {
            return work.apply(ensembles);
          }
        });
  }

  /** Lets an ensemble that holds nothing join a ring, and moves to it what it owns then. */
  public static void join(Ensemble added, Command command) {
    var _ = relocate(command, move -> move.carryOut(move.joining(move.view(), added)));
  }

  /** Lets an ensemble leave, and moves to the others what it owns. */
  public static void leave(String name, Command command) {
    var _ = relocate(command, move -> move.carryOut(move.view().leaving(name)));
  }

  /** Carries on with a change that was broken off; false when there is none. */
  public static boolean resume(Command command) {
    if (view(command.firstServers()).change().isEmpty()) {
      return false;
    }
    var _ = relocate(command, move -> move.carryOut(Relocation.continued(move.view())));
    return true;
  }

  /** Ends a change that has not flipped; returns the outcome in one line. */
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
            throw new RingException(
                stopped.getMessage()
                    + (relocation.changing()
                        ? "; continue by ring resume, or before the flip undo it by ring abort"
                        : "; this command has changed nothing"));
          }
        });
  }

  /**
   * Makes a ring. What the ensembles hold already must lie where it belongs. Can be repeated when
   * it was broken off.
   */
  public static void create(View view) {
    for (Ensemble each : view.ensembles()) {
      if (each.servers().isEmpty()) {
        throw new RingException("the view does not say where ensemble " + each.name() + " is");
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
    // The view comes last: with it routers begin.
    EnsembleClient first = ensembles.at(view.first());
    ensure(first, RingNodes.SESSIONS);
    byte[] text = view.toString().getBytes(StandardCharsets.UTF_8);
    first.require("keep the view", OwnRequests.create(RingNodes.VIEW, text, CreateMode.PERSISTENT));
  }

  private static void checkKeys(View view, Ensemble ensemble, EnsembleClient client) {
    if (client.read(RingNodes.VIEW).error() == 0) {
      throw new RingException("ensemble " + ensemble.name() + " keeps the view of a ring already");
    }
    for (String key : client.children("its keys", "/")) {
      String owner = view.owner("/" + key).name();
      if (!key.equals("zookeeper") && !owner.equals(ensemble.name())) {
        throw new RingException(
            "ensemble %s holds /%s, which would belong to %s"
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
