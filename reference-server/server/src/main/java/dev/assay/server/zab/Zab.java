package dev.assay.server.zab;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.broadcast.Configuration;
import dev.assay.server.broadcast.HistoryGuard;
import dev.assay.server.broadcast.Members;
import dev.assay.server.env.Env;
import dev.assay.server.env.Event;
import dev.assay.server.log.CorruptionException;
import dev.assay.server.log.LogEntry;
import dev.assay.server.log.Storage;
import dev.assay.server.log.Zxid;
import dev.assay.server.replication.ReplicationSettings;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** One ZAB node: the state shared by all roles, and the transitions between them. */
public class Zab implements AtomicBroadcast, Members.Host {
  private final Env env;
  private ReplicationSettings settings;
  private final Members members;
  private final Application application;
  private final HistoryGuard guard;
  private @Nullable Storage storage;
  private Role role;
  private long round;
  private long applied;
  private long committed;
  private long appliedSinceSnapshot;
  private long appliedBytes;
  private long activeEpoch;
  private boolean active;

  /** The leader whose lost link began this election; this node itself when there is none. */
  private int lost;

  private boolean delivering;

  Zab(Env env, ReplicationSettings settings, Application application) {
    this.env = env;
    this.settings = settings;
    this.application = application;
    this.guard =
        new HistoryGuard(
            env, settings.self(), () -> this.settings.voters(), this::knows, application);
    this.members =
        Members.of(env, settings.self(), settings.tickNanos(), application, this, settings.bugs());
    this.role = new Role(this);
  }

  /** Creates an unstarted node with the enabled seeded bugs. */
  public static Zab of(Env env, ReplicationSettings settings, Application application) {
    return settings.bugs().isEmpty()
        ? new Zab(env, settings, application)
        : new FaultyZab(env, settings, application);
  }

  @Override
  public void start() {
    members.start();
    Storage.Opened opened;
    try {
      opened = open();
    } catch (CorruptionException | IllegalArgumentException damaged) {
      refuse(String.valueOf(damaged.getMessage()));
      return;
    }
    begin(opened);
  }

  /** Halts on damaged data: a node that forgot what it has acknowledged must not vote. */
  void refuse(String damage) {
    env.halt("the data is corrupt: " + damage + "; " + whatToDo());
  }

  void begin(Storage.Opened opened) {
    String refusal = opened.refusal(false);
    if (refusal != null) {
      env.halt(refusal);
      return;
    }
    storage = opened.storage();
    applied = opened.snapshot();
    committed = applied;
    storage.whenDurable(() -> {
      commitThrough(Math.min(storage().recordedCommit(), storage().history().last()));
      elect();
    });
  }

  /**
   * Advice for the operator. A node without its data could help elect a lagging leader, so the data
   * may be discarded only if the rest of the ensemble has, and keeps, all that was acknowledged.
   */
  private String whatToDo() {
    if (!votes(self())) {
      return "this server is an observer, so the voters have all its data: move the 'state' folder"
          + " out of its data directory and restart it to fetch the data again";
    }
    return switch (settings().voters().size()) {
      case 1 -> "no other server has the data: restore the data directory from a backup";
      case 2 ->
          "the other server has every acknowledged write: if its data is intact, move the 'state'"
              + " folder out of this server's data directory and start both servers";
      default ->
          "if the other servers are serving clients, move the 'state' folder out of this server's"
              + " data directory and restart this server while they serve: it will fetch their"
              + " data. If they are not serving, moving the folder could lose acknowledged writes:"
              + " restore the data directory from a backup instead";
    };
  }

  private Storage.Opened open() throws CorruptionException {
    Storage.Opened opened =
        Storage.open(env, settings.segmentBytes(), settings.budget(), settings.bugs());
    if (opened.snapshot() > 0 && opened.refusal(false) == null) {
      application.restore(opened.snapshot(), opened.chunks());
    }
    return opened;
  }

  @Override
  public void on(Event event) {
    if (members.handles(event)) {
      return;
    }
    switch (event) {
      case Event.Synced synced -> storage().synced(synced.token());
      case Event.DiskFailed failed -> env.halt("the disk failed: " + failed.reason());
      case Event.TimerFired fired -> role.timers.fired(fired.token());
      case Event.LinkUp up -> role.linkUp(up.link());
      case Event.LinkDown down -> role.linkDown(down.link());
      case Event.LinkAccepted accepted -> role.linkAccepted(accepted.link());
      case Event.LinkMessage message -> received(message.link(), message.message());
      case Event.Datagram datagram -> notified(datagram.message());
      case Event.FromClient _, Event.ClientGone _, Event.ClientRead _ ->
          throw new IllegalArgumentException("not a broadcast event");
    }
    // Not while recovering, when the log is only partly applied.
    boolean changed = round > 0 && members.refresh();
    if (role instanceof Leader leader) {
      leader.afterEvent(changed);
    }
    snapshotWhenDue();
  }

  private void received(long link, byte[] bytes) {
    Message message;
    try {
      byte[] admitted = guard.admit(bytes, active);
      message = admitted == null ? null : MessageCodec.decode(admitted);
    } catch (IllegalArgumentException malformed) {
      env.trace("malformed-message", link);
      message = null;
    }
    if (message == null) {
      env.closeLink(link);
      role.linkDown(link);
    } else {
      role.received(link, message);
    }
  }

  private void notified(byte[] bytes) {
    Notification said;
    try {
      byte[] admitted = guard.admit(bytes, active);
      if (admitted == null) {
        return;
      }
      said = Notification.of(admitted);
    } catch (IllegalArgumentException malformed) {
      env.trace("malformed-notification", bytes.length);
      return;
    }
    if (knows(said.sender()) && said.sender() != self()) {
      role.notified(said);
    }
  }

  @Override
  public void submit(byte[] request) {
    if (active) {
      role.submit(request);
    }
  }

  @Override
  public void barrier(long token) {
    if (active) {
      role.barrier(token);
    }
  }

  @Override
  public void toLeader(byte[] message) {
    if (active) {
      role.aside(message);
    }
  }

  @Override
  public void open(ObjLongConsumer<byte[]> each) {
    long last = applied;
    while (storage != null && storage.history().reachesAbove(last)) {
      LogEntry entry = storage.history().next(last);
      last = entry.zxid();
      each.accept(entry.payload(), last);
    }
  }

  @Override
  public int commonLevel() {
    return active && role instanceof Leader leader ? leader.commonLevel() : 1;
  }

  @Override
  public Status status() {
    return new Status(active ? role.mode() : "looking", activeEpoch, applied);
  }

  @Override
  public Followers followers() {
    return role instanceof Leader leader ? leader.progress() : Followers.NONE;
  }

  /** The bytes in memory of log entries, and of requests that wait to become entries. */
  public long heldBytes() {
    long waiting = role instanceof Leader leader ? leader.heldBytes() : 0;
    return storage == null ? 0 : storage.history().heldBytes() + waiting;
  }

  // Used by the roles.

  Env env() {
    return env;
  }

  ReplicationSettings settings() {
    return settings;
  }

  Application application() {
    return application;
  }

  @Override
  public HistoryGuard guard() {
    return guard;
  }

  Members members() {
    return members;
  }

  /** Whether the node may follow a leader of this ensemble. */
  boolean knows(int node) {
    return settings().knows(node) || members.knows(node);
  }

  @Override
  public boolean isActive() {
    return active;
  }

  @Override
  public boolean isLeading() {
    return role instanceof Leader;
  }

  @Override
  public void membersChanged() {
    settings = settings.with(members.current());
  }

  @Override
  public List<Integer> reachable() {
    return role instanceof Leader leader ? leader.reachable() : List.of();
  }

  int self() {
    return settings.self();
  }

  /** The nodes that elect a leader and form quorums. */
  List<Integer> voters() {
    return settings().voters();
  }

  boolean votes(int node) {
    return voters().contains(node);
  }

  Storage storage() {
    Storage opened = storage;
    if (opened == null) {
      throw new IllegalStateException("not started");
    }
    return opened;
  }

  long applied() {
    return applied;
  }

  /** The last applied zxid, below which a leader must not truncate. */
  long unalterable() {
    return applied;
  }

  long round() {
    return round;
  }

  void adoptRound(long newer) {
    round = newer;
  }

  Vote ownVote() {
    return voteFor(self());
  }

  Vote voteFor(int leader) {
    return new Vote(storage().currentEpoch(), storage().history().last(), leader);
  }

  void elect() {
    electWithout(self());
  }

  /** The link to a leader has ended: the election does not wait for its vote. */
  void electWithout(int leader) {
    lost = leader;
    become(election());
  }

  /**
   * Finds the change that the log ends with. An earlier one is committed, since an entry follows
   * it.
   */
  void readMembers() {
    if (!members.dynamic()) {
      return;
    }
    TreeMap<Long, Configuration.Change> changes = new TreeMap<>();
    open((entry, zxid) ->
        Optional.ofNullable(application.change(entry))
            .ifPresent(change -> changes.put(zxid, change.at(zxid))));
    Configuration.Change last = changes.get(storage().history().last());
    if (last != null && !last.to().equals(members.current())) {
      changes.pollLastEntry();
    }
    if (!changes.isEmpty()) {
      commitThrough(changes.lastKey());
    }
    var _ = members.refresh();
    members.proposed(last);
  }

  @Override
  public void heardOf(Configuration committed) {
    elect();
  }

  /** Whether an election waits briefly for this voter even though a quorum agrees. */
  boolean awaits(int voter) {
    return voter != lost;
  }

  Role election() {
    return new Election(this);
  }

  Role leader() {
    return new Leader(this);
  }

  Role follower(int leader) {
    return new Follower(this, leader);
  }

  /** Ends the present role and begins another. */
  void become(Role next) {
    role.end();
    role = next;
    if (active) {
      active = false;
      application.inactive();
    }
    env.trace(next.state().name().toLowerCase(Locale.ROOT), round);
    next.begin();
  }

  @SuppressWarnings("ReferenceEquality") // This very role: it may have ended.
  boolean plays(Role someone) {
    return role == someone;
  }

  void activate(boolean leader, long epoch) {
    long current = storage().currentEpoch();
    storage().require(epoch == current, "serving in epoch %d, but entered %d", epoch, current);
    active = true;
    guard.joined();
    activeEpoch = epoch;
    env.trace(leader ? "leader-active" : "follower-active", epoch);
    application.active(leader, epoch);
  }

  /** Delivers what is committed, in order. */
  void commitThrough(long zxid) {
    long last = storage().history().last();
    storage().require(zxid <= last, "commit of 0x%x, but the log ends at 0x%x", zxid, last);
    committed = Math.max(committed, zxid);
    if (delivering) {
      return;
    }
    delivering = true;
    while (mayDeliver()) {
      LogEntry entry = storage().history().next(applied);
      long next = entry.zxid();
      storage().require(Zxid.follows(applied, next), "applying 0x%x after 0x%x", next, applied);
      applied = next;
      appliedSinceSnapshot++;
      appliedBytes += entry.payload().length;
      application.deliver(entry.zxid(), entry.payload());
    }
    delivering = false;
    storage().applied(applied);
    if (application.lineage().identified()) {
      storage().committed(applied);
    }
  }

  /** Whether there is an entry that is committed and not applied. */
  boolean mayDeliver() {
    return applied < committed;
  }

  /** Whether all up to a committed position is applied. */
  boolean reached(long position) {
    return position <= applied;
  }

  /** Replaces the state with a leader's snapshot. */
  void restore(long zxid, Iterator<byte[]> chunks) {
    env.trace(zxid < applied ? "rolled-back" : "restored", zxid);
    applied = zxid;
    committed = zxid;
    appliedSinceSnapshot = 0;
    appliedBytes = 0;
    application.restore(zxid, chunks);
  }

  private void snapshotWhenDue() {
    boolean due =
        appliedSinceSnapshot >= settings.snapshotEvery() || storage().snapshotDue(appliedBytes);
    if (due && !storage().snapshotting()) {
      appliedSinceSnapshot = 0;
      appliedBytes = 0;
      storage().snapshot(shownBySnapshot(), application.snapshot());
    }
  }

  /** The position of a snapshot taken now. */
  long shownBySnapshot() {
    return applied;
  }
}
