package dev.assay.cluster.proxy;

import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.linux.OwnSocket;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The harness's own test connection through a route. Not thread-safe. */
public final class Probe implements AutoCloseable {
  private final Socket socket;
  private final ProbeEcho echo;
  private final Set<Integer> registry;

  private long token;
  private int padding;

  private Probe(Socket socket, ProbeEcho echo, Set<Integer> registry) {
    this.socket = socket;
    this.echo = echo;
    this.registry = registry;
  }

  /** Registers its port before connecting, so that it is never mistaken for a server. */
  static Probe open(int port, ProbeEcho echo, Set<Integer> registry) throws IOException {
    InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
    Socket socket = new Socket();
    try {
      socket.bind(new InetSocketAddress(loopback, 0));
      registry.add(socket.getLocalPort());
      socket.connect(new InetSocketAddress(loopback, port), 2_000);
      socket.setTcpNoDelay(true);
      return new Probe(socket, echo, registry);
    } catch (IOException e) {
      registry.remove(socket.getLocalPort());
      socket.close();
      throw e;
    }
  }

  /** Sets the number of padding bytes before each token. */
  public void pad(int bytes) {
    padding = bytes;
  }

  /** Sends a token; returns its one-way latency in nanoseconds, or -1 on timeout. */
  public long send(Duration limit) throws InterruptedException {
    echo.forget(token);
    token = echo.expect();
    long sentNanos = MonotonicClock.nanos();
    try {
      ByteBuffer sent =
          ByteBuffer.allocate(Math.ceilDiv(padding, Long.BYTES) * Long.BYTES + Long.BYTES);
      sent.putLong(sent.capacity() - Long.BYTES, token);
      socket.getOutputStream().write(sent.array());
    } catch (IOException _) {
      return -1;
    }
    Long arrivedNanos = await(echo.receipt(token).arrivedNanos(), limit);
    return arrivedNanos == null ? -1 : Math.max(0, arrivedNanos - sentNanos);
  }

  /** Sends a token; returns the nanoseconds until its echo, or -1 on timeout. */
  public long roundTrip(Duration limit) throws InterruptedException {
    long sentNanos = MonotonicClock.nanos();
    if (send(limit) < 0) {
      return -1;
    }
    try {
      DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      long leftNanos = limit.toNanos() - (MonotonicClock.nanos() - sentNanos);
      while (leftNanos > 0) {
        socket.setSoTimeout((int) Math.ceilDiv(leftNanos, 1_000_000L));
        if (in.readLong() == token) {
          return MonotonicClock.nanos() - sentNanos;
        }
        leftNanos = limit.toNanos() - (MonotonicClock.nanos() - sentNanos);
      }
    } catch (IOException _) {
      // Too late, or closed.
    }
    return -1;
  }

  /** Whether the proxy's kernel has not acknowledged the last token. */
  public boolean isUnacknowledged() throws IOException {
    return OwnSocket.of(socket).isUnacknowledged();
  }

  /** Whether both ends see a reset within the limit; {@link #send} must have succeeded before. */
  public boolean wasReset(Duration limit) throws InterruptedException {
    long deadlineNanos = MonotonicClock.nanos() + limit.toNanos();
    boolean reset = false;
    try {
      socket.setSoTimeout((int) limit.toMillis());
      while (socket.getInputStream().read() >= 0 && MonotonicClock.nanos() < deadlineNanos) {
        // The echo of a token.
      }
    } catch (SocketTimeoutException _) {
      return false;
    } catch (IOException _) {
      reset = true;
    }
    return reset && Boolean.TRUE.equals(await(echo.receipt(token).reset(), limit));
  }

  private static <T> @Nullable T await(Future<T> future, Duration limit)
      throws InterruptedException {
    try {
      return future.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException _) {
      return null;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    Connection.close(socket, false);
    echo.forget(token);
    registry.remove(socket.getLocalPort());
  }
}
