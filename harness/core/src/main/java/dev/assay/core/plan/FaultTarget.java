package dev.assay.core.plan;

import dev.assay.checker.situation.Part;
import dev.assay.core.fault.Aim;
import dev.assay.core.view.ClientView;
import dev.assay.core.view.ClusterView;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Chooses a fault's nodes when its step's conditions have been met. */
public sealed interface FaultTarget {
  /** Calls {@code found}, unless it has the scene miss or skip the fault. */
  void locate(Fault fault, Scene scene, Consumer<Aim> found);

  /**
   * Nodes by name, as in {@link Aim}. The leader is looked up if the kind hits it, or if {@code
   * leaderFirst}.
   */
  record Named(List<String> order, int size, boolean leaderFirst) implements FaultTarget {
    /** Leaves the choice to the kind of fault. */
    public static final Named ANY = new Named(List.of(), Aim.USUAL_SIZE, false);

    @Override
    public void locate(Fault fault, Scene scene, Consumer<Aim> found) {
      asWritten(
          fault,
          scene,
          aim -> found.accept(VoterMinority.of(aim, fault.definition(), scene.view())));
    }

    private void asWritten(Fault fault, Scene scene, Consumer<Aim> found) {
      scene.center(
          needsLeader(fault), first -> found.accept(new Aim(order, size, first, List.of(), false)));
    }

    private boolean needsLeader(Fault fault) {
      return leaderFirst || fault.definition().hitsLeader();
    }
  }

  /** The nodes that have the roles which the named ones had when {@code thenLed} was the leader. */
  record Replayed(Named named, String thenLed) implements FaultTarget {
    @Override
    public void locate(Fault fault, Scene scene, Consumer<Aim> found) {
      if (named.needsLeader(fault)) {
        named.locate(fault, scene, found);
        return;
      }
      scene.center(
          true,
          leader -> {
            List<String> order =
                named.order.stream().map(node -> now(node, thenLed, leader, scene)).toList();
            Aim aim = new Aim(order, named.size, "", List.of(), false);
            found.accept(VoterMinority.of(aim, fault.definition(), scene.view()));
          });
    }

    /** Swaps the former and the present leader. Histories record only the main group's leaders. */
    static String now(String node, String thenLed, String leader, Scene scene) {
      if (thenLed.isEmpty() || !scene.view().groups().main().contains(leader)) {
        return node;
      }
      return node.equals(thenLed) ? leader : node.equals(leader) ? thenLed : node;
    }
  }

  /** Roles that {@linkplain FirstRoles stay with their nodes} throughout a schedule. */
  record Fixed(List<Role> roles) implements FaultTarget {
    @Override
    public void locate(Fault fault, Scene scene, Consumer<Aim> found) {
      if (roles.stream().anyMatch(role -> scene.firstRoles().node(role).isEmpty())) {
        scene.miss("no node was found for one of the roles " + Role.names(roles));
        return;
      }
      List<String> hit = scene.firstRoles().nodes(roles);
      Stream<String> others = scene.view().groups().containing(hit).flatMap(List::stream);
      new Named(Stream.concat(hit.stream(), others).distinct().toList(), hit.size(), false)
          .asWritten(fault, scene, found);
    }
  }

  /**
   * Roles that change at each election: {@code leader} was elected last, {@code f1} led before it,
   * and so on; {@code voter}; {@code member}; or the roles of the latest event. A process fault
   * leaves out the nodes that are already stopped.
   *
   * @param peers the other side of a cut, or the node to ask for a change of members; empty for all
   *     other nodes
   */
  record Current(List<Role> roles, List<Role> peers) implements FaultTarget {
    @Override
    public void locate(Fault fault, Scene scene, Consumer<Aim> found) {
      ClusterView view = scene.view();
      FaultKind kind = fault.definition();
      boolean ofProcess = kind.track() == FaultKind.Track.PROCESS && kind != FaultKind.MEMBERSHIP;
      List<String> hit =
          nodes(roles, scene).filter(node -> !ofProcess || view.reach().runs(node)).toList();
      if (scene.steering().takeMiss() || scene.steering().mustEnd() || hit.isEmpty()) {
        scene.skip();
        return;
      }
      List<String> order =
          Stream.concat(hit.stream(), view.groups().main().stream()).distinct().toList();
      found.accept(new Aim(order, hit.size(), hit.getFirst(), nodes(peers, scene).toList(), true));
    }

    private static Stream<String> nodes(List<Role> roles, Scene scene) {
      return roles.stream()
          .map(role -> {
            if (role.isOfEvent()) {
              return scene.steering().events().cast().get(Role.OF_EVENT.indexOf(role));
            }
            if (role.equals(Role.MEMBER)) {
              return scene.view().member();
            }
            if (role.equals(Role.VOTER)) {
              return scene.view().reach().leastAffected(scene.view().leader());
            }
            return role.rank() < 0 ? role.name() : scene.view().formerLeader(role.rank());
          })
          .distinct();
    }
  }

  /**
   * Resident clients. The fault waits a few leases for one that has the role.
   *
   * @param orAny whether it waits only one lease, and then hits any client
   */
  record OfClients(ClientRole role, boolean orAny) implements FaultTarget {
    public OfClients(ClientRole role) {
      this(role, false);
    }

    /** The target that these words of {@code roles} name. */
    public static OfClients of(List<String> words) {
      ClientRole role = ClientRole.among(words);
      return new OfClients(role, role.isOfLock() && words.contains(ClientRole.CLIENT.word()));
    }

    public List<String> words() {
      return orAny ? List.of(role.word(), ClientRole.CLIENT.word()) : List.of(role.word());
    }

    @Override
    public void locate(Fault fault, Scene scene, Consumer<Aim> found) {
      ClientView view = scene.view().clients();
      List<Integer> candidates =
          new ArrayList<>(
              role == ClientRole.CLIENT && scene.client() != Part.NO_CLIENT
                  ? List.of(scene.client())
                  : role.clients(view, null));
      Runnable choose =
          () -> {
            if (candidates.isEmpty() && orAny) {
              candidates.addAll(ClientRole.CLIENT.clients(view, null));
            }
            if (candidates.isEmpty()) {
              scene.miss("no client had the role " + role.word());
            } else {
              int one = candidates.get(fault.id() % candidates.size());
              found.accept(
                  Aim.atClients(role == ClientRole.ALL ? candidates : view.programs().with(one)));
            }
          };
      if (candidates.isEmpty()) {
        scene.awaitEntry(
            entry -> candidates.addAll(role.clients(view, entry)),
            (orAny ? 1 : ClientView.MOST_WAIT_LEASES) * view.leaseNanos(),
            () -> scene.view().driver().post(choose));
      } else {
        choose.run();
      }
    }
  }
}
