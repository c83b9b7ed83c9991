package dev.assay.core.plan;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A node takes a role ({@code role:leader}) or logs some words ({@code log:Loading*snapshot}). */
public record NodeSignal(Role node, String signal, long withinNanos) implements Condition {
  public static final String NAME = "when";
  private static final String ROLE = "role:";
  static final Spelling SPELLING =
      new Spelling(
          Place.BEFORE_INJECTION,
          NAME,
          "role:[a-z]+|log:[!-~]+",
          false,
          List.of(),
          NodeSignal::read);

  private static List<Condition> read(PlannedFault stored) {
    return Role.in(stored, PlanCodec.ROLES).stream()
        .limit(1)
        .<Condition>map(node ->
            new NodeSignal(node, stored.texts(NAME).getFirst(), PlanCodec.waitNanos(stored)))
        .toList();
  }

  @Override
  public void await(Scene scene, Runnable met) {
    Consumer<Boolean> done =
        seen -> {
          if (seen) {
            met.run();
          } else {
            scene.miss(signal + " did not occur");
          }
        };
    // The target reports a role that no node has.
    scene.firstRoles().node(node).ifPresentOrElse(name -> await(scene.view(), name, done), met);
  }

  private void await(ClusterView view, String name, Consumer<Boolean> done) {
    if (signal.startsWith(ROLE)) {
      view.awaitRole(name, signal.substring(ROLE.length()), withinNanos, done);
    } else {
      Consumer<String> logged = by -> view.driver().post(() -> done.accept(!by.isEmpty()));
      view.cluster().awaitMoment(name + " " + signal, withinNanos, logged);
    }
  }

  @Override
  public void write(Place place, Map<String, Object> stored) {
    stored.put(NAME, signal);
  }
}
