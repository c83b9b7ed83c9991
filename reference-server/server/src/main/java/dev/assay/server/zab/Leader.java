package dev.assay.server.zab;

import dev.assay.server.broadcast.AtomicBroadcast.Followers;
import dev.assay.server.broadcast.ChangeGate;
import dev.assay.server.broadcast.Configuration;
import dev.assay.server.log.LogEntry;
import dev.assay.server.log.Storage;
import dev.assay.server.log.Zxid;
import dev.assay.server.replication.ReplicationSettings;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Phases 1 to 3 at the leader. */
class Leader extends Role {
  private final ReplicationSettings settings;
  private final Storage storage;
  final long begun;
  private final Learners learners;
  private final Discovery discovery;
  private final QuorumRounds barriers;
  private final Synchroniser synchroniser;
  private final ChangeGate gate;

  /** The last zxid that is durable on this node; -1 until its own NEWLEADER is. */
  private long ownDurable = -1;

  /** When this role began, or when a voter last took a part of its feed. */
  private long lastProgress;

  private boolean established;
  private long committed;

  Leader(Zab zab) {
    super(zab);
    this.settings = zab.settings();
    this.storage = zab.storage();
    this.learners = new Learners(env);
    this.begun = env.nanos();
    this.lastProgress = begun;
    this.committed = zab.applied();
    this.discovery = discovery(learners);
    this.barriers = barriers();
    this.synchroniser = synchroniser();
    this.gate = new ChangeGate(zab.application(), zab.members().pending() != null);
  }

  Discovery discovery(Learners all) {
    return new Discovery(this, all);
  }

  QuorumRounds barriers() {
    return new QuorumRounds(this);
  }

  Synchroniser synchroniser() {
    return new Synchroniser(this);
  }

  @Override
  void begin() {
    storage.keepAbove(this::lowestNeeded);
    timers.every(settings.tickNanos() / 2, this::beat);
    discovery.chooseEpoch();
  }

  /**
   * Called once a quorum has accepted the epoch: the history is settled, and followers are
   * synchronised, including those that join later.
   */
  void discovered() {
    env.trace("leader-discovered", discovery.epoch());
    storage.enterEpoch(discovery.epoch());
    long last = storage.history().last();
    // Durable first: the leader's whole log and currentEpoch, before it counts itself.
    storage.whenDurable(
        unlessEnded(() -> {
          ownDurable = Math.max(ownDurable, last);
          establish();
        }));
    for (Learner learner : followers()) {
      Message.AckEpoch ack = learner.ackEpoch;
      if (ack != null) {
        synchronise(learner, ack);
      }
    }
  }

  // Phase 2, synchronisation.

  void synchronise(Learner learner, Message.AckEpoch ack) {
    FollowerFeed feed = synchroniser.synchronise(learner, ack, discovery.epoch());
    learner.feed = feed;
    feed.goOn();
  }

  private void ackNewLeader(Learner learner, long acknowledged) {
    if (!learner.forwarding()
        || learner.acknowledgedNewLeader()
        || acknowledged != discovery.epoch()) {
      drop(learner);
      return;
    }
    learner.durable = learner.sentWithNewLeader;
    if (established) {
      advance();
      activate(learner);
    } else {
      establish();
    }
  }

  private void establish() {
    if (established || ownDurable < 0 || !followed()) {
      return;
    }
    established = true;
    // The initial history is committed as a whole. Nothing was proposed before.
    committed = storage.history().last();
    zab.commitThrough(committed);
    env.trace("leader-established", discovery.epoch());
    for (Learner learner : followers()) {
      if (learner.acknowledgedNewLeader()) {
        activate(learner);
      }
    }
    zab.activate(true, discovery.epoch());
  }

  /** Whether a quorum has this leader's history, and is still connected. */
  boolean followed() {
    return learners.following() + 1 >= quorum() && nextMembersAgree(Learner::acknowledgedNewLeader);
  }

  /** While a change is pending, each step also needs a quorum of the new voters. */
  boolean nextMembersAgree(Predicate<Learner> has) {
    return zab.members().pending() == null
        || zab.members()
            .suffice(followers().stream().filter(has).map(learner -> learner.node).toList());
  }

  /** The number of nodes needed to commit an entry or to keep leading. */
  int quorum() {
    return zab.settings().quorum();
  }

  private static void activate(Learner learner) {
    if (learner.feed != null) {
      learner.feed.activate();
    }
  }

  long committed() {
    return committed;
  }

  /** Sends every follower its pending messages. */
  private void feed() {
    for (Learner learner : followers()) {
      if (learner.feed != null) {
        learner.feed.goOn();
      }
    }
  }

  /** The zxid after which the history is still to be sent to some follower. */
  private long lowestNeeded() {
    long lowest = Long.MAX_VALUE;
    for (Learner learner : followers()) {
      lowest = Math.min(lowest, learner.feed == null ? lowest : learner.feed.sent);
    }
    return lowest;
  }

  // Phase 3, broadcast.

  @Override
  void submit(byte[] request) {
    if (!gate.holds(request)) {
      propose(request);
    } else if (drained()) {
      // No other event may come.
      timers.after(0, () -> {});
    }
  }

  long heldBytes() {
    return gate.heldBytes();
  }

  private boolean drained() {
    return zab.applied() >= storage.history().last() && zab.members().pending() == null;
  }

  /**
   * Adopts new members, and proposes the requests that have waited. A leader without a vote steps
   * down.
   */
  void afterEvent(boolean membersChanged) {
    if (membersChanged) {
      learners.informed().forEach(learner -> learner.votes = counts(learner));
      if (!zab.votes(zab.self())) {
        zab.elect();
      }
    }
    for (byte[] next = gate.release(drained());
        next != null && zab.plays(this);
        next = gate.release(drained())) {
      propose(next);
    }
  }

  /** Whether a learner votes after a change. */
  boolean counts(Learner learner) {
    return zab.votes(learner.node);
  }

  List<Integer> reachable() {
    long since = env.nanos() - settings.tickNanos();
    return Stream.concat(
            Stream.of(zab.self()),
            followers().stream()
                .filter(each -> each.active && each.lastHeardNanos - since >= 0)
                .map(each -> each.node))
        .toList();
  }

  private void propose(byte[] request) {
    long last = storage.history().last();
    boolean first = Zxid.epoch(last) != discovery.epoch();
    if (!first && Zxid.exhausted(last)) {
      zab.elect();
      return;
    }
    byte[] payload = zab.application().seal(request, discovery.commonLevel());
    long zxid = first ? Zxid.of(discovery.epoch(), 1) : last + 1;
    storage.append(new LogEntry(zxid, payload));
    Configuration.Change change = zab.application().change(payload);
    if (change != null) {
      zab.members().proposed(change.at(zxid));
      env.trace("change-proposed", zxid);
    }
    feed();
    // Durable first: the leader's own log through the zxid, before it counts itself.
    whenDurable(new Durable(this, zxid));
  }

  int commonLevel() {
    return discovery.commonLevel();
  }

  void whenDurable(Runnable action) {
    storage.whenDurable(action);
  }

  /** Acknowledges once for all entries that became durable together. */
  @Override
  void durable(long zxid) {
    if (zab.plays(this) && zxid > ownDurable) {
      ownDurable = Math.max(zxid, storage.durableZxid());
      advance();
    }
  }

  private void ack(Learner learner, long zxid) {
    if (!learner.acknowledgedNewLeader() || zxid > storage.history().last()) {
      drop(learner);
      return;
    }
    learner.durable = Math.max(learner.durable, zxid);
    advance();
  }

  /** The learners whose acknowledgements count. */
  List<Learner> acknowledging() {
    return voters();
  }

  /** Commits, in order, what a quorum has made durable. */
  private void advance() {
    if (!established) {
      return;
    }
    long quorum = Learners.durable(ownDurable, acknowledging(), quorum());
    // Backpressure: clients wait for commits, so they cannot outrun a disk that is far behind.
    long reached = storage.diskBehind() ? Math.min(quorum, ownDurable) : quorum;
    boolean joint =
        zab.members().pending() == null
            || (ownDurable >= reached && nextMembersAgree(learner -> learner.durable >= reached));
    if (reached > committed && joint) {
      committed = reached;
      feed();
      zab.commitThrough(committed);
    }
  }

  private void beat() {
    long now = env.nanos();
    if (!established && now - lastProgress > initNanos()) {
      zab.elect();
      return;
    }
    long silence = settings.syncLimit() * settings.tickNanos();
    for (Learner learner : followers()) {
      if (now - learner.lastHeardNanos > (learner.active ? silence : initNanos())) {
        drop(learner);
      }
    }
    if (established && !followed()) {
      zab.elect();
      return;
    }
    barriers.beat();
    storage.recordCommit();
  }

  long initNanos() {
    return settings.initLimit() * settings.tickNanos();
  }

  @Override
  void barrier(long token) {
    barriers.ask(unlessEnded(() -> zab.application().barrierReached(token)));
  }

  private void barrierOf(Learner learner, long token) {
    if (!learner.active) {
      drop(learner);
      return;
    }
    Message.BarrierDone done = new Message.BarrierDone(token, committed);
    barriers.ask(() -> {
      if (learner.feed != null) {
        learner.feed.barrierDone(done);
      }
    });
  }

  /** The learners, observers too; a copy. */
  List<Learner> followers() {
    return learners.all();
  }

  List<Learner> voters() {
    return learners.voters();
  }

  void send(Learner learner, Message message) {
    learners.send(learner, message);
  }

  void drop(Learner learner) {
    learners.drop(learner);
  }

  @Override
  void received(long link, Message message) {
    Learner learner = learners.of(link);
    if (learner == null) {
      return;
    }
    learner.lastHeardNanos = env.nanos();
    switch (message) {
      case Message.FollowerInfo info -> discovery.followerInfo(learner, info);
      case Message.AckEpoch ack -> discovery.ackEpoch(learner, ack);
      case Message.AckNewLeader ack -> ackNewLeader(learner, ack.epoch());
      case Message.Ack ack -> ack(learner, ack.zxid());
      case Message.Pong pong -> pong(learner, pong.round());
      case Message.Submit submit -> submitOf(learner, submit.request());
      case Message.Barrier barrier -> barrierOf(learner, barrier.token());
      case Message.Aside aside -> zab.application().fromNode(learner.node, aside.message());
      case Message.ToFollower _ -> drop(learner);
    }
  }

  /** Handles the answer to a heartbeat, or to a feed's flow-control ping. */
  private void pong(Learner learner, long round) {
    if (round >= 0) {
      barriers.pong(learner, round);
    } else if (learner.feed != null) {
      lastProgress = learner.votes ? env.nanos() : lastProgress;
      learner.feed.taken(round);
    }
  }

  private void submitOf(Learner learner, byte[] request) {
    if (learner.active) {
      submit(request);
    } else {
      drop(learner);
    }
  }

  @Override
  void aside(byte[] message) {
    zab.application().fromNode(zab.self(), message);
  }

  @Override
  void end() {
    super.end();
    storage.keepForNobody();
    followers().forEach(this::drop);
  }

  @Override
  void notified(Notification said) {
    answer(said, zab.self());
  }

  @Override
  void linkAccepted(long link) {
    learners.add(new Learner(link, env.nanos()));
  }

  @Override
  void linkDown(long link) {
    learners.remove(link);
  }

  @Override
  Notification.State state() {
    return Notification.State.LEADING;
  }

  @Override
  String mode() {
    boolean alone =
        settings.voters().size() == 1 && settings.observers().isEmpty() && !zab.members().dynamic();
    return alone ? "standalone" : "leader";
  }

  Followers progress() {
    List<Integer> synced =
        learners.all().stream().filter(each -> each.active).map(each -> each.node).toList();
    return new Followers(learners.informed().size(), synced, barriers.pending());
  }
}
