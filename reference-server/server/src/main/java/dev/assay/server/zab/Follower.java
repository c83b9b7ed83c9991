package dev.assay.server.zab;

import dev.assay.server.log.LogEntry;
import dev.assay.server.log.SnapshotFileWriter;
import dev.assay.server.log.Storage;
import dev.assay.server.replication.ReplicationSettings;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Phases 1 to 3 at a follower. Anything unexpected closes the link and starts an election. An
 * observer does the same, but its leader does not count it.
 */
class Follower extends Role {
  private static final long NO_LINK = -1;
  private final Storage storage;
  private final int leader;
  private final long begun;
  private long link = NO_LINK;
  private boolean up;
  private long lastHeard;
  private long epoch = -1;
  private long acknowledged;
  private long retryNanos;
  private Stage stage = Stage.DISCOVERY;

  /** Messages that wait while the disk catches up with a snapshot. */
  private final ArrayDeque<Message> inbox = new ArrayDeque<>();

  private @Nullable SnapshotFileWriter incoming;
  private boolean busy;

  /** A follower's progress, in order. */
  private enum Stage {
    DISCOVERY,
    SYNCHRONISATION,
    NEW_LEADER_SEEN,
    NEW_LEADER_ACKNOWLEDGED,
    BROADCAST
  }

  Follower(Zab zab, int leader) {
    super(zab);
    this.storage = zab.storage();
    this.leader = leader;
    this.begun = env.nanos();
    this.lastHeard = begun;
    this.retryNanos = zab.settings().tickNanos() / 160;
  }

  @Override
  void begin() {
    connect();
    timers.every(zab.settings().tickNanos() / 2, this::giveUpOnSilence);
  }

  private void connect() {
    up = false;
    link = env.connect(leader);
  }

  private void giveUpOnSilence() {
    storage.recordCommit();
    ReplicationSettings settings = zab.settings();
    boolean serving = stage == Stage.BROADCAST;
    long limit = (serving ? settings.syncLimit() : settings.initLimit()) * settings.tickNanos();
    // A large snapshot takes time, so after discovery only silence counts.
    if (env.nanos() - (stage == Stage.DISCOVERY ? begun : lastHeard) > limit) {
      zab.elect();
    }
  }

  @Override
  void linkUp(long which) {
    if (which == link) {
      up = true;
      send(
          new Message.FollowerInfo(zab.self(), storage.acceptedEpoch(), zab.application().level()));
    } else {
      env.closeLink(which);
    }
  }

  @Override
  void linkDown(long which) {
    if (which != link) {
      return;
    }
    link = NO_LINK;
    long patience = zab.settings().syncLimit() * zab.settings().tickNanos();
    if (stage == Stage.DISCOVERY && epoch < 0 && env.nanos() - begun <= patience) {
      // The leader may not know yet that it leads, or may have lost the vote.
      timers.after(retryNanos, this::connect);
      retryNanos = Math.min(2 * retryNanos, zab.settings().tickNanos() / 10);
    } else {
      zab.electWithout(leader);
    }
  }

  void send(Message message) {
    if (up) {
      byte[] bytes = MessageCodec.encode(message);
      // The leader checks the tag again before it synchronises: it may have committed since.
      boolean early = stage == Stage.DISCOVERY || message instanceof Message.AckEpoch;
      env.send(link, early ? zab.guard().tagged(bytes) : bytes);
    }
  }

  @Override
  void received(long which, Message message) {
    if (which != link) {
      return;
    }
    lastHeard = env.nanos();
    inbox.add(message);
    handleInbox();
  }

  private void handleInbox() {
    while (!inbox.isEmpty() && !busy && zab.plays(this)) {
      handle(inbox.remove());
    }
  }

  /** The disk has caught up. */
  private void goOn() {
    busy = false;
    lastHeard = env.nanos();
    handleInbox();
  }

  private void handle(Message message) {
    switch (message) {
      case Message.LeaderInfo info -> discovered(info.epoch());
      case Message.Truncate cut -> truncate(cut.zxid());
      case Message.SnapshotBegin begin -> beginSnapshot(begin.zxid());
      case Message.SnapshotChunk chunk -> takeChunk(chunk);
      case Message.SnapshotEnd ignored -> install();
      case Message.Proposal proposal -> proposed(proposal);
      case Message.NewLeader newLeader -> newLeader(newLeader.epoch());
      case Message.UpToDate upToDate -> upToDate(upToDate.committed());
      case Message.Commit commit -> committed(commit.zxid());
      case Message.Ping ping -> pinged(ping);
      case Message.BarrierDone done -> barrierDone(done);
      case Message.ToLeader _ -> unexpected(message);
    }
  }

  /** A {@link FollowerFeed} ping is answered only when there is room for more entries. */
  private void pinged(Message.Ping ping) {
    Message.Pong pong = new Message.Pong(ping.round());
    if (ping.round() < 0 && storage.diskBehind()) {
      storage.whenDurable(unlessEnded(() -> send(pong)));
    } else {
      send(pong);
    }
  }

  private void unexpected(Message message) {
    env.trace("unexpected " + message.getClass().getSimpleName() + " in " + stage, epoch);
    zab.elect();
  }

  private void discovered(long newEpoch) {
    // An observer's accepted epoch is not a promise: it only must not follow an older leader.
    // If members change, a leader may count any node.
    long least =
        zab.votes(zab.self()) || zab.members().dynamic()
            ? storage.acceptedEpoch()
            : storage.currentEpoch();
    if (stage != Stage.DISCOVERY || epoch >= 0 || newEpoch < least) {
      zab.elect();
      return;
    }
    epoch = newEpoch;
    boolean accepted = newEpoch > storage.acceptedEpoch();
    if (accepted) {
      storage.acceptEpoch(newEpoch);
    }
    // Durable first: acceptedEpoch, before ACKEPOCH.
    whenEpochDurable(unlessEnded(() -> ackEpoch(accepted)));
  }

  void whenEpochDurable(Runnable action) {
    storage.whenDurable(action);
  }

  /** Sends ACKEPOCH. {@code counts}: the epoch was newly accepted, from this very leader. */
  void ackEpoch(boolean counts) {
    stage = Stage.SYNCHRONISATION;
    send(
        new Message.AckEpoch(
            counts ? storage.currentEpoch() : -1,
            storage.history().last(),
            zab.unalterable(),
            storage.history().base(),
            storage.history().epochEnds()));
    env.trace("epoch-accepted", epoch);
  }

  private void truncate(long zxid) {
    if (stage != Stage.SYNCHRONISATION || zxid < zab.unalterable()) {
      unexpected(new Message.Truncate(zxid));
      return;
    }
    if (!refusesReturnTo(zxid)) {
      env.trace("truncated", zxid);
      takeBack(zxid);
    }
  }

  /** Discards all entries after a zxid. */
  void takeBack(long zxid) {
    storage.truncate(zxid);
  }

  private void beginSnapshot(long zxid) {
    if (stage != Stage.SYNCHRONISATION) {
      unexpected(new Message.SnapshotBegin(zxid));
      return;
    }
    if (!refusesReturnTo(zxid)) {
      incoming = storage.install(zxid);
    }
  }

  /** Stops this node if the leader's history ends before an entry that is committed here. */
  boolean refusesReturnTo(long zxid) {
    boolean loses = zxid < zab.application().committed();
    if (loses) {
      env.halt(zab.guard().refusal("server " + leader, zab.application().lineage()));
    }
    return loses;
  }

  void takeChunk(Message.SnapshotChunk chunk) {
    SnapshotFileWriter begun = incoming;
    if (begun == null) {
      unexpected(chunk);
    } else {
      busy = !begun.add(chunk.bytes(), this::goOn);
    }
  }

  void install() {
    SnapshotFileWriter whole = incoming;
    if (stage != Stage.SYNCHRONISATION || whole == null) {
      unexpected(new Message.SnapshotEnd());
      return;
    }
    busy = true;
    incoming = null;
    storage.finish(
        whole,
        chunks -> {
          zab.restore(whole.zxid(), chunks);
          goOn();
        });
  }

  void proposed(Message.Proposal proposal) {
    if (stage == Stage.DISCOVERY || !storage.history().accepts(proposal.zxid())) {
      // A hole must never get into the history (ZOOKEEPER-4925).
      unexpected(proposal);
      return;
    }
    storage.append(new LogEntry(proposal.zxid(), proposal.payload()));
    switch (stage) {
      case DISCOVERY, SYNCHRONISATION -> {}
      // Durable first: the log through the zxid, before ACK. Acknowledgements of proposals cannot
      // overtake that of NEWLEADER, since durability comes in the order of the log
      // (ZOOKEEPER-4685).
      case NEW_LEADER_SEEN -> storage.whenDurable(new Durable(this, proposal.zxid()));
      case NEW_LEADER_ACKNOWLEDGED, BROADCAST -> whenLogged(new Durable(this, proposal.zxid()));
    }
  }

  void whenLogged(Runnable action) {
    storage.whenDurable(action);
  }

  /** Whether the leader has sent UPTODATE. */
  boolean serving() {
    return stage == Stage.BROADCAST;
  }

  /** One acknowledgement covers all entries that became durable together. */
  @Override
  void durable(long zxid) {
    if (zab.plays(this) && zxid > acknowledged) {
      acknowledged = Math.max(zxid, storage.durableZxid());
      send(new Message.Ack(acknowledged));
    }
  }

  private void newLeader(long newEpoch) {
    if (stage != Stage.SYNCHRONISATION || newEpoch != epoch) {
      unexpected(new Message.NewLeader(newEpoch));
      return;
    }
    stage = Stage.NEW_LEADER_SEEN;
    // Durable first: the whole history, then currentEpoch, before ACK(NEWLEADER).
    storage.enterEpoch(epoch);
    storage.whenDurable(unlessEnded(this::ackNewLeader));
  }

  void ackNewLeader() {
    stage = Stage.NEW_LEADER_ACKNOWLEDGED;
    send(new Message.AckNewLeader(epoch));
    env.trace("newleader-acked", epoch);
  }

  private void upToDate(long committed) {
    if (stage != Stage.NEW_LEADER_ACKNOWLEDGED) {
      unexpected(new Message.UpToDate(committed));
      return;
    }
    stage = Stage.BROADCAST;
    serve(committed);
  }

  void serve(long committed) {
    zab.commitThrough(committed);
    zab.activate(false, epoch);
  }

  long epoch() {
    return epoch;
  }

  private void committed(long zxid) {
    if (stage != Stage.BROADCAST || !storage.history().reaches(zxid)) {
      unexpected(new Message.Commit(zxid));
      return;
    }
    zab.commitThrough(zxid);
  }

  private void barrierDone(Message.BarrierDone done) {
    // The link is FIFO: every COMMIT up to that position came before.
    if (stage != Stage.BROADCAST || !zab.reached(done.committed())) {
      unexpected(done);
      return;
    }
    zab.application().barrierReached(done.token());
  }

  @Override
  void end() {
    super.end();
    storage.cancelInstall();
    if (link != NO_LINK) {
      env.closeLink(link);
    }
  }

  @Override
  void notified(Notification said) {
    boolean leaderLooksAgain =
        said.sender() == leader
            && said.state() == Notification.State.LOOKING
            && said.round() > zab.round();
    if (leaderLooksAgain && stage != Stage.BROADCAST) {
      zab.elect();
    } else {
      answer(said, leader);
    }
  }

  @Override
  void submit(byte[] request) {
    ask(new Message.Submit(request));
  }

  @Override
  void barrier(long token) {
    ask(new Message.Barrier(token));
  }

  /** Sends a client's request to the leader. */
  void ask(Message message) {
    send(message);
  }

  @Override
  void aside(byte[] message) {
    send(new Message.Aside(message));
  }

  @Override
  Notification.State state() {
    return Notification.State.FOLLOWING;
  }

  @Override
  String mode() {
    return zab.votes(zab.self()) ? "follower" : "observer";
  }
}
