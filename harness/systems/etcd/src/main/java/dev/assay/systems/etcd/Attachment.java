package dev.assay.systems.etcd;

import dev.assay.core.machine.Machine;
import dev.assay.core.spi.Coordination.Notice;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import io.etcd.jetcd.common.exception.EtcdException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A lease and the connection that keeps it alive. A connection is dropped after a timeout. The next
 * one must grant or renew the lease before any request is sent, so a request that finds no member
 * definitely had no effect. Used by one thread.
 */
final class Attachment {
  /** How long a request waits for a connection before it fails unsent. */
  private static final long CONNECT_MILLIS = 1_000;

  private static final long MOVE_MILLIS = 2_500;
  private static final long PULSE_NANOS = 1_000_000_000;
  private static final AnswerTimeout BRIEF = new AnswerTimeout(CONNECT_MILLIS);
  private static final AnswerTimeout ANSWER = new AnswerTimeout(2_500);

  /**
   * gRPC's logger, which prints to the console: environment details, and a harmless stack trace
   * whenever jetcd tries to reopen a watch of a closed client.
   */
  private static final Logger TRANSPORT = Logger.getLogger("io.grpc");

  static {
    quietTransport();
  }

  private static final long NO_LEASE = 0;
  private static final ThreadFactory CLOSERS =
      Thread.ofPlatform().daemon().name("etcd-close").factory();

  private final Machine machine = Machine.current();

  private final Function<String, MemberConnection> clients;
  private final long timeToLiveSeconds;
  private final Consumer<Notice> listener;
  private final SessionWatches watching;
  private final WriteFence fence;
  private String node;
  private @Nullable MemberConnection client;
  private @Nullable TransactionCalls calls;
  private boolean connected;
  private long lease = NO_LEASE;
  private long lastPulse;

  /** When the latest acknowledged grant or renewal was sent. */
  private long renewedNanos;

  private volatile String session = "";

  /** Does not connect yet. {@code later} queues a task for the thread that uses this object. */
  Attachment(
      Function<String, MemberConnection> clients,
      String node,
      String folder,
      long timeoutMillis,
      Consumer<Notice> listener,
      Consumer<Runnable> later) {
    this.clients = clients;
    this.node = node;
    this.timeToLiveSeconds = Math.max(1, Math.ceilDiv(timeoutMillis, 1_000));
    this.listener = listener;
    this.watching = new SessionWatches(folder, listener, later);
    this.fence = new WriteFence(folder);
  }

  static void quietTransport() {
    TRANSPORT.setLevel(Level.SEVERE);
  }

  String session() {
    return session;
  }

  Reply serve(Request request) throws InterruptedException {
    return switch (request) {
      case Request.Move(String target) -> move(target);
      case Request.End(boolean clean) -> end(clean);
      default -> call(request);
    };
  }

  /** Called once the result of {@link #serve} has been delivered to the caller. */
  void answered() {
    watching.answered();
  }

  private Reply call(Request request) throws InterruptedException {
    String wrong = connect(CONNECT_MILLIS);
    TransactionCalls current = calls;
    if (!wrong.isEmpty() || current == null) {
      return new Reply.NotDone(wrong);
    }
    try {
      return current.call(request, lease);
    } catch (TimeoutException _) {
      disconnect();
      return new Reply.Unknown("no answer in time");
    } catch (ExecutionException | EtcdException | StatusRuntimeException e) {
      return failed(e);
    }
  }

  private Reply failed(Exception error) {
    Reply reply = ErrorMeanings.of(error);
    if (ErrorMeanings.leaseGone(error)) {
      expire();
    } else if (reply instanceof Reply.Unknown) {
      disconnect();
    }
    return reply;
  }

  /** Connects and ensures a lease; returns the reason for a failure, or empty. */
  private String connect(long millis) throws InterruptedException {
    if (connected) {
      return "";
    }
    MemberConnection opened = client == null ? clients.apply(node) : client;
    client = opened;
    AnswerTimeout patience = new AnswerTimeout(millis);
    long sent = machine.nanos();
    try {
      if (lease == NO_LEASE) {
        var granted = patience.await(opened.grant(timeToLiveSeconds, millis));
        lease = granted.id();
        session = TreeKeys.session(lease);
        connected(granted.seconds());
      } else {
        connected(patience.await(opened.keepAlive(lease)).seconds());
      }
      renewedNanos = sent;
      calls = new TransactionCalls(opened.keys(), ANSWER, watching, fence);
      calls.restoreWatches();
      watching.attach(opened.watches());
      return "";
    } catch (TimeoutException _) {
      giveUp(opened, true);
      return "not connected";
    } catch (ExecutionException | EtcdException | StatusRuntimeException e) {
      if (ErrorMeanings.leaseGone(e)) {
        expire();
        return "session expired";
      }
      giveUp(opened, Status.fromThrowable(e).getCode() == Status.Code.DEADLINE_EXCEEDED);
      return "not connected: " + e.getMessage();
    }
  }

  private void giveUp(MemberConnection opened, boolean timedOut) {
    if (connected || !timedOut || !opened.mayBeShakingHands()) {
      disconnect();
    }
  }

  private void connected(long seconds) {
    connected = true;
    lastPulse = machine.nanos();
    listener.accept(new Notice.Connected(session, TimeUnit.SECONDS.toMillis(seconds), node));
  }

  /** Renews the lease when due, and reconnects if the connection was lost. */
  void pulse() throws InterruptedException {
    MemberConnection current = client;
    if (lease == NO_LEASE || machine.nanos() - lastPulse < PULSE_NANOS) {
      return;
    }
    lastPulse = machine.nanos();
    if (watching.isCompacted()) {
      // Restored watches fire in no particular order, which only a new connection excuses.
      disconnect();
    }
    if (!connected || current == null) {
      var _ = connect(CONNECT_MILLIS);
      return;
    }
    try {
      var _ = BRIEF.await(current.keepAlive(lease));
      renewedNanos = lastPulse;
      watching.open();
    } catch (TimeoutException | ExecutionException | EtcdException | StatusRuntimeException e) {
      if (ErrorMeanings.leaseGone(e)) {
        expire();
      } else {
        disconnect();
      }
    }
  }

  private void disconnect() {
    hangUp();
    if (connected) {
      connected = false;
      listener.accept(new Notice.Disconnected(session));
    }
  }

  private void expire() {
    watching.clear();
    lease = NO_LEASE;
    connected = false;
    listener.accept(
        new Notice.Expired(session, TimeUnit.NANOSECONDS.toMillis(machine.nanos() - renewedNanos)));
  }

  private void hangUp() {
    MemberConnection current = client;
    client = null;
    calls = null;
    watching.detach();
    if (current != null) {
      var _ = machine.start(CLOSERS, current::close);
    }
  }

  private Reply move(String target) throws InterruptedException {
    disconnect();
    node = target;
    String wrong = connect(MOVE_MILLIS);
    return wrong.isEmpty() ? new Reply.Done(null, null, null) : new Reply.Unknown(wrong);
  }

  private Reply end(boolean clean) throws InterruptedException {
    long ended = lease;
    if (ended == NO_LEASE) {
      return new Reply.NotDone("there is no session");
    }
    if (!clean) {
      forget();
      return new Reply.Done(null, null, null);
    }
    String wrong = connect(CONNECT_MILLIS);
    MemberConnection current = client;
    if (!wrong.isEmpty() || current == null) {
      return new Reply.NotDone(wrong);
    }
    try {
      var _ = ANSWER.await(current.revoke(ended));
      return new Reply.Done(null, null, null);
    } catch (TimeoutException _) {
      return new Reply.Unknown("no answer in time");
    } catch (ExecutionException | EtcdException | StatusRuntimeException e) {
      return failed(e);
    } finally {
      forget();
    }
  }

  private void forget() {
    watching.clear();
    lease = NO_LEASE;
    connected = false;
    hangUp();
  }

  /** Tries briefly to revoke the lease, and disconnects. Does not block. */
  void close() {
    MemberConnection current = client;
    long ended = lease;
    client = null;
    if (current != null) {
      var _ = machine.start(CLOSERS, () -> giveBack(current, ended));
    }
    forget();
  }

  /** Tries briefly to revoke a lease, unless it is 0, and closes the connection. */
  static void giveBack(MemberConnection client, long lease) {
    try {
      if (lease != NO_LEASE) {
        var _ = BRIEF.await(client.revoke(lease));
      }
    } catch (TimeoutException | ExecutionException | EtcdException | StatusRuntimeException _) {
      // The lease will expire.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      client.close();
    }
  }
}
