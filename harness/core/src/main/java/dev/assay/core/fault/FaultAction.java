package dev.assay.core.fault;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a cluster is asked to do.
 *
 * @param id the planned fault's
 * @param kind what to do
 * @param nodes the nodes it is done to
 * @param links the directed links it is done to
 * @param parameters figures: {@code delayMillis}, {@code jitterMillis}, ...
 */
public record FaultAction(
    int id, ActionKind kind, List<String> nodes, List<Link> links, Map<String, Object> parameters) {
  public FaultAction {
    nodes = List.copyOf(nodes);
    links = List.copyOf(links);
    parameters = new TreeMap<>(parameters);
  }

  /** A directed link; {@link #CLIENTS} stands for all clients. */
  public record Link(String from, String to) {}

  /** The same action on these nodes, and on no links. */
  public FaultAction on(List<String> others) {
    return new FaultAction(id, kind, others, List.of(), parameters);
  }

  /** A figure; throws {@link IllegalArgumentException} when it is missing. */
  public long figure(String name) {
    if (parameters.get(name) instanceof Number number) {
      return number.longValue();
    }
    throw new IllegalArgumentException("%s without %s: %s".formatted(kind, name, this));
  }

  /** A figure, or what it is when the action does not say. */
  public long figure(String name, long otherwise) {
    return parameters.containsKey(name) ? figure(name) : otherwise;
  }

  /** A parameter that is one text or a list; empty if it is missing. */
  public List<String> texts(String name) {
    return PlannedFault.texts(parameters.getOrDefault(name, List.of()));
  }

  /** The name that stands for all clients in a {@link Link}. */
  public static final String CLIENTS = "clients";
}
