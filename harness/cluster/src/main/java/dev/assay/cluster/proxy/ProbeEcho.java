package dev.assay.cluster.proxy;

import dev.assay.cluster.MonotonicClock;
import dev.assay.core.run.Arguments;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The far end of probes. It notifies the prober directly, so a token's arrival is seen even if the
 * way back is cut. A token is eight bytes; zero is never a token and serves as padding.
 */
final class ProbeEcho implements AutoCloseable {
  /** What the receiving end of a probe has seen so far. */
  record Receipt(CompletableFuture<Long> arrivedNanos, CompletableFuture<Boolean> reset) {}

  private final AtomicLong tokens = new AtomicLong();
  private final Map<Long, Receipt> expected = new ConcurrentHashMap<>();
  private final LocalPort listener;

  ProbeEcho() throws IOException {
    listener =
        new LocalPort("echo", socket -> Thread.ofVirtual().name("echo").start(() -> serve(socket)));
  }

  int port() {
    return listener.number();
  }

  /** A fresh token; {@link #forget} it after use. */
  long expect() {
    long token = tokens.incrementAndGet();
    expected.put(token, new Receipt(new CompletableFuture<>(), new CompletableFuture<>()));
    return token;
  }

  Receipt receipt(long token) {
    return Arguments.found(expected.get(token), "unexpected test message: " + token);
  }

  void forget(long token) {
    expected.remove(token);
  }

  private void serve(Socket socket) {
    long token = 0;
    boolean reset = false;
    try (socket;
        DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        DataOutputStream out =
            new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()))) {
      socket.setTcpNoDelay(true);
      while (true) {
        token = in.readLong();
        Receipt receipt = expected.get(token);
        if (receipt != null) {
          receipt.arrivedNanos().complete(MonotonicClock.nanos());
        }
        out.writeLong(token);
        if (token != 0) {
          out.flush();
        }
      }
    } catch (EOFException _) {
      // The probe was closed.
    } catch (IOException _) {
      reset = true;
    }
    Receipt last = expected.get(token);
    if (last != null) {
      last.reset().complete(reset);
    }
  }

  @Override
  public void close() {
    listener.close();
  }
}
