package dev.assay.core.steer;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.lease.LockStates;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Generator.Next;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import dev.assay.core.steer.ClientSlot.Job;
import dev.assay.core.view.ClusterView;
import dev.assay.core.view.Elections;
import dev.assay.core.view.Reachability;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the clients' operations during stretches. A request to a node that cannot serve blocks
 * its client for seconds, so clients wait while there is no leader, and are free when one is
 * elected. The first client of each node only sends {@link Rereads}. If the clients {@linkplain
 * #sessions hold sessions}, it instead works through all faults, as a stale holder of a lock or a
 * watch would.
 *
 * <p>Clients that {@linkplain #selfPaced hold leases} are never held back or replaced, since the
 * claims on leases assume that. A cue that needs writes makes them pass a lock on. After an
 * election that is the next lock, so that the holder of the previous one shows a lost grant.
 *
 * <p>Unlike other generators it has state. That is safe because it emits only operations that are
 * due, which the scheduler never discards. Confined to the driver.
 */
public final class ClientSteering implements Generator {
  /** Reads are dropped from the workload's mix at most this often in a row. */
  private static final int MOST_SKIPPED = 20;

  /** In a search, a client whose node has not served it this often retries only after a pause. */
  private static final int PROMPT_RETRIES = 5;

  private static final long RETRY_PAUSE_NANOS = 100 * Steering.MILLI;

  final ServingNodes nodes;
  final WantedWrites wanted;
  final BlockedClients blocked;
  final UnreadKeys unread;
  final Backoff backoff = new Backoff();

  /** Whether the clients hold leases, so that a long time without a write need not be a stall. */
  final boolean selfPaced;

  private final Pacing pacing;
  private final Rereads rereads;
  private final ClusterView view;
  private final Elections elections;
  private final Reachability reach;
  private final List<ClientSlot> slots = new ArrayList<>();
  private final RandomGenerator random;
  private final List<String> reads;

  /** Whether the workload lets Assay add and drop reads, and retire keys. */
  private final boolean keyed;

  /**
   * Whether the clients may hold sessions and locks, and wait for each other. A refusal then counts
   * as a write, because a lock may stay taken until its holder's session has expired.
   */
  private final boolean sessions;

  private final boolean following;
  private final int variedKeys;
  private Generator work;
  private Mix mix = Mix.USUAL;
  private boolean released;

  /** Whether it serves a search at exact events. */
  private boolean searching;

  private boolean rollCall;
  private int keys = 1;
  private boolean newKeys;
  private long operations;

  public ClientSteering(
      RunSpec spec, Workload workload, Generator work, ClusterView view, Elections elections) {
    String keyRead = workload.keyRead().orElse("");
    this.work = work;
    this.selfPaced = HoldsLeases.in(workload);
    this.view = view;
    this.elections = elections;
    this.reach = view.reach();
    this.random = new Seed(spec.seed()).fork("steering").random();
    this.pacing = new Pacing(spec.rate(), random);
    this.nodes = new ServingNodes(view);
    this.wanted = new WantedWrites(random);
    this.blocked = new BlockedClients(slots, view, nodes, wanted);
    this.rereads = new Rereads(keyRead, view, nodes, pacing, random);
    this.unread = rereads.unread;
    this.reads = workload.reads();
    this.keyed = !keyRead.isEmpty();
    this.following = view.cluster().clientsFollowLeader();
    this.variedKeys = spec.variety().keys();
    this.sessions = !workload.abilities().contains(Workload.Ability.STRETCHES);
    Job special = keyed ? Job.READER : sessions ? Job.RESIDENT : Job.WRITER;
    List<String> names = view.cluster().nodes();
    for (int slot = 0; slot < spec.concurrency(); slot++) {
      boolean first = slot < names.size();
      Job job = first && slot + names.size() < spec.concurrency() ? special : Job.WRITER;
      slots.add(
          new ClientSlot(names.get(slot % names.size()), selfPaced ? Job.RESIDENT : job, first));
    }
  }

  /** Hands the clients back to the workload, as {@code paced} wraps it. */
  public void release(UnaryOperator<Generator> paced) {
    released = true;
    work = paced.apply(work);
    keys = 0;
    newKeys = true;
  }

  /**
   * Lets the operations that cues ask for go through followers too, and far exceed the rate, which
   * then paces only the mix.
   */
  void search() {
    searching = true;
    pacing.allowBursts();
    if (!following) {
      wanted.allowForwarding();
    }
  }

  /** Whether the last stretch has already read this key from every node. */
  public boolean isSwept(String key) {
    return unread.isSwept(key) && !unread.isDisputed(key);
  }

  /** Call when faults follow that the sweeps so far say nothing about. */
  public void distrustSweeps() {
    unread.distrust();
  }

  Mix mix() {
    return mix;
  }

  void mix(Mix other) {
    mix = other;
  }

  /** Uses this many new keys after each election, or with 0 stays on one key. */
  void keys(int count) {
    keys = count;
    newKeys = true;
  }

  /** Moves to new keys, since further writes would hide that an earlier one was lost. */
  void elected() {
    newKeys |= keys > 0;
    nodes.elected();
    slots.forEach(slot -> slot.unserved = 0);
    if (searching) {
      unread.elected(view.leader());
    } else {
      unread.changed();
    }
  }

  /**
   * Makes every node read the latest keys again. With {@code rollCall}, that includes nodes that
   * redirect, although a redirected client is slow to find the next leader.
   */
  void check(boolean rollCall) {
    this.rollCall = rollCall;
    slots.forEach(slot -> nodes.expectAnswer(slot.node));
    unread.changed();
  }

  /** Whether every node that is worth reading has answered its reads. */
  boolean checked() {
    return slots.stream().allMatch(slot -> checked(slot.node));
  }

  /**
   * Whether every node has answered, and every writer has started and has no request open from
   * before this time.
   */
  boolean ready(long sinceNanos) {
    if (hidesFollowers()) {
      return false;
    }
    return !keyed
        || slots.stream()
            .filter(slot -> !slot.isReader())
            .allMatch(slot ->
                slot.started
                    && !nodes.owesAnswer(slot.node)
                    && (slot.open == null || slot.open.time() >= sinceNanos));
  }

  /**
   * Whether no answer shows that a follower is back, so that a wait for it takes its whole time.
   */
  boolean hidesFollowers() {
    return nodes.redirects() || (following && !keyed);
  }

  boolean checked(String node) {
    return !rereads.arePossible()
        || !nodes.isReadable(node)
        || (!unread.any(node)
            && slots.stream().noneMatch(slot -> slot.checking && slot.node.equals(node)));
  }

  long operations() {
    return operations;
  }

  @Override
  public Next next(Context context) {
    if (newKeys && keyed) {
      work = work.update(context, Generators.newKeys(keyCount()));
    }
    newKeys = false;
    if (released) {
      return work.next(context);
    }
    if (selfPaced) {
      return atOwnPace(context);
    }
    long now = context.nowNanos();
    List<Integer> free = new ArrayList<>(pacing.hasBudget(now) ? context.free() : List.of());
    free.removeIf(process -> backoff.holds(process % slots.size(), now));
    free.removeIf(process -> pauses(slots.get(process % slots.size()), now));
    Collections.rotate(free, random.nextInt(slots.size()));
    // Readers come first, so that a long tail includes the leader's.
    free.sort(Comparator.comparing(process -> !slots.get(process % slots.size()).isReader()));
    for (int process : free) {
      Context own = new Context(now, List.of(process), context.slots(), context.nodes());
      Operation operation = choose(slots.get(process % slots.size()), own);
      if (operation != null) {
        operations++;
        backoff.sent(process % slots.size(), now);
        pacing.pay(now);
        return new Next.Emit(operation, process, now, this);
      }
    }
    return new Next.Pending(pacing.retryNanos(now), this);
  }

  private Next atOwnPace(Context context) {
    if (wanted.isOpen() || mix == Mix.BURST) {
      work = work.update(context, Generators.turnover(elections.count()));
    }
    Next next = work.next(context);
    if (next instanceof Next.Emit emit) {
      operations++;
      work = emit.after();
      return emit.then(this);
    }
    return next instanceof Next.Pending(long retryAt, _) ? new Next.Pending(retryAt, this) : next;
  }

  /** Without a leader it never pauses, since only its writes may show the next one. */
  private boolean pauses(ClientSlot slot, long nowNanos) {
    return searching
        && view.isLed()
        && slot.unserved >= PROMPT_RETRIES
        && nowNanos < slot.unservedNanos + RETRY_PAUSE_NANOS;
  }

  /** The run's variety overrides the number in a cue, unless that asks for one hot key. */
  private int keyCount() {
    if (released) {
      return variedKeys;
    }
    return keys == 0 ? 1 : variedKeys > 0 ? variedKeys : keys;
  }

  private @Nullable Operation choose(ClientSlot slot, Context context) {
    if (reach.isDead(slot.node)) {
      return slot.connected ? rereads.latest() : null;
    }
    if (wanted.takeTail(slot, view.leader())) {
      return fromWorkload(context, true);
    }
    if (!nodes.serves(slot.node)) {
      return slot.job == Job.RESIDENT ? inTurn(context) : rereads.probe(slot);
    }
    rereads.caughtUp(slot);
    if (!view.isLed()) {
      // Only a write can show that there is a leader.
      return slot.isReader() ? null : fromWorkload(context, true);
    }
    return mixed(slot, context);
  }

  private @Nullable Operation mixed(ClientSlot slot, Context context) {
    long now = context.nowNanos();
    boolean takesQuota =
        slot.node.equals(view.leader()) || (wanted.isForwarded() && hadTimeToLearn(slot, now));
    boolean quiet = mix == Mix.IDLE || mix == Mix.READONLY;
    if (quiet && wanted.missing() > 0 && !slot.isReader() && takesQuota) {
      return openForQuota() < wanted.missing() ? fromWorkload(context, true) : null;
    }
    boolean owesAnswer =
        nodes.owesAnswer(slot.node) && slots.indexOf(slot) >= slots.size() - context.nodes().size();
    boolean inRollCall = owesAnswer && rollCall && nodes.redirects();
    if (mix == Mix.IDLE || !(knowsLeader(slot, now) || inRollCall)) {
      return null;
    }
    if (rereads.arePossible()
        && (!slot.started || (owesAnswer && pacing.takeTurn(now)))
        && mix == Mix.USUAL) {
      // Starts the client now rather than at the moment when it is needed.
      return rereads.latest();
    }
    return (slot.isReader() && mix != Mix.BURST) || mix == Mix.READONLY
        ? rereads.next(slot, mix == Mix.READONLY, now)
        : usual(slot, context);
  }

  /** A follower gets a quarter of an election to learn who leads. */
  private boolean hadTimeToLearn(ClientSlot slot, long nowNanos) {
    return nowNanos - slot.absentNanos > elections.pace().nanos() / 4;
  }

  /** A follower that does not know its leader yet may drop requests, so its reader goes first. */
  private boolean knowsLeader(ClientSlot slot, long nowNanos) {
    return nodes.isBlind()
        || !view.reportsRoles()
        || view.claims(slot.node)
        || (nodes.answers(slot.first || !keyed ? view.leader() : slot.node)
            && hadTimeToLearn(slot, nowNanos));
  }

  private long openForQuota() {
    return slots.stream()
        .filter(
            slot -> slot.writing && slot.open != null && slot.open.time() >= wanted.quotaNanos())
        .count();
  }

  /**
   * A client that follows the leader stays with its own node if it is used only while that leads.
   */
  private @Nullable Operation usual(ClientSlot slot, Context context) {
    if (mix == Mix.BURST) {
      return fromWorkload(context, true);
    }
    boolean pinned = following && !nodes.isBlind() && slots.size() >= context.nodes().size();
    return pinned && !view.claims(slot.node) ? null : inTurn(context);
  }

  private @Nullable Operation inTurn(Context context) {
    return pacing.takeTurn(context.nowNanos()) ? fromWorkload(context, false) : null;
  }

  private @Nullable Operation fromWorkload(Context context, boolean write) {
    for (int skipped = 0; ; skipped++) {
      Next next = work.next(context);
      if (!(next instanceof Next.Emit emit) || emit.atNanos() > context.nowNanos()) {
        work = next instanceof Next.Pending pending ? pending.after() : work;
        return null;
      }
      work = emit.after();
      if (!write || !keyed || !reads.contains(emit.operation().f()) || skipped == MOST_SKIPPED) {
        return emit.operation();
      }
    }
  }

  @Override
  public Generator update(Context context, Entry entry) {
    work = work.update(context, entry);
    if (entry.actor() instanceof Actor.Client(int process, _) && entry.type() != EntryType.EVENT) {
      ClientSlot slot = slots.get(process % slots.size());
      Entry invoked = slot.open;
      slot.open = entry.type() == EntryType.INVOKE ? entry : null;
      if (keyed
          && entry.key() != null
          && !reads.contains(entry.f())
          && (slot.open != null || entry.type() == EntryType.OK)) {
        unread.written(entry.key());
      }
      // A holder's library may answer this without asking a server.
      if (invoked != null && !(selfPaced && LockStates.WORK.contains(entry.f()))) {
        completed(slot, invoked, entry);
      }
      slot.writing = slot.open != null && !reads.contains(entry.f());
    }
    return this;
  }

  private void completed(ClientSlot slot, Entry invoked, Entry entry) {
    boolean ok =
        entry.type() == EntryType.OK
            || (sessions && !selfPaced && !slot.checking && Boolean.TRUE.equals(entry.answered()));
    if (slot.checking && entry.key() != null) {
      unread.answered(slot.node, entry.key(), ok, entry.value());
    }
    if (ok) {
      blocked.succeeded(slot, entry.time() - invoked.time());
      nodes.answered(slot.node, entry.time());
    } else if (!Boolean.TRUE.equals(entry.answered())) {
      elections.askSoon(List.of(view.leader()));
    }
    slot.unserved = ok || Boolean.TRUE.equals(entry.answered()) ? 0 : slot.unserved + 1;
    slot.unservedNanos = entry.time();
    slot.checking = false;
    slot.spared = false;
    slot.answeredBy = Objects.requireNonNullElse(entry.answeredBy(), "");
    slot.started = ok || (slot.started && entry.type() == EntryType.FAIL);
    slot.connected = entry.type() != EntryType.INFO && !reach.isDead(slot.node);
    if (ok && slot.writing) {
      wanted.acknowledge(invoked.time());
      elections.written(invoked.time(), entry.answeredBy());
      rereads.acknowledged(entry.key());
    } else if (ok) {
      nodes.readAnswered(slot.node, slot.answeredBy);
    }
  }
}
