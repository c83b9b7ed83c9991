package dev.assay.server.paxos;

import dev.assay.server.broadcast.AtomicBroadcast.Followers;
import dev.assay.server.broadcast.Members;
import dev.assay.server.env.Env;
import dev.assay.server.replication.ReplicationSettings;
import dev.assay.server.replication.Timers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The proposer of one number for all slots; the leader once a quorum has promised. */
class Leading implements Role {
  private static final long UNKNOWN = -1;

  /** Gaps lie within a leader's window, and no window has this many slots. */
  private static final long MOST_GAPS = 1 << 18;

  private final Paxos paxos;
  private final Env env;
  private final ReplicationSettings settings;
  private final Slots slots;
  private final Timers timers;
  private final Rounds rounds;
  private final SlotChange change;
  private final long number;
  private final long beganNanos;
  private final TreeMap<Long, Peer> peers = new TreeMap<>();

  /** Links on which no message has arrived yet. */
  private final TreeSet<Long> strangers = new TreeSet<>();

  private final TreeMap<Integer, Integer> levels = new TreeMap<>();

  /** The slots that are proposed but not chosen. */
  private final TreeMap<Long, Learner> undecided = new TreeMap<>();

  /** The values to be proposed. */
  private final ArrayDeque<byte[]> waiting = new ArrayDeque<>();

  private long waitingBytes;

  /** The size of the values that are proposed but not chosen. */
  private final Window proposed;

  /** The last slot that has a proposal. */
  private long last;

  /** No proposal of a smaller number was chosen above this slot, or will be. */
  private long inherited = UNKNOWN;

  private boolean promised;
  private boolean established;
  private long lastProgress;

  Leading(Paxos paxos, long number) {
    this.paxos = paxos;
    this.env = paxos.env();
    this.settings = paxos.settings();
    this.slots = paxos.slots();
    this.timers = new Timers(env);
    this.rounds = rounds();
    this.change = new SlotChange(paxos);
    this.number = number;
    this.proposed = new Window(settings.budget().windowBytes());
    this.beganNanos = env.nanos();
    this.lastProgress = beganNanos;
    levels.put(paxos.self(), paxos.application().level());
  }

  Rounds rounds() {
    return new Rounds(this);
  }

  // Phase 1.

  @Override
  public void begin() {
    env.trace("leading", number);
    timers.every(settings.tickNanos() / 4, this::beat);
    slots.keepFrom(this::lowestNeeded);
    slots.promise(number);
    // Durable first: the promise to itself, before PREPARE. So a number is never used twice.
    slots.whenDurable(() -> {
      if (paxos.plays(this)) {
        promised = true;
        prepare();
        propose();
      }
    });
  }

  /** Sends PREPARE to unconnected voters, and to observers once this leader is established. */
  private void prepare() {
    List<Integer> called = new ArrayList<>(settings.voters());
    if (established) {
      called.addAll(settings.observers());
    }
    change.guests().stream().filter(node -> !called.contains(node)).forEach(called::add);
    for (int node : called) {
      if (node != paxos.self() && peers.values().stream().noneMatch(peer -> peer.node == node)) {
        paxos.call(Call.Kind.PREPARE, node, number);
      }
    }
  }

  @Override
  public void called(Call call) {
    boolean more =
        call.number() > number && (paxos.votes(call.node()) || paxos.members().dynamic());
    boolean wiser = call.chosen() > slots.chosen() && inherited == UNKNOWN;
    if (call.kind() == Call.Kind.REFUSE && (more || wiser)) {
      // That node will never follow this number, or should lead itself.
      paxos.fail();
    } else if (call.kind() == Call.Kind.ASK && promised) {
      lookedFor(call.node());
    }
  }

  /** A node is looking for a leader, so a silent link to it is dead, even if it seems up. */
  private void lookedFor(int node) {
    long silent = env.nanos() - settings.tickNanos();
    dropAll(peer -> peer.node == node && peer.lastHeard < silent);
    prepare();
    if (established && !settings.knows(node)) {
      paxos.call(Call.Kind.PREPARE, node, number);
    }
  }

  private void promise(long link, Message.Promise promise) {
    strangers.remove(link);
    if (promise.number() != number || !paxos.knows(promise.node())) {
      env.closeLink(link);
      return;
    }
    dropAll(peer -> peer.node == promise.node());
    Peer peer = new Peer(paxos, link, promise);
    peers.put(link, peer);
    levels.put(peer.node, promise.level());
    lastProgress = env.nanos();
    if (inherited == UNKNOWN) {
      propose();
    } else {
      peer.accepted = List.of();
      back(peer, promise.accepted());
    }
    peer.send(ping(rounds.ping()));
    peer.behindIn = rounds.round;
  }

  /** Counts a returning peer's acceptances under this number, whose answers may have been lost. */
  private void back(Peer peer, List<Message.Open> had) {
    for (Message.Open open : had) {
      if (counts(peer) && open.proposal().number() == number) {
        accepted(peer.node, open.slot(), open.slot());
      }
    }
  }

  private boolean counts(Peer peer) {
    return peer.votes || paxos.members().willVote(peer.node);
  }

  private List<Peer> voters() {
    return peers.values().stream().filter(peer -> peer.votes).toList();
  }

  int quorum() {
    return settings.quorum();
  }

  /**
   * Once a quorum has promised, proposes a value for each slot in which one may have been chosen. A
   * slot without any accepted value gets a no-op: it cannot stay a gap, since later slots may be
   * chosen.
   */
  private void propose() {
    if (inherited != UNKNOWN || !promised) {
      return;
    }
    SortedMap<Integer, List<Message.Open>> promises = promises();
    if (promises.size() < quorum()) {
      return;
    }
    TreeMap<Long, Proposer<byte[]>> proposers = new TreeMap<>();
    last = slots.chosen();
    long highest = highest(promises.values());
    for (long slot = last + 1; slot <= highest; slot++) {
      proposers.put(slot, proposer(number));
    }
    promises.forEach((node, accepted) -> {
      TreeMap<Long, Proposal<byte[]>> bySlot = new TreeMap<>();
      accepted.forEach(open -> bySlot.put(open.slot(), open.proposal()));
      proposers.forEach((slot, proposer) -> proposer.promised(node, bySlot.get(slot)));
    });
    for (long slot = last + 1; slot <= highest && !change.isQueued(); slot++) {
      byte[] value = Objects.requireNonNull(proposers.get(slot)).proposal(Slots.NOTHING).value();
      if (value.length == 0) {
        env.trace("gap-filled", slot);
      }
      await(value);
    }
    inherited = highest;
    env.trace("leader-discovered", number);
    flush();
    peers.values().forEach(peer -> peer.accepted = List.of());
    establish();
  }

  /** The last slot in which anything may be chosen. */
  private long highest(Collection<List<Message.Open>> promises) {
    long highest = slots.chosen();
    long told = 0;
    for (List<Message.Open> accepted : promises) {
      highest = accepted.isEmpty() ? highest : Math.max(highest, accepted.getLast().slot());
      told += accepted.size();
    }
    if (highest - slots.chosen() - told > MOST_GAPS) {
      throw new IllegalStateException(
          "a vote is corrupt: it is for slot %d, too far beyond the last chosen slot, %d"
              .formatted(highest, slots.chosen()));
    }
    return highest;
  }

  /** The nodes that have promised this number, and what each had accepted by then. */
  SortedMap<Integer, List<Message.Open>> promises() {
    SortedMap<Integer, List<Message.Open>> promises = new TreeMap<>();
    promises.put(paxos.self(), slots.open());
    voters().forEach(peer -> promises.put(peer.node, peer.accepted));
    return promises;
  }

  Proposer<byte[]> proposer(long own) {
    return new Proposer<>(own, quorum());
  }

  private void establish() {
    if (!established && inherited != UNKNOWN && !change.isQueued() && slots.chosen() >= inherited) {
      established = true;
      env.trace("leader-established", number);
      ping();
      prepare();
      paxos.activate(true, number);
    }
  }

  // Phase 2.

  /** Requests that arrive together are proposed together, since the timer fires after them. */
  @Override
  public void submit(byte[] request) {
    if (waiting.isEmpty()) {
      timers.after(0, this::flush);
    }
    if (!change.gate.holds(request)) {
      await(paxos.application().seal(request, commonLevel()));
    }
  }

  /**
   * Proposes the requests that have waited. New members need a new prepare phase, after which
   * clients resubmit.
   */
  void afterEvent(boolean membersChanged) {
    if (membersChanged) {
      change.handOver();
      return;
    }
    for (byte[] next = change.gate.release(drained());
        next != null;
        next = change.gate.release(drained())) {
      await(paxos.application().seal(next, commonLevel()));
      flush();
    }
  }

  /** In its first tick, a leader also waits for the voters, or it would take them to be down. */
  private boolean drained() {
    return waiting.isEmpty()
        && undecided.isEmpty()
        && !change.isQueued()
        && (env.nanos() - beganNanos > settings.tickNanos()
            || reachable().containsAll(settings.voters()));
  }

  List<Integer> reachable() {
    long since = env.nanos() - settings.tickNanos();
    return Stream.concat(
            Stream.of(paxos.self()),
            peers.values().stream()
                .filter(peer -> peer.synced() && peer.lastHeard - since >= 0)
                .map(peer -> peer.node))
        .toList();
  }

  /**
   * The highest level that every node supports. A node not yet heard from may not be upgraded,
   * unless the ensemble is new: it is under one of its first numbers, and nothing was inherited.
   */
  int commonLevel() {
    boolean first = number <= settings.voters().size() && inherited == 0;
    int unheard = first ? Math.min(paxos.application().level(), Members.LEVEL - 1) : 1;
    int common = Integer.MAX_VALUE;
    for (List<Integer> nodes : List.of(settings.voters(), settings.observers())) {
      for (int node : nodes) {
        common = Math.min(common, levels.getOrDefault(node, unheard));
      }
    }
    return common;
  }

  private void await(byte[] value) {
    if (!change.queues(value)) {
      waiting.add(value);
      waitingBytes += value.length;
    }
  }

  private void flush() {
    while (!waiting.isEmpty() && proposed.open() && !slots.storage().diskBehind()) {
      List<byte[]> batch = new ArrayList<>();
      int bytes = 0;
      while (!waiting.isEmpty() && bytes < settings.budget().pieceBytes()) {
        byte[] value = waiting.remove();
        batch.add(value);
        bytes += value.length;
      }
      waitingBytes -= bytes;
      propose(batch);
    }
    byte[] value = waiting.isEmpty() && undecided.isEmpty() ? change.take(last + 1) : null;
    if (value != null) {
      propose(List.of(value));
      prepare();
    }
  }

  private void propose(List<byte[]> batch) {
    long from = last + 1;
    for (byte[] value : batch) {
      last++;
      undecided.put(last, new Learner(quorum()));
      if (!slots.accept(number, last, value)) {
        throw new IllegalStateException("the leader rejected its own Paxos proposal " + number);
      }
    }
    proposed.add(from, batch);
    Message.Accept accept = new Message.Accept(slots.chosen(), from, batch);
    byte[] bytes = accept.toBytes();
    for (Peer peer : peers.values()) {
      // A lagging peer is skipped, and asks for what it lacks.
      if (peer.unanswered.open()) {
        peer.send(accept, bytes);
      }
    }
    long through = last;
    // Durable first: what the leader itself has accepted, before it counts itself.
    slots.whenAccepted(() -> {
      if (paxos.plays(this)) {
        accepted(paxos.self(), from, through);
      }
    });
  }

  private void accepted(int node, long from, long through) {
    change.accepted(node, from, through);
    if (from <= through && settings.voters().contains(node)) {
      undecided
          .subMap(from, true, through, true)
          .values()
          .forEach(one -> one.accepted(node, number));
    }
    long before = slots.chosen();
    while (!undecided.isEmpty()
        && undecided.firstEntry().getValue().chosen()
        && change.hasNewQuorum()) {
      paxos.learn(number, undecided.pollFirstEntry().getKey());
    }
    if (slots.chosen() > before) {
      lastProgress = env.nanos();
      proposed.chosen(slots.chosen());
      flush();
      peers.values().forEach(this::tell);
      establish();
    }
  }

  /** Announces the chosen slot unless a batch has. A lagging peer gets it when it answers. */
  private void tell(Peer peer) {
    if (peer.told < slots.chosen() && peer.unanswered.open()) {
      Message.Accept nothing = new Message.Accept(slots.chosen(), last + 1, List.of());
      peer.send(nothing, nothing.toBytes());
    }
  }

  /** The lowest slot that a node may ask for next. */
  private long lowestNeeded() {
    long lowest = Long.MAX_VALUE;
    for (Peer peer : peers.values()) {
      lowest = Math.min(lowest, peer.needed);
    }
    return lowest;
  }

  // Heartbeats and reads.

  private void beat() {
    long now = env.nanos();
    long silence = settings.syncLimit() * settings.tickNanos();
    long begin = settings.initLimit() * settings.tickNanos();
    long there = voters().stream().filter(peer -> now - peer.lastHeard <= silence).count();
    if ((established ? there + 1 < quorum() : now - lastProgress > begin)
        || change.isOlderThan(begin)) {
      paxos.fail();
      return;
    }
    dropAll(peer -> now - peer.lastHeard > begin);
    if (promised) {
      prepare();
    }
    ping();
    paxos.recordChosen();
  }

  void ping() {
    Message ping = ping(rounds.ping());
    peers.values().forEach(peer -> peer.send(ping));
  }

  private Message ping(long round) {
    return new Message.Ping(round, slots.chosen(), last, established);
  }

  /** The number of voters, including this node, that answered that ping round or a later one. */
  long confirmedBy(long round) {
    return 1 + voters().stream().filter(peer -> peer.round >= round).count();
  }

  @Override
  public void barrier(long token) {
    rounds.ask(() -> {
      if (paxos.plays(this)) {
        paxos.application().barrierReached(token);
      }
    });
  }

  @Override
  public void received(long link, Message message) {
    Peer peer = peers.get(link);
    if (message instanceof Message.Promise promise) {
      promise(link, promise);
      return;
    }
    if (peer == null) {
      return;
    }
    peer.lastHeard = env.nanos();
    switch (message) {
      case Message.Accepted answer -> answered(peer, answer);
      case Message.Missing missing -> {
        peer.behindIn = rounds.round;
        peer.sendMissing(missing.slot(), last);
      }
      case Message.Pong pong -> {
        peer.round = Math.max(peer.round, pong.round());
        rounds.answered();
      }
      case Message.Submit submit when established -> submit(submit.request());
      case Message.Barrier barrier when established -> {
        Message done = new Message.BarrierDone(barrier.token(), slots.chosen());
        rounds.ask(() -> peer.send(done));
      }
      case Message.Aside aside -> paxos.application().fromNode(peer.node, aside.message());
      case Message.Submit _,
          Message.Barrier _,
          Message.Promise _,
          Message.Accept _,
          Message.Snapshot _,
          Message.Ping _,
          Message.BarrierDone _ ->
          drop(link);
    }
  }

  private void answered(Peer peer, Message.Accepted answer) {
    peer.unanswered.answered();
    if (counts(peer)) {
      accepted(peer.node, answer.first(), answer.last());
    }
    tell(peer);
  }

  private void drop(long link) {
    if (peers.remove(link) != null) {
      env.closeLink(link);
    }
  }

  private void dropAll(Predicate<Peer> which) {
    for (Map.Entry<Long, Peer> each : List.copyOf(peers.entrySet())) {
      if (which.test(each.getValue())) {
        drop(each.getKey());
      }
    }
  }

  @Override
  public boolean linkAccepted(long link) {
    return strangers.add(link);
  }

  @Override
  public void linkDown(long link) {
    strangers.remove(link);
    peers.remove(link);
  }

  @Override
  public void aside(byte[] message) {
    paxos.application().fromNode(paxos.self(), message);
  }

  @Override
  public void diskWorked() {
    flush();
  }

  /** A leader that is not yet established yields to a greater number. */
  @Override
  public boolean free() {
    return !established;
  }

  @Override
  public void end() {
    timers.cancelAll();
    slots.storage().keepForNobody();
    strangers.forEach(env::closeLink);
    dropAll(_ -> true);
  }

  @Override
  public void fired(long token) {
    timers.fired(token);
  }

  @Override
  public long heldBytes() {
    return waitingBytes + change.gate.heldBytes();
  }

  @Override
  public String mode() {
    boolean alone =
        settings.voters().size() == 1
            && settings.observers().isEmpty()
            && !paxos.members().dynamic();
    return alone ? "standalone" : "leader";
  }

  Followers progress() {
    List<Integer> synced =
        peers.values().stream().filter(Peer::synced).map(peer -> peer.node).toList();
    return new Followers(peers.size(), synced, rounds.pending());
  }
}
