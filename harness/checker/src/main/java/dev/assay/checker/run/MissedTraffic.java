package dev.assay.checker.run;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.history.fault.FaultKind;
import java.util.Map;
import java.util.Optional;

/** Explains link faults that did not reach the servers' own traffic, and what to do about it. */
public final class MissedTraffic {
  /** The field of a guarantee's details that holds the explanation. */
  public static final String DETAIL = "missedTraffic";

  /** The field that is present too if no fault of the links between nodes can be proven. */
  public static final String BETWEEN_NODES = "linksBetweenNodesUnused";

  private static final String UNPROVABLE = "Link faults cannot be proven to take effect: ";

  private static final String WAY_OUT =
      " Make the nodes use only the peer addresses that Assay assigns, or test without link faults"
          + " (--faults process).";

  private MissedTraffic() {}

  /** The details of a guarantee for a line that has an explanation. */
  static Map<String, Object> details(Entry entry) {
    String explanation = in(entry).orElseThrow();
    return Events.fields(entry).containsKey(Events.BYPASS) || !isOfClients(entry)
        ? Map.of(DETAIL, explanation, BETWEEN_NODES, true)
        : Map.of(DETAIL, explanation);
  }

  private static boolean isOfClients(Entry fault) {
    return fault.f().equals(FaultKind.ISOLATE_CLIENTS.word());
  }

  /** The explanation, if this line shows that another attempt would miss the traffic too. */
  public static Optional<String> in(Entry entry) {
    if (!(entry.actor() instanceof Actor.Nemesis)) {
      return Optional.empty();
    }
    Map<?, ?> fields = Events.fields(entry);
    if (fields.get(Events.BYPASS) instanceof String path) {
      return Optional.of("%s%s, bypassing Assay's proxy.%s".formatted(UNPROVABLE, path, WAY_OUT));
    }
    if (!Events.IDLE_ALL.equals(fields.get(Events.IDLE))) {
      return Optional.empty();
    }
    return Optional.of(
        isOfClients(entry)
            ? "Clients cannot be cut off: no client has sent a byte through Assay's proxy. Make the"
                + " clients use only the address that Assay gives them."
            : UNPROVABLE
                + "no link that Assay can cut has carried"
                + " a byte, so the nodes communicate in another way or not at all."
                + WAY_OUT);
  }
}
