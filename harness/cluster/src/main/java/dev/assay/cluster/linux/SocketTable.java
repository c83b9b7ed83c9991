package dev.assay.cluster.linux;

import dev.assay.core.proc.KernelText;
import dev.assay.core.proc.ProcessState;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kernel's tables of sockets in {@code /proc}. */
public final class SocketTable {
  private static final int ESTABLISHED = 1 << 1;
  private static final int SYN_SENT = 1 << 2;
  private static final int UNCONNECTED = 1 << 7;
  private static final int LISTENING = 1 << 10;
  private static final int LOCAL = 1;
  private static final int REMOTE = 2;
  private static final int STATE = 3;
  private static final int INODE = 9;

  /** The loopback address and the wildcard, of IPv4 and of IPv6. */
  private static final List<InetAddress> HERE =
      Stream.of("127.0.0.1", "0.0.0.0", "::1", "::").map(InetAddress::ofLiteral).toList();

  private SocketTable() {}

  /** One end of a connection. */
  public record Pair(int localPort, int remotePort) {}

  /** All ends of established connections, on any address. */
  public static Set<Pair> established() throws IOException {
    return pairs("self", _ -> true);
  }

  /** The established ends in a process's namespace to an IPv4 address; none after its exit. */
  public static Set<Pair> established(long pid, String remote) throws IOException {
    InetAddress peer = InetAddress.ofLiteral(remote);
    return pairs(Long.toString(pid), socket -> peer.equals(socket.remote().getAddress()));
  }

  /** The established ends to an IPv4 address that these processes of this namespace hold. */
  public static Set<Pair> established(String remote, Collection<ProcessState> owners)
      throws IOException {
    InetAddress peer = InetAddress.ofLiteral(remote);
    Set<Long> inodes =
        owners.stream()
            .flatMap(process -> OpenSocket.of(process.pid()).stream())
            .map(OpenSocket::inode)
            .collect(Collectors.toSet());
    return pairs(
        "self", it -> peer.equals(it.remote().getAddress()) && inodes.contains(it.inode()));
  }

  /** The addresses to which sockets in a process's namespace are still trying to connect. */
  public static List<InetSocketAddress> dialled(long pid) throws IOException {
    return sockets("" + pid, true, SYN_SENT).stream().map(KernelSocket.Inet::remote).toList();
  }

  /** The listening TCP sockets and the unconnected UDP sockets in a process's namespace. */
  public static List<KernelSocket.Inet> servers(long pid) throws IOException {
    List<KernelSocket.Inet> servers = new ArrayList<>(sockets("" + pid, true, LISTENING));
    servers.addAll(sockets("" + pid, false, UNCONNECTED));
    return servers;
  }

  /** Whether a program of this namespace accepts TCP connections to an address. */
  public static boolean accepts(InetSocketAddress address) throws IOException {
    return sockets("self", true, LISTENING).stream().anyMatch(socket -> socket.receives(address));
  }

  /**
   * Whether a TCP port is open in the network namespace of a process. Reading a table to its end
   * takes milliseconds even if it is empty, since the kernel scans the hash table of all
   * namespaces.
   */
  public static boolean listens(long pid, int port) throws IOException {
    Path net = Path.of("/proc", Long.toString(pid), "net");
    for (String family : List.of("", "6")) {
      Path counts = net.resolve("sockstat" + family);
      if (Files.exists(counts)
          && KernelText.lines(counts).stream()
              .noneMatch(line -> line.matches("TCP6?: inuse 0\\b.*"))
          && hasListener(net.resolve("tcp" + family), port)) {
        return true;
      }
    }
    return false;
  }

  /** Listeners come first, and the small buffer keeps the kernel from going on after them. */
  private static boolean hasListener(Path table, int port) throws IOException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(table), 16)) {
      StringBuilder line = new StringBuilder();
      for (int next = in.read(); next >= 0; next = in.read()) {
        line.append((char) next);
        if (next == '\n') {
          String[] row = line.toString().strip().split(" +", INODE);
          line.setLength(0);
          if (row[0].endsWith(":")) {
            boolean listening = 1 << Integer.parseInt(row[STATE], 16) == LISTENING;
            if (!listening || address(row[LOCAL]).getPort() == port) {
              return listening;
            }
          }
        }
      }
      return false;
    }
  }

  private static Set<Pair> pairs(String process, Predicate<KernelSocket.Inet> which)
      throws IOException {
    return sockets(process, true, ESTABLISHED).stream()
        .filter(which)
        .map(socket -> new Pair(socket.local().getPort(), socket.remote().getPort()))
        .collect(Collectors.toSet());
  }

  /** The TCP or UDP sockets in a process's namespace whose state has its bit in {@code states}. */
  static List<KernelSocket.Inet> sockets(String process, boolean tcp, int states)
      throws IOException {
    List<KernelSocket.Inet> sockets = new ArrayList<>();
    for (String name : tcp ? List.of("tcp", "tcp6") : List.of("udp", "udp6")) {
      Path file = Path.of("/proc", process, "net", name);
      for (String line : Files.exists(file) ? KernelText.lines(file) : List.<String>of()) {
        String[] row = line.strip().split(" +", INODE + 2);
        int state =
            row.length > INODE && row[0].endsWith(":") ? Integer.parseInt(row[STATE], 16) : -1;
        if (state >= 0 && (states & 1 << state) != 0) {
          long inode = Long.parseLong(row[INODE]);
          KernelSocket.State known = KernelSocket.State.of(state);
          sockets.add(
              new KernelSocket.Inet(tcp, known, address(row[LOCAL]), address(row[REMOTE]), inode));
        }
      }
    }
    return sockets;
  }

  /** The table prints an address as 32-bit words in the machine's byte order. */
  private static InetSocketAddress address(String text) throws IOException {
    String host = text.substring(0, text.indexOf(':'));
    int port = Integer.parseInt(text.substring(host.length() + 1), 16);
    ByteBuffer bytes = ByteBuffer.allocate(host.length() / 2).order(ByteOrder.nativeOrder());
    for (int at = 0; at < host.length(); at += 8) {
      bytes.putInt(Integer.parseUnsignedInt(host, at, at + 8, 16));
    }
    return new InetSocketAddress(InetAddress.getByAddress(bytes.array()), port);
  }

  /** The given processes that visibly listen on a port of 127.0.0.1 or of the namespace. */
  public static List<ProcessState> listeners(
      OptionalLong namespace, int port, Collection<ProcessState> among) throws IOException {
    Set<Long> inodes =
        sockets(namespace.isPresent() ? "" + namespace.getAsLong() : "self", true, LISTENING)
            .stream()
            .filter(socket -> socket.local().getPort() == port)
            .filter(socket -> namespace.isPresent() || HERE.contains(socket.local().getAddress()))
            .map(KernelSocket::inode)
            .collect(Collectors.toSet());
    return inodes.isEmpty()
        ? List.of()
        : among.stream()
            .filter(process ->
                OpenSocket.of(process.pid()).stream().anyMatch(own -> inodes.contains(own.inode())))
            .toList();
  }
}
