package dev.assay.core.steer;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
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
import dev.assay.core.view.Pace;
import dev.assay.core.view.Reachability;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the clients' operations during stretches. A request to a node that cannot serve blocks
 * its client for seconds, so clients wait while there is no leader, and are free when one is
 * elected. The first client of each node only reads: the keys that were written near a fault and,
 * while the node is cut off or paused, the key that the others have just written. If the clients
 * {@linkplain #sessions hold sessions}, it instead works through all faults, as a stale holder of a
 * lock or a watch would.
 *
 * <p>Unlike other generators it has state. That is safe because it emits only operations that are
 * due, which the scheduler never discards. Confined to the driver.
 */
public final class ClientSteering implements Generator {
  private static final long MILLI = 1_000_000;

  /** The rate holds on average: its unused share of this period may be spent at once. */
  private static final long SAVED_NANOS = 5_000 * MILLI;

  private static final int BURST_FACTOR = 20;

  /** Reads are dropped from the workload's mix at most this often in a row. */
  private static final int MOST_SKIPPED = 20;

  final Pace latency = new Pace(5 * MILLI);
  private final Pace writeLatency = new Pace(0);

  /** The time to a new client's first answer. */
  private final Pace startLatency = new Pace(2_000 * MILLI);

  private final ClusterView view;
  private final Elections elections;
  private final Reachability reach;
  final UnreadKeys unread;
  final Backoff backoff = new Backoff();
  private final List<ClientSlot> slots = new ArrayList<>();
  private final RandomGenerator random;
  private final List<String> reads;

  /** The workload's read of a key; empty unless it is {@link #keyed}. */
  private final String keyRead;

  /** Whether the workload lets Assay add and drop reads, and retire keys. */
  private final boolean keyed;

  /**
   * Whether the clients may hold sessions and locks, and wait for each other. A refusal then counts
   * as a write, because a lock may stay taken until its holder's session has expired.
   */
  private final boolean sessions;

  private final boolean following;
  private final long gapNanos;
  private final int variedKeys;

  /** What each operation costs of the rate. */
  private long priceNanos;

  private Generator work;
  private Mix mix = Mix.USUAL;
  private boolean released;

  /** For each node, when it first answered after it was last without the leader. */
  private final Map<String, Long> answering = new TreeMap<>();

  /**
   * The nodes that have not answered since the last {@link #check}, so {@code progress} takes them
   * to be recovering.
   */
  private final Set<String> silent = new TreeSet<>();

  /** Whether clients try even though no leader is known. */
  private boolean blind = true;

  /** Whether followers were seen to redirect reads, so that only leaders are worth reading. */
  private boolean redirects;

  /**
   * Whether it serves a search at exact events, and whether followers may take the present quota or
   * tail.
   */
  private boolean searching;

  private boolean forwarded;
  private boolean rollCall;
  private int keys = 1;
  private boolean newKeys;
  private int tail;
  private long operations;
  private long writes;
  private long wantedWrites;
  private long newWrites;
  private @Nullable String lastWritten;
  private long quotaNanos;
  private long paidNanos;
  private long dueNanos;

  public ClientSteering(
      RunSpec spec, Workload workload, Generator work, ClusterView view, Elections elections) {
    List<String> nodes = view.cluster().nodes();
    this.work = work;
    this.view = view;
    this.elections = elections;
    this.reach = view.reach();
    this.unread = new UnreadKeys(nodes);
    this.random = new Seed(spec.seed()).fork("steering").random();
    this.reads = workload.reads();
    this.keyRead = workload.keyRead().orElse("");
    this.keyed = !keyRead.isEmpty();
    this.following = view.cluster().clientsFollowLeader();
    this.gapNanos = spec.rate() > 0 ? Math.round(1e9 / spec.rate()) : 0;
    this.priceNanos = gapNanos;
    this.variedKeys = spec.variety().keys();
    this.sessions = !workload.abilities().contains(Workload.Ability.STRETCHES);
    Job special = keyed ? Job.READER : sessions ? Job.RESIDENT : Job.WRITER;
    for (int slot = 0; slot < spec.concurrency(); slot++) {
      boolean first = slot < nodes.size();
      Job job = first && slot + nodes.size() < spec.concurrency() ? special : Job.WRITER;
      slots.add(new ClientSlot(nodes.get(slot % nodes.size()), job, first));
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
    priceNanos = gapNanos / BURST_FACTOR;
  }

  /** Whether the last stretch has already read this key from every node. */
  public boolean isSwept(String key) {
    // Runs that were recorded without the back-off read no disputed key again, nor may replays.
    return unread.isSwept(key) && !(backoff.isEnabled() && unread.isDisputed(key));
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

  /** Sends writes to the leader until this many more are acknowledged, whatever the mix. */
  void quota(int count, long nowNanos) {
    forwarded = searching && !following && count > 0 && random.nextBoolean();
    quotaNanos = nowNanos;
    wantedWrites = count;
    newWrites = 0;
  }

  /** Lets the clients retry the writes that are open now, until these time out. */
  void spareOpenWrites() {
    slots.forEach(slot -> slot.spared = slot.open != null && !reads.contains(slot.open.f()));
  }

  boolean hasSparedWrites() {
    return slots.stream().anyMatch(slot -> slot.spared);
  }

  void blind(boolean tries) {
    blind = tries;
  }

  /** Uses this many new keys after each election, or with 0 stays on one key. */
  void keys(int count) {
    keys = count;
    newKeys = true;
  }

  /** Sends this many writes to the latest leader, or in a search to any node, even one cut off. */
  void tail(int count) {
    tail = count;
    forwarded = count > 0 ? searching && !following && random.nextInt(3) == 0 : forwarded;
  }

  /** Moves to new keys, since further writes would hide that an earlier one was lost. */
  void elected() {
    newKeys |= keys > 0;
    answering.clear();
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
    slots.forEach(slot -> silent.add(slot.node));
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
            .filter(slot -> !slot.reader)
            .allMatch(slot ->
                slot.started
                    && !silent.contains(slot.node)
                    && (slot.open == null || slot.open.time() >= sinceNanos));
  }

  /**
   * Whether no answer shows that a follower is back, so that a wait for it takes its whole time.
   */
  boolean hidesFollowers() {
    return redirects || (following && !keyed);
  }

  /** Whether every node has answered since the last {@link #check}. */
  boolean allAnswered() {
    return silent.isEmpty();
  }

  /** The same for the nodes that the faults leave with a quorum. */
  boolean majorityAnswered() {
    return silent.stream().noneMatch(reach::reachesQuorum);
  }

  boolean leaderAnswers() {
    return answering.containsKey(view.leader());
  }

  boolean checked(String node) {
    return !canRead()
        || !isReadable(node)
        || (!unread.any(node)
            && slots.stream().noneMatch(slot -> slot.checking && slot.node.equals(node)));
  }

  /** The number of writes that were sent and acknowledged since the last {@link #quota}. */
  long writes() {
    return newWrites;
  }

  long operations() {
    return operations;
  }

  private boolean canRead() {
    return lastWritten != null;
  }

  /** Replacing a client that is starting would only start the next, and slow down the others. */
  void noteOpening(IntPredicate opening, long nowNanos) {
    for (int slot = 0; slot < slots.size(); slot++) {
      if (opening.test(slot)) {
        slots.get(slot).openingNanos = nowNanos;
      }
    }
  }

  /**
   * The operations that have blocked clients of a serving node for too long, counted from the
   * cluster's last change. A client that has followed a deposed leader gets less time.
   */
  List<Long> blocked(long nowNanos, long changedNanos, long patienceNanos) {
    List<Long> blocked = new ArrayList<>();
    for (ClientSlot slot : slots) {
      Entry open = slot.open;
      boolean astray = following && view.claims(slot.answeredBy) && !serves(slot.answeredBy);
      if (!serves(slot.node)) {
        slot.absentNanos = nowNanos;
        answering.remove(slot.node);
      }
      // A follower's other clients wait for its first one, so no answer would mark its return.
      Long since =
          slot.first && !view.claims(slot.node)
              ? Long.valueOf(slot.absentNanos)
              : answering.get(slot.node);
      long limit = Math.min(patienceNanos, 100 * MILLI + 3 * latency.nanos());
      // A request may be slow for other reasons, unless it is older than the node's return.
      boolean dropped = open != null && since != null && open.time() < since;
      long waited =
          open == null
              ? 0
              : nowNanos
                  - (dropped ? Objects.requireNonNull(since) : Math.max(open.time(), changedNanos));
      if (open != null
          && !slot.spared
          && !slot.resident
          && Math.min(waited, nowNanos - slot.openingNanos)
              > (dropped || astray ? limit : patienceNanos) + extraNanos(slot, open)
          && (view.isLed() || !view.reportsRoles())
          && serves(slot.node)) {
        blocked.add(open.op());
      }
    }
    return blocked;
  }

  /** More time for a client that is starting, and for a write, the longer none has succeeded. */
  private long extraNanos(ClientSlot slot, Entry open) {
    long fruitless = blind || !view.isLed() ? open.time() - quotaNanos : 0;
    return (slot.started ? 0 : 3 * startLatency.nanos())
        + (reads.contains(open.f()) ? 0 : Math.max(2 * writeLatency.nanos(), fruitless));
  }

  private boolean serves(String node) {
    return view.isLed()
        ? reach.connects(node, view.leader()) || (view.claims(node) && reach.reachesQuorum(node))
        : (blind || !view.reportsRoles()) && reach.reachesQuorum(node);
  }

  private boolean isReadable(String node) {
    return serves(node) && (!redirects || view.claims(node));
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
    long now = context.nowNanos();
    List<Integer> free = new ArrayList<>(now < paidNanos ? List.of() : context.free());
    free.removeIf(process -> backoff.holds(process % slots.size(), now));
    Collections.rotate(free, random.nextInt(slots.size()));
    // Readers come first, so that a long tail includes the leader's.
    free.sort(Comparator.comparing(process -> !slots.get(process % slots.size()).reader));
    for (int process : free) {
      Context own = new Context(now, List.of(process), context.slots(), context.nodes());
      Operation operation = choose(slots.get(process % slots.size()), own);
      if (operation != null) {
        operations++;
        backoff.sent(process % slots.size(), now);
        paidNanos = Math.max(paidNanos, now - SAVED_NANOS) + priceNanos;
        return new Next.Emit(operation, process, now, this);
      }
    }
    long retry = Math.max(paidNanos, dueNanos);
    return new Next.Pending(retry > now ? retry : Long.MAX_VALUE, this);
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
      return slot.connected && canRead() ? new Operation(keyRead, lastWritten, null) : null;
    }
    if (tail > (slot.reader ? 2 : 0) && (forwarded || slot.node.equals(view.leader()))) {
      tail--;
      return fromWorkload(context, true);
    }
    if (slot.resident && !serves(slot.node)) {
      return takeTurn(context) ? fromWorkload(context, false) : null;
    }
    if (!serves(slot.node)) {
      boolean behind =
          slot.first && slot.seenWrites < writes && (!redirects || view.claims(slot.node));
      slot.seenWrites = writes;
      return behind && canRead() && view.isLed() ? new Operation(keyRead, lastWritten, null) : null;
    }
    slot.seenWrites = writes;
    if (!view.isLed()) {
      // Only a write can show that there is a leader.
      return slot.reader ? null : fromWorkload(context, true);
    }
    return mixed(slot, context);
  }

  private @Nullable Operation mixed(ClientSlot slot, Context context) {
    boolean quiet = mix == Mix.IDLE || mix == Mix.READONLY;
    if (quiet && newWrites < wantedWrites && !slot.reader && takesQuota(slot, context)) {
      long open =
          slots.stream()
              .filter(each ->
                  each.open != null
                      && each.open.time() >= quotaNanos
                      && !reads.contains(each.open.f()))
              .count();
      return newWrites + open < wantedWrites ? fromWorkload(context, true) : null;
    }
    // A follower that does not know its leader yet may drop requests, so its reader goes first.
    boolean known =
        blind
            || !view.reportsRoles()
            || view.claims(slot.node)
            || (answering.containsKey(slot.first || !keyed ? view.leader() : slot.node)
                && context.nowNanos() - slot.absentNanos > elections.pace().nanos() / 4);
    boolean called =
        silent.contains(slot.node) && slots.indexOf(slot) >= slots.size() - context.nodes().size();
    if (mix == Mix.IDLE || !(known || (called && rollCall && redirects))) {
      return null;
    }
    if (canRead() && (!slot.started || (called && takeTurn(context))) && mix == Mix.USUAL) {
      // Starts the client now rather than at the moment when it is needed.
      return new Operation(keyRead, lastWritten, null);
    }
    return (slot.reader && mix != Mix.BURST) || mix == Mix.READONLY
        ? read(slot, context)
        : usual(slot, context);
  }

  /** A follower gets a quarter of an election to learn who leads. */
  private boolean takesQuota(ClientSlot slot, Context context) {
    return slot.node.equals(view.leader())
        || (forwarded && context.nowNanos() - slot.absentNanos > elections.pace().nanos() / 4);
  }

  private @Nullable Operation read(ClientSlot slot, Context context) {
    if (!canRead() || !isReadable(slot.node)) {
      return null;
    }
    slot.checking = unread.any(slot.node);
    if (slot.checking) {
      return new Operation(keyRead, unread.take(slot.node), null);
    }
    List<String> recent = unread.recent();
    boolean wanted =
        slot.reader
            && (!answering.containsKey(slot.node)
                || (mix == Mix.READONLY && view.claims(slot.node)));
    return wanted && takeTurn(context)
        ? new Operation(keyRead, recent.get(random.nextInt(recent.size())), null)
        : null;
  }

  /**
   * A client that follows the leader stays with its own node if it is used only while that leads.
   */
  private @Nullable Operation usual(ClientSlot slot, Context context) {
    boolean pinned = following && !blind && slots.size() >= context.nodes().size();
    if (pinned && mix != Mix.BURST && !view.claims(slot.node)) {
      return null;
    }
    return mix == Mix.BURST || takeTurn(context) ? fromWorkload(context, mix == Mix.BURST) : null;
  }

  private boolean takeTurn(Context context) {
    if (context.nowNanos() < dueNanos) {
      return false;
    }
    dueNanos = context.nowNanos() + random.nextLong(gapNanos + 1);
    return true;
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
    if (entry.actor() instanceof Actor.Client(int process) && entry.type() != EntryType.EVENT) {
      ClientSlot slot = slots.get(process % slots.size());
      Entry invoked = slot.open;
      slot.open = entry.type() == EntryType.INVOKE ? entry : null;
      if (keyed
          && entry.key() != null
          && !reads.contains(entry.f())
          && (slot.open != null || entry.type() == EntryType.OK)) {
        unread.written(entry.key());
      }
      if (invoked != null) {
        completed(slot, invoked, entry);
      }
    }
    return this;
  }

  private void completed(ClientSlot slot, Entry invoked, Entry entry) {
    boolean ok =
        entry.type() == EntryType.OK
            || (sessions && !slot.checking && Boolean.TRUE.equals(entry.answered()));
    if (slot.checking && entry.key() != null) {
      unread.answered(slot.node, entry.key(), ok, entry.value());
    }
    if (ok && slot.started) {
      latency.add(entry.time() - invoked.time());
    } else if (ok) {
      startLatency.add(entry.time() - invoked.time());
    }
    slot.checking = false;
    slot.spared = false;
    String answeredBy = Objects.requireNonNullElse(entry.answeredBy(), "");
    slot.answeredBy = answeredBy;
    if (ok) {
      answering.putIfAbsent(slot.node, entry.time());
      silent.remove(slot.node);
    } else if (!Boolean.TRUE.equals(entry.answered())) {
      elections.askSoon(List.of(view.leader()));
    }
    slot.started = ok || (slot.started && entry.type() == EntryType.FAIL);
    slot.connected = entry.type() != EntryType.INFO && !reach.isDead(slot.node);
    if (ok && reads.contains(entry.f())) {
      if (following && !answeredBy.isEmpty() && !view.claims(slot.node)) {
        redirects |= !answeredBy.equals(slot.node) && reach.runs(slot.node);
      }
    } else if (ok) {
      acknowledged(invoked, entry);
    }
  }

  private void acknowledged(Entry invoked, Entry entry) {
    writes++;
    writeLatency.add(entry.time() - invoked.time());
    newWrites += invoked.time() >= quotaNanos ? 1 : 0;
    lastWritten = keyed ? entry.key() : null;
    elections.written(invoked.time(), entry.answeredBy());
    List<String> rivals = view.claimants().stream().filter(this::serves).toList();
    String key = lastWritten;
    if (key != null && rivals.size() > 1) {
      rivals.forEach(node -> unread.add(node, key));
    }
  }
}
