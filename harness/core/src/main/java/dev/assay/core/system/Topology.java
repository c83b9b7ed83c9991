package dev.assay.core.system;

import dev.assay.core.spi.NodeGroups;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The nodes of a cluster.
 *
 * @param main the group that clients use
 * @param others the groups that start before it, in order
 * @param clientsFollowLeader see {@link Clients#followsLeader}
 */
public record Topology(NodeGroup main, List<NodeGroup> others, boolean clientsFollowLeader) {
  public Topology {
    others = List.copyOf(others);
  }

  /** All groups, the main one first. */
  public List<NodeGroup> groups() {
    return Stream.concat(Stream.of(main), others.stream()).toList();
  }

  /** The names of a group's nodes. */
  public List<String> nodes(NodeGroup group) {
    return NodeGroups.names(group.equals(main) ? "" : group.name(), group.count());
  }

  /** The number of nodes in all groups. */
  public int size() {
    return groups().stream().mapToInt(NodeGroup::count).sum();
  }

  /** What this machine lacks to start the nodes as processes; empty if nothing. */
  public String missing() {
    return groups().stream()
        .filter(group -> group.server().neededImage(group.settings()).isEmpty())
        .map(group -> group.server().launcher().missing(group.settings()))
        .filter(lack -> !lack.isEmpty())
        .findFirst()
        .orElse("");
  }

  /** How long the start may take, in addition to the main group's recovery time. */
  public long initMillis() {
    return others.stream().mapToLong(group -> group.server().claims().recoveryMillis()).sum()
        + groups().stream()
            .flatMap(group -> group.server().ability(Abilities.Bootstrap.class).stream())
            .mapToLong(Abilities.Bootstrap::initMillis)
            .sum();
  }

  public static Topology of(SystemProvider system, int count, Map<String, String> settings) {
    return system.define(settings).topology(count, settings);
  }
}
