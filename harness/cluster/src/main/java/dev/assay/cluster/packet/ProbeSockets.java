package dev.assay.cluster.packet;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.linux.NetworkNamespace;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Sends and receives the probes of links. The receiver decides whether a probe arrived, and the
 * sender measures its time, so the two need no common clock.
 */
final class ProbeSockets {
  /** At 5 % loss, the chance that all of these arrive is one in millions. */
  static final int DATAGRAMS = 300;

  private static final long TOKEN = 0x61737361795f3031L;
  private static final int AT_ONCE = 50;
  private static final int RECEIVE_BUFFER_BYTES = 1 << 20;

  /** How long the receiver waits for datagrams after the last was sent. */
  private static final Duration LAST = Duration.ofMillis(200);

  private static final ExecutorService THREADS = Parallel.pool("probe");

  private final Map<Integer, Receiver> receivers = new ConcurrentHashMap<>();

  /** Where the search for a free port continues, so that late packets miss the next probe. */
  private int next;

  private record Receiver(Closeable socket, AtomicInteger count, boolean datagrams) {}

  synchronized int receive(NetworkStack.ProbeEnd end) throws IOException, InterruptedException {
    int ports = PacketRules.LAST_PROBE_PORT - PacketRules.FIRST_PROBE_PORT + 1;
    for (int tried = 1; ; tried++) {
      next = (next + 1) % ports;
      int port = PacketRules.FIRST_PROBE_PORT + next;
      try {
        if (!receivers.containsKey(port)) {
          receivers.put(port, open(end, port));
          return port;
        }
      } catch (BindException _) {
        // Another program has this port.
      }
      if (tried == ports) {
        throw new IOException("no port is free for Assay's test connections at " + end.address());
      }
    }
  }

  private static Receiver open(NetworkStack.ProbeEnd end, int port)
      throws IOException, InterruptedException {
    InetAddress own = InetAddress.ofLiteral(end.address());
    AtomicInteger count = new AtomicInteger();
    if (end.datagrams()) {
      DatagramSocket socket = NetworkNamespace.call(end.pid(), () -> new DatagramSocket(port, own));
      socket.setReceiveBufferSize(RECEIVE_BUFFER_BYTES);
      THREADS.execute(() -> count(socket, count));
      return new Receiver(socket, count, true);
    }
    ServerSocket socket = NetworkNamespace.call(end.pid(), () -> new ServerSocket(port, 1, own));
    THREADS.execute(() -> accept(socket, end, count));
    return new Receiver(socket, count, false);
  }

  private static void count(DatagramSocket socket, AtomicInteger count) {
    DatagramPacket packet = new DatagramPacket(new byte[Long.BYTES], Long.BYTES);
    try {
      while (count.get() < DATAGRAMS) {
        socket.receive(packet);
        count.incrementAndGet();
      }
    } catch (IOException _) {
      // The probe has ended.
    }
  }

  private static void accept(
      ServerSocket listener, NetworkStack.ProbeEnd end, AtomicInteger count) {
    try (Socket accepted = listener.accept()) {
      accepted.setSoLinger(true, 0);
      accepted.setSoTimeout(end.millis());
      DataInputStream in = new DataInputStream(accepted.getInputStream());
      in.skipNBytes(end.padding());
      if (in.readLong() == TOKEN) {
        count.incrementAndGet();
        // Unlike a reset, the end of the stream is sent again if it is lost.
        accepted.shutdownOutput();
        var _ = in.read();
      }
    } catch (IOException _) {
      // Nothing arrived, or the sender has closed.
    }
  }

  int received(int port) throws IOException, InterruptedException {
    Receiver receiver = Objects.requireNonNull(receivers.remove(port));
    try (Closeable _ = receiver.socket()) {
      var _ =
          Deadline.in(LAST)
              .poll(() -> !receiver.datagrams() || receiver.count().get() >= DATAGRAMS);
      return receiver.count().get();
    }
  }

  static long send(NetworkStack.ProbeEnd end, InetSocketAddress to)
      throws IOException, InterruptedException {
    InetSocketAddress own = new InetSocketAddress(InetAddress.ofLiteral(end.address()), 0);
    if (end.datagrams()) {
      sendDatagrams(end.pid(), own, to);
      return 0;
    }
    long limit = TimeUnit.MILLISECONDS.toNanos(2L * end.millis());
    try (Socket socket = NetworkNamespace.call(end.pid(), () -> bound(own))) {
      socket.setSoLinger(true, 0);
      socket.setSoTimeout(end.millis());
      // A write has no timeout; closing the socket ends it.
      return THREADS.submit(() -> sendToken(socket, to, end)).get(limit, TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      return limit;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  private static Socket bound(InetSocketAddress own) throws IOException {
    Socket socket = new Socket();
    socket.bind(own);
    return socket;
  }

  /** Returns the nanoseconds taken, which exclude the wait for this thread to be scheduled. */
  private static long sendToken(Socket socket, InetSocketAddress to, NetworkStack.ProbeEnd end) {
    long began = MonotonicClock.nanos();
    try {
      socket.connect(to, end.millis());
      ByteBuffer bytes = ByteBuffer.allocate(end.padding() + Long.BYTES);
      socket.getOutputStream().write(bytes.putLong(end.padding(), TOKEN).array());
      var _ = socket.getInputStream().read();
    } catch (IOException _) {
      // The receiver reports whether the token arrived.
    }
    return MonotonicClock.nanos() - began;
  }

  private static void sendDatagrams(long pid, InetSocketAddress own, InetSocketAddress to)
      throws IOException, InterruptedException {
    try (DatagramSocket socket = NetworkNamespace.call(pid, () -> new DatagramSocket(own))) {
      DatagramPacket packet = new DatagramPacket(new byte[Long.BYTES], Long.BYTES, to);
      for (int sent = 1; sent <= DATAGRAMS; sent++) {
        socket.send(packet);
        if (sent % AT_ONCE == 0) {
          // Lets the queues on the way drain.
          Deadline.in(Duration.ofMillis(10)).sleep();
        }
      }
    }
  }
}
