package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.env.Env;
import dev.assay.server.tree.Applied;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.EnvelopeCodec;
import dev.assay.server.tree.Request;
import dev.assay.server.tree.Result;
import dev.assay.server.tree.StateMachine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The clients of this node: opens, moves and ends their connections. */
class Clients {
  /** Issued passwords have 16 bytes, so a much longer one cannot be valid. */
  private static final int MAX_PASSWORD_BYTES = 64;

  /** While memory is exhausted, a client that reads nothing for this long is disconnected. */
  private static final long STALL_NANOS = 3_000_000_000L;

  /** A client that waits for the server and reads nothing for this long is deadlocked. */
  private static final long DEADLOCK_NANOS = 10_000_000_000L;

  private final Env env;
  private final ServerSettings settings;
  private final StateMachine machine;
  private final AtomicBroadcast broadcast;
  private final SessionTouches touches;
  private final WatchTable watchTable = new WatchTable();
  final Watches watches;
  final ConnectionTable table;
  final Pipeline pipeline;

  private final ReplyMemory replies;
  private final AbandonedRequests abandoned;

  /** The connections whose next request waits for memory, longest wait first. */
  private final ArrayDeque<Connection> waiting = new ArrayDeque<>();

  private boolean active;

  Clients(
      Env env,
      ServerSettings settings,
      Parts parts,
      StateMachine machine,
      AtomicBroadcast broadcast,
      SessionTouches touches) {
    this.env = env;
    this.settings = settings;
    this.machine = machine;
    this.broadcast = broadcast;
    this.touches = touches;
    replies = parts.replies();
    abandoned = new AbandonedRequests(settings.limits().abandonedBytes());
    table = new ConnectionTable(env, watchTable, replies, abandoned);
    watches = parts.watches(machine, watchTable, table);
    pipeline = parts.pipeline(machine, broadcast, table, watches);
  }

  void on(long id, ClientRequest request) {
    Connection connection = table.find(id);
    if (connection == null) {
      connect(id, request);
    } else if (connection.waiting && active && request instanceof ClientRequest.Ping) {
      touches.add(connection.session());
      table.reply(connection, new ClientReply.Pong(machine.position()));
    } else {
      connection.early.add(request);
      if (connection.early.size() > settings.limits().pendingPerConnection()) {
        table.end(connection);
      } else if (!connection.waiting) {
        takeEarly(connection);
      }
    }
  }

  /** A client has read some of its responses. */
  void read(long id) {
    replies.progress(id);
  }

  /** After each event: gives freed memory to waiting connections. Those served go to the back. */
  void resume() {
    while (!waiting.isEmpty() && active && (replies.takeFreed() || abandoned.takeFreed())) {
      List<Connection> all = List.copyOf(waiting);
      List<Connection> served = new ArrayList<>();
      waiting.clear();
      for (Connection connection : all) {
        int before = connection.early.size();
        connection.waiting = false;
        takeEarly(connection);
        if (connection.waiting && connection.early.size() < before) {
          served.add(waiting.removeLast());
        }
      }
      waiting.addAll(served);
    }
  }

  void gone(long id) {
    Connection connection = table.find(id);
    if (connection != null) {
      table.forget(connection);
    }
  }

  /** Called every half tick. */
  void beat() {
    if (!waiting.isEmpty()) {
      endStalled();
    }
    touches.flush();
  }

  private void endStalled() {
    boolean exhausted = replies.exhausted();
    for (Connection connection : table.all()) {
      long stalled = replies.stalledNanos(connection.id);
      if ((exhausted && stalled > STALL_NANOS)
          || (connection.waiting && stalled > DEADLOCK_NANOS)) {
        table.endSlow(connection);
      } else if (connection.waiting && stalled < STALL_NANOS) {
        // The client is waiting for this server, which may not be reading its pings.
        touches.add(connection.session());
      }
    }
    waiting.removeIf(Connection::ended);
  }

  void delivered(Envelope envelope, Applied applied) {
    watches.fire(applied.changes());
    switch (envelope.request()) {
      case Request.CreateSession request -> opened(request.nonce(), envelope, applied.result());
      case Request.AttachSession request -> opened(request.nonce(), envelope, applied.result());
      case Request.DeleteContainer _, Request.BeginTerm _ -> {}
      case Request.CloseSession _ when envelope.attachment() == 0 ->
          expired(envelope.session(), applied.result());
      case Request.CloseSession _,
          Request.Single _,
          Request.Multi _,
          Request.Reconfig _,
          Request.SetMembers _ ->
          pipeline.decided(envelope, applied.result());
    }
    // Last, since this very delivery may have ended the connection.
    abandoned.delivered(envelope);
  }

  /** Resumes service: resubmits the pending requests, then takes those queued since. */
  void activate() {
    active = true;
    abandoned.clear();
    pipeline.askAgain();
    table.all().stream().filter(connection -> !connection.waiting).forEach(this::takeEarly);
  }

  /**
   * Called when the node loses its leader or quorum. Open sessions keep their connections, and
   * their requests wait until {@link #activate} or {@link #deactivate}.
   */
  void suspend() {
    active = false;
    table.all().stream().filter(connection -> !connection.open()).forEach(table::end);
  }

  /** Closes all connections, since their pending requests may never complete. */
  void deactivate() {
    active = false;
    table.all().forEach(table::end);
    waiting.clear();
    pipeline.clear();
  }

  /** The violated invariants, one sentence each. */
  List<String> inconsistencies() {
    return table.inconsistencies(machine.state());
  }

  /** The paths that each session watches here. */
  SortedMap<Long, SortedSet<String>> watched() {
    SortedMap<Long, SortedSet<String>> watched = new TreeMap<>();
    for (Connection connection : table.all()) {
      SortedSet<String> paths = watchTable.paths(connection.id);
      if (!paths.isEmpty()) {
        watched.put(connection.session(), paths);
      }
    }
    return watched;
  }

  private void connect(long id, ClientRequest request) {
    if (!active
        || !(request instanceof ClientRequest.Connect connect)
        || abandoned.blocksConnects()
        || table.size() >= settings.limits().connections()
        || (connect.session() == 0
            && machine.state().sessions().size() >= settings.limits().sessions())) {
      env.closeClient(id);
    } else if (hasSeenMore(connect)) {
      env.trace("refused-behind", connect.lastPositionSeen());
      env.closeClient(id);
    } else if (connect.password().length > MAX_PASSWORD_BYTES) {
      env.reply(id, new ClientReply.SessionExpired());
      env.closeClient(id);
    } else {
      open(id, connect);
    }
  }

  /** Whether the client has seen a newer state, so that its session would go back in time. */
  boolean hasSeenMore(ClientRequest.Connect connect) {
    return connect.lastPositionSeen() > machine.position();
  }

  private void open(long id, ClientRequest.Connect connect) {
    boolean fresh = connect.session() == 0;
    long nonce = env.random();
    byte[] password =
        fresh
            ? new ByteWriter().int64(env.random()).int64(env.random()).toBytes()
            : connect.password();
    int timeout =
        Math.clamp(
            connect.timeoutMillis(), settings.minTimeoutMillis(), settings.maxTimeoutMillis());
    Request request =
        fresh
            ? new Request.CreateSession(nonce, timeout, password)
            : new Request.AttachSession(nonce, password, timeout);
    table.add(
        new Connection(id, nonce, password, pipeline.authentication.initial(connect.identities())));
    broadcast.submit(
        EnvelopeCodec.draft(
            new Envelope(connect.session(), 0, 0, List.of(), 0, 0, request),
            machine.state().level()));
  }

  /** Handles a delivered session creation or attachment, which may be another node's. */
  private void opened(long nonce, Envelope envelope, Result result) {
    @Nullable Connection connection = table.takeOpening(nonce);
    if (result instanceof Result.SessionCreated(long session, int timeout, long attachment)) {
      if (connection != null) {
        serve(connection, session, timeout, attachment);
      }
    } else if (result instanceof Result.SessionAttached(int timeout, long attachment)) {
      moved(envelope.session());
      if (connection != null) {
        serve(connection, envelope.session(), timeout, attachment);
      }
    } else if (connection != null) {
      env.reply(connection.id, new ClientReply.SessionExpired());
      table.end(connection);
    }
  }

  /**
   * A session moved to another connection, here or elsewhere. The old connection's pending requests
   * are ordered after the move and will be refused on delivery, so they are refused at once.
   */
  void moved(long session) {
    Connection older = table.ofSession(session);
    if (older != null) {
      env.trace("session-moved", session);
      pipeline.refuse(older, Code.SESSION_MOVED);
    }
  }

  /** Whether only reads are served; reported to clients when they connect. */
  boolean readOnly() {
    return false;
  }

  void serve(Connection connection, long session, int timeoutMillis, long attachment) {
    table.open(connection, session, attachment);
    env.trace("session-served", session);
    env.reply(
        connection.id,
        new ClientReply.Connected(session, timeoutMillis, connection.password, readOnly()));
    touches.add(session);
    touches.flush();
    takeEarly(connection);
  }

  private void takeEarly(Connection connection) {
    while (active && connection.open() && !connection.early.isEmpty()) {
      ClientRequest next = connection.early.element();
      if ((next instanceof ClientRequest.Write && abandoned.blocksWrites())
          || !replies.admit(connection, next, machine.state())) {
        connection.waiting = true;
        waiting.add(connection);
        return;
      }
      touches.add(connection.session());
      pipeline.accept(connection, connection.early.remove());
    }
  }

  private void expired(long session, Result result) {
    if (!(result instanceof Result.SessionClosed)) {
      return;
    }
    for (Connection connection = table.ofSession(session);
        connection != null;
        connection = table.ofSession(session)) {
      env.trace("session-expired", session);
      pipeline.refuse(connection, Code.SESSION_EXPIRED);
    }
  }
}
