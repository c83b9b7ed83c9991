package dev.assay.core.plan;

import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * These nodes serve and, if {@code led}, one of them leads. The wait ends early if one has no
 * process.
 */
public record Serving(List<Role> roles, boolean led, long withinNanos) implements Condition {
  public static final String SERVE = "serve";
  public static final String REJOIN = "rejoin";
  static final Spelling AFTER_INJECTION = spelling(Place.AFTER_INJECTION, SERVE);
  static final Spelling AFTER_HEAL = spelling(Place.AFTER_HEAL, REJOIN);

  private static final long ROUND_NANOS = 50_000_000;

  private static Spelling spelling(Place place, String name) {
    return new Spelling(
        place,
        name,
        PlanCodec.ROLE_FORM,
        true,
        List.of(),
        stored ->
            List.of(
                new Serving(
                    Role.in(stored, name), name.equals(SERVE), PlanCodec.waitNanos(stored))));
  }

  @Override
  public void await(Scene scene, Runnable met) {
    ClusterView view = scene.view();
    List<String> nodes = scene.firstRoles().nodes(roles);
    long since = view.driver().now();
    Predicate<String> leads =
        node ->
            nodes.contains(node)
                && view.is(node, since, status -> status.leads() || status.servesUnled());
    view.poll(
        nodes,
        ROUND_NANOS,
        () ->
            nodes.stream().allMatch(node -> view.is(node, since, NodeStatus::serves))
                && (!led
                    || view.groups()
                        .containing(nodes)
                        .allMatch(group -> group.stream().anyMatch(leads))),
        () ->
            nodes.isEmpty()
                || view.driver().now() - since >= withinNanos
                || !nodes.stream().allMatch(view.cluster()::runs),
        _ -> met.run());
  }

  @Override
  public void write(Place place, Map<String, Object> stored) {
    stored.put(place == Place.AFTER_INJECTION ? SERVE : REJOIN, Role.names(roles));
  }
}
