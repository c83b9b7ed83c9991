package dev.assay.cluster.linux;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The options of one of this JVM's TCP sockets that Java does not offer. None needs privileges. The
 * caller must keep the socket open during each call, since its descriptor could be reused.
 */
public final class OwnSocket {
  private record Option(int level, int name) {}

  private static final Option REUSE_ADDRESS = new Option(1, 2);
  private static final Option KEEP_ALIVE = new Option(1, 9);
  private static final Option MEMORY_INFO = new Option(1, 55);
  private static final Option MIN_TTL = new Option(0, 21);
  private static final Option MIN_HOP_COUNT = new Option(41, 73);
  private static final Option KEEP_IDLE = new Option(6, 4);
  private static final Option KEEP_INTERVAL = new Option(6, 5);
  private static final Option KEEP_COUNT = new Option(6, 6);
  private static final int DROPS_IN_MEMORY_INFO = 8;
  private static final long SIOCOUTQ = 0x5411;

  /** Linux sends packets with a time to live of 64. */
  private static final int HIGHEST_TTL = 255;

  private static final int MOST_PROBES = 127;

  /** Room for any address or option. */
  private static final int BYTES = 128;

  private final int descriptor;

  private interface Switch {
    void set(boolean on) throws IOException;
  }

  private OwnSocket(int descriptor) {
    this.descriptor = descriptor;
  }

  public static OwnSocket of(Socket socket) throws IOException {
    return find(socket.getLocalPort(), socket.getReuseAddress(), socket::setReuseAddress);
  }

  public static OwnSocket of(ServerSocket socket) throws IOException {
    return find(socket.getLocalPort(), socket.getReuseAddress(), socket::setReuseAddress);
  }

  /**
   * Java hides the descriptor, and sockets in different namespaces can have the same addresses. So
   * this flips an option for a moment, and looks for the descriptor that follows.
   */
  private static synchronized OwnSocket find(int port, boolean usual, Switch reuse)
      throws IOException {
    List<OwnSocket> found = new ArrayList<>();
    for (String name :
        Objects.requireNonNullElse(new File("/proc/self/fd").list(), new String[0])) {
      found.add(new OwnSocket(Integer.parseInt(name)));
    }
    found.removeIf(each -> each.port() != port);
    for (boolean on : List.of(usual, !usual, usual)) {
      reuse.set(on);
      found.removeIf(each -> each.get(REUSE_ADDRESS, 0) != (on ? 1 : 0));
    }
    if (found.size() != 1) {
      throw new IOException("cannot find the descriptor of the socket at port " + port);
    }
    return found.getFirst();
  }

  /**
   * Makes the kernel drop all packets for this socket before TCP sees them, so that it acknowledges
   * neither data nor keep-alive probes, or ends that. Returns whether the kernel has agreed.
   */
  public boolean dropPackets(boolean on) {
    int least = on ? HIGHEST_TTL : 0;
    // Only a socket of IPv6 has this option.
    var _ = set(MIN_HOP_COUNT, least);
    return set(MIN_TTL, least);
  }

  /** Starts or stops sending a keep-alive probe after each second of silence. */
  public void probePeer(boolean on) {
    // The idle time comes last, because setting it takes the silence so far into account.
    var _ =
        set(KEEP_ALIVE, on ? 1 : 0)
            && set(KEEP_COUNT, MOST_PROBES)
            && set(KEEP_INTERVAL, 1)
            && set(KEEP_IDLE, 1);
  }

  /** The number of packets for this socket that the kernel has ever dropped. */
  public int dropped() {
    return Math.max(0, get(MEMORY_INFO, DROPS_IN_MEMORY_INFO));
  }

  /** Whether it has sent bytes that its peer has not acknowledged. */
  public boolean isUnacknowledged() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment bytes = arena.allocate(JAVA_INT);
      return Libc.call("ioctl", descriptor, SIOCOUTQ, bytes.address()) == 0
          && bytes.get(JAVA_INT, 0) > 0;
    }
  }

  /** The local port; -1 for a descriptor that is no socket. */
  private int port() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocate(BYTES, Long.BYTES);
      long length = arena.allocateFrom(JAVA_INT, BYTES).address();
      return Libc.call("getsockname", descriptor, address.address(), length) == 0
          ? Short.toUnsignedInt(address.get(JAVA_SHORT.withOrder(ByteOrder.BIG_ENDIAN), 2))
          : -1;
    }
  }

  /** One integer of an option's value; -1 after an error. */
  private int get(Option option, int index) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment value = arena.allocate(BYTES, Long.BYTES);
      long length = arena.allocateFrom(JAVA_INT, BYTES).address();
      int status =
          Libc.call("getsockopt", descriptor, option.level, option.name, value.address(), length);
      return status == 0 ? value.getAtIndex(JAVA_INT, index) : -1;
    }
  }

  private boolean set(Option option, int value) {
    try (Arena arena = Arena.ofConfined()) {
      long at = arena.allocateFrom(JAVA_INT, value).address();
      return Libc.call("setsockopt", descriptor, option.level, option.name, at, Integer.BYTES) == 0;
    }
  }
}
