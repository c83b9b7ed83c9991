package dev.assay.cluster.packet;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.fault.ActiveLinkFaults;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.run.Arguments;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The nodes' network namespaces: their active rules, and probes of their links. */
public final class NodeNetworks implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(NodeNetworks.class);

  /** How long a killed process may take to die. */
  private static final Duration DYING = Duration.ofSeconds(1);

  private final Map<String, ? extends NetworkedNode> nodes;
  private final LinkRules rules;

  private final Map<String, NetworkStack> stacks = new TreeMap<>();

  /** By node, the process whose namespace has the rules; a new process gets them later. */
  private final Map<String, Long> ruled = new ConcurrentHashMap<>();

  public NodeNetworks(Map<String, ? extends NetworkedNode> nodes) {
    this.nodes = nodes;
    this.rules = new LinkRules(addresses());
    nodes.forEach((name, node) -> stacks.put(name, node.stack()));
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

  /** Replaces a fault's rules for single connections. */
  synchronized void select(int fault, PacketRule.Kind kind, List<Flow> flows)
      throws IOException, InterruptedException {
    rules.select(fault, kind, flows);
    applyAll();
  }

  /** What those rules have seen on a link since any rule last changed. */
  synchronized List<NetworkStack.Counted> dataPackets(Link link)
      throws IOException, InterruptedException {
    long pid = node(link.to()).namespace().orElse(0);
    try {
      return pid == 0 ? List.of() : stack(link.to()).dataPackets(pid, node(link.from()).address());
    } catch (IOException e) {
      if (!ends(Map.of(link.to(), pid))) {
        throw e;
      }
      return List.of();
    }
  }

  /** Begins or ends leading all packets between nodes through their gates. */
  synchronized void observe(boolean on) throws IOException, InterruptedException {
    Parallel.each(nodes.keySet(), on ? this::openGates : name -> gates(name).close());
    rules.observe(on);
    try {
      applyAll();
    } catch (IOException e) {
      throw on ? new IOException("it needs packet queues (NFQUEUE): " + e.getMessage(), e) : e;
    }
  }

  private void openGates(String name) throws IOException {
    Map<String, Integer> queues = new TreeMap<>();
    addresses().forEach((from, address) -> queues.put(address, rules.queue(from)));
    queues.remove(node(name).address());
    try {
      gates(name).open(node(name).address(), queues);
    } catch (IOException e) {
      throw new IOException("on the host of " + name + ", " + e.getMessage(), e);
    }
  }

  NodeGates gates(String name) {
    return node(name).remoteGates().orElseGet(() -> ((LocalStack) stack(name)).gates);
  }

  /** Whether an observed node's current namespace has its rules and queues. Does not block. */
  boolean hasQueues(String name) {
    long pid = node(name).namespace().orElse(0);
    return Objects.equals(ruled.get(name), pid)
        && (!(stack(name) instanceof LocalStack local)
            || local.shaper().filter(shaper -> shaper.pid() == pid).isPresent());
  }

  synchronized ActiveLinkFaults active() {
    return rules.active();
  }

  /** All links between nodes. */
  List<Link> links() {
    return stacks.keySet().stream()
        .flatMap(from -> stacks.keySet().stream().map(to -> new Link(from, to)))
        .filter(link -> !link.from().equals(link.to()))
        .toList();
  }

  /** The number of packets queued on these links since they were delayed or throttled. */
  synchronized long held(Collection<Link> links) throws IOException {
    long count = 0;
    for (Link link : links) {
      count += stack(link.to()).held(rules.queue(link.from()));
    }
    return count;
  }

  /** Applies the active rules to all namespaces. */
  public synchronized void applyAll() throws IOException, InterruptedException {
    Parallel.each(nodes.keySet(), this::applyLocked);
  }

  /** Applies the active rules to a node. Call it when its namespace is new or gone. */
  public synchronized void apply(String name) throws IOException, InterruptedException {
    applyLocked(name);
  }

  /** The calling thread, or one that waits for it, holds this object's lock. */
  private void applyLocked(String name) throws IOException, InterruptedException {
    long pid = node(name).namespace().orElse(0);
    if (pid == 0) {
      stack(name).release();
      return;
    }
    try {
      stack(name).apply(pid, rules.of(name), rules.shapes(name));
      ruled.put(name, pid);
    } catch (IOException e) {
      if (!ends(Map.of(name, pid))) {
        throw e;
      }
      // It was killed meanwhile, and its namespace is gone; the next one gets the rules.
      stack(name).release();
    }
  }

  /** Releases all held packets. */
  @Override
  public synchronized void close() {
    for (NetworkStack stack : stacks.values()) {
      try {
        stack.release();
      } catch (IOException e) {
        LOG.warn("cannot release delayed packets: {}", e.toString());
      }
    }
  }

  /** Destroys the sockets at the links' receiving ends, if the kernel supports that. */
  void destroySockets(Collection<Link> links) throws IOException, InterruptedException {
    Parallel.each(
        links,
        link -> {
          for (long pid : node(link.to()).namespace().stream().toArray()) {
            stack(link.to()).destroySockets(pid, node(link.from()).address());
          }
        });
  }

  /** How many packets the rules have stopped on these links since the rules last changed. */
  synchronized NetworkStack.Stopped stopped(Collection<Link> links)
      throws IOException, InterruptedException {
    List<String> receivers = links.stream().map(Link::to).distinct().toList();
    return Parallel.map(receivers, to -> stopped(links, to)).stream()
        .reduce(NetworkStack.Stopped.NONE, NetworkStack.Stopped::plus);
  }

  private NetworkStack.Stopped stopped(Collection<Link> links, String to)
      throws IOException, InterruptedException {
    long pid = node(to).namespace().orElse(0);
    List<String> senders =
        links.stream()
            .filter(link -> link.to().equals(to))
            .map(link -> node(link.from()).address())
            .toList();
    try {
      return stack(to).stopped(pid, senders);
    } catch (IOException e) {
      if (!ends(Map.of(to, pid))) {
        throw e;
      }
      return NetworkStack.Stopped.NONE;
    }
  }

  /** A process that is being killed loses its namespaces a moment before it is dead. */
  private boolean ends(Map<String, Long> pids) throws IOException, InterruptedException {
    return Deadline.in(DYING)
        .poll(() -> pids.entrySet().stream().anyMatch(it -> node(it.getKey()).gone(it.getValue())));
  }

  /** The pids of the running nodes that have their rules. A probe is void if these change. */
  Map<String, Long> lives() {
    Map<String, Long> lives = new TreeMap<>();
    nodes.forEach((name, node) -> {
      long pid = node.namespace().orElse(0);
      if (node.runs() && Objects.equals(ruled.get(name), pid) && !node.gone(pid)) {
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

  interface Look<T> {
    T at(Link link, LinkEnd from, LinkEnd to) throws IOException, InterruptedException;
  }

  /** Probes concurrently each link whose ends both run. */
  <T> List<T> each(Collection<Link> links, Look<T> look) throws IOException, InterruptedException {
    Map<String, Long> lives = lives();
    Collection<T> seen = new ConcurrentLinkedQueue<>();
    Parallel.each(
        links.stream()
            .filter(link -> lives.containsKey(link.from()) && lives.containsKey(link.to()))
            .toList(),
        link -> {
          LinkEnd from = end(link.from(), lives);
          LinkEnd to = end(link.to(), lives);
          try {
            seen.add(look.at(link, from, to));
          } catch (IOException e) {
            if (!ends(Map.of(link.from(), from.pid(), link.to(), to.pid()))) {
              throw e;
            }
            // One end was killed meanwhile, so there is no result.
          }
        });
    return List.copyOf(seen);
  }

  private LinkEnd end(String name, Map<String, Long> lives) {
    return new LinkEnd(stack(name), lives.getOrDefault(name, 0L), node(name).address());
  }

  NetworkStack stack(String name) {
    return Objects.requireNonNull(stacks.get(name), name);
  }

  NetworkedNode node(String name) {
    return Arguments.found(nodes.get(name), "no such node: " + name);
  }
}
