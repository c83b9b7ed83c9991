package dev.assay.cluster.packet;

import dev.assay.cluster.linux.OpenSocket;
import dev.assay.cluster.linux.SocketGroup;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.packet.NetworkStack.Stopped;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.proc.KernelText;
import dev.assay.core.proc.ProcessState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The network stack of a host that other programs use too. Faults affect only the node's sockets,
 * and only the machines of the run reach those; see {@link HostRules}.
 *
 * <p>Many kernels queue packets only for iptables, so those rules are in the chain {@code ASSAY} of
 * its table {@code mangle}. There a released packet still passes the host's firewall.
 */
public final class HostStack extends LocalStack {
  static final String BROAD =
      "network faults also affect other programs' traffic between the hosts, and only the node's"
          + " declared TCP ports are closed to other machines";

  /** The kernel limits the size of a filter of {@code ss}. */
  private static final int SOCKETS_PER_FILTER = 100;

  private static final Pattern RANGE = Pattern.compile("(\\d+)[-\\s](\\d+)");

  /** Null between runs, and if no rule can be set. */
  private @Nullable HostRules table;

  /** The node's processes; null if its sockets are not among theirs. */
  private @Nullable Supplier<List<ProcessState>> owners;

  /** Why no packet can be queued, or empty. */
  private String queuesLack = "";

  private List<PacketRule> active = List.of();
  private List<PacketRule> queues = List.of();

  /**
   * Which machines may reach a node.
   *
   * @param ports the TCP ports that the node is known to open at its {@code address}
   * @param admitted the addresses of the run's machines
   * @param sshPorts the TCP ports that no rule may affect
   */
  public record Access(
      String address, Set<Integer> ports, Set<String> admitted, Set<Integer> sshPorts) {}

  /**
   * Closes the ports of a node to other machines, before it starts. {@code limits} is the cgroup
   * that the node runs in, if it does not inherit that of this process.
   */
  public synchronized void open(
      HostFilter filter,
      Access access,
      Optional<SocketGroup> limits,
      Supplier<List<ProcessState>> processes)
      throws IOException, InterruptedException {
    owners = processes;
    queuesLack = filter.capabilities().lacking().getOrDefault(ActionKind.DELAY, "");
    if (filter.lack().isEmpty()) {
      List<SocketGroup> groups =
          filter.group().stream()
              .flatMap(own -> Stream.concat(Stream.of(own), limits.stream()))
              .toList();
      table = new HostRules(access, groups, !groups.isEmpty());
      HostFilter.nft(table.text(List.of(), Map.of()));
    }
  }

  /**
   * Makes faults affect all programs if they would miss the server on this port, as they would one
   * that a service manager has started. Returns a warning if it did so, or else the empty string.
   */
  public synchronized String cover(long pid, int port) throws IOException, InterruptedException {
    HostRules present = table;
    if (present == null || owners == null) {
      return "";
    }
    List<ProcessState> servers = SocketTable.listeners(OptionalLong.of(pid), port, owners.get());
    boolean moved =
        servers.stream()
            .flatMap(server -> SocketGroup.of(server.pid()).stream())
            .anyMatch(group -> present.groups().stream().noneMatch(own -> own.contains(group)));
    if (servers.isEmpty() && SocketTable.listens(pid, port)) {
      owners = null;
    } else if (!moved || !present.narrow()) {
      return "";
    }
    table = new HostRules(present.access(), present.groups(), false);
    filter(pid, active);
    return "the server on port %d runs as another user or outside Assay's cgroup, so %s"
        .formatted(port, BROAD);
  }

  /** The gates of the links to this host's node, in every run. */
  public NodeGates gates() {
    return gates;
  }

  @Override
  void requireHolds() throws IOException {
    String why = holdsLack();
    if (!why.isEmpty()) {
      throw new IOException(why);
    }
  }

  private synchronized String holdsLack() throws IOException {
    if (!queuesLack.isEmpty()) {
      return queuesLack;
    }
    if (table == null) {
      return "the run is ending";
    }
    if (!table.narrow()) {
      return "packet rules cannot select the node by its cgroup, so they would hold other programs'"
          + " traffic";
    }
    return portsLack(
        KernelText.read(Path.of("/proc/sys/net/ipv4/ip_local_port_range")),
        KernelText.read(Path.of("/proc/sys/net/ipv4/ip_local_reserved_ports")));
  }

  /** A gate takes a connection from a probe's port for a probe, and would not hold it. */
  static String portsLack(String ephemeral, String reserved) {
    int first = PacketRules.FIRST_PROBE_PORT;
    int last = PacketRules.HOLD_PORT;
    if (ranges(ephemeral).noneMatch(range -> range[0] <= last && range[1] >= first)
        || ranges(reserved).anyMatch(range -> range[0] <= first && range[1] >= last)) {
      return "";
    }
    return ("the node's connections may get the ports of Assay's probes: add %d-%d to"
            + " net.ipv4.ip_local_reserved_ports")
        .formatted(first, last);
  }

  private static Stream<int[]> ranges(String text) {
    return RANGE
        .matcher(text)
        .results()
        .map(it -> new int[] {Integer.parseInt(it.group(1)), Integer.parseInt(it.group(2))});
  }

  @Override
  void filter(long pid, List<PacketRule> rules) throws IOException, InterruptedException {
    HostRules present = table;
    if (present == null) {
      if (!rules.isEmpty()) {
        throw new IOException("cannot change packet rules: the run is ending on this host");
      }
      return;
    }
    Map<String, Set<SocketTable.Pair>> resets = new TreeMap<>();
    for (PacketRule rule : rules) {
      if (rule.kind() == PacketRule.Kind.RESET && !present.narrow()) {
        resets.put(rule.address(), connections(pid, rule.address()));
      }
    }
    if (!rules.isEmpty() || !active.isEmpty() || !present.narrow()) {
      HostFilter.nft(present.text(rules, resets));
      active = rules;
    }
    queue(rules.stream().filter(rule -> rule.kind() == PacketRule.Kind.QUEUE).toList());
  }

  private void queue(List<PacketRule> queued) throws IOException, InterruptedException {
    if (!queued.equals(queues)) {
      StringBuilder text = new StringBuilder(":ASSAY - [0:0]\n");
      text.append(queues.isEmpty() ? "-I INPUT -j ASSAY\n" : "");
      text.append("-A ASSAY -m mark ! --mark " + HostRules.QUEUE_MARK + "/0xff -j RETURN\n");
      PacketRules.of(queued).forEach(rule -> text.append("-A ASSAY " + rule + "\n"));
      HostFilter.mangle(queued.isEmpty() ? HostFilter.NO_CHAIN : text.toString());
      queues = queued;
    }
  }

  /** Removes all rules after the node has stopped, and refuses others until {@link #open}. */
  public synchronized void close() throws IOException, InterruptedException {
    try {
      if (table != null) {
        HostFilter.nft(HostRules.NO_TABLE);
        table = null;
        active = List.of();
      }
      queue(List.of());
    } finally {
      release();
      gates.reset();
    }
  }

  @Override
  public synchronized Stopped stopped(long pid, List<String> senders)
      throws IOException, InterruptedException {
    return active.isEmpty() ? Stopped.NONE : HostRules.count(HostFilter.list("faults"), senders);
  }

  @Override
  public void destroySockets(long pid, String peer) throws IOException, InterruptedException {
    for (List<String> some :
        connections(pid, peer).stream()
            .map(it -> "( sport = :" + it.localPort() + " and dport = :" + it.remotePort() + " )")
            .gather(Gatherers.windowFixed(SOCKETS_PER_FILTER))
            .toList()) {
      PacketRules.destroySockets(pid, "dst " + peer + " and ( " + String.join(" or ", some) + " )");
    }
  }

  /** Only the node's connections: those of other programs prove nothing about a fault. */
  @Override
  public synchronized Set<SocketTable.Pair> connections(long pid, String peer) throws IOException {
    if (owners != null) {
      return SocketTable.established(peer, owners.get());
    }
    Set<Integer> spared = table == null ? Set.of() : table.access().sshPorts();
    return super.connections(pid, peer).stream()
        .filter(pair -> !spared.contains(pair.localPort()) && !spared.contains(pair.remotePort()))
        .collect(Collectors.toSet());
  }

  /** None if the server's processes are unknown, since a connection may then be anyone's. */
  @Override
  public synchronized Set<SocketTable.Pair> ownConnections(long pid, String peer)
      throws IOException {
    return owners == null ? Set.of() : connections(pid, peer);
  }

  @Override
  public synchronized List<Counted> dataPackets(long pid, String sender)
      throws IOException, InterruptedException {
    return active.isEmpty() ? List.of() : HostRules.dataPackets(HostFilter.list("faults"), sender);
  }

  /** The ARP table of a host shows nothing about its server. */
  @Override
  public List<String> neighbours(long pid) {
    return List.of();
  }

  /** Other programs of a host have UDP ports too. */
  @Override
  public synchronized boolean hasUdpPort(long pid) throws IOException {
    if (owners == null) {
      return false;
    }
    Set<Long> inodes =
        owners.get().stream()
            .flatMap(process -> OpenSocket.of(process.pid()).stream())
            .map(OpenSocket::inode)
            .collect(Collectors.toSet());
    return SocketTable.servers(pid).stream()
        .anyMatch(socket -> !socket.tcp() && inodes.contains(socket.inode()));
  }
}
