package dev.assay.cluster.packet;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.EvidenceText;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.packet.LinkProbe.DatagramLossProbe;
import dev.assay.cluster.proxy.TokenBucket;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Faults of links: between nodes by rules in their network namespaces, of links to clients by the
 * proxy. A link with an end that is down cannot be looked at: at least one must be seen to be dead
 * for a cut to be proven.
 */
public final class NetworkFaults implements FaultFamily {
  private static final Duration SILENCE = Duration.ofMillis(300);
  private static final Duration LIMIT = Duration.ofSeconds(5);
  private static final Duration RESET_LIMIT = Duration.ofSeconds(2);

  /** A node that a fault has killed is back by then. */
  private static final Duration ENDS_LIMIT = Duration.ofSeconds(8);

  private static final int CONTROLS = 6;
  private static final String OF_SERVERS = "droppedOfServers";

  private final NodeNetworks network;
  private final LinkFaults clients;
  private final LinkQuality quality;
  private final NodeTraffic traffic;
  private final Set<ActionKind> kinds;

  /** {@code kinds} are those that this machine allows. */
  public NetworkFaults(NodeNetworks network, LinkFaults clients, Set<ActionKind> kinds) {
    this.network = network;
    this.clients = clients;
    this.quality = new LinkQuality(network);
    this.traffic = new NodeTraffic(network);
    this.kinds = Set.copyOf(kinds);
  }

  @Override
  public Set<ActionKind> kinds() {
    return kinds;
  }

  private interface Deed {
    Evidence of(FaultAction action) throws IOException, InterruptedException;
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    Deed between =
        switch (action.kind()) {
          case CUT -> this::cut;
          case RESET -> this::reset;
          default -> this::worsen;
        };
    traffic.observe();
    return both(action, between, clients::inject);
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    traffic.observe();
    return both(
        action, LinkQuality.knows(action.kind()) ? this::better : this::joined, clients::heal);
  }

  private Evidence worsen(FaultAction action) throws IOException, InterruptedException {
    LinkQuality.Before before = quality.begin(action);
    return proveOf(action.links(), () -> quality.proof(action, before));
  }

  private Evidence better(FaultAction action) throws IOException, InterruptedException {
    network.heal(action.id());
    return proveOf(action.links(), () -> quality.sound(action));
  }

  /** Does one thing to the links between nodes, the other to those of clients. */
  private static Evidence both(FaultAction action, Deed between, Deed ofClients)
      throws IOException, InterruptedException {
    List<Link> own = action.links().stream().filter(NetworkFaults::ofClients).toList();
    List<Link> rest = action.links().stream().filter(link -> !ofClients(link)).toList();
    if (own.isEmpty()) {
      return between.of(action);
    }
    Evidence atClients = ofClients.of(with(action, own));
    if (rest.isEmpty()) {
      return atClients;
    }
    Evidence atNodes = between.of(with(action, rest));
    Map<String, Object> details = new TreeMap<>(atNodes.details());
    details.putAll(atClients.details());
    return new Evidence(
        atNodes.proven() && atClients.proven(),
        atNodes.proof() + "; " + atClients.proof(),
        details);
  }

  private static boolean ofClients(Link link) {
    return link.from().equals(FaultAction.CLIENTS) || link.to().equals(FaultAction.CLIENTS);
  }

  private static FaultAction with(FaultAction action, List<Link> links) {
    return new FaultAction(action.id(), action.kind(), action.nodes(), links, action.parameters());
  }

  private Evidence cut(FaultAction action) throws IOException, InterruptedException {
    List<Link> links = action.links();
    network.begin(action);
    return proveOf(
        links,
        () -> {
          List<Link> beside = network.openBeside(links).stream().limit(CONTROLS).toList();
          List<LinkProbe> dead = network.look(links, SILENCE, 0);
          List<LinkProbe> control = network.look(beside, LIMIT, 0);
          PacketRules.Stopped stopped = network.stopped(links);
          boolean silent = !dead.isEmpty() && dead.stream().noneMatch(LinkProbe::arrived);
          boolean alive = control.stream().allMatch(LinkProbe::arrived);
          String proof =
              ("%s from %s for %d ms (%d connections tried, "
                      + "%d packets dropped, %d of them sent by the servers)%s")
                  .formatted(
                      silent ? "nothing" : "not surely nothing",
                      EvidenceText.links(links),
                      SILENCE.toMillis(),
                      dead.size(),
                      stopped.all(),
                      stopped.ofServers(),
                      control(control));
          Map<String, Object> details = EvidenceText.matrix(dead);
          details.putAll(EvidenceText.matrix(control));
          details.put("dropped", stopped.all());
          details.put(OF_SERVERS, stopped.ofServers());
          Evidence probes = new Evidence(silent && alive && stopped.all() > 0, proof, details);
          return stopped.ofServers() > 0 ? probes : traffic.requireUsed(probes, links);
        });
  }

  /** What the links that were left alone did meanwhile. */
  private static String control(List<LinkProbe> control) {
    if (control.isEmpty()) {
      return "; there is no link between running nodes to compare with";
    }
    return control.stream()
        .filter(probe -> !probe.arrived())
        .findFirst()
        .map(dead -> ", but neither from " + dead.words() + ", which is not cut")
        .orElseGet(() ->
            ", while %s took %s"
                .formatted(
                    control.getFirst().words(), EvidenceText.millis(control.getFirst().nanos())));
  }

  private Evidence joined(FaultAction action) throws IOException, InterruptedException {
    long dropped = network.stopped(action.links()).ofServers();
    network.heal(action.id());
    return proveOf(
        action.links(),
        () -> {
          List<Link> open = network.open(action.links());
          Deadline deadline = Deadline.in(LIMIT);
          List<LinkProbe> seen = network.look(open, LIMIT, 0);
          while (!seen.stream().allMatch(LinkProbe::arrived) && !deadline.passed()) {
            seen = network.look(open, LIMIT, 0);
          }
          boolean alive = seen.stream().allMatch(LinkProbe::arrived);
          String proof =
              seen.isEmpty()
                  ? "the rules are gone; no two ends of these links run, or another fault cuts them"
                  : "%s %s%s"
                      .formatted(
                          EvidenceText.links(seen.stream().map(LinkProbe::link).toList()),
                          alive ? "answers again" : "does not answer",
                          EvidenceText.slowest(seen));
          Map<String, Object> details = EvidenceText.matrix(seen);
          details.put(OF_SERVERS, dropped);
          return new Evidence(
              alive, proof + "; the cut dropped " + dropped + " packets of the servers", details);
        });
  }

  /**
   * Each end refuses what the other sends, until neither knows a connection of before any more. A
   * connection over which nothing is sent is not reset by that; where the kernel lets sockets be
   * destroyed, it is as well.
   */
  private Evidence reset(FaultAction action) throws IOException, InterruptedException {
    List<Link> links = action.links();
    Set<ConnectionEnd> before = established(links);
    long refused;
    network.begin(action);
    try {
      network.destroySockets(links);
      var _ = Deadline.in(RESET_LIMIT).poll(() -> left(before, links) == 0);
      refused = network.stopped(links).all();
    } finally {
      network.heal(action.id());
    }
    int count = before.size();
    int gone = count - left(before, links);
    return new Evidence(
        gone > 0 && (gone == count || refused > 0),
        "%d of %d ends of connections of %s are gone; %d packets refused"
            .formatted(gone, count, EvidenceText.links(links), refused),
        Map.of("resetEnds", (long) gone, "refused", refused));
  }

  /**
   * Proves once both ends of some link run, since other faults may have killed them; again when a
   * node was killed or came back under it.
   */
  private Evidence proveOf(List<Link> links, Proof proof) throws IOException, InterruptedException {
    Deadline deadline = Deadline.in(ENDS_LIMIT);
    while (true) {
      var _ = deadline.poll(() -> network.someRuns(links));
      Map<String, Long> before = network.lives();
      Evidence evidence;
      // One proof at a time.
      synchronized (this) {
        evidence = proof.run();
      }
      boolean undisturbed = before.equals(network.lives()) && network.someRuns(links);
      if (evidence.proven() || undisturbed || deadline.passed()) {
        return evidence;
      }
    }
  }

  private interface Proof {
    Evidence run() throws IOException, InterruptedException;
  }

  /** An established connection in the namespace of a link's receiver. */
  private record ConnectionEnd(Link link, SocketTable.Pair ports) {}

  private Set<ConnectionEnd> established(List<Link> links) throws IOException {
    Set<ConnectionEnd> ends = new HashSet<>();
    for (Link link : links) {
      OptionalLong pid = network.node(link.to()).namespace();
      if (pid.isPresent()) {
        SocketTable.established(pid.getAsLong(), network.node(link.from()).address())
            .forEach(ports -> ends.add(new ConnectionEnd(link, ports)));
      }
    }
    return ends;
  }

  private int left(Set<ConnectionEnd> before, List<Link> links) throws IOException {
    return (int) established(links).stream().filter(before::contains).count();
  }

  /**
   * {@code loss} (of packets; the servers' own TCP sends them again), {@code delay} and {@code
   * bandwidth} of links between nodes, and their proofs: what was measured before and in effect,
   * and what the kernel counted. A link with an end that is down cannot be measured.
   */
  record LinkQuality(NodeNetworks network) {
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** A node may be killed meanwhile, and a machine that has too much to do may take its time. */
    private static final Duration BEFORE_LIMIT = Duration.ofSeconds(3);

    private static final int SIZES_PER_SECOND = 10;

    /** What was measured before. */
    record Before(List<LinkProbe> probes, List<DatagramLossProbe> volleys) {
      private boolean asEver(FaultAction action) {
        return volleys.stream().allMatch(DatagramLossProbe::whole)
            && probes.stream().allMatch(probe -> below(probe, leastNanos(action)));
      }
    }

    static boolean knows(ActionKind kind) {
      return kind == ActionKind.LOSS || kind == ActionKind.DELAY || kind == ActionKind.BANDWIDTH;
    }

    static int percent(FaultAction action) {
      return Math.toIntExact(action.figure("lossPercent", 20));
    }

    static long rate(FaultAction action) {
      return action.figure("bytesPerSecond", 16_000);
    }

    /** How many bytes are sent to measure a link. */
    private static int size(FaultAction action) {
      return action.kind() == ActionKind.DELAY
          ? 0
          : Math.clamp(rate(action) / SIZES_PER_SECOND, 64, 1 << 16);
    }

    /** What a link takes at the least. */
    private static long leastNanos(FaultAction action) {
      if (action.kind() == ActionKind.DELAY) {
        return LinkFaults.delayOf(action).leastNanos();
      }
      return TokenBucket.nanos(size(action) - PacketLine.burst(rate(action)), rate(action));
    }

    /** Puts the fault in force, after a measurement. */
    Before begin(FaultAction action) throws IOException, InterruptedException {
      boolean lossy = action.kind() == ActionKind.LOSS;
      Deadline deadline = Deadline.in(BEFORE_LIMIT);
      Before before = new Before(List.of(), List.of());
      do {
        List<Link> links = network.sound(action.links());
        List<LinkProbe> seen = lossy ? List.of() : network.look(links, BEFORE_LIMIT, size(action));
        before =
            new Before(shortest(seen, before.probes()), lossy ? network.fire(links) : List.of());
      } while (!before.asEver(action) && !deadline.passed());
      network.begin(action);
      return before;
    }

    /** Each of these, or what was seen of its link earlier when that was shorter. */
    private static List<LinkProbe> shortest(List<LinkProbe> now, List<LinkProbe> earlier) {
      return now.stream()
          .map(probe ->
              earlier.stream()
                  .filter(other -> other.link().equals(probe.link()) && other.arrived())
                  .filter(other -> !probe.arrived() || other.nanos() < probe.nanos())
                  .findFirst()
                  .orElse(probe))
          .toList();
    }

    /** Looks whether it is in effect; may be asked again. */
    Evidence proof(FaultAction action, Before before) throws IOException, InterruptedException {
      return action.kind() == ActionKind.LOSS ? lost(action, before) : late(action, before);
    }

    private Evidence lost(FaultAction action, Before before)
        throws IOException, InterruptedException {
      List<Link> open = network.open(action.links());
      List<DatagramLossProbe> seen = network.fire(open);
      long dropped = network.stopped(action.links()).all();
      boolean each = !seen.isEmpty() && seen.stream().allMatch(v -> v.arrived() > 0 && !v.whole());
      int arrived = seen.stream().mapToInt(DatagramLossProbe::arrived).sum();
      String proof =
          "%s at %d %%: of %d datagrams %d were lost, %d before; %d packets dropped"
              .formatted(
                  EvidenceText.links(seen.stream().map(DatagramLossProbe::link).toList()),
                  percent(action),
                  seen.size() * DatagramLossProbe.SENT,
                  seen.size() * DatagramLossProbe.SENT - arrived,
                  before.volleys().stream()
                      .mapToInt(v -> DatagramLossProbe.SENT - v.arrived())
                      .sum(),
                  dropped);
      Map<String, Object> details = arrivals(seen);
      details.put("dropped", dropped);
      return new Evidence(each && before.asEver(action) && dropped > 0, proof, details);
    }

    private static Map<String, Object> arrivals(List<DatagramLossProbe> seen) {
      Map<String, Object> details = new TreeMap<>();
      seen.forEach(v -> details.put(v.link().from() + "->" + v.link().to(), (long) v.arrived()));
      return details;
    }

    private Evidence late(FaultAction action, Before before)
        throws IOException, InterruptedException {
      long least = leastNanos(action);
      List<Link> open = network.open(action.links());
      List<LinkProbe> seen = network.look(open, LIMIT.plusNanos(4 * least), size(action));
      long held = network.held(action.links());
      boolean slow = !seen.isEmpty() && seen.stream().allMatch(probe -> probe.nanos() >= least);
      String proof =
          "%s took at least %s%s (less than %s is not possible)%s; %d packets held"
              .formatted(
                  EvidenceText.links(seen.stream().map(LinkProbe::link).toList()),
                  EvidenceText.millis(seen.stream().mapToLong(LinkProbe::nanos).min().orElse(-1)),
                  size(action) > 0 ? " for " + size(action) + " bytes" : "",
                  EvidenceText.millis(least),
                  before.probes().isEmpty()
                      ? ""
                      : ", and before" + EvidenceText.slowest(before.probes()),
                  held);
      Map<String, Object> details = EvidenceText.matrix(seen);
      details.put("held", held);
      return new Evidence(slow && before.asEver(action) && held > 0 && least > 0, proof, details);
    }

    private static boolean below(LinkProbe probe, long nanos) {
      return probe.arrived() && probe.nanos() < nanos;
    }

    /** Whether the links are as before; may be asked again. */
    Evidence sound(FaultAction action) throws IOException, InterruptedException {
      List<Link> links = network.sound(action.links());
      boolean lossy = action.kind() == ActionKind.LOSS;
      long bound = Math.max(leastNanos(action), TimeUnit.MILLISECONDS.toNanos(2));
      List<LinkProbe> seen = List.of();
      List<DatagramLossProbe> volleys = List.of();
      boolean sound;
      Deadline deadline = Deadline.in(LIMIT);
      do {
        if (lossy) {
          volleys = network.fire(links);
        } else {
          seen = shortest(network.look(links, LIMIT, size(action)), seen);
        }
        sound =
            volleys.stream().allMatch(DatagramLossProbe::whole)
                && seen.stream().allMatch(probe -> below(probe, bound));
      } while (!sound && !deadline.passed());
      List<Link> looked = new ArrayList<>(volleys.stream().map(DatagramLossProbe::link).toList());
      seen.forEach(probe -> looked.add(probe.link()));
      String proof =
          looked.isEmpty()
              ? "the rules are gone; no two ends of these links run, or another fault is there"
              : "%s %s%s%s"
                  .formatted(
                      EvidenceText.links(looked),
                      sound ? "carries as before" : "does not carry as before",
                      EvidenceText.slowest(seen),
                      lossy ? ", each of " + DatagramLossProbe.SENT + " datagrams" : "");
      Map<String, Object> details = lossy ? arrivals(volleys) : EvidenceText.matrix(seen);
      return new Evidence(sound, proof, details);
    }
  }
}
