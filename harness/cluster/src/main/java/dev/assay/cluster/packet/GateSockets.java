package dev.assay.cluster.packet;

import dev.assay.cluster.linux.IpPacket;
import dev.assay.cluster.linux.LoopbackSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;

/** The sockets that holds need in a node's namespace: for test datagrams, and for extra packets. */
final class GateSockets implements AutoCloseable {
  private static final int READS_AT_ONCE = 1_024;

  private final DatagramChannel tests = DatagramChannel.open(StandardProtocolFamily.INET);
  private final LoopbackSocket loopback;
  private final Recent<Arrival, Boolean> arrivals = new Recent<>();

  private record Arrival(SocketAddress from, int token) {}

  /** Opens them in the calling thread's namespace. */
  GateSockets(String address) throws IOException {
    try {
      tests.bind(at(address)).configureBlocking(false);
      loopback = new LoopbackSocket(InetAddress.ofLiteral(address));
    } catch (IOException e) {
      tests.close();
      throw e;
    }
  }

  private static InetSocketAddress at(String address) {
    return new InetSocketAddress(InetAddress.ofLiteral(address), PacketRules.HOLD_PORT);
  }

  boolean deliver(IpPacket packet) {
    return loopback.send(packet);
  }

  void send(String to, int token) {
    try {
      tests.send(ByteBuffer.allocate(Integer.BYTES).putInt(0, token), at(to));
    } catch (IOException _) {
      // The namespace is going away; the datagram will not be seen.
    }
  }

  synchronized boolean arrived(String from, int token) {
    ByteBuffer buffer = ByteBuffer.allocate(Integer.BYTES);
    try {
      for (int i = 0; i < READS_AT_ONCE; i++) {
        SocketAddress sender = tests.receive(buffer.clear());
        if (sender == null) {
          break;
        }
        arrivals.put(new Arrival(sender, buffer.getInt(0)), true);
      }
    } catch (IOException _) {
      // It was closed meanwhile.
    }
    return arrivals.has(new Arrival(at(from), token));
  }

  @Override
  public void close() {
    loopback.close();
    try {
      tests.close();
    } catch (IOException _) {
      // The descriptor is freed all the same.
    }
  }
}
