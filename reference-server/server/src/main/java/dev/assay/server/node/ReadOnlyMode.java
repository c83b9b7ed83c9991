package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.env.Env;
import dev.assay.server.env.Event;
import dev.assay.server.tree.Applied;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.EnvelopeCodec;
import dev.assay.server.tree.Request;
import dev.assay.server.tree.Result;
import dev.assay.server.tree.StateMachine;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * If enabled, replaces the broadcast while the node has no quorum, and serves clients that accept
 * read-only mode. As in ZooKeeper, their sessions are local and end with their connections, and an
 * ensemble session cannot be resumed. They see everything this node has logged, committed or not.
 */
class ReadOnlyMode implements AtomicBroadcast {
  /** The delay before read-only mode, as in ZooKeeper. A healthy election ends sooner. */
  private static final long PATIENCE_NANOS = 2_000_000_000L;

  private static final long NO_TIMER = Long.MIN_VALUE;

  private final Env env;
  private final ServerSettings settings;
  private final Parts parts;
  private final AtomicBroadcast broadcast;
  private final StateMachine machine;
  private final boolean offered;
  private StateMachine shown;
  private @Nullable Clients readers;
  private long timer = NO_TIMER;

  ReadOnlyMode(
      Env env,
      ServerSettings settings,
      Parts parts,
      StateMachine machine,
      AtomicBroadcast broadcast,
      boolean offered) {
    this.env = env;
    this.settings = settings;
    this.parts = parts;
    this.broadcast = broadcast;
    this.machine = machine;
    this.shown = machine;
    this.offered = offered;
  }

  /** The read-only clients; null while the mode is inactive. */
  @Nullable Clients readers() {
    return readers;
  }

  /** Called without a quorum: starts the mode after a delay, ending it first if it is active. */
  void await() {
    end();
    if (offered) {
      timer = env.timer(PATIENCE_NANOS);
    }
  }

  boolean awaits(long token) {
    return token == timer;
  }

  /** Leaves read-only mode. */
  void end() {
    env.cancelTimer(timer);
    if (readers != null) {
      readers.deactivate();
      readers = null;
      shown = machine;
    }
  }

  @Override
  public void start() {
    shown = new StateMachine(machine);
    try {
      broadcast.open((entry, at) -> shown.change(at, EnvelopeCodec.decode(entry)));
    } catch (IllegalArgumentException newer) {
      env.trace("read-only-in-part", machine.position());
    }
    readers = new Readers();
    readers.activate();
    env.trace("read-only", machine.position());
  }

  boolean welcome(ClientRequest.Connect connect) {
    return connect.readOnly() && connect.session() == 0;
  }

  /** Replaces a request that needs a quorum with a rejection, answered in order. */
  ClientRequest allowed(ClientRequest request) {
    return switch (request) {
      case ClientRequest.Write(int xid, Request _) ->
          new ClientRequest.Rejected(xid, Code.NOT_READ_ONLY);
      case ClientRequest.Sync(int xid, String _) ->
          new ClientRequest.Rejected(xid, Code.NOT_READ_ONLY);
      default -> request;
    };
  }

  /** Opens and closes local sessions, whose ids never collide with the ensemble's. */
  Applied decide(StateMachine here, Envelope envelope) {
    Result result =
        envelope.request() instanceof Request.CreateSession create
            ? new Result.SessionCreated(env.random() | Long.MIN_VALUE, create.timeoutMillis(), 1)
            : new Result.SessionClosed();
    return new Applied(result, List.of());
  }

  @Override
  public void submit(byte[] request) {
    Envelope envelope = EnvelopeCodec.decode(request);
    if (readers != null) {
      readers.delivered(envelope, decide(shown, envelope));
    }
  }

  @Override
  public Status status() {
    Status status = broadcast.status();
    return new Status("read-only", status.epoch(), status.position());
  }

  @Override
  public void on(Event event) {}

  @Override
  public void barrier(long token) {}

  @Override
  public void toLeader(byte[] message) {}

  @Override
  public void open(ObjLongConsumer<byte[]> each) {}

  private final class Readers extends Clients {
    Readers() {
      super(env, settings, parts, shown, ReadOnlyMode.this, new SessionTouches(ReadOnlyMode.this));
    }

    @Override
    void on(long id, ClientRequest request) {
      if (request instanceof ClientRequest.Connect connect && !welcome(connect)) {
        env.closeClient(id);
      } else {
        super.on(id, allowed(request));
      }
    }

    @Override
    boolean readOnly() {
      return true;
    }
  }
}
