package dev.assay.ring.admin;

import dev.assay.ring.link.Transport;
import dev.assay.ring.request.OwnRequests;
import dev.assay.ring.request.RingNodes;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.bug.SeededBug;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The ring that the harness tests, in the simulator and on real nodes. Each node {@code n1}, ...
 * has a server of each ensemble {@code e1}, ... and a router. The second ensemble leaves and joins.
 */
public record TestedRing(int ensembles, int nodes) {
  /** The superuser that the servers of a tested ring must know: workloads set ACLs. */
  public static final String SUPER_DIGEST = "mover:EAzn7POKsOzGYH1g5CxEFI+sN4I=";

  private static final byte[] SUPER_PROOF = "mover:tested-ring".getBytes(StandardCharsets.UTF_8);

  /** Balance is not what is tested, and each version of the view is placed anew. */
  private static final int VIRTUAL_NODES = 256;

  private static final int MOVING = 2;

  /** What the view calls a server; a transport knows where it is. */
  public static String server(int ensemble, int node) {
    return "n" + node + ":" + ensemble;
  }

  private Ensemble ensemble(int number) {
    return new Ensemble(
        "e" + number,
        1,
        IntStream.rangeClosed(1, nodes).mapToObj(node -> server(number, node)).toList());
  }

  public List<String> firstServers() {
    return ensemble(1).servers();
  }

  private View whole() {
    return new View(
        1, VIRTUAL_NODES, IntStream.rangeClosed(1, ensembles).mapToObj(this::ensemble).toList());
  }

  /** A key that gets another owner with every change. */
  public String movingKey() {
    View view = whole();
    Ensemble owner = ensemble(Math.min(MOVING, ensembles));
    return IntStream.range(0, 10_000)
        .mapToObj(number -> "assay" + number)
        .filter(key -> view.owner("/" + key).equals(owner))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Does what an operator would: makes the ring, finishes a change that was broken off, or lets the
   * second ensemble leave or join. Blocks.
   *
   * @param known the version of the view that is to be changed, or 0 to make the ring. Another
   *     version is not changed, so that a request that was held up for long does no harm
   * @param steps hears what is done next
   * @return the view as it is read back, {@code view 3 of e1,e3; 12 keys copied}, or what went
   *     wrong
   */
  public String change(
      Transport transport, long known, Set<SeededBug> bugs, Consumer<String> steps) {
    int[] copied = {0};
    Consumer<String> counted =
        step -> {
          copied[0] += step.startsWith("copy /") ? 1 : 0;
          steps.accept(step);
        };
    try (Ensembles sessions =
        bugs.contains(SeededBug.RING_FLIP_EARLY)
            ? new FaultyEnsembles(transport)
            : new Ensembles(transport, List.of(OwnRequests.authenticate("digest", SUPER_PROOF)))) {
      if (known == 0 && sessions.first(firstServers()).read(RingNodes.VIEW).error() != 0) {
        RingAdministration.create(whole(), sessions);
      }
      Relocation relocation = new Relocation(sessions, firstServers(), counted);
      advance(relocation, known);
      View view = relocation.view();
      String names = view.ensembles().stream().map(Ensemble::name).collect(Collectors.joining(","));
      return view.change().isPresent()
          ? "another change is under way"
          : "view " + view.version() + " of " + names + "; " + copied[0] + " keys copied";
    } catch (RingException failed) {
      return String.valueOf(failed.getMessage());
    }
  }

  private void advance(Relocation relocation, long known) {
    View view = relocation.view();
    Ensemble moving = ensemble(MOVING);
    if (view.change().isPresent()) {
      relocation.carryOut(Relocation.continued(view));
    } else if (view.version() == known) {
      relocation.carryOut(
          view.knows(moving.name())
              ? view.leaving(moving.name())
              : relocation.joining(view, moving));
    }
  }
}
