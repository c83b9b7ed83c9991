package dev.assay.cluster.packet;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.DeadConnections;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Dead connections in the packet filter. Rules first count the data of each connection whose two
 * ends belong to nodes, and then drop all packets of one that has carried some.
 */
record DeadPacketConnections(NodeNetworks network) {
  /** Each reading of the counters starts a program. */
  private static final Duration STEP = Duration.ofMillis(50);

  /** Bounds the number of rules. */
  private static final int MOST_WATCHED = 64;

  private record Severed(DeadPacketConnections all, int fault, Flow flow, long packets)
      implements DeadConnections.Victim {
    @Override
    public Link link() {
      return flow.link();
    }

    @Override
    public String loss() {
      return "%d packets with data from port %d to port %d"
          .formatted(packets, flow.ports().remotePort(), flow.ports().localPort());
    }

    @Override
    public List<String> openAt() throws IOException {
      List<String> open = new ArrayList<>();
      for (Flow end : List.of(flow.reverse(), flow)) {
        if (all.flows(end.link()).contains(end)) {
          open.add(end.link().to());
        }
      }
      return open;
    }

    @Override
    public void end() throws IOException, InterruptedException {
      try {
        for (Flow end : List.of(flow, flow.reverse())) {
          if (all.flows(end.link()).contains(end)) {
            all.destroy(end);
          }
        }
      } finally {
        all.network.select(fault, PacketRule.Kind.DROP_CONNECTION, List.of());
      }
    }
  }

  Optional<DeadConnections.Victim> sever(FaultAction action, Deadline deadline)
      throws IOException, InterruptedException {
    Severed severed = null;
    try {
      do {
        severed = attempt(action, deadline);
      } while (severed == null && !deadline.passed());
      return Optional.ofNullable(severed);
    } finally {
      if (severed == null) {
        network.select(action.id(), PacketRule.Kind.DROP_CONNECTION, List.of());
      }
    }
  }

  /** Null if no connection carries data, or the chosen one falls silent. */
  private @Nullable Severed attempt(FaultAction action, Deadline deadline)
      throws IOException, InterruptedException {
    List<Flow> watched = established(action.links());
    if (watched.isEmpty()) {
      Deadline.in(STEP).sleep();
      return null;
    }
    network.select(action.id(), PacketRule.Kind.COUNT_CONNECTION, watched);
    // Changing the rules takes long on a busy machine, so each phase has the whole time.
    Duration patience = deadline.left().plus(STEP.multipliedBy(4));
    List<Flow> busy = List.copyOf(awaitData(watched, Deadline.in(patience)).keySet());
    if (busy.isEmpty()) {
      return null;
    }
    Flow chosen = busy.get(action.id() % busy.size());
    List<Flow> both = List.of(chosen, chosen.reverse());
    network.select(action.id(), PacketRule.Kind.DROP_CONNECTION, both);
    return awaitData(both, Deadline.in(patience)).entrySet().stream()
        .findFirst()
        .map(lost -> new Severed(this, action.id(), lost.getKey(), lost.getValue()))
        .orElse(null);
  }

  /** The connections that a node has open at each end. */
  private List<Flow> established(List<Link> links) throws IOException {
    Set<Flow> ends = new LinkedHashSet<>();
    for (Link link : links) {
      ends.addAll(flows(link));
    }
    return ends.stream().filter(end -> ends.contains(end.reverse())).limit(MOST_WATCHED).toList();
  }

  private List<Flow> flows(Link link) throws IOException {
    Long pid = network.lives().get(link.to());
    if (pid == null) {
      return List.of();
    }
    return network.stack(link.to()).ownConnections(pid, sender(link)).stream()
        .sorted(
            Comparator.comparingInt(SocketTable.Pair::localPort)
                .thenComparingInt(SocketTable.Pair::remotePort))
        .map(ports -> new Flow(link, ports))
        .toList();
  }

  private String sender(Link link) {
    return network.node(link.from()).address();
  }

  /** Those of the flows whose rules have seen data, with the number of such packets. */
  private Map<Flow, Long> awaitData(List<Flow> flows, Deadline deadline)
      throws IOException, InterruptedException {
    Map<Flow, Long> seen = new LinkedHashMap<>();
    do {
      Deadline.in(STEP).sleep();
      for (Link link : flows.stream().map(Flow::link).distinct().toList()) {
        for (NetworkStack.Counted counted : network.dataPackets(link)) {
          Flow flow = new Flow(link, counted.ports());
          if (counted.packets() > 0 && flows.contains(flow)) {
            seen.put(flow, counted.packets());
          }
        }
      }
    } while (seen.isEmpty() && !deadline.passed());
    return seen;
  }

  private void destroy(Flow end) throws IOException, InterruptedException {
    Long pid = network.lives().get(end.link().to());
    if (pid != null) {
      network.stack(end.link().to()).destroySocket(pid, sender(end.link()), end.ports());
    }
  }
}
