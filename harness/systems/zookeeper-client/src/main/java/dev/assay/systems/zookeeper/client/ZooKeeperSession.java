package dev.assay.systems.zookeeper.client;

import dev.assay.core.machine.Machine;
import dev.assay.core.spi.Coordination;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.jspecify.annotations.Nullable;

/**
 * A session through ZooKeeper's official client, or on virtual time or with credentials a {@link
 * WireHandle}, pinned to one address at a time. It reconnects automatically but never resends:
 * operations in flight on a broken connection are unknown. After the session ends, the next request
 * opens a new one with a new handle.
 *
 * <p>Replies and events arrive in one order on the handle's event thread. Mutable state is guarded
 * by this object's lock, and no listener is called under it.
 */
public final class ZooKeeperSession implements Coordination {
  /** How long a request waits for a connection before it fails unsent. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /** The same for a move: the client pauses for up to a second before it reconnects. */
  private static final Duration MOVE_PATIENCE = Duration.ofMillis(2_500);

  private final Machine machine = Machine.current();
  private final Function<String, String> address;
  private final int timeoutMillis;
  private final Ensemble ensemble;
  private final ArrayDeque<Open> waiting = new ArrayDeque<>();
  private String node;
  private State state = State.OVER;
  private @Nullable Life life;
  private @Nullable Open move;
  private volatile String id = "";
  private volatile Consumer<Notice> listener = _ -> {};

  private enum State {
    CONNECTING,
    SERVED,
    /** The server was asked to end the session. */
    ENDING,
    /** There is no session; the next request opens one. */
    OVER,
    CLOSED
  }

  private record Open(Request request, Consumer<Reply> completion) {
    void answer(Reply reply) {
      completion.accept(reply);
    }
  }

  /** One session and its handle. */
  private final class Life implements Watcher {
    private final SessionHandle handle;
    private boolean connected;
    private Runnable whenStopped = () -> {};

    private Life() throws IOException {
      handle = ensemble.open(place(), timeoutMillis, this);
    }

    @Override
    public void process(WatchedEvent event) {
      Change change = change(event.getType());
      String path = event.getPath();
      if (change != null && path != null) {
        listener.accept(new Notice.Fired(change, path));
        return;
      }
      List<Runnable> news = new ArrayList<>();
      synchronized (ZooKeeperSession.this) {
        switch (event.getState()) {
          case SyncConnected -> served(this, news);
          case Disconnected -> disconnected(this, news);
          case Expired -> expired(this, news);
          case Closed -> news.add(whenStopped);
          default -> {}
        }
      }
      news.forEach(Runnable::run);
    }
  }

  private static @Nullable Change change(EventType type) {
    return switch (type) {
      case NodeCreated -> Change.CREATED;
      case NodeDeleted -> Change.DELETED;
      case NodeDataChanged -> Change.DATA_CHANGED;
      case NodeChildrenChanged -> Change.CHILDREN_CHANGED;
      case None, DataWatchRemoved, ChildWatchRemoved, PersistentWatchRemoved -> null;
    };
  }

  private ZooKeeperSession(
      Ensemble ensemble, Function<String, String> address, String node, int timeoutMillis) {
    this.ensemble = ensemble;
    this.address = address;
    this.node = node;
    this.timeoutMillis = timeoutMillis;
  }

  /** Connects in the background. */
  static Coordination open(
      Ensemble ensemble, Function<String, String> address, String node, int timeoutMillis) {
    ZooKeeperSession session = new ZooKeeperSession(ensemble, address, node, timeoutMillis);
    session.open();
    return session;
  }

  private SessionHandle.Place place() {
    return new SessionHandle.Place(address.apply(node), ensemble.host(node));
  }

  /** Opens a session. Its first events wait for the lock. */
  private synchronized void open() {
    try {
      life = new Life();
      state = State.CONNECTING;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void listen(Consumer<Notice> someone) {
    listener = someone;
  }

  @Override
  public String session() {
    return id;
  }

  private void moved(Reply reply, List<Runnable> news) {
    Open done = move;
    move = null;
    if (done != null) {
      news.add(() -> done.answer(reply));
    }
  }

  private static void refuse(Open unsent, String why, List<Runnable> news) {
    news.add(() -> unsent.answer(new Reply.NotDone(why)));
  }

  /** Ends a pending move with an unknown outcome, and refuses the waiting requests. */
  private void abort(String ofMove, String ofWaiting, List<Runnable> news) {
    moved(new Reply.Unknown(ofMove), news);
    waiting.forEach(open -> refuse(open, ofWaiting, news));
    waiting.clear();
  }

  private void served(Life which, List<Runnable> news) {
    if (which != life || state != State.CONNECTING) {
      return;
    }
    if (!which.handle.isWhereItShallBe()) {
      // The client was already connecting to the old address when the session moved.
      which.handle.move(place());
      return;
    }
    state = State.SERVED;
    which.connected = true;
    id = "0x" + Long.toHexString(which.handle.getSessionId());
    Notice notice = new Notice.Connected(id, which.handle.getSessionTimeout(), node);
    news.add(() -> listener.accept(notice));
    moved(new Reply.Done(null, null, null), news);
    sendWaiting();
  }

  private void disconnected(Life which, List<Runnable> news) {
    if (which == life && which.connected) {
      which.connected = false;
      state = state == State.SERVED ? State.CONNECTING : state;
      Notice notice = new Notice.Disconnected(id);
      news.add(() -> listener.accept(notice));
    }
  }

  /** An abandoned handle ends with the same event as an expired one. */
  private void expired(Life which, List<Runnable> news) {
    if (which != life) {
      news.add(which.whenStopped);
    } else {
      boolean surely = which.handle.endedByServer();
      Notice notice = surely ? new Notice.Expired(id) : new Notice.GivenUp(id);
      news.add(() -> listener.accept(notice));
      String why = surely ? "session expired" : "the client has given the session up";
      abort(why, why, news);
      life = null;
      state = State.OVER;
    }
  }

  @Override
  public void submit(Request request, Consumer<Reply> completion) {
    List<Runnable> news = new ArrayList<>();
    submit(new Open(request, completion), news);
    news.forEach(Runnable::run);
  }

  private synchronized void submit(Open open, List<Runnable> news) {
    if (state == State.CLOSED) {
      refuse(open, "closed", news);
      return;
    }
    if (state == State.OVER) {
      open();
    }
    switch (open.request()) {
      case Request.Move(String target) -> move(target, open, news);
      case Request.End(boolean clean) when !clean -> leave(open, news);
      default -> {
        waiting.add(open);
        sendWaiting();
        if (waiting.contains(open)) {
          machine.after(move == null ? PATIENCE : MOVE_PATIENCE, () -> giveUp(open));
        }
      }
    }
  }

  private void giveUp(Open open) {
    boolean waited;
    synchronized (this) {
      waited = waiting.remove(open);
    }
    if (waited) {
      open.answer(new Reply.NotDone("not connected"));
    }
  }

  /** Events may lag: the client may already know that the connection is lost. */
  private void sendWaiting() {
    Life current = life;
    while (current != null
        && state == State.SERVED
        && current.handle.isConnected()
        && !waiting.isEmpty()) {
      Open open = waiting.remove();
      if (open.request() instanceof Request.End) {
        state = State.ENDING;
        current.handle.end(reply -> ended(current, open, reply));
      } else {
        current.handle.send(open.request(), open.completion());
      }
    }
  }

  private void move(String target, Open open, List<Runnable> news) {
    node = target;
    abort("the session is moving to another node", "the session is moving", news);
    move = open;
    Life current = life;
    if (state == State.ENDING && current != null) {
      stop(current.handle::abandon);
      open();
    } else if (current != null) {
      state = State.CONNECTING;
      current.handle.move(place());
    }
    machine.after(MOVE_PATIENCE, () -> giveUpMove(open));
  }

  private void giveUpMove(Open open) {
    List<Runnable> news = new ArrayList<>();
    synchronized (this) {
      if (open.equals(move)) {
        moved(new Reply.Unknown("not served in time"), news);
      }
    }
    news.forEach(Runnable::run);
  }

  /** Abandons the session. Replies once the handle has stopped and pending requests failed. */
  private void leave(Open open, List<Runnable> news) {
    Life left = life;
    if (left == null || left.handle.getSessionId() == 0) {
      refuse(open, "there is no session", news);
      return;
    }
    abort("the session was abandoned", "the session was abandoned", news);
    life = null;
    state = State.OVER;
    left.whenStopped = () -> open.answer(new Reply.Done(null, null, null));
    stop(left.handle::abandon);
  }

  private void ended(Life which, Open open, Reply reply) {
    open.answer(reply);
    synchronized (this) {
      if (which == life && state == State.ENDING) {
        life = null;
        state = State.OVER;
        if (!waiting.isEmpty()) {
          open();
        }
      }
    }
    stop(which.handle::abandon);
  }

  private void stop(Runnable handle) {
    var _ = machine.start(handle);
  }

  @Override
  public void close() {
    List<Runnable> news = new ArrayList<>();
    synchronized (this) {
      if (state == State.CLOSED) {
        return;
      }
      state = State.CLOSED;
      abort("closed", "closed", news);
      Life last = life;
      life = null;
      if (last != null) {
        stop(last.handle::close);
      }
    }
    news.forEach(Runnable::run);
  }
}
