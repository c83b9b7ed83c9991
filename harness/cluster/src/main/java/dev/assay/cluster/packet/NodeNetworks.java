package dev.assay.cluster.packet;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.linux.ProcessTable;
import dev.assay.cluster.packet.LinkProbe.DatagramLossProbe;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** The nodes' network namespaces: their active rules, and probes of their links. */
public final class NodeNetworks implements AutoCloseable {
  /** How long a killed process may take to die. */
  private static final Duration DYING = Duration.ofSeconds(1);

  private final Map<String, ? extends NetworkedNode> nodes;
  private final LinkRules rules;

  /** A shaper for each node whose links are currently delayed or throttled. */
  private final Map<String, TrafficShaper> shapers = new TreeMap<>();

  /** The processes whose namespaces have the iptables chain. */
  private final Set<Long> chained = new HashSet<>();

  /** By node, the process whose namespace has the rules; a new process gets them later. */
  private final Map<String, Long> ruled = new ConcurrentHashMap<>();

  public NodeNetworks(Map<String, ? extends NetworkedNode> nodes) {
    this.nodes = nodes;
    this.rules = new LinkRules(addresses());
  }

  Map<String, String> addresses() {
    Map<String, String> addresses = new TreeMap<>();
    nodes.forEach((name, node) -> addresses.put(name, node.address()));
    return addresses;
  }

  /** Applies a fault's rules until {@link #heal}. */
  synchronized void begin(FaultAction action) throws IOException, InterruptedException {
    rules.begin(action);
    applyAll();
  }

  synchronized void heal(int fault) throws IOException, InterruptedException {
    rules.heal(fault);
    applyAll();
  }

  /** Those of the links that are not cut. */
  synchronized List<Link> open(Collection<Link> links) {
    return links.stream().filter(link -> !rules.cut(link)).toList();
  }

  /** The healthy links other than these. */
  synchronized List<Link> openBeside(Collection<Link> links) {
    return rules.soundBeside(links);
  }

  /** Those of the links that are not cut, lossy, delayed or throttled. */
  synchronized List<Link> sound(Collection<Link> links) {
    return rules.sound(links);
  }

  /** The number of packets queued on these links since they were delayed or throttled. */
  synchronized long held(Collection<Link> links) {
    long count = 0;
    for (Link link : links) {
      TrafficShaper shaper = shapers.get(link.to());
      count += shaper == null ? 0 : shaper.held(rules.queue(link.from()));
    }
    return count;
  }

  /** Applies the active rules to all namespaces. */
  public void applyAll() throws IOException, InterruptedException {
    for (String node : nodes.keySet()) {
      apply(node);
    }
  }

  /** Applies the active rules to a node. Call it when its namespace is new or gone. */
  public synchronized void apply(String name) throws IOException, InterruptedException {
    long pid = node(name).namespace().orElse(0);
    if (pid == 0) {
      unshape(name);
      return;
    }
    try {
      shape(name, pid);
      List<String> needed = rules.of(name);
      boolean first = !chained.contains(pid);
      if (!first || !needed.isEmpty()) {
        PacketRules.apply(pid, needed, first);
        chained.add(pid);
      }
      ruled.put(name, pid);
      if (!rules.holds(name)) {
        unshape(name);
      }
    } catch (IOException e) {
      if (!ends(pid)) {
        throw e;
      }
      // It was killed meanwhile, and its namespace is gone; the next one gets the rules.
      unshape(name);
    }
  }

  /** Starts serving the queues that the rules will use. */
  private void shape(String node, long pid) throws IOException, InterruptedException {
    TrafficShaper known = shapers.get(node);
    if (known != null && known.pid() != pid) {
      unshape(node);
    }
    if (rules.holds(node) && !shapers.containsKey(node)) {
      shapers.put(node, TrafficShaper.open(pid, rules.queues(node)));
    }
    TrafficShaper shaper = shapers.get(node);
    if (shaper != null) {
      for (String from : nodes.keySet()) {
        if (!from.equals(node)) {
          shaper.shape(rules.queue(from), rules.shape(new Link(from, node)));
        }
      }
    }
  }

  private void unshape(String node) {
    TrafficShaper shaper = shapers.remove(node);
    if (shaper != null) {
      shaper.close();
    }
  }

  /** Releases all held packets. */
  @Override
  public synchronized void close() {
    nodes.keySet().forEach(this::unshape);
  }

  /** Destroys the sockets at the links' receiving ends, if the kernel supports that. */
  void destroySockets(Collection<Link> links) throws InterruptedException {
    for (Link link : links) {
      for (long pid : node(link.to()).namespace().stream().toArray()) {
        PacketRules.destroySockets(pid, node(link.from()).address());
      }
    }
  }

  /** How many packets the rules have stopped on these links since the rules last changed. */
  synchronized PacketRules.Stopped stopped(Collection<Link> links)
      throws IOException, InterruptedException {
    PacketRules.Stopped count = PacketRules.Stopped.NONE;
    for (String to : links.stream().map(Link::to).distinct().toList()) {
      long pid = node(to).namespace().orElse(0);
      List<String> senders =
          links.stream()
              .filter(link -> link.to().equals(to))
              .map(link -> node(link.from()).address())
              .toList();
      try {
        count = chained.contains(pid) ? count.plus(PacketRules.stopped(pid, senders)) : count;
      } catch (IOException e) {
        if (!ends(pid)) {
          throw e;
        }
      }
    }
    return count;
  }

  /** A process that is being killed loses its namespaces a moment before it is dead. */
  private static boolean ends(Long... pids) throws IOException, InterruptedException {
    return Deadline.in(DYING).poll(() -> Stream.of(pids).anyMatch(NodeNetworks::gone));
  }

  /** Whether a process has exited; the engine reports that a moment later. */
  private static boolean gone(long pid) {
    return ProcessTable.find(pid).filter(process -> !process.dead()).isEmpty();
  }

  /** The pids of the running nodes that have their rules. A probe is void if these change. */
  Map<String, Long> lives() {
    Map<String, Long> lives = new TreeMap<>();
    nodes.forEach((name, node) -> {
      long pid = node.namespace().orElse(0);
      if (node.runs() && Objects.equals(ruled.get(name), pid) && !gone(pid)) {
        lives.put(name, pid);
      }
    });
    return lives;
  }

  /** Whether both ends of any of these links are running. */
  boolean someRuns(Collection<Link> links) {
    Set<String> running = lives().keySet();
    return links.stream().anyMatch(l -> running.contains(l.from()) && running.contains(l.to()));
  }

  /** Probes concurrently, with {@code bytes} of padding, each link whose ends both run. */
  List<LinkProbe> look(Collection<Link> links, Duration limit, int bytes)
      throws IOException, InterruptedException {
    return each(links, (link, from, to) -> LinkProbe.of(link, from, to, limit, bytes));
  }

  /** Sends datagrams concurrently over each link whose ends both run. */
  List<DatagramLossProbe> fire(Collection<Link> links) throws IOException, InterruptedException {
    return each(links, DatagramLossProbe::of);
  }

  private interface Look<T> {
    T at(Link link, LinkProbe.End from, LinkProbe.End to) throws IOException, InterruptedException;
  }

  private <T> List<T> each(Collection<Link> links, Look<T> look)
      throws IOException, InterruptedException {
    Map<String, Long> lives = lives();
    Collection<T> seen = new ConcurrentLinkedQueue<>();
    Parallel.each(
        links.stream()
            .filter(link -> lives.containsKey(link.from()) && lives.containsKey(link.to()))
            .toList(),
        link -> {
          LinkProbe.End from = end(link.from(), lives);
          LinkProbe.End to = end(link.to(), lives);
          try {
            seen.add(look.at(link, from, to));
          } catch (IOException e) {
            if (!ends(from.pid(), to.pid())) {
              throw e;
            }
            // One end was killed meanwhile, so there is no result.
          }
        });
    return List.copyOf(seen);
  }

  private LinkProbe.End end(String name, Map<String, Long> lives) {
    return new LinkProbe.End(
        lives.getOrDefault(name, 0L), InetAddress.ofLiteral(node(name).address()));
  }

  NetworkedNode node(String name) {
    NetworkedNode node = nodes.get(name);
    if (node == null) {
      throw new IllegalArgumentException("no such node: " + name);
    }
    return node;
  }
}
