package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.client.ReadRequest;
import dev.assay.server.tree.Caller;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.EnvelopeCodec;
import dev.assay.server.tree.Request;
import dev.assay.server.tree.Result;
import dev.assay.server.tree.State;
import dev.assay.server.tree.StateMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Answers the requests of open connections, in order per connection.
 *
 * <p>Writes are submitted on arrival, except behind a pending sync: in {@code sync, read, write}
 * the read executes when the sync is answered, and would otherwise see the later write.
 */
class Pipeline {
  private static final int MOST_IDENTITY_CHARS = 16 << 10;

  private final ServerSettings settings;
  private final StateMachine machine;
  private final AtomicBroadcast broadcast;
  private final ConnectionTable table;
  private final Watches watches;
  private final Reconfiguration reconfiguration;
  final Authentication authentication;
  private final TreeMap<Long, Round> rounds = new TreeMap<>();
  private long lastToken;

  /** A sync whose quorum round is under way. */
  private record Round(Connection connection, PendingRequest.Sync sync) {}

  Pipeline(
      ServerSettings settings,
      Authentication authentication,
      StateMachine machine,
      AtomicBroadcast broadcast,
      ConnectionTable table,
      Watches watches) {
    this.settings = settings;
    this.machine = machine;
    this.broadcast = broadcast;
    this.table = table;
    this.watches = watches;
    this.reconfiguration = new Reconfiguration(settings);
    this.authentication = authentication;
  }

  void accept(Connection connection, ClientRequest request) {
    if (request instanceof ClientRequest.Authenticate proof) {
      authenticate(connection, proof);
      return;
    }
    if (authentication.suffices(connection.identities())) {
      take(connection, request);
    } else {
      local(connection, request.xid(), Code.SESSION_CLOSED_REQUIRE_SASL_AUTH, true);
    }
    drain(connection);
    if (connection.pending.size() > settings.limits().pendingPerConnection()) {
      table.end(connection);
    }
  }

  /** Answers out of order, as ZooKeeper does: clients recognise the answer by its special xid. */
  private void authenticate(Connection connection, ClientRequest.Authenticate proof) {
    Code code = authentication.authenticate(connection, proof, machine.state());
    if (connection.identities().stream().mapToInt(String::length).sum() > MOST_IDENTITY_CHARS) {
      code = Code.AUTH_FAILED;
    }
    if (code != Code.BAD_ARGUMENTS) {
      table.reply(connection, new ClientReply.Authenticated(code == Code.OK));
    }
    if (code != Code.OK) {
      table.end(connection);
    }
  }

  private void take(Connection connection, ClientRequest request) {
    switch (request) {
      case ClientRequest.Connect _, ClientRequest.Authenticate _ -> table.end(connection);
      case ClientRequest.Ping _ -> connection.pending.add(new PendingRequest.Ping());
      case ClientRequest.Write(int xid, Request.Reconfig asked) ->
          reconfigure(connection, xid, asked);
      case ClientRequest.Write(int xid, Request write) -> write(connection, xid, write);
      case ClientRequest.Read(int xid, ReadRequest read) ->
          connection.pending.add(pendingRead(connection, xid, read));
      case ClientRequest.Sync(int xid, String path) -> sync(connection, xid, path);
      case ClientRequest.Close(int xid) ->
          enqueue(connection, new PendingRequest.Write(xid, new Request.CloseSession()));
      case ClientRequest.SetWatches set ->
          local(connection, set.xid(), () -> setWatches(connection, set));
      case ClientRequest.AddWatch add ->
          local(connection, add.xid(), () -> watches.add(connection.id, add));
      case ClientRequest.RemoveWatches some ->
          local(connection, some.xid(), () -> watches.remove(connection.id, some));
      case ClientRequest.WhoAmI(int xid) -> local(connection, xid, () -> identities(connection));
      case ClientRequest.Rejected(int xid, Code code, boolean last) ->
          local(connection, xid, code, last);
    }
  }

  private static void local(Connection connection, int xid, Supplier<Result> result) {
    connection.pending.add(new PendingRequest(xid, result, false));
  }

  private static void local(Connection connection, int xid, Code code, boolean last) {
    connection.pending.add(new PendingRequest(xid, () -> new Result.Failed(code), last));
  }

  /** Handles a delivered client request, and answers it if it came from this node. */
  void decided(Envelope envelope, Result result) {
    Connection connection = table.of(envelope.session(), envelope.attachment());
    if (connection == null) {
      return;
    }
    PendingRequest.Write next = connection.submitted.peek();
    if (next != null && next.sequence == envelope.sequence()) {
      connection.submitted.remove();
      next.decided(result);
      drain(connection);
    }
  }

  void barrierReached(long token) {
    Round round = rounds.remove(token);
    if (round != null) {
      round.sync().reach();
      drain(round.connection());
    }
  }

  /** Fails the pending requests of a connection that has lost its session, and closes it. */
  void refuse(Connection connection, Code code) {
    for (PendingRequest pending : new ArrayList<>(connection.pending)) {
      boolean decided = pending instanceof PendingRequest.Write && pending.ready();
      answer(connection, pending, decided ? pending.result() : new Result.Failed(code));
    }
    table.end(connection);
  }

  /**
   * Resubmits all unanswered requests to a new leader. A write keeps its sequence number, so if
   * both leaders order it, the second copy is out of sequence and has no effect.
   */
  void askAgain() {
    for (Connection connection : table.all()) {
      for (PendingRequest.Write write : List.copyOf(connection.submitted)) {
        broadcast.submit(encoded(connection, write.sequence, write.request));
      }
    }
    List<Round> open = List.copyOf(rounds.values());
    rounds.clear();
    open.forEach(round -> confirm(round.connection(), round.sync()));
  }

  /** Discards the pending quorum rounds, which will not complete. */
  void clear() {
    rounds.clear();
  }

  /** A read that executes when its turn comes. */
  PendingRequest pendingRead(Connection connection, int xid, ReadRequest read) {
    return new PendingRequest(xid, () -> read(connection, read), false);
  }

  private void write(Connection connection, int xid, Request request) {
    boolean multi = request instanceof Request.Multi;
    List<Request.Single> parts =
        switch (request) {
          case Request.Multi(List<Request.Single> several) -> several;
          case Request.Single single -> List.of(single);
          default -> List.of(new Request.Refused(Code.BAD_ARGUMENTS));
        };
    List<Request.Single> prepared = new ArrayList<>(parts.size());
    for (int index = 0; index < parts.size(); index++) {
      prepared.add(authentication.prepared(parts.get(index), connection.identities()));
      // In a multi, a refused part fails at its place in the order, if all nodes support that.
      Code code = EnvelopeCodec.obstacle(prepared.get(index), machine.state().level(), multi);
      if (code != Code.OK) {
        Result refusal =
            multi ? Result.MultiFailed.at(index, parts.size(), code) : new Result.Failed(code);
        local(connection, xid, () -> refusal);
        return;
      }
    }
    Request written = multi ? new Request.Multi(prepared) : prepared.getFirst();
    enqueue(connection, new PendingRequest.Write(xid, written));
  }

  private void reconfigure(Connection connection, int xid, Request.Reconfig asked) {
    Code code = reconfiguration.obstacle(asked, caller(connection), machine.state());
    if (code == Code.OK) {
      enqueue(connection, new PendingRequest.Write(xid, asked));
    } else {
      local(connection, xid, code, false);
    }
  }

  private void enqueue(Connection connection, PendingRequest.Write write) {
    connection.pending.add(write);
    if (connection.syncing()) {
      connection.held(1);
    } else {
      submit(connection, write, write.request);
    }
  }

  void submit(Connection connection, PendingRequest.Write write, Request request) {
    long sequence = connection.nextSequence();
    byte[] bytes = encoded(connection, sequence, request);
    if (bytes.length > EnvelopeCodec.maxBytes(machine.state().level())) {
      write.decided(new Result.Failed(Code.BAD_ARGUMENTS));
    } else {
      connection.sequenceUsed();
      write.sequence = sequence;
      write.bytes = bytes.length;
      await(connection, write);
      broadcast.submit(bytes);
    }
  }

  byte[] encoded(Connection connection, long sequence, Request request) {
    Envelope envelope =
        new Envelope(
            connection.session(),
            connection.attachment(),
            sequence,
            connection.identities(),
            0,
            0,
            request);
    return EnvelopeCodec.draft(envelope, machine.state().level());
  }

  /** Defers the answer until the write is delivered. */
  void await(Connection connection, PendingRequest.Write write) {
    connection.submitted.add(write);
  }

  private void sync(Connection connection, int xid, String path) {
    PendingRequest.Sync sync = new PendingRequest.Sync(xid, path);
    connection.pending.add(sync);
    connection.syncAdded();
    confirm(connection, sync);
  }

  /** Starts the quorum round that the sync waits for. */
  void confirm(Connection connection, PendingRequest.Sync sync) {
    lastToken++;
    rounds.put(lastToken, new Round(connection, sync));
    broadcast.barrier(lastToken);
  }

  private void drain(Connection connection) {
    do {
      PendingRequest head = connection.pending.peek();
      while (head != null && head.ready()) {
        connection.pending.remove();
        perform(connection, head);
        head = connection.pending.peek();
      }
    } while (submitHeld(connection));
  }

  /** Submits the writes that were held behind a sync that is now answered. */
  private boolean submitHeld(Connection connection) {
    if (!connection.holding()) {
      return false;
    }
    List<PendingRequest.Write> held = new ArrayList<>();
    for (PendingRequest pending : connection.pending) {
      if (pending instanceof PendingRequest.Sync) {
        break;
      }
      if (pending instanceof PendingRequest.Write write && write.held()) {
        held.add(write);
      }
    }
    connection.held(-held.size());
    held.forEach(write -> submit(connection, write, write.request));
    return !held.isEmpty();
  }

  private void perform(Connection connection, PendingRequest pending) {
    if (pending instanceof PendingRequest.Sync) {
      connection.syncAnswered();
    }
    Result result = pending.result();
    answer(connection, pending, result);
    if (pending.last
        || lastAnswer(result)
        || (result instanceof Result.WatchesSet && watches.overfull())) {
      table.end(connection);
    }
  }

  /** Whether a result means that the session has ended or left this connection. */
  private static boolean lastAnswer(Result result) {
    return result instanceof Result.SessionClosed
        || (result instanceof Result.Failed(Code code)
            && List.of(Code.SESSION_MOVED, Code.SYSTEM_ERROR, Code.SESSION_EXPIRED).contains(code));
  }

  private Result read(Connection connection, ReadRequest read) {
    if (read.watch() && watches.full()) {
      return new Result.Failed(Code.THROTTLED);
    }
    State state = seenBy(read).showing(reconfiguration.shown(machine.state()), read);
    Result result = state.read(read, caller(connection), settings.limits().replyBytes());
    watches.set(connection.id, read, result);
    return result;
  }

  static Caller caller(Connection connection) {
    return new Caller(connection.session(), connection.identities());
  }

  private static Result identities(Connection connection) {
    return new Result.Identities(
        connection.identities().stream().filter(id -> !id.equals(Caller.HELD_TO_QUOTAS)).toList());
  }

  /** The state that a read executes on. */
  State seenBy(ReadRequest read) {
    return machine.state();
  }

  private Result setWatches(Connection connection, ClientRequest.SetWatches request) {
    watches.setAgain(connection.id, request);
    if (connection.ended()) {
      // Its own notifications overflowed, and some watches were set after that.
      table.forget(connection);
    }
    return new Result.WatchesSet();
  }

  private void answer(Connection connection, PendingRequest pending, Result result) {
    table.reply(
        connection,
        pending instanceof PendingRequest.Ping
            ? new ClientReply.Pong(machine.position())
            : new ClientReply.Answer(pending.xid, machine.position(), result));
  }
}
