package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.history.fault.DeadConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Makes one established connection between nodes die silently, in both directions. As proof, it
 * must have lost data of a server while the links work otherwise. The heal resets the ends that are
 * still open, as Linux would much later, so nothing of the fault outlasts it.
 */
public final class DeadConnections {
  public static final Set<ActionKind> KINDS = Set.of(ActionKind.DEAD_CONNECTION);

  private static final long PATIENCE_MILLIS = 2_000;

  private final FaultyLinks links;
  private final LinkOverlap overlap;
  private final Map<Integer, Victim> victims = new ConcurrentHashMap<>();

  /** A connection that has died. */
  public interface Victim {
    /** The direction in which it first lost data. */
    Link link();

    /** What it has lost so far, such as {@code 120 bytes}. */
    String loss() throws IOException, InterruptedException;

    /** Whether a kernel in between still acknowledges what the nodes send. */
    default boolean isAcknowledged() {
      return false;
    }

    /** The nodes that still have it open. */
    List<String> openAt() throws IOException, InterruptedException;

    /** Resets it where possible, and stops dropping its packets. */
    void end() throws IOException, InterruptedException;
  }

  DeadConnections(FaultyLinks links, LinkOverlap overlap) {
    this.links = links;
    this.overlap = overlap;
  }

  Evidence inject(FaultAction action) throws IOException, InterruptedException {
    long millis = action.figure(FaultAction.WAIT_MILLIS, PATIENCE_MILLIS);
    Victim victim = links.sever(action, Deadline.in(Duration.ofMillis(millis))).orElse(null);
    if (victim == null) {
      return Evidence.inapplicableNow(
          "no established TCP connection on the links (%s) carried data within %d ms"
              .formatted(EvidenceText.links(action.links()), millis));
    }
    victims.put(action.id(), victim);
    Link link = victim.link();
    String loss = victim.loss();
    boolean others = passes(link);
    return new Evidence(
        others,
        "a connection between %s and %s has died silently, and lost %s; Assay's test messages %s"
            .formatted(link.from(), link.to(), loss, others ? "still pass" : "do not pass either"),
        Map.of(
            DeadConnection.BETWEEN,
            List.of(link.from(), link.to()),
            DeadConnection.ACKNOWLEDGED,
            victim.isAcknowledged()));
  }

  /** Whether test messages pass in both directions, as far as other faults let them. */
  private boolean passes(Link link) throws IOException, InterruptedException {
    List<Link> both = List.of(link, new Link(link.to(), link.from()));
    return links.probe(overlap.healthy(both), 0, LinkOverlap.HEALTHY_LIMIT).stream()
        .allMatch(probe -> probe.arrived() || !overlap.healthy(both).contains(probe.link()));
  }

  Evidence heal(FaultAction action) throws IOException, InterruptedException {
    Victim victim = victims.remove(action.id());
    if (victim == null) {
      return new Evidence(true, "no connection had died", Map.of());
    }
    List<String> open;
    try {
      open = victim.openAt();
    } finally {
      victim.end();
    }
    String fate =
        open.isEmpty()
            ? "both nodes had closed the dead connection"
            : "the dead connection was still open at %s, and %s"
                .formatted(
                    String.join(" and ", open),
                    victim.openAt().isEmpty()
                        ? "is now reset"
                        : "its packets pass again, since the kernel cannot destroy sockets");
    boolean passes = passes(victim.link());
    return new Evidence(
        passes,
        "%s; Assay's test messages %s".formatted(fate, passes ? "pass" : "do not pass"),
        Map.of(DeadConnection.OPEN_AT, open));
  }
}
