package dev.assay.server.node;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.broadcast.Configuration;
import dev.assay.server.broadcast.Lineage;
import dev.assay.server.broadcast.Members;
import dev.assay.server.env.Env;
import dev.assay.server.env.Event;
import dev.assay.server.tree.Applied;
import dev.assay.server.tree.Envelope;
import dev.assay.server.tree.EnvelopeCodec;
import dev.assay.server.tree.Request;
import dev.assay.server.tree.Result;
import dev.assay.server.tree.Session;
import dev.assay.server.tree.State;
import dev.assay.server.tree.StateMachine;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** One server node. Single-threaded and pure: input is {@link #on}, output is {@link Env}. */
public final class ServerNode implements Node {
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long NO_TIMER = Long.MIN_VALUE;

  /** The most containers deleted per check; the next check finds the rest. */
  private static final int MOST_CONTAINERS = 10_000;

  /** Clients wait through an election for half a tick, and no longer than this. */
  private static final long MOST_ELECTION_NANOS = 1_000 * NANOS_PER_MILLI;

  private final Env env;
  private final StateMachine machine;
  private final AtomicBroadcast broadcast;
  private final Clients clients;
  private final ReadOnlyMode readOnly;
  private final SessionTouches touches;
  private final SessionExpiry expiry;
  private final TreeLimit treeLimit;
  private final Reconfiguration reconfiguration;
  private final LongSupplier sessionClock;
  private final long beatNanos;
  private final long containerNanos;
  private final int level;
  private final boolean recordsTerms;

  /** The requests of this server that are submitted but not delivered. */
  private final Set<OwnRequest> undelivered = new LinkedHashSet<>();

  private long timer = NO_TIMER;
  private long patience = NO_TIMER;
  private long containersSeen;
  private long lastSealMillis;
  private boolean halted;
  private boolean termDue;

  /** Whether the log proves that an entry was committed before there was a lineage. */
  private boolean olderCommit;

  private record OwnRequest(long session, Request request) {}

  /**
   * Creates an unstarted node. {@code readOnlyMode} offers reads to consenting clients while there
   * is no quorum. {@code factory} is called once, here.
   */
  public ServerNode(
      Env env, ServerSettings settings, boolean readOnlyMode, BroadcastFactory factory) {
    this.env = env;
    Parts parts = Parts.of(env, settings);
    level = settings.featureLevel();
    recordsTerms = parts.recordsTerms();
    machine = parts.machine();
    reconfiguration = new Reconfiguration(settings);
    broadcast = factory.create(new Upcalls());
    touches = new SessionTouches(broadcast);
    expiry = parts.expiry();
    treeLimit = new TreeLimit(env, settings.limits().treeBytes());
    containerNanos = settings.flags().containerCheckMillis() * NANOS_PER_MILLI;
    sessionClock = parts.sessionClock();
    clients = parts.clients(machine, broadcast, touches);
    readOnly = parts.readOnlyMode(machine, broadcast, readOnlyMode);
    beatNanos = settings.tickMillis() * NANOS_PER_MILLI / 2;
  }

  @Override
  public void start() {
    readOnly.await();
    broadcast.start();
    if (recordsTerms && machine.position() == 0) {
      // Older logs do not record commits, but a client's request follows that of its session.
      broadcast.open((entry, _) ->
          olderCommit |=
              EnvelopeCodec.level(entry) < StateMachine.LINEAGE_LEVEL
                  && EnvelopeCodec.client(entry) != 0);
    }
  }

  @Override
  public void on(Event event) {
    switch (event) {
      case Event.FromClient(var connection, var request) -> served().on(connection, request);
      case Event.ClientRead(var connection) -> served().read(connection);
      case Event.ClientGone(var connection) -> served().gone(connection);
      case Event.TimerFired(var token) when readOnly.awaits(token) -> readOnly.start();
      case Event.TimerFired(var token) when token == timer -> beat();
      case Event.TimerFired(var token) when token == patience -> clients.deactivate();
      case Event.TimerFired _,
          Event.LinkUp _,
          Event.LinkAccepted _,
          Event.LinkDown _,
          Event.LinkMessage _,
          Event.Datagram _,
          Event.Synced _,
          Event.DiskFailed _ ->
          broadcast.on(event);
    }
    served().resume();
  }

  /** The read-only clients while that mode is active, otherwise the regular ones. */
  private Clients served() {
    Clients readers = readOnly.readers();
    return readers == null ? clients : readers;
  }

  @Override
  public AtomicBroadcast.Status status() {
    return reconfiguration.shown((readOnly.readers() == null ? broadcast : readOnly).status());
  }

  @Override
  public AtomicBroadcast.Followers followers() {
    return broadcast.followers();
  }

  @Override
  public SortedMap<Long, SortedSet<String>> watched() {
    return clients.watched();
  }

  @Override
  public State state() {
    return machine.state();
  }

  /** The position of {@link #state}. */
  public long position() {
    return machine.position();
  }

  /** A hash of {@link #state}, equal on nodes of equal state. Walks over all of it. */
  public long digest() {
    return machine.digest();
  }

  /**
   * The violated invariants, one sentence each; must be empty between any two events. Walks over
   * all znodes, sessions, connections and watches.
   */
  public List<String> inconsistencies() {
    List<String> found = new ArrayList<>(machine.state().inconsistencies(machine.position()));
    found.addAll(clients.inconsistencies());
    found.addAll(expiry.inconsistencies(machine.state()));
    return found;
  }

  /** Twice per tick: reports touches; the leader expires sessions, containers and TTL nodes. */
  private void beat() {
    timer = env.timer(beatNanos);
    beginTerm();
    if (machine.state().level() < Members.LEVEL && broadcast.commonLevel() >= Members.LEVEL) {
      // This has no effect, except that all nodes learn the level.
      submit(0, new Request.DeleteContainer("/"));
    }
    clients.beat();
    for (long session : expiry.expired(sessionClock.getAsLong())) {
      submit(session, new Request.CloseSession());
    }
    if (expiry.leading() && env.nanos() - containersSeen >= containerNanos) {
      containersSeen = env.nanos();
      long wallMillis = Math.max(env.wallMillis(), machine.state().lastTimeMillis());
      // Whether it is still due is checked again when the request is applied.
      machine.state().over(wallMillis).stream()
          .limit(MOST_CONTAINERS)
          .forEach(path -> submit(0, new Request.DeleteContainer(path)));
    }
  }

  /** A leader records its term as soon as all nodes support terms. */
  private void beginTerm() {
    if (termDue
        && (machine.state().lineage().identified()
            || broadcast.commonLevel() >= StateMachine.LINEAGE_LEVEL)) {
      termDue = false;
      submit(0, new Request.BeginTerm(env.random()));
    }
  }

  /**
   * Submits a request on the server's own behalf. While commits stall, each beat finds the same
   * work again, so duplicates are dropped.
   */
  private void submit(long session, Request request) {
    if (undelivered.add(new OwnRequest(session, request))) {
      Envelope envelope = new Envelope(session, 0, 0, List.of(), 0, 0, request);
      broadcast.submit(EnvelopeCodec.draft(envelope, machine.state().level()));
    }
  }

  /** Decodes an entry; null if the node must stop there and apply nothing further. */
  private @Nullable Envelope understood(long position, byte[] entry) {
    try {
      int needed = EnvelopeCodec.level(entry);
      if (needed > level) {
        halt(
            "%s needs feature level %s, but this server supports only level %s: upgrade the server"
                .formatted(entryAt(position), needed, level));
        return null;
      }
      return EnvelopeCodec.decode(entry);
    } catch (IllegalArgumentException senseless) {
      halt(entryAt(position) + " cannot be decoded: " + senseless.getMessage());
      return null;
    }
  }

  private static String entryAt(long position) {
    return "the log entry at zxid 0x" + Long.toHexString(position);
  }

  private void halt(String reason) {
    halted = true;
    env.halt(reason);
  }

  /** Updates the session's deadline after a request was applied. */
  private void watchLife(Envelope envelope, Result result) {
    if (result instanceof Result.SessionCreated(long session, int _, long _)) {
      alive(session);
    } else if (result instanceof Result.SessionAttached) {
      alive(envelope.session());
    } else if (envelope.request() instanceof Request.CloseSession
        && !machine.state().sessions().containsKey(envelope.session())) {
      expiry.ended(envelope.session());
    }
  }

  private void alive(long session) {
    if (expiry.leading()) {
      Session open = machine.state().sessions().get(session);
      expiry.alive(open, sessionClock.getAsLong());
    }
  }

  /** The broadcast's callbacks. */
  private final class Upcalls implements AtomicBroadcast.Application {
    @Override
    public int level() {
      return reconfiguration.level(machine.state());
    }

    @Override
    public Configuration members() {
      return reconfiguration.members(machine.state());
    }

    @Override
    public boolean reconfigures(byte[] request) {
      return EnvelopeCodec.isOfMembers(request);
    }

    @Override
    public Configuration.@Nullable Change change(byte[] entry) {
      return EnvelopeCodec.change(entry);
    }

    @Override
    public byte[] seal(byte[] request, int common) {
      // An ordered request counts as a touch, since its server's separate report may be lost.
      alive(EnvelopeCodec.client(request));
      long last = Math.max(lastSealMillis, machine.state().lastTimeMillis());
      lastSealMillis = Math.max(last, env.wallMillis());
      // Once one entry has needed a level, all later entries may use it.
      int needed = machine.state().full() ? machine.state().level() : 1;
      byte[] decided =
          reconfigures(request)
              ? reconfiguration.decided(
                  request, machine.state(), broadcast.reachable(), env.random())
              : request;
      return EnvelopeCodec.sealed(
          treeLimit.admitted(decided, machine.state()),
          lastSealMillis,
          Math.min(Math.max(common, needed), level));
    }

    @Override
    public void deliver(long position, byte[] entry) {
      Envelope envelope = halted ? null : understood(position, entry);
      if (envelope == null) {
        return;
      }
      Applied applied = machine.apply(position, envelope);
      treeLimit.applied();
      if (envelope.attachment() == 0 && !undelivered.isEmpty()) {
        undelivered.remove(new OwnRequest(envelope.session(), envelope.request()));
      }
      watchLife(envelope, applied.result());
      clients.delivered(envelope, applied);
    }

    @Override
    public Iterator<byte[]> snapshot() {
      return machine.snapshot();
    }

    @Override
    public void restore(long position, Iterator<byte[]> chunks) {
      // The read-only state is obsolete, and memory may not hold both.
      if (readOnly.readers() != null) {
        readOnly.await();
      }
      // The clients' watches would miss changes, and the snapshot may contain their writes.
      clients.deactivate();
      machine.forget();
      machine.restore(position, chunks);
    }

    @Override
    public Lineage lineage() {
      return machine.state().lineage();
    }

    @Override
    public long committed() {
      return Math.max(machine.position(), olderCommit ? 1 : 0);
    }

    @Override
    public void active(boolean leader, long epoch) {
      readOnly.end();
      env.cancelTimer(patience);
      if (leader) {
        expiry.lead(machine.state().sessions().values(), sessionClock.getAsLong());
      } else {
        expiry.follow();
      }
      env.cancelTimer(timer);
      timer = env.timer(beatNanos);
      termDue = leader && recordsTerms;
      beginTerm();
      clients.activate();
    }

    @Override
    public void inactive() {
      env.cancelTimer(timer);
      expiry.follow();
      touches.clear();
      treeLimit.clear();
      undelivered.clear();
      clients.suspend();
      patience = env.timer(Math.min(beatNanos, MOST_ELECTION_NANOS));
      readOnly.await();
    }

    @Override
    public void barrierReached(long token) {
      clients.pipeline.barrierReached(token);
    }

    @Override
    public void fromNode(int node, byte[] message) {
      SessionTouches.read(message).forEach(ServerNode.this::alive);
    }
  }
}
