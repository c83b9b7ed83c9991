package dev.assay.cluster.docker;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.docker.ContainerNode.Life;
import dev.assay.cluster.docker.LinkProbe.DatagramLossProbe;
import dev.assay.cluster.linux.ProcessTable;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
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

/** The network namespaces of the nodes: the rules in force there, and looks at their links. */
final class NodeNetworks implements AutoCloseable {
  /** So long a killed process may take to be dead. */
  private static final Duration DYING = Duration.ofSeconds(1);

  private final Map<String, ContainerNode> nodes;
  private final LinkRules rules;

  /** For each node whose links are slow or narrow now. */
  private final Map<String, TrafficShaper> shapers = new TreeMap<>();

  /** Those processes whose namespaces have the chain. */
  private final Set<Long> chained = new HashSet<>();

  /** For each node the process whose namespace has had its rules: a new one gets them later. */
  private final Map<String, Long> ruled = new ConcurrentHashMap<>();

  NodeNetworks(Map<String, ContainerNode> nodes) {
    this.nodes = nodes;
    this.rules = new LinkRules(addresses());
  }

  /** The address of each node. */
  Map<String, String> addresses() {
    Map<String, String> addresses = new TreeMap<>();
    nodes.forEach((name, node) -> addresses.put(name, node.address()));
    return addresses;
  }

  /** Until it is mended. */
  synchronized void begin(int fault, LinkRules.Effect effect)
      throws IOException, InterruptedException {
    rules.begin(fault, effect);
    applyAll();
  }

  synchronized void mend(int fault) throws IOException, InterruptedException {
    rules.mend(fault);
    applyAll();
  }

  synchronized boolean open(Link link) {
    return !rules.cut(link);
  }

  /** Links that nothing is wrong with, beside these. */
  synchronized List<Link> openBeside(Collection<Link> links) {
    return rules.soundBeside(links);
  }

  /** Those of these links that are not lossy, slow or narrow. */
  synchronized List<Link> sound(Collection<Link> links) {
    return rules.sound(links);
  }

  /** How many packets of these links wait or have waited since they became slow or narrow. */
  synchronized long held(Collection<Link> links) {
    long count = 0;
    for (Link link : links) {
      TrafficShaper shaper = shapers.get(link.to());
      count += shaper == null ? 0 : shaper.held(rules.queue(link.from()));
    }
    return count;
  }

  private void applyAll() throws IOException, InterruptedException {
    for (ContainerNode node : nodes.values()) {
      apply(node);
    }
  }

  /** For a node that has just been started or has died, and all others. */
  synchronized void apply(ContainerNode node) throws IOException, InterruptedException {
    Life life = node.running().orElse(null);
    if (life == null) {
      unshape(node.name());
      return;
    }
    try {
      shape(node.name(), life);
      List<String> needed = rules.of(node.name());
      boolean first = !chained.contains(life.pid());
      if (!first || !needed.isEmpty()) {
        PacketRules.apply(life.pid(), needed, first);
        chained.add(life.pid());
      }
      ruled.put(node.name(), life.pid());
      if (!rules.holds(node.name())) {
        unshape(node.name());
      }
    } catch (IOException e) {
      if (!ends(life.pid())) {
        throw e;
      }
      // It was killed meanwhile, and its namespace is gone; the next one gets the rules.
      unshape(node.name());
    }
  }

  /** Starts to serve the queues that the rules will lead to. */
  private void shape(String node, Life life) throws IOException, InterruptedException {
    TrafficShaper known = shapers.get(node);
    if (known != null && known.pid() != life.pid()) {
      unshape(node);
    }
    if (rules.holds(node) && !shapers.containsKey(node)) {
      shapers.put(node, TrafficShaper.open(life.pid(), rules.queues(node)));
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

  /** Lets all held packets go. */
  @Override
  public synchronized void close() {
    nodes.keySet().forEach(this::unshape);
  }

  /** Asks the kernels of the receiving ends to destroy their sockets; not every kernel can. */
  void destroySockets(Collection<Link> links) throws InterruptedException {
    for (Link link : links) {
      Life life = node(link.to()).running().orElse(null);
      if (life != null) {
        PacketRules.destroySockets(life.pid(), node(link.from()).address());
      }
    }
  }

  /** How many packets the rules of these nodes have stopped. */
  synchronized long stopped(Collection<String> names) throws IOException, InterruptedException {
    long count = 0;
    for (String name : new HashSet<>(names)) {
      Life life = node(name).running().orElse(null);
      if (life != null && chained.contains(life.pid())) {
        count += stopped(life.pid());
      }
    }
    return count;
  }

  private static long stopped(long pid) throws IOException, InterruptedException {
    try {
      return PacketRules.stopped(pid);
    } catch (IOException e) {
      if (ends(pid)) {
        return 0;
      }
      throw e;
    }
  }

  /** A process that is being killed loses its namespaces a moment before it is dead. */
  private static boolean ends(Long... pids) throws IOException, InterruptedException {
    return Deadline.in(DYING).poll(() -> Stream.of(pids).anyMatch(NodeNetworks::gone));
  }

  /** Whether a process has ended; the engine says so a moment later. */
  private static boolean gone(long pid) {
    return ProcessTable.find(pid).filter(process -> !process.dead()).isEmpty();
  }

  /**
   * The processes of the nodes now, once their rules are in force; a look that they have changed
   * under says nothing.
   */
  Map<String, Long> lives() {
    Map<String, Long> lives = new TreeMap<>();
    nodes.forEach((name, node) ->
        node.running()
            .filter(life -> Objects.equals(ruled.get(name), life.pid()) && !gone(life.pid()))
            .ifPresent(life -> lives.put(name, life.pid())));
    return lives;
  }

  /** Whether both ends of one of these links run. */
  boolean someRuns(Collection<Link> links) {
    Set<String> running = lives().keySet();
    return links.stream().anyMatch(l -> running.contains(l.from()) && running.contains(l.to()));
  }

  /** Looks at those of these links whose two ends run, all at once, with so many bytes. */
  List<LinkProbe> look(Collection<Link> links, Duration limit, int bytes)
      throws IOException, InterruptedException {
    return each(links, (link, from, to) -> LinkProbe.of(link, from, to, limit, bytes));
  }

  /** Sends datagrams over those of these links whose two ends run, all at once. */
  List<DatagramLossProbe> fire(Collection<Link> links) throws IOException, InterruptedException {
    return each(links, DatagramLossProbe::of);
  }

  /** A way to look at a link. */
  private interface Look<T> {
    T at(Link link, LinkProbe.End from, LinkProbe.End to) throws IOException, InterruptedException;
  }

  private <T> List<T> each(Collection<Link> links, Look<T> look)
      throws IOException, InterruptedException {
    Map<String, Long> lives = lives();
    Collection<T> seen = new ConcurrentLinkedQueue<>();
    ContainerEngine.each(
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
            // One of them was killed meanwhile: nothing was seen.
          }
        });
    return List.copyOf(seen);
  }

  private LinkProbe.End end(String name, Map<String, Long> lives) {
    return new LinkProbe.End(lives.getOrDefault(name, 0L), node(name).address());
  }

  ContainerNode node(String name) {
    ContainerNode node = nodes.get(name);
    if (node == null) {
      throw new IllegalArgumentException("no such node: " + name);
    }
    return node;
  }
}
