package dev.assay.systems.zookeeper.client;

import dev.assay.core.machine.Machine;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.apache.jute.InputArchive;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.ReplyHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.WatcherEvent;
import org.jspecify.annotations.Nullable;

/**
 * A client for virtual time, where the library's threads and sockets cannot be used, and for TLS
 * and logins. It has the library's timeouts. One thread connects and reads, and never holds this
 * object's lock while it calls the watcher or a completion.
 */
final class WireHandle implements SessionHandle {
  private static final int EVENT = -1;
  private static final int PING = -2;
  private static final int RESTORE = -8;
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final long MILLISECOND = 1_000_000;

  private final Machine machine = Machine.current();
  private final Watcher watcher;
  private final ClientSecurity security;
  private final Dialect dialect;
  private final WireWatches watches = new WireWatches();
  private final List<Request.Prove> proofs = new ArrayList<>();
  private final Queue<Sent> pending = new ConcurrentLinkedQueue<>();
  private volatile Place place;
  private volatile @Nullable WireSocket socket;
  private volatile boolean connected;
  private volatile boolean stopped;
  private volatile boolean ending;
  private volatile long session;
  private volatile int timeoutMillis;
  private byte[] password = new byte[16];
  private long zxid;
  private int lastId;
  private long heard;

  private record Sent(int id, @Nullable Request request, WireCalls call, Consumer<Reply> to) {}

  WireHandle(
      Place place, int timeoutMillis, Watcher watcher, ClientSecurity security, Dialect dialect) {
    this.place = place;
    this.timeoutMillis = timeoutMillis;
    this.watcher = watcher;
    this.security = security;
    this.dialect = dialect;
    this.heard = machine.nanos();
    var _ = machine.start(this::run);
  }

  private void tell(KeeperState state) {
    watcher.process(new WatchedEvent(EventType.None, state, null));
  }

  private void run() {
    try {
      while (!stopped && timeoutMillis > 0 && !isSilentTooLong()) {
        serveOneConnection();
        machine.sleep(stopped || timeoutMillis <= 0 ? Duration.ZERO : PAUSE);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    tell(stopped ? KeeperState.Closed : KeeperState.Expired);
  }

  private boolean isSilentTooLong() {
    return session != 0 && machine.nanos() - heard > timeoutMillis * MILLISECOND * 4 / 3;
  }

  private void serveOneConnection() {
    try (WireSocket opened = new WireSocket()) {
      // A move or a stop after this line closes the socket, and an earlier one is seen below.
      socket = opened;
      if (!stopped && greet(opened, place)) {
        opened.limitReads(timeoutMillis * 2 / 3);
        ping(opened);
        while (!opened.isClosed()) {
          receive(opened.read());
        }
      }
    } catch (IOException _) {
      // The pending requests report it.
    }
    boolean was;
    synchronized (this) {
      was = connected;
      connected = false;
      stopped = stopped || ending;
    }
    while (!pending.isEmpty()) {
      pending.remove().to.accept(new Reply.Unknown(Code.CONNECTIONLOSS.name()));
    }
    if (was && !stopped) {
      tell(KeeperState.Disconnected);
    }
  }

  /** Returns false if the session has expired. */
  private boolean greet(WireSocket opened, Place to) throws IOException {
    var request = new ConnectRequest(0, zxid, timeoutMillis, session, password, false);
    WireSocket.Welcome welcome = opened.connect(to.address(), to.host(), security, request);
    heard = machine.nanos();
    timeoutMillis = welcome.timeoutMillis();
    if (timeoutMillis <= 0) {
      return false;
    }
    session = welcome.session();
    password = welcome.password();
    Dialect.logIn(opened, security, dialect.sasl());
    synchronized (this) {
      proofs.forEach(proof -> opened.prove(proof.user(), proof.password()));
      watches
          .restoring(zxid)
          .ifPresent(it -> opened.write(new RequestHeader(RESTORE, it.type()), it.body()));
      connected = true;
    }
    tell(KeeperState.SyncConnected);
    return true;
  }

  private void ping(WireSocket own) {
    machine.after(
        Duration.ofMillis(timeoutMillis / 3),
        () -> {
          if (!own.isClosed()) {
            own.write(new RequestHeader(PING, OpCode.ping), null);
            ping(own);
          }
        });
  }

  private void receive(InputArchive in) throws IOException {
    heard = machine.nanos();
    ReplyHeader header = WireCalls.read(in, new ReplyHeader());
    if (header.getXid() == EVENT) {
      WatchedEvent event =
          new WatchedEvent(WireCalls.read(in, new WatcherEvent()), header.getZxid());
      if (watches.fire(event.getType(), event.getPath())) {
        watcher.process(event);
      }
    } else if (header.getXid() > 0) {
      Sent sent = pending.peek();
      if (sent == null || sent.id != header.getXid()) {
        throw new IOException("a reply out of order");
      }
      Reply reply =
          header.getErr() == 0
              ? sent.call.decoder().read(in)
              : ErrorMeanings.reply(header.getErr(), () -> new Reply.Unknown("no reply"));
      zxid = header.getZxid() > 0 ? header.getZxid() : zxid;
      watches.answered(sent.request, header.getErr());
      pending.remove().to.accept(reply);
    }
  }

  @Override
  public void send(Request request, Consumer<Reply> completion) {
    try {
      WireCalls.validate(request);
    } catch (IllegalArgumentException e) {
      completion.accept(new Reply.NotDone(ErrorText.message(e)));
      return;
    }
    if (request instanceof Request.Prove proof) {
      prove(proof);
      completion.accept(new Reply.Done(null, null, null));
    } else if (!sent(request, WireCalls.of(request, dialect.plainCreate()), completion)) {
      completion.accept(new Reply.NotDone("not connected"));
    }
  }

  private synchronized void prove(Request.Prove proof) {
    proofs.add(proof);
    if (connected) {
      Objects.requireNonNull(socket).prove(proof.user(), proof.password());
    }
  }

  /** False if the connection has just ended. */
  private synchronized boolean sent(@Nullable Request request, WireCalls call, Consumer<Reply> to) {
    if (connected) {
      pending.add(new Sent(++lastId, request, call, to));
      Objects.requireNonNull(socket).write(new RequestHeader(lastId, call.type()), call.body());
    }
    return connected;
  }

  @Override
  public void end(Consumer<Reply> answer) {
    ending = true;
    if (!sent(null, WireCalls.bare(OpCode.closeSession, null, null), answer)) {
      answer.accept(new Reply.Unknown(Code.CONNECTIONLOSS.name()));
    }
  }

  @Override
  public void move(Place target) {
    place = target;
    disconnect();
  }

  private void disconnect() {
    Optional.ofNullable(socket).ifPresent(WireSocket::close);
  }

  @Override
  public boolean isConnected() {
    WireSocket current = socket;
    return connected && !ending && current != null && !current.isClosed();
  }

  /** A move closes any connection that is under way, whose event may still arrive. */
  @Override
  public boolean isWhereItShallBe() {
    return !Objects.requireNonNull(socket).isClosed();
  }

  @Override
  public long getSessionId() {
    return session;
  }

  @Override
  public int getSessionTimeout() {
    return timeoutMillis;
  }

  @Override
  public void abandon() {
    stopped = true;
    disconnect();
  }

  @Override
  public void close() {
    if (isConnected()) {
      end(_ -> abandon());
    } else {
      abandon();
    }
  }
}
