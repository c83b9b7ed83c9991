package dev.assay.core.plan;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.situation.Part;
import dev.assay.checker.situation.Situation;
import dev.assay.checker.situation.Situation.Who;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Condition.Spelling;
import dev.assay.core.view.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A client is in this state, on a node with this role. The fault then hits that client, or its
 * node, unless the kind or the roles choose others. {@link Who#CLIENT} waits for a write to
 * succeed.
 */
public record Amid(Who who, Situation.Place on) implements Condition {
  public static final String NAME = "amid";

  static final Spelling SPELLING =
      new Spelling(
          Place.BEFORE_INJECTION,
          NAME,
          "(" + ClientRole.OWN_FORM + ")(@(leader|follower))?",
          false,
          List.of(),
          stored -> List.of(read(stored)));

  /** A lock passes among its clients, and only some of them use a node with the role. */
  private static final int MOST_WAIT_LEASES = 10;

  private static final long LEAST_WAIT_NANOS = 5_000_000_000L;

  /** The condition of a stored fault; any client if it has none. */
  static Amid read(PlannedFault stored) {
    String text = stored.texts(NAME).stream().findFirst().orElse(Who.CLIENT.word());
    String[] words = (text + "@any").toUpperCase(Locale.ROOT).split("@", -1);
    return new Amid(Who.valueOf(words[0]), Situation.Place.valueOf(words[1]));
  }

  /** Whether this invocation of the nemesis is of a fault through which holders must stay. */
  public static boolean needsHolder(Entry invocation) {
    return Events.fields(invocation).get(NAME) instanceof String text
        && text.startsWith(Who.HOLDER.word());
  }

  @Override
  public void await(Scene scene, Runnable met) {
    // The nodes are asked first, because an election may have just ended.
    ClusterView view = scene.view();
    scene.center(
        on != Situation.Place.ANY,
        _ -> awaitClient(scene, met, view.driver().now() + mostNanos(view.clients().leaseNanos())));
  }

  private void awaitClient(Scene scene, Runnable met, long deadline) {
    ClusterView view = scene.view();
    List<Part> found = new ArrayList<>();
    Runnable aim =
        () -> {
          if (found.isEmpty()) {
            scene.miss("no client had the role " + text());
          } else if (found.getFirst().hasLetGo()) {
            // A hold can end at the instant of its grant.
            awaitClient(scene, met, deadline);
          } else {
            scene.aimAt(found.getFirst());
            met.run();
          }
        };
    scene.awaitEntry(
        entry -> found.addAll(view.situations().find(who, on, entry).stream().toList()),
        Math.max(0, deadline - view.driver().now()),
        () -> view.driver().post(aim));
  }

  @Override
  public long mostNanos(long leaseNanos) {
    return Math.max(LEAST_WAIT_NANOS, MOST_WAIT_LEASES * leaseNanos);
  }

  /** As a schedule has it. */
  public String text() {
    return who.word() + (on == Situation.Place.ANY ? "" : "@" + on.word());
  }

  @Override
  public void write(Place place, Map<String, Object> stored) {
    stored.put(NAME, text());
  }
}
