package dev.assay.cluster.linux;

import java.net.InetSocketAddress;
import java.util.List;

/** A socket as the kernel lists it. */
public sealed interface KernelSocket {
  /** Identifies it among the open files of processes; 0 if no process has it open. */
  long inode();

  State state();

  /** The states that matter here. The kernel uses TCP's numbers for all protocols. */
  enum State {
    LISTENING,
    /** A datagram socket without a fixed peer, or a stream socket that is not in use yet. */
    UNCONNECTED,
    /** The state of a closed TCP connection for one minute. */
    TIME_WAIT,
    CONNECTED;

    static final int TIME_WAIT_NUMBER = 6;

    static State of(int number) {
      return switch (number) {
        case TIME_WAIT_NUMBER -> TIME_WAIT;
        case 7 -> UNCONNECTED;
        case 10 -> LISTENING;
        default -> CONNECTED;
      };
    }
  }

  /** A TCP or UDP socket. IPv4 addresses of IPv6 sockets are given as IPv4. */
  record Inet(
      boolean tcp, State state, InetSocketAddress local, InetSocketAddress remote, long inode)
      implements KernelSocket {
    /** Whether traffic to this local address arrives at this socket. */
    public boolean receives(InetSocketAddress address) {
      return local.getPort() == address.getPort()
          && (local.getAddress().isAnyLocalAddress()
              || local.getAddress().equals(address.getAddress()));
    }
  }

  /**
   * A Unix socket. Its name is a path, {@code @name} in the abstract namespace, or empty. {@code
   * peers} holds the inode of the other end or, for a listener, those of the waiting callers.
   */
  record Unix(boolean datagram, State state, String name, long inode, List<Long> peers)
      implements KernelSocket {}
}
