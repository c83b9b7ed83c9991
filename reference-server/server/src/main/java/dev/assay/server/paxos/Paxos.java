package dev.assay.server.paxos;

import dev.assay.server.broadcast.AtomicBroadcast;
import dev.assay.server.broadcast.Configuration;
import dev.assay.server.broadcast.HistoryGuard;
import dev.assay.server.broadcast.Members;
import dev.assay.server.env.Env;
import dev.assay.server.env.Event;
import dev.assay.server.log.CorruptionException;
import dev.assay.server.log.Storage;
import dev.assay.server.replication.ReplicationSettings;
import java.util.Iterator;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** One Multi-Paxos node: the state shared by all roles, and the transitions between them. */
public class Paxos implements AtomicBroadcast, Members.Host {
  private final Env env;
  private ReplicationSettings settings;
  private final Members members;
  private final Application application;
  private final HistoryGuard guard;
  private @Nullable Slots slots;
  private Role role = new Starting();

  /** The slot of the last entry that was delivered. */
  private long position;

  /** The greatest number that this node has heard of. */
  private long greatest;

  /** The failed attempts to lead since the node last served. */
  private int failures;

  private long appliedSinceSnapshot;
  private long appliedBytes;
  private long activeNumber;
  private boolean active;

  Paxos(Env env, ReplicationSettings settings, Application application) {
    this.env = env;
    this.settings = settings;
    this.application = application;
    this.guard =
        new HistoryGuard(
            env, settings.self(), () -> this.settings.voters(), this::knows, application);
    this.members =
        Members.of(env, settings.self(), settings.tickNanos(), application, this, settings.bugs());
  }

  /** Creates an unstarted node with the enabled seeded bugs. */
  public static Paxos of(Env env, ReplicationSettings settings, Application application) {
    return settings.bugs().isEmpty()
        ? new Paxos(env, settings, application)
        : new FaultyPaxos(env, settings, application);
  }

  @Override
  public void start() {
    members.start();
    try {
      Storage.Opened opened =
          Storage.open(env, settings.segmentBytes(), settings.budget(), settings.bugs());
      String refusal = opened.refusal(true);
      if (refusal != null) {
        env.halt(refusal);
        return;
      }
      Shown shown = new Shown(0, 0);
      if (opened.snapshot() > 0) {
        shown = Shown.of(opened.chunks().next());
        position = shown.position();
        application.restore(position, opened.chunks());
      }
      Slots found = slots(opened, shown);
      slots = found;
      found.whenDurable(() -> {
        learn(0, Long.MAX_VALUE);
        look();
      });
    } catch (CorruptionException | IllegalArgumentException damaged) {
      env.halt(
          "the data is corrupt: %s; if the other servers are serving clients, move the"
                  .formatted(damaged.getMessage())
              + " 'state' folder out of this server's data directory and restart this server while"
              + " they serve. If they are not serving, moving the folder could lose acknowledged"
              + " writes: restore the data directory from a backup instead");
    }
  }

  Slots slots(Storage.Opened opened, Shown shown) {
    return new Slots(opened, settings.budget(), shown);
  }

  @Override
  public void on(Event event) {
    if (members.handles(event)) {
      return;
    }
    switch (event) {
      case Event.Synced synced -> {
        slots().storage().synced(synced.token());
        role.diskWorked();
      }
      case Event.DiskFailed failed -> env.halt("the disk failed: " + failed.reason());
      case Event.TimerFired fired -> role.fired(fired.token());
      case Event.LinkUp up -> role.linkUp(up.link());
      case Event.LinkDown down -> role.linkDown(down.link());
      case Event.LinkAccepted accepted -> {
        if (!role.linkAccepted(accepted.link())) {
          env.closeLink(accepted.link());
        }
      }
      case Event.LinkMessage message -> received(message.link(), message.message());
      case Event.Datagram datagram -> called(datagram.message());
      case Event.FromClient _, Event.ClientRead _, Event.ClientGone _ ->
          throw new IllegalArgumentException("not a broadcast event");
    }
    // Not while recovering, when the log is only partly applied.
    boolean changed = !(role instanceof Starting) && members.refresh();
    if (role instanceof Leading leader) {
      leader.afterEvent(changed);
    }
    snapshotWhenDue();
  }

  private void received(long link, byte[] bytes) {
    Message message;
    try {
      byte[] admitted = guard.admit(bytes, active);
      message = admitted == null ? null : Message.of(admitted);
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

  private void called(byte[] bytes) {
    Call call;
    try {
      byte[] admitted = guard.admit(bytes, active);
      if (admitted == null) {
        return;
      }
      call = Call.of(admitted);
    } catch (IllegalArgumentException malformed) {
      env.trace("malformed-call", bytes.length);
      return;
    }
    if (knows(call.node()) && call.node() != self()) {
      greatest = Math.max(greatest, call.number());
      if (call.kind() == Call.Kind.PREPARE) {
        prepare(call);
      } else {
        role.called(call);
      }
    }
  }

  /**
   * Phase 1 at an acceptor. Refusing is always safe. It also refuses if its leader is healthy, or
   * if it knows decisions that the proposer lacks, since it would have to send them all.
   */
  private void prepare(Call call) {
    boolean follows = role instanceof Following to && to.follows(call.node(), call.number());
    if (follows) {
      return;
    }
    // After a change of members, the leader prepares a new number.
    boolean renewed = members.dynamic() && role instanceof Following to && to.follows(call.node());
    Slots own = slots();
    if (call.number() >= own.promised()
        && call.chosen() >= Math.max(own.chosen(), members.current().version())
        && (role.free() || renewed)) {
      own.promise(call.number());
      become(new Following(this, call.node(), call.number()));
    } else {
      call(Call.Kind.REFUSE, call.node(), own.promised());
    }
  }

  void call(Call.Kind kind, int node, long number) {
    env.datagram(node, guard.tagged(new Call(kind, self(), number, slots().chosen()).toBytes()));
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
    Slots own = slots;
    if (own != null) {
      long slot = own.chosen() + 1;
      for (byte[] value = own.value(slot); value != null; value = own.value(++slot)) {
        if (value.length > 0) {
          each.accept(value, slot);
        }
      }
    }
  }

  @Override
  public int commonLevel() {
    return active && role instanceof Leading leading ? leading.commonLevel() : 1;
  }

  @Override
  public Status status() {
    return new Status(active ? role.mode() : "looking", activeNumber, position);
  }

  @Override
  public Followers followers() {
    return role instanceof Leading leader ? leader.progress() : Followers.NONE;
  }

  /** The bytes in memory of the log and of the values to be proposed. */
  public long heldBytes() {
    return slots == null ? 0 : slots().storage().history().heldBytes() + role.heldBytes();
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
    return role instanceof Leading;
  }

  @Override
  public void membersChanged() {
    settings = settings.with(members.current());
  }

  @Override
  public List<Integer> reachable() {
    return role instanceof Leading leader ? leader.reachable() : List.of();
  }

  /** Called periodically: an idle node records the chosen slot to protect what it has learned. */
  void recordChosen() {
    if (application.lineage().identified()) {
      slots().recordChosen();
    }
  }

  int self() {
    return settings.self();
  }

  boolean votes(int node) {
    return settings.voters().contains(node);
  }

  Slots slots() {
    Slots found = slots;
    if (found == null) {
      throw new IllegalStateException("not started");
    }
    return found;
  }

  int failures() {
    return failures;
  }

  /** An attempt to lead has failed. */
  void fail() {
    failures++;
    look();
  }

  void look() {
    become(new Looking(this));
  }

  /** Finds the change in the first open slot, and applies it if it is known to be chosen. */
  void readMembers() {
    if (!members.dynamic()) {
      return;
    }
    long next = slots().chosen() + 1;
    byte[] value = slots().value(next);
    Configuration.Change change = value == null ? null : application.change(value);
    if (change != null && change.to().at(next).equals(members.current())) {
      learn(slots().accepted(next), next);
    }
    var _ = members.refresh();
    members.proposed(change == null ? null : change.at(next));
  }

  @Override
  public void heardOf(Configuration committed) {
    look();
  }

  boolean mayLead() {
    return votes(self()) && !members.behind();
  }

  void lead() {
    become(leading(nextNumber(Math.max(slots().promised(), greatest) + 1)));
  }

  /** This node's first own number from {@code least} on; unused if above its promise. */
  long nextNumber(long least) {
    long own = settings.voters().indexOf(self());
    return least + Math.floorMod(own - least, (long) settings.voters().size());
  }

  Role leading(long number) {
    return new Leading(this, number);
  }

  private void become(Role next) {
    role.end();
    role = next;
    deactivate();
    next.begin();
  }

  void deactivate() {
    if (active) {
      active = false;
      application.inactive();
    }
  }

  @SuppressWarnings("ReferenceEquality") // This very role: it may have ended.
  boolean plays(Role someone) {
    return role == someone;
  }

  void activate(boolean leader, long number) {
    active = true;
    guard.joined();
    activeNumber = number;
    failures = 0;
    env.trace(leader ? "leader-active" : "follower-active", number);
    application.active(leader, number);
  }

  /** Delivers the decisions up to a slot, as far as they are known here. */
  void learn(long number, long through) {
    Slots own = slots();
    while (own.chosen() < through && own.learnNext(number)) {
      long slot = own.chosen();
      own.storage().require(slot > position, "applying slot %d after %d", slot, position);
      byte[] value = own.value(slot);
      if (value == null) {
        throw new IllegalStateException("the log has no slot " + slot);
      }
      appliedSinceSnapshot++;
      appliedBytes += value.length;
      if (value.length > 0) {
        position = slot;
        application.deliver(position, value);
      }
    }
  }

  /** Replaces the state with a leader's snapshot. */
  void restore(Shown shown, Iterator<byte[]> chunks) {
    position = shown.position();
    appliedSinceSnapshot = 0;
    appliedBytes = 0;
    application.restore(position, chunks);
  }

  /** The header of a snapshot taken now. */
  Shown shown() {
    return new Shown(slots().chosen(), position);
  }

  /** The initial role: a node sends nothing until its recovered data is durable. */
  private static final class Starting implements Role {
    @Override
    public void begin() {}

    @Override
    public void end() {}

    @Override
    public void called(Call call) {}

    @Override
    public boolean free() {
      return false;
    }

    @Override
    public void fired(long token) {}

    @Override
    public String mode() {
      return "looking";
    }
  }

  private void snapshotWhenDue() {
    Storage storage = slots().storage();
    boolean due =
        appliedSinceSnapshot >= settings.snapshotEvery() || storage.snapshotDue(appliedBytes);
    boolean busy = storage.snapshotting() || (role instanceof Following to && to.installing());
    if (due && !busy && slots().snapshot(position, application::snapshot)) {
      appliedSinceSnapshot = 0;
      appliedBytes = 0;
    }
  }
}
