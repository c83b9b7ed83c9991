package dev.assay.cluster.packet;

import dev.assay.checker.history.Events;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.fault.EvidenceText;
import dev.assay.cluster.fault.LinkHolds;
import dev.assay.cluster.proxy.Hold;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Holds between network namespaces or hosts. Each link has a {@link PacketGate} at its receiver.
 */
final class PacketHolds extends LinkHolds {
  private static final long DATAGRAM_MILLIS = 3_000;

  private final NodeNetworks network;
  private final NodeTraffic traffic;
  private final Map<String, String> addresses;
  private final Map<String, GateMeter> meters = new TreeMap<>();
  private final List<RemoteMeter> remote = new ArrayList<>();

  PacketHolds(NodeNetworks network, NodeTraffic traffic) {
    this.network = network;
    this.traffic = traffic;
    this.addresses = network.addresses();
    for (String name : addresses.keySet()) {
      NodeGates own = network.gates(name);
      if (own instanceof GateMeter local) {
        meters.put(name, local);
      } else {
        remote.add(new RemoteMeter(own));
        meters.put(name, remote.getLast());
      }
    }
  }

  @Override
  protected void observe(boolean on) throws IOException, InterruptedException {
    if (!on) {
      network.observe(false);
      return;
    }
    traffic.include(link -> count(link).used());
    try {
      network.observe(true);
      remote.forEach(RemoteMeter::follow);
      // Between hosts, a firewall may drop the test messages.
      List<Link> blocked = remote.isEmpty() ? List.of() : blocked(network.links());
      if (!blocked.isEmpty()) {
        throw new IOException(
            "test messages to UDP port %d do not arrive on the links (%s): open it in the firewall"
                .formatted(PacketRules.HOLD_PORT, EvidenceText.links(blocked)));
      }
    } catch (IOException e) {
      network.observe(false);
      throw e;
    }
  }

  @Override
  public void lag(long nanos) {
    meters.values().forEach(meter -> meter.lag(nanos));
  }

  @Override
  public long sent(Link link) {
    return count(link).sent();
  }

  @Override
  public long delivered(Link link) {
    return count(link).delivered();
  }

  /** The fault {@code datagrams} is proven once a datagram of the servers is among those kept. */
  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    if (action.kind() != ActionKind.DATAGRAMS) {
      return super.inject(action);
    }
    LongSupplier kept = () -> action.links().stream().mapToLong(it -> count(it).datagrams()).sum();
    long before = kept.getAsLong();
    Evidence probes = super.inject(action);
    if (!probes.proven()) {
      return probes;
    }
    long millis = action.figure(FaultAction.WAIT_MILLIS, DATAGRAM_MILLIS);
    if (Deadline.in(Duration.ofMillis(millis)).poll(() -> kept.getAsLong() > before)) {
      return new Evidence(
          true, probes.proof() + "; so are datagrams of the servers", probes.details());
    }
    String none = "no UDP datagram of the servers was caught within " + millis + " ms";
    return before == 0 && remote.isEmpty() && traffic.usesOnlyTcp()
        ? Evidence.unproven(none + ", and no node has a UDP port")
            .with(Events.INAPPLICABLE, Events.INAPPLICABLE_ALWAYS)
        : Evidence.unproven(none).with(Events.INAPPLICABLE, Events.INAPPLICABLE_NOW);
  }

  private NodeGates.Count count(Link link) {
    GateMeter meter = meters.get(link.to());
    String sender = addresses.get(link.from());
    return meter == null || sender == null ? NodeGates.Count.NONE : meter.count(sender);
  }

  @Override
  protected void begin(Hold hold, List<Link> links) throws IOException, InterruptedException {
    var _ =
        ask(
            ends(links),
            node -> {
              network.gates(node).begin(hold, peers(node, links));
              return true;
            });
  }

  @Override
  protected Hold.Outcome end(Hold hold, List<Link> links) throws IOException, InterruptedException {
    return ask(ends(links), node -> network.gates(node).end(hold, peers(node, links))).stream()
        .reduce(Hold.Outcome.NONE, Hold.Outcome::plus);
  }

  @Override
  protected void send(Hold hold, List<Link> links) throws IOException, InterruptedException {
    List<Link> testable = links.stream().filter(this::testable).toList();
    var _ =
        ask(
            testable.stream().map(Link::from).distinct().toList(),
            node -> {
              network.gates(node).send(hold, peers(node, testable).receivers());
              return true;
            });
  }

  @Override
  protected Map<Link, Position> find(Hold hold, List<Link> links)
      throws IOException, InterruptedException {
    List<String> receivers = links.stream().map(Link::to).distinct().toList();
    List<Map<String, Position>> answers =
        ask(receivers, node -> network.gates(node).find(hold, peers(node, links).senders()));
    Map<Link, Position> found = new HashMap<>();
    for (Link link : links) {
      Position at = answers.get(receivers.indexOf(link.to())).get(address(link.from()));
      found.put(
          link,
          at == Position.UNSEEN && !testable(link)
              ? Position.UNTESTABLE
              : Objects.requireNonNull(at));
    }
    return found;
  }

  @Override
  protected Evidence requireUsed(Evidence probes, List<Link> links) {
    return traffic.requireUsed(probes, links);
  }

  /** Asks hosts all at once. Local gates answer sooner than another thread would start. */
  private <R> List<R> ask(Collection<String> nodes, Parallel.Query<String, R> query)
      throws IOException, InterruptedException {
    if (!remote.isEmpty()) {
      return Parallel.map(nodes, query);
    }
    List<R> answers = new ArrayList<>();
    for (String node : nodes) {
      answers.add(query.of(node));
    }
    return answers;
  }

  private boolean testable(Link link) {
    return network.hasQueues(link.from()) && network.hasQueues(link.to());
  }

  private static List<String> ends(List<Link> links) {
    return links.stream().flatMap(link -> Stream.of(link.to(), link.from())).distinct().toList();
  }

  private NodeGates.Peers peers(String node, List<Link> links) {
    return new NodeGates.Peers(
        links.stream().filter(it -> it.to().equals(node)).map(it -> address(it.from())).toList(),
        links.stream().filter(it -> it.from().equals(node)).map(it -> address(it.to())).toList());
  }

  private String address(String node) {
    return network.node(node).address();
  }
}
