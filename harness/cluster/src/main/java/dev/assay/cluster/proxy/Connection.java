package dev.assay.cluster.proxy;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One connection through a route: two sockets, two pumps, two threads. */
final class Connection {
  private static final int CONNECT_MILLIS = 5_000;
  private static final Duration RECHECK = Duration.ofMillis(50);

  private final Socket near;
  private final Socket far = new Socket();
  private final Silence silence;
  private final LinkGate forward;
  private final LinkGate backward;
  private final Pump.Way there;
  private final Pump.Way back;
  private final Route target;
  private final boolean probe;
  private final ClientProxy.ClientEnd clientEnd;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();

  /** The ports of the connection from the proxy to the target, once it is established. */
  private volatile LinkProxy.@Nullable Ends ends;

  private volatile boolean answered;

  /** The fault that waits for its next data, and the one that has made it die. */
  private volatile @Nullable Severance threat;

  private volatile @Nullable Severance severed;

  /** The nodes that have closed their end. */
  private final Set<String> gone = ConcurrentHashMap.newKeySet();

  /** The resets that faults have scheduled for it. */
  private final Queue<Future<?>> resets = new ConcurrentLinkedQueue<>();

  /** {@code near} is the initiator; its bytes pass {@code forward}, replies {@code backward}. */
  Connection(Socket near, LinkGate forward, LinkGate backward, Route target, boolean probe) {
    this.near = near;
    this.silence = new Silence(near, far);
    this.forward = forward;
    this.backward = backward;
    this.target = target;
    this.probe = probe;
    this.clientEnd =
        new ClientProxy.ClientEnd(
            near.getLocalAddress().getHostAddress(),
            new SocketTable.Pair(near.getPort(), near.getLocalPort()));
    this.there = way(forward, probe);
    this.back = way(backward, probe);
  }

  /** The probes of other faults pass all holds. */
  private static Pump.Way way(LinkGate gate, boolean probe) {
    return new Pump.Way(gate, gate.holds().open(probe));
  }

  /** Serves the connection until it has ended. */
  void run() {
    threads.add(Thread.currentThread());
    try {
      if (connect()) {
        converse();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      reset();
      there.lane().close();
      back.lane().close();
    }
  }

  /**
   * A connection opened during a cut is held, and reset when the link heals: its handshake was
   * never delivered, and the initiator may have given up long ago. Holds of both directions only
   * delay it.
   */
  private boolean connect() throws InterruptedException {
    while (there.lane().held() && back.lane().held()) {
      there.lane().awaitChange(RECHECK);
    }
    if (forward.pass(0, !probe)) {
      return false;
    }
    try {
      near.setTcpNoDelay(true);
      far.setTcpNoDelay(true);
      far.connect(new InetSocketAddress(target.host(), target.target()), CONNECT_MILLIS);
      ends = new LinkProxy.Ends(far.getLocalPort(), target.target());
      return true;
    } catch (IOException _) {
      back.pass(0, false);
      return false;
    }
  }

  private void converse() throws InterruptedException {
    Thread other = Thread.ofVirtual().name("link-back").start(this::answer);
    threads.add(other);
    if (closed.get()) {
      other.interrupt();
    }
    boolean ended = new Pump(near, far, there, back, !probe, sink(target.link()), _ -> false).run();
    if (!ended) {
      reset();
    }
    other.join();
    if (ended && answered) {
      end(false);
    }
  }

  private void answer() {
    try {
      Pump.Loss loss = length -> !probe && backward.drops(clientEnd, length);
      answered = new Pump(far, near, back, there, !probe, sink(target.back()), loss).run();
      if (!answered) {
        reset();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private Pump.Sink sink(Link link) {
    return length -> {
      Severance waiting = threat;
      if (length == 0) {
        gone.add(link.from());
      } else if (severed == null && waiting != null && waiting.strikes(this, link)) {
        severed = waiting;
      }
      Severance dead = severed;
      if (dead != null) {
        dead.lose(length);
      }
      return dead != null;
    };
  }

  /** Its next data may make it die, if it is open at both nodes. */
  void threaten(Severance severance) {
    if (ends() != null && gone.isEmpty()) {
      threat = severance;
    }
  }

  /** The nodes that have not closed their end. */
  List<String> openAt() {
    return Stream.of(target.link().from(), target.link().to())
        .filter(node -> !closed.get() && !gone.contains(node))
        .toList();
  }

  /** See {@link Silence#begin}. */
  boolean silence(Object cause, Deadline patience) {
    return silence.begin(cause, patience);
  }

  void endSilence(Object cause) {
    if (silence.end(cause)) {
      reset();
    }
  }

  /** Ends it at once; both sides see a reset. */
  void reset() {
    end(true);
  }

  private void end(boolean abort) {
    if (!closed.compareAndSet(false, true)) {
      return;
    }
    resets.forEach(reset -> reset.cancel(false));
    silence.close();
    close(near, abort);
    close(far, abort);
    threads.stream()
        .filter(other -> !other.equals(Thread.currentThread()))
        .forEach(Thread::interrupt);
  }

  /** Registers a scheduled reset, which is cancelled if the connection ends first. */
  void cancelOnEnd(Future<?> end) {
    resets.add(end);
    if (closed.get()) {
      end.cancel(false);
    }
  }

  LinkGate forward() {
    return forward;
  }

  LinkGate backward() {
    return backward;
  }

  /** The initiator's socket. */
  ClientProxy.ClientEnd clientEnd() {
    return clientEnd;
  }

  boolean isProbe() {
    return probe;
  }

  LinkProxy.@Nullable Ends ends() {
    return closed.get() ? null : ends;
  }

  /** With {@code abort} the peer sees a reset. */
  static void close(Socket socket, boolean abort) {
    try (socket) {
      if (abort) {
        socket.setSoLinger(true, 0);
      }
    } catch (IOException _) {
      // It is closed already.
    }
  }
}
