package dev.assay.cluster.linux;

import static dev.assay.cluster.linux.Netlink.HEADER;

import dev.assay.cluster.linux.KernelSocket.State;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists the sockets of this network namespace through netlink (sock_diag). Unlike {@code
 * /proc/net}, it names the peers of Unix sockets, and it can leave out thousands of closed
 * connections, so a listing is quick enough to catch connections that live for a millisecond. Needs
 * no privileges. Where the kernel lacks it, TCP and UDP come from {@link SocketTable} and Unix
 * sockets are not listed.
 */
public final class SocketDiag {
  private static final int UNIX = 1;
  private static final int INET = 2;
  private static final int INET6 = 10;
  private static final int TCP = 6;
  private static final int UDP = 17;
  private static final int SOCK_DIAG = 4;
  private static final short BY_FAMILY = 20;
  private static final short DUMP_REQUEST = 0x301;
  private static final short DONE = 3;
  private static final int SHOW_NAME_AND_PEERS = 1 | 4 | 8;
  private static final short NAME = 0;
  private static final short PEER = 2;
  private static final short WAITING_PEERS = 3;
  private static final int TIME_WAIT = 1 << State.TIME_WAIT_NUMBER;

  private SocketDiag() {}

  /** The TCP sockets, without closed connections. */
  public static List<KernelSocket.Inet> tcp() throws IOException {
    return inet(true, ~TIME_WAIT);
  }

  public static List<KernelSocket.Inet> udp() throws IOException {
    return inet(false, ~0);
  }

  public static List<KernelSocket.Unix> unix() throws IOException {
    List<KernelSocket.Unix> sockets = new ArrayList<>();
    ByteBuffer request = request(24).put(HEADER, (byte) UNIX);
    request.putInt(HEADER + 4, ~0).putInt(HEADER + 12, SHOW_NAME_AND_PEERS);
    var _ = dump(request, message -> sockets.add(parseUnix(message)));
    return sockets;
  }

  /** The TCP connections that were closed gracefully within the last minute. */
  public static List<KernelSocket.Inet> closed() throws IOException {
    return inet(true, TIME_WAIT);
  }

  private static List<KernelSocket.Inet> inet(boolean tcp, int states) throws IOException {
    List<KernelSocket.Inet> sockets = new ArrayList<>();
    for (int family : new int[] {INET6, INET}) {
      ByteBuffer request = request(56).put(HEADER, (byte) family);
      request.put(HEADER + 1, (byte) (tcp ? TCP : UDP)).putInt(HEADER + 4, states);
      if (!dump(request, message -> sockets.add(parseInet(tcp, message)))) {
        return SocketTable.sockets("self", tcp, states);
      }
    }
    return sockets;
  }

  private static ByteBuffer request(int bytes) {
    ByteBuffer request = ByteBuffer.allocate(HEADER + bytes).order(ByteOrder.nativeOrder());
    return request.putInt(0, HEADER + bytes).putShort(4, BY_FAMILY).putShort(6, DUMP_REQUEST);
  }

  /** Reads {@code struct inet_diag_msg}. */
  private static KernelSocket.Inet parseInet(boolean tcp, ByteBuffer message) throws IOException {
    return new KernelSocket.Inet(
        tcp,
        State.of(message.get(1)),
        address(message, 8, 4),
        address(message, 24, 6),
        Integer.toUnsignedLong(message.getInt(68)));
  }

  private static InetSocketAddress address(ByteBuffer message, int hostAt, int portAt)
      throws IOException {
    byte[] host = new byte[message.get(0) == INET ? 4 : 16];
    message.get(hostAt, host);
    int port = (message.get(portAt) & 0xff) << 8 | (message.get(portAt + 1) & 0xff);
    return new InetSocketAddress(InetAddress.getByAddress(host), port);
  }

  /** Reads {@code struct unix_diag_msg} and its attributes. */
  private static KernelSocket.Unix parseUnix(ByteBuffer message) {
    String name = "";
    List<Long> peers = new ArrayList<>();
    for (Netlink.Part attribute : Netlink.attributes(message, 16)) {
      ByteBuffer value = attribute.body();
      if (attribute.type() == NAME) {
        name =
            StandardCharsets.UTF_8
                .decode(value)
                .toString()
                .replaceAll("\0+$", "")
                .replace('\0', '@');
      } else if (attribute.type() == PEER || attribute.type() == WAITING_PEERS) {
        while (value.remaining() >= Integer.BYTES) {
          peers.add(Integer.toUnsignedLong(value.getInt()));
        }
      }
    }
    peers.removeIf(peer -> peer == 0);
    long inode = Integer.toUnsignedLong(message.getInt(4));
    return new KernelSocket.Unix(message.get(1) == 2, State.of(message.get(2)), name, inode, peers);
  }

  /**
   * Returns false if the kernel refuses the request. It never blocks: the kernel queues the next
   * part of a dump within the call that takes the previous one.
   */
  private static boolean dump(ByteBuffer request, Reader reader) throws IOException {
    try (Netlink socket = new Netlink(SOCK_DIAG)) {
      boolean more = socket.send(request);
      while (more) {
        List<Netlink.Part> messages = Netlink.messages(socket.receive());
        for (Netlink.Part message : messages) {
          if (message.type() == DONE || message.type() == Netlink.ERROR) {
            return message.type() == DONE && message.body().getInt(0) == 0;
          }
          reader.read(message.body());
        }
        more = !messages.isEmpty();
      }
      return false;
    }
  }

  private interface Reader {
    void read(ByteBuffer message) throws IOException;
  }
}
