package dev.assay.ring.router;

import dev.assay.ring.request.Asked;
import dev.assay.ring.request.Notification;
import dev.assay.ring.request.Route;
import dev.assay.ring.view.Ensemble;
import dev.assay.ring.view.View;
import dev.assay.server.bug.SeededBug;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A router with seeded bugs. */
final class FaultyRouting extends Routing {
  private final Set<SeededBug> bugs;

  FaultyRouting(
      List<String> firstServers, long memoryBytes, Consumer<String> warnings, Set<SeededBug> bugs) {
    super(firstServers, memoryBytes, warnings);
    this.bugs = bugs;
  }

  /** With {@code RING_ORDER_OF_JOINING}, the nth to join gets the nth name's virtual nodes. */
  @Override
  Route route(Asked asked, View view) {
    Route right = super.route(asked, view);
    if (bugs.contains(SeededBug.RING_ORDER_OF_JOINING)
        && right instanceof Route.To(Ensemble owner)) {
      List<String> sorted = view.ensembles().stream().map(Ensemble::name).sorted().toList();
      return new Route.To(view.ensembles().get(sorted.indexOf(owner.name())));
    }
    return right;
  }

  @Override
  boolean frozen(Asked asked, View view) {
    return !bugs.contains(SeededBug.RING_COPY_UNFROZEN) && super.frozen(asked, view);
  }

  @Override
  String fence(View view) {
    return bugs.contains(SeededBug.RING_WRITE_UNFENCED) ? "/" : super.fence(view);
  }

  @Override
  boolean outdates(Notification notification, View view) {
    return !bugs.contains(SeededBug.RING_STALE_VIEW) && super.outdates(notification, view);
  }
}
