package dev.assay.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;

/**
 * Reserves free ports of 127.0.0.1 until they are released. They lie below the kernel's ephemeral
 * range, so that no outgoing connection takes one while its node is down.
 *
 * <p>The UDP port of the same number, which no server needs, is held until {@code close}. It shows
 * other harnesses that the port is reserved even while its node is down.
 */
public final class Ports implements AutoCloseable {
  private static final Path RANGE = Path.of("/proc/sys/net/ipv4/ip_local_port_range");
  private static final int FIRST = 10_000;
  private static final int USUAL_END = 32_768;
  private static final int APART = 64;

  /** The golden ratio: its multiples spread as evenly as possible around a circle. */
  private static final double GOLDEN = 0.618;

  /** The number of searches that this process has started. */
  private static final AtomicInteger OPENED = new AtomicInteger();

  private final Map<Integer, ServerSocket> held = new LinkedHashMap<>();
  private final List<DatagramSocket> owned = new ArrayList<>();
  private final boolean fixed;
  private final int end;
  private int next;
  private int left;

  private Ports(boolean fixed, int next, int end, int left) {
    this.fixed = fixed;
    this.next = next;
    this.end = end;
    this.left = left;
  }

  /**
   * Allocates any free ports. Each search starts at a new offset, far from those of other
   * processes, so that a port is not handed out twice if the caller closes this before a server
   * binds it.
   */
  public static Ports anywhere() throws IOException {
    int low = Files.exists(RANGE) ? lowest(RANGE) : USUAL_END;
    int end = low >= FIRST + APART ? low : 1 << 16;
    int size = end - FIRST;
    int places = size / APART;
    long place = ProcessHandle.current().pid() * Math.round(places * GOLDEN);
    int start = FIRST + APART * (int) ((place + OPENED.getAndIncrement()) % places);
    return new Ports(false, start, end, size);
  }

  /** Reads in one call: the kernel answers only the first read of this zero-size file. */
  private static int lowest(Path range) throws IOException {
    byte[] text = new byte[64];
    try (InputStream in = Files.newInputStream(range)) {
      int length = Math.max(0, in.read(text));
      String words = new String(text, 0, length, StandardCharsets.US_ASCII);
      return Integer.parseInt(words.strip().split("\\s+", 2)[0]);
    }
  }

  /** Allocates consecutive ports from {@code first}, and no others. */
  public static Ports from(int first) {
    return new Ports(true, first, 1 << 16, (1 << 16) - first);
  }

  /** Reserves the next port. */
  public synchronized int take() throws IOException {
    while (left > 0) {
      int port = next;
      left--;
      next = port + 1 < end ? port + 1 : FIRST;
      try {
        hold(port);
        return port;
      } catch (IOException e) {
        if (fixed) {
          throw new EnvironmentException(
              "port " + port + " of 127.0.0.1 is taken: free it, or choose another one", e);
        }
      }
    }
    throw new EnvironmentException("no free port is left on 127.0.0.1");
  }

  private void hold(int port) throws IOException {
    InetAddress here = InetAddress.ofLiteral("127.0.0.1");
    DatagramSocket owner = new DatagramSocket(port, here);
    try {
      held.put(port, new ServerSocket(port, 1, here));
      owned.add(owner);
    } catch (IOException e) {
      owner.close();
      throw e;
    }
  }

  /** Frees a reserved port so that its node can listen on it. */
  public synchronized void release(int port) throws IOException {
    ServerSocket socket = held.remove(port);
    if (socket != null) {
      socket.close();
    }
  }

  @Override
  public synchronized void close() {
    for (ServerSocket socket : held.values()) {
      try {
        socket.close();
      } catch (IOException e) {
        LoggerFactory.getLogger(Ports.class).warn("cannot release a port: {}", e.toString());
      }
    }
    held.clear();
    owned.forEach(DatagramSocket::close);
    owned.clear();
  }
}
