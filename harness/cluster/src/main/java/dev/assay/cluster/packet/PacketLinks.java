package dev.assay.cluster.packet;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.fault.ActiveLinkFaults;
import dev.assay.cluster.fault.DeadConnections;
import dev.assay.cluster.fault.EvidenceText;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.FaultyLinks;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.fault.LinkProbe;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The links between nodes that packet rules break. The rules' counters confirm the probes. */
final class PacketLinks implements FaultyLinks {
  private static final Duration STEP = Duration.ofMillis(300);
  private static final Duration USE_LIMIT = Duration.ofSeconds(5);
  private static final Duration RESET_LIMIT = Duration.ofSeconds(2);

  /** A node that another fault killed is back within this time. */
  private static final Duration ENDS_LIMIT = Duration.ofSeconds(8);

  private static final String OF_SERVERS = "droppedOfServers";

  private final NodeNetworks network;
  private final NodeTraffic traffic;
  private final Set<ActionKind> kinds;
  private final @Nullable PacketHolds holds;

  PacketLinks(NodeNetworks network, NodeTraffic traffic, Set<ActionKind> kinds, boolean queues) {
    this.network = network;
    this.traffic = traffic;
    Set<ActionKind> all = new TreeSet<>(kinds);
    if (queues && kinds.contains(ActionKind.DELAY)) {
      all.add(ActionKind.DATAGRAMS);
    }
    if (queues && kinds.contains(ActionKind.CUT)) {
      all.add(ActionKind.DEAD_CONNECTION);
    }
    this.kinds = Set.copyOf(all);
    this.holds = queues ? new PacketHolds(network, traffic) : null;
  }

  @Override
  public Set<ActionKind> kinds() {
    return kinds;
  }

  @Override
  public List<Link> all() {
    return network.links();
  }

  @Override
  public ActiveLinkFaults active() {
    return network.active();
  }

  @Override
  public Counters begin(FaultAction fault) throws IOException, InterruptedException {
    network.begin(fault);
    return probes -> probes.and(fault.kind() == ActionKind.CUT ? dropped(fault) : worsened(fault));
  }

  private Evidence dropped(FaultAction cut) throws IOException, InterruptedException {
    NetworkStack.Stopped stopped = network.stopped(cut.links());
    return new Evidence(
        stopped.all() > 0,
        "the packet filter dropped %d packets, %d of them sent by the servers"
            .formatted(stopped.all(), stopped.ofServers()),
        Map.of("dropped", stopped.all(), OF_SERVERS, stopped.ofServers()));
  }

  private Evidence worsened(FaultAction fault) throws IOException, InterruptedException {
    long count = affected(fault);
    String fate = fault.kind() == ActionKind.LOSS ? "dropped" : "held";
    return new Evidence(
        count > 0, "the packet filter %s %d packets".formatted(fate, count), Map.of(fate, count));
  }

  /** The packets that a loss has dropped, or a delay or limit has held, so far. */
  private long affected(FaultAction fault) throws IOException, InterruptedException {
    return fault.kind() == ActionKind.LOSS
        ? network.stopped(fault.links()).all()
        : network.held(fault.links());
  }

  @Override
  public Counters end(FaultAction fault) throws IOException, InterruptedException {
    boolean cut = fault.kind() == ActionKind.CUT;
    long dropped = cut ? network.stopped(fault.links()).ofServers() : 0;
    network.heal(fault.id());
    String words = "the cut had dropped " + dropped + " server packets";
    return cut
        ? probes -> probes.and(new Evidence(true, words, Map.of(OF_SERVERS, dropped)))
        : Counters.NONE;
  }

  /** Waits for a TCP connection on the links, and returns whether there is one. */
  boolean awaitConnection(List<Link> links) throws IOException, InterruptedException {
    return Deadline.in(RESET_LIMIT).poll(() -> !established(links).isEmpty());
  }

  /**
   * Rejects the links' packets until their existing connections are gone. This does not reset an
   * idle connection, so sockets are also destroyed where the kernel allows it.
   */
  @Override
  public Evidence reset(FaultAction fault) throws IOException, InterruptedException {
    List<Link> links = fault.links();
    Set<ConnectionEnd> before = established(links);
    long refused;
    network.begin(fault);
    try {
      network.destroySockets(links);
      var _ = Deadline.in(RESET_LIMIT).poll(() -> left(before, links) == 0);
      refused = network.stopped(links).all();
    } finally {
      network.heal(fault.id());
    }
    int count = before.size();
    int gone = count - left(before, links);
    return new Evidence(
        gone > 0 && (gone == count || refused > 0),
        "%d of %d sockets on the links (%s) are closed; the packet filter rejected %d packets"
            .formatted(gone, count, EvidenceText.links(links), refused),
        Map.of("resetEnds", (long) gone, "refused", refused));
  }

  /** An established connection in the namespace of a link's receiver. */
  private record ConnectionEnd(Link link, SocketTable.Pair ports) {}

  private Set<ConnectionEnd> established(List<Link> links)
      throws IOException, InterruptedException {
    Set<ConnectionEnd> ends = ConcurrentHashMap.newKeySet();
    Parallel.each(
        links,
        link -> {
          OptionalLong pid = network.node(link.to()).namespace();
          if (pid.isPresent()) {
            network
                .stack(link.to())
                .connections(pid.getAsLong(), network.node(link.from()).address())
                .forEach(ports -> ends.add(new ConnectionEnd(link, ports)));
          }
        });
    return ends;
  }

  private int left(Set<ConnectionEnd> before, List<Link> links)
      throws IOException, InterruptedException {
    return (int) established(links).stream().filter(before::contains).count();
  }

  @Override
  public Optional<DeadConnections.Victim> sever(FaultAction fault, Deadline deadline)
      throws IOException, InterruptedException {
    return new DeadPacketConnections(network).sever(fault, deadline);
  }

  @Override
  public Optional<Traffic> traffic() {
    return Optional.ofNullable(holds);
  }

  @Override
  public List<LinkProbe> probe(List<Link> links, int bytes, Duration limit)
      throws IOException, InterruptedException {
    return network.each(links, (link, from, to) -> from.probe(link, to, limit, bytes));
  }

  @Override
  public List<LinkProbe.Series> probeLoss(List<Link> links, int wanted)
      throws IOException, InterruptedException {
    return network.each(links, (link, from, to) -> from.probeLoss(link, to));
  }

  /** A probe opens a connection, whose packets cross a link an unknown number of times. */
  @Override
  public Set<ActionKind> masking() {
    return Set.of(ActionKind.CUT, ActionKind.LOSS, ActionKind.DELAY, ActionKind.BANDWIDTH);
  }

  /**
   * Runs a proof once both ends of some link run, since other faults may have killed them. Repeats
   * a failed proof if a node died or restarted during it.
   */
  @Override
  public Evidence prove(FaultAction fault, FaultFamily.Step proof)
      throws IOException, InterruptedException {
    List<Link> links = fault.links();
    Deadline deadline = Deadline.in(ENDS_LIMIT);
    while (true) {
      var _ = deadline.poll(() -> network.someRuns(links));
      Map<String, Long> before = network.lives();
      Evidence evidence;
      // One proof at a time.
      synchronized (this) {
        evidence = proof.of(fault);
      }
      boolean undisturbed = before.equals(network.lives()) && network.someRuns(links);
      if (evidence.proven() || undisturbed || deadline.passed()) {
        return evidence;
      }
    }
  }

  @Override
  public Evidence requireUsed(FaultAction fault, Evidence probes)
      throws IOException, InterruptedException {
    Evidence used = traffic.requireUsed(probes, fault.links());
    boolean counted =
        fault.kind() == ActionKind.CUT
            ? probes.details().get(OF_SERVERS) instanceof Long packets && packets > 0
            : !used.proven() && meetsServers(fault);
    return counted ? probes : used;
  }

  /**
   * Whether the rules count packets while no probe runs. On a host, nothing else shows datagrams or
   * short connections.
   */
  private synchronized boolean meetsServers(FaultAction fault)
      throws IOException, InterruptedException {
    // The probes' last packets are still on their way.
    long lag =
        fault.kind() == ActionKind.DELAY ? LinkFaults.delayOf(fault).leastNanos() : STEP.toNanos();
    Deadline.in(STEP.plusNanos(2 * lag)).sleep();
    long before = affected(fault);
    Deadline deadline = Deadline.in(USE_LIMIT);
    while (!deadline.passed()) {
      Deadline.in(STEP).sleep();
      if (affected(fault) > before) {
        return true;
      }
    }
    return false;
  }
}
