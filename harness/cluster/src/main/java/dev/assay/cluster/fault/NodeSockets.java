package dev.assay.cluster.fault;

import dev.assay.cluster.linux.KernelSocket;
import dev.assay.cluster.linux.KernelSocket.Inet;
import dev.assay.cluster.linux.KernelSocket.State;
import dev.assay.cluster.linux.KernelSocket.Unix;
import dev.assay.cluster.linux.OpenSocket;
import dev.assay.cluster.linux.SocketDiag;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The sockets seen in a series of samples, and the nodes that own them. */
final class NodeSockets {
  /** The owner of the sockets of the harness and of its client programs. */
  static final String HARNESS = "the harness";

  /** No name, or one that the kernel chose for a sender, such as a syslog client. */
  private static final String UNNAMED = "(@[0-9a-f]{5})?";

  private final Set<Integer> assigned;
  private final Map<Long, Owned> owners = new HashMap<>();
  private final Map<Long, KernelSocket> sockets = new HashMap<>();

  /** For each inode, the Unix socket that lists it as its peer. */
  private final Map<Long, Unix> unixPeers = new HashMap<>();

  private List<Inet> sidePorts = List.of();
  private boolean unixListener;

  private record Owned(String owner, OpenSocket file) {}

  /** {@code assigned}: the ports that the proxy forwards to. */
  NodeSockets(Set<Integer> assigned) {
    this.assigned = assigned;
  }

  /** Samples all open sockets. */
  void sampleAll(Map<String, List<Long>> processes) throws IOException {
    add(SocketDiag.udp(), Map.of());
    add(SocketDiag.unix(), Map.of());
    add(SocketDiag.tcp(), processes);
    sidePorts =
        ofNodes(Inet.class)
            .filter(socket -> socket.state() == State.LISTENING)
            .filter(socket -> !assigned.contains(socket.local().getPort()))
            .toList();
    unixListener = ofNodes(Unix.class).anyMatch(socket -> socket.state() == State.LISTENING);
  }

  /** Samples only the sockets that may be short connections, which is faster. */
  void sampleStreams(Map<String, List<Long>> processes) throws IOException {
    add(SocketDiag.tcp(), processes);
    if (unixListener) {
      add(SocketDiag.unix(), processes);
    }
  }

  /** A socket must appear in the kernel's list and among open files, in any two samples. */
  private void add(List<? extends KernelSocket> listed, Map<String, List<Long>> processes) {
    processes.forEach((owner, pids) ->
        pids.stream()
            .flatMap(pid -> OpenSocket.of(pid).stream())
            .forEach(file -> owners.put(file.inode(), new Owned(owner, file))));
    for (KernelSocket socket : listed) {
      if (socket.inode() != 0) {
        sockets.put(socket.inode(), socket);
      }
      if (socket instanceof Unix unix) {
        unix.peers().forEach(peer -> unixPeers.put(peer, unix));
      }
    }
  }

  /** A node's name, {@link #HARNESS}, or empty if the owner is not known. */
  String owner(KernelSocket socket) {
    return owner(socket.inode());
  }

  private String owner(long inode) {
    Owned owned = owners.get(inode);
    return owned == null ? "" : owned.owner();
  }

  private static boolean isNode(String owner) {
    return !owner.isEmpty() && !owner.equals(HARNESS);
  }

  private <T extends KernelSocket> Stream<T> ofNodes(Class<T> type) {
    return sockets.values().stream()
        .filter(socket -> isNode(owner(socket)))
        .filter(type::isInstance)
        .map(type::cast);
  }

  /** The TCP listeners of nodes on ports that the harness did not assign. */
  List<Inet> sidePorts() {
    return sidePorts;
  }

  boolean hasSideListener() {
    return !sidePorts.isEmpty() || unixListener;
  }

  /** Describes a connection between two nodes, chosen deterministically. */
  Optional<String> path() {
    List<Inet> inet = ofNodes(Inet.class).toList();
    List<Inet> targets =
        inet.stream().filter(each -> !each.tcp() || each.state() == State.LISTENING).toList();
    Stream<String> overIp =
        inet.stream()
            .filter(from -> from.state() == State.CONNECTED && isHere(from))
            .flatMap(from ->
                targets.stream()
                    .filter(to -> to.tcp() == from.tcp() && to.receives(from.remote()))
                    .flatMap(to -> reaches(from, to)));
    return Stream.concat(overIp, unixPaths()).sorted().findFirst().or(() -> unlistedPath(inet));
  }

  /** A connection to one of this machine's own addresses comes from that address. */
  private static boolean isHere(Inet socket) {
    return socket.remote().getAddress().isLoopbackAddress()
        || socket.remote().getAddress().equals(socket.local().getAddress());
  }

  /** A connection whose listener has been closed since. */
  private Optional<String> unlistedPath(List<Inet> inet) {
    Map<List<InetSocketAddress>, Inet> byEnds = new HashMap<>();
    inet.forEach(socket -> byEnds.put(List.of(socket.local(), socket.remote()), socket));
    return inet.stream()
        .flatMap(from ->
            Stream.ofNullable(byEnds.get(List.of(from.remote(), from.local())))
                .flatMap(to -> reaches(from, to)))
        .sorted()
        .findFirst();
  }

  /** An accepted socket has its listener's name, so it need not be seen among open files. */
  private Stream<String> unixPaths() {
    Map<String, String> bound = new HashMap<>();
    ofNodes(Unix.class).forEach(socket -> bound.put(socket.name(), owner(socket)));
    bound.remove("");
    return unixPeers.entrySet().stream()
        .flatMap(each -> {
          Unix socket = each.getValue();
          String other = owner(each.getKey());
          if (!socket.name().isEmpty()) {
            String where = "the Unix socket " + socket.name();
            return reaches(other, bound.getOrDefault(socket.name(), ""), where);
          }
          return sockets.get(each.getKey()) instanceof Unix to && !to.name().isEmpty()
              ? reaches(owner(socket), other, "the Unix socket " + to.name())
              : reaches(owner(socket), other, "the unnamed Unix socket " + each.getKey());
        });
  }

  private static Stream<String> reaches(String from, String to, String where) {
    return isNode(from) && isNode(to) && !from.equals(to)
        ? Stream.of("%s reaches %s on %s".formatted(from, to, where))
        : Stream.empty();
  }

  private Stream<String> reaches(Inet from, Inet to) {
    return reaches(
        owner(from), owner(to), (to.tcp() ? "TCP" : "UDP") + " port " + to.local().getPort());
  }

  /**
   * Describes the nodes that receive datagrams from unknown senders. The proxy carries no
   * datagrams, and clients get only a TCP address, so the sender is assumed to be a node.
   */
  Optional<String> datagramReceiver() {
    List<String> receivers =
        ofNodes(KernelSocket.class)
            .filter(socket -> socket.state() == State.UNCONNECTED)
            .flatMap(socket -> receiver(socket).map(where -> owner(socket) + " on " + where))
            .sorted()
            .limit(3)
            .toList();
    return receivers.isEmpty()
        ? Optional.empty()
        : Optional.of("datagrams reach " + String.join(", ", receivers));
  }

  private Stream<String> receiver(KernelSocket socket) {
    Owned owned = owners.get(socket.inode());
    return switch (socket) {
      case Inet udp
          when !udp.tcp() && !callsItself(udp) && owned != null && owned.file().mayHaveReceived() ->
          Stream.of("UDP port " + udp.local().getPort());
      // The kernel keeps no trace of what a Unix socket has received.
      case Unix unix when unix.datagram() && !unix.name().matches(UNNAMED) ->
          Stream.of("the Unix socket " + unix.name());
      default -> Stream.empty();
    };
  }

  private boolean callsItself(Inet receiver) {
    return ofNodes(Inet.class)
        .anyMatch(from ->
            !from.tcp() && receiver.receives(from.remote()) && owner(from).equals(owner(receiver)));
  }

  /** The side ports to which their own node or the harness made one of these connections. */
  Set<Integer> portsOfHarmless(List<Inet> closed) {
    Set<InetSocketAddress> ends = new HashSet<>();
    closed.forEach(each -> ends.addAll(List.of(each.local(), each.remote())));
    Set<Integer> ports = new HashSet<>();
    for (Inet listener : sidePorts()) {
      for (KernelSocket socket : sockets.values()) {
        if (socket instanceof Inet from
            && listener.receives(from.remote())
            && ends.contains(from.local())
            && (owner(from).equals(HARNESS) || owner(from).equals(owner(listener)))) {
          ports.add(listener.local().getPort());
        }
      }
    }
    return ports;
  }
}
