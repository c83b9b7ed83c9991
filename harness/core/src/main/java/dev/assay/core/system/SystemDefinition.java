package dev.assay.core.system;

import java.util.List;
import java.util.Map;

/** A system with its settings applied. The clients use the nodes that run {@code server}. */
public record SystemDefinition(
    ServerDefinition server, Clients clients, List<NodeGroup> otherGroups) {
  public SystemDefinition {
    otherGroups = List.copyOf(otherGroups);
  }

  public SystemDefinition(ServerDefinition server, Clients clients) {
    this(server, clients, List.of());
  }

  public String name() {
    return server.name();
  }

  public Claims claims() {
    return server.claims();
  }

  /** The same with another ability of its server. */
  public <T> SystemDefinition with(Class<T> type, T ability) {
    return new SystemDefinition(server.with(type, ability), clients, otherGroups);
  }

  /** All nodes of a run whose main group has this size and these settings. */
  public Topology topology(int count, Map<String, String> settings) {
    NodeGroup main = new NodeGroup(name(), server, count, settings, false);
    return new Topology(main, otherGroups, clients.followsLeader());
  }
}
