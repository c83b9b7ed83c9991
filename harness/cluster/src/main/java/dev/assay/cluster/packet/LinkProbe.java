package dev.assay.cluster.packet;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.fault.EvidenceText;
import dev.assay.cluster.linux.NetworkNamespace;
import dev.assay.core.fault.FaultAction.Link;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;

/** A link's one-way latency over a harness connection; -1 if nothing arrived. */
record LinkProbe(Link link, long nanos) implements EvidenceText.Timed {
  private static final long TOKEN = 0x61737361795f3031L;

  /** One end of a link: a process in the node's network namespace, and the node's address. */
  record End(long pid, InetAddress host) {}

  /** Sends {@code padding} bytes and then a token over a new connection. */
  static LinkProbe of(Link link, End from, End to, Duration limit, int padding)
      throws IOException, InterruptedException {
    int millis = (int) limit.toMillis();
    try (ServerSocket listener = NetworkNamespace.call(to.pid(), () -> listen(to.host()));
        Socket socket = NetworkNamespace.call(from.pid(), () -> bound(from.host()))) {
      socket.setSoLinger(true, 0);
      long began = MonotonicClock.nanos();
      SocketAddress there = listener.getLocalSocketAddress();
      Thread sender = Thread.ofVirtual().start(() -> send(socket, there, millis, padding));
      try {
        listener.setSoTimeout(millis);
        try (Socket accepted = listener.accept()) {
          accepted.setSoLinger(true, 0);
          accepted.setSoTimeout(millis);
          DataInputStream in = new DataInputStream(accepted.getInputStream());
          in.skipNBytes(padding);
          boolean same = in.readLong() == TOKEN;
          return new LinkProbe(link, same ? MonotonicClock.nanos() - began : -1);
        }
      } catch (IOException _) {
        return new LinkProbe(link, -1);
      } finally {
        sender.interrupt();
      }
    }
  }

  private static ServerSocket listen(InetAddress host) throws IOException {
    for (int port = PacketRules.FIRST_PROBE_PORT; ; port++) {
      try {
        return new ServerSocket(port, 1, host);
      } catch (BindException taken) {
        if (port == PacketRules.LAST_PROBE_PORT) {
          throw taken;
        }
      }
    }
  }

  private static Socket bound(InetAddress host) throws IOException {
    Socket socket = new Socket();
    socket.bind(new InetSocketAddress(host, 0));
    return socket;
  }

  private static void send(Socket socket, SocketAddress to, int millis, int padding) {
    try {
      socket.connect(to, millis);
      ByteBuffer bytes = ByteBuffer.allocate(padding + Long.BYTES);
      socket.getOutputStream().write(bytes.putLong(padding, TOKEN).array());
    } catch (IOException _) {
      // The receiving end reports that nothing arrived.
    }
  }

  /** How many of {@link #SENT} datagrams crossed a link. Unlike TCP, UDP shows every loss. */
  record DatagramLossProbe(Link link, int arrived) {
    /** At 5 % loss, the chance that all of them arrive is one in millions. */
    static final int SENT = 300;

    private static final int AT_ONCE = 50;
    private static final int RECEIVE_BUFFER_BYTES = 1 << 20;
    private static final Duration LAST = Duration.ofMillis(200);

    boolean whole() {
      return arrived == SENT;
    }

    static DatagramLossProbe of(Link link, End from, End to)
        throws IOException, InterruptedException {
      try (DatagramSocket receiver = open(to);
          DatagramSocket sender = open(from)) {
        receiver.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
        DatagramPacket packet =
            new DatagramPacket(new byte[8], 8, receiver.getLocalSocketAddress());
        int arrived = 0;
        for (int i = 0; i < SENT; i++) {
          sender.send(packet);
          if ((i + 1) % AT_ONCE == 0) {
            arrived += receive(receiver, AT_ONCE, Duration.ofMillis(2));
          }
        }
        return new DatagramLossProbe(link, arrived + receive(receiver, SENT - arrived, LAST));
      }
    }

    private static DatagramSocket open(End end) throws IOException, InterruptedException {
      return NetworkNamespace.call(end.pid(), () -> new DatagramSocket(0, end.host()));
    }

    /** Receives up to {@code most} datagrams within the limit, and returns their number. */
    private static int receive(DatagramSocket socket, int most, Duration limit) throws IOException {
      DatagramPacket packet = new DatagramPacket(new byte[8], 8);
      Deadline deadline = Deadline.in(limit);
      int count = 0;
      try {
        while (count < most && !deadline.passed()) {
          socket.setSoTimeout((int) Math.max(1, deadline.left().toMillis()));
          socket.receive(packet);
          count++;
        }
      } catch (SocketTimeoutException _) {
        // No more arrived.
      }
      return count;
    }
  }
}
