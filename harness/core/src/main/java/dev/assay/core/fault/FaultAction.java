package dev.assay.core.fault;

import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.Links;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An action for a cluster to apply to the given nodes and directed links.
 *
 * @param id the id of the planned fault
 * @param parameters {@code delayMillis}, {@code jitterMillis}, ...
 */
public record FaultAction(
    int id, ActionKind kind, List<String> nodes, List<Link> links, Map<String, Object> parameters) {
  /** The disk call that a fault holds or fails, and the calls that must pass before it. */
  public static final String AT = "at";

  public static final String AFTER = "after";

  /** The timeout of a wait for such a call, or for unsynced data. */
  public static final String WAIT_MILLIS = "waitMillis";

  /** How many replies pass before one is lost. */
  public static final String SPARE = "spare";

  /** If true, a power loss waits for nothing, and discards all unsynced data. */
  public static final String SUDDEN = "sudden";

  /** True if a power loss discards all unsynced data, instead of a random part. */
  public static final String LOSE_ALL = "loseAll";

  /** True if a power loss keeps new names and lengths, and leaves zeros for the unsynced data. */
  public static final String ZEROS = "zeros";

  /** Of a maintenance action: its name, and the second node of its request. */
  public static final String ACTION = "action";

  public static final String OTHER = "other";

  public FaultAction {
    nodes = List.copyOf(nodes);
    links = List.copyOf(links);
    parameters = new TreeMap<>(parameters);
  }

  /** A directed link; {@link #CLIENTS} means all clients. */
  public record Link(String from, String to) {}

  /** The same action on these nodes, and on no links. */
  public FaultAction on(List<String> others) {
    return new FaultAction(id, kind, others, List.of(), parameters);
  }

  /** A numeric parameter; throws {@link IllegalArgumentException} if it is missing. */
  public long figure(String name) {
    if (parameters.get(name) instanceof Number number) {
      return number.longValue();
    }
    throw new IllegalArgumentException("%s without %s: %s".formatted(kind, name, this));
  }

  /** A numeric parameter, or {@code otherwise} if it is missing. */
  public long figure(String name, long otherwise) {
    return parameters.containsKey(name) ? figure(name) : otherwise;
  }

  /** The numbers of the clients that a fault of clients hits. */
  public List<Integer> clients() {
    return FaultFields.clients(parameters);
  }

  /** A string or list parameter as a list; empty if it is missing. */
  public List<String> texts(String name) {
    return PlannedFault.texts(parameters.getOrDefault(name, List.of()));
  }

  /** The nodes that are asked first for a change of members. */
  public static final String ASKED = "asked";

  /** If true, a removed member is left running until it is to join again. */
  public static final String LINGER = "linger";

  /** If true, a stretch's next steps do not wait for a member's removal, or for its join. */
  public static final String DURING_LEAVE = "duringLeave";

  public static final String DURING_JOIN = "duringJoin";

  /** The name that represents all clients in a {@link Link}. */
  public static final String CLIENTS = Links.CLIENTS;

  public FaultAction with(String parameter, Object value) {
    Map<String, Object> all = new TreeMap<>(parameters);
    all.put(parameter, value);
    return new FaultAction(id, kind, nodes, links, all);
  }
}
