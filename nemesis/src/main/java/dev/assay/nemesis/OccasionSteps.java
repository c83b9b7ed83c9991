package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ACTED;
import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.ANSWERS;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.CHANGED;
import static dev.assay.core.plan.Cue.EVENT;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.LEADER_READ;
import static dev.assay.core.plan.Cue.ONLY_READS;
import static dev.assay.core.plan.Cue.PATIENT;
import static dev.assay.core.plan.Cue.SETTLED;
import static dev.assay.core.plan.Cue.SLOW_LINKS;
import static dev.assay.core.plan.Cue.SWEEP;
import static dev.assay.core.plan.Cue.USUAL_MIX;
import static dev.assay.core.plan.Cue.WRITE_BURST;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.messages;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.unansweredWrites;
import static dev.assay.core.plan.Cue.watch;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.ACTOR;
import static dev.assay.core.plan.Role.F1;
import static dev.assay.core.plan.Role.F2;
import static dev.assay.core.plan.Role.LEADER;
import static dev.assay.core.plan.Role.MEMBER;
import static dev.assay.core.plan.Role.OTHER;
import static dev.assay.core.plan.Role.PEER;
import static dev.assay.core.plan.Role.VOTER;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.HeldCalls;
import dev.assay.history.fault.Parameters;
import dev.assay.nemesis.Occasion.Operation;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The set-ups, checks and faults of the rows of {@link Occasion}, for one stretch. */
final class OccasionSteps extends Moves {
  private static final List<Cue> SERVICE = List.of(A_LEADER, percentOfElection(15), writes(1));
  private static final List<Cue> CHANGE = List.of(CHANGED, writes(1));
  private static final Role LONE = new Role("n1");

  /** The most writes of one cue. Its deadline then allows for a slow machine. */
  private static final int CUE_WRITES = 100;

  private final Walks walks;
  private final Walks.Server server;
  private final Turns turns;

  /** What clients do during a change of members. */
  private final Cue load = any(IDLE_CLIENTS, IDLE_CLIENTS, IDLE_CLIENTS, USUAL_MIX);

  /** A repeated action has little to do, so a crash reaches its last steps too. */
  private final String repeated = steps.canAct() ? steps.someAction() : "";

  /** The node that installs a snapshot. A name means the same node after any election. */
  private Role behind = LONE;

  /** The fault that has removed a member. Healing it begins the join. */
  private List<Integer> change = List.of();

  /** What disturbs the removal of a member. */
  private enum Trouble {
    /** A follower is out already, which may be that member. */
    FOLLOWER_OUT,
    /** The walk strikes at one of the removal's events. */
    STRIKE,
    NONE
  }

  OccasionSteps(StretchBuilder steps, Walks walks, Turns turns, RandomGenerator random) {
    super(steps, random);
    this.walks = walks;
    this.server = walks.server();
    this.turns = turns;
  }

  private Operation ofEvent(List<Cue> end) {
    return new Operation(walks.exact() ? any(ACTOR, PEER) : LEADER, end, 1);
  }

  /** A write, sometimes by a bare quorum. */
  Operation write() {
    if (!turns.isAnyOut() && oneIn(3)) {
      turns.only(any(F1, F2));
    }
    steps.await(A_LEADER);
    return ofEvent(List.of(writes(any(1, 2))));
  }

  /** Whatever the previous turn has set off, or else an election without the former leader. */
  Operation election() {
    if (!steps.hasJustActed() || !turns.isAnyOut()) {
      turns.turn(LEADER);
    }
    return ofEvent(SERVICE);
  }

  /** An election among all nodes, whose timeouts have expired together. */
  Operation openElection() {
    turns.reunite();
    List<Integer> cut = steps.takeOut(Way.CUT, List.of(LEADER));
    List<Integer> apart = steps.takeOut(Way.CUT, List.of(F1));
    steps.await(unansweredWrites(any(0, 0, 2)), percentOfElection(any(90, 120, 200)));
    steps.heal(apart);
    steps.heal(cut);
    return ofEvent(SERVICE);
  }

  Operation restart() {
    steps.heal(steps.takeOut(steps.crash(true), List.of(any(LEADER, F1, F2))));
    return ofEvent(SERVICE);
  }

  Operation catchUp() {
    turns.turn(any(LEADER, F1, F2));
    steps.await(A_LEADER, writes(any(1, 3)));
    turns.reunite();
    return ofEvent(SERVICE);
  }

  /** An action on any node. Idle clients leave the latest write the last one. */
  Operation maintenance() {
    steps.await(A_LEADER, writes(any(1, 2, 4, 8)));
    steps.await(
        any(
            List.of(IDLE_CLIENTS),
            List.of(IDLE_CLIENTS, percentOfElection(5)),
            List.of(USUAL_MIX),
            List.of(WRITE_BURST, writes(2))));
    Role node = any(LEADER, F1, F2);
    steps.act(node);
    return new Operation(node, List.of(ACTED, percentOfElection(10)), 1);
  }

  /**
   * Asks a node to remove a member. No fault outlasts the removal, since a request that it has
   * delayed could remove the new member.
   */
  Operation removal() {
    steps.await(keysPerLeader(2), A_LEADER, writes(any(1, 2, 5)), SLOW_LINKS, load);
    Trouble trouble = any(Trouble.FOLLOWER_OUT, Trouble.STRIKE, Trouble.NONE);
    boolean followerOut = trouble == Trouble.FOLLOWER_OUT;
    Role member = followerOut ? any(F2, F2, LEADER, F1) : any(LEADER, LEADER, F1, F2);
    boolean memberOut = followerOut && member.equals(F2);
    Map<String, Object> parameters = new TreeMap<>(Map.of(FaultAction.DURING_JOIN, true));
    parameters.put(FaultAction.LINGER, walks.exact() && oneIn(3));
    parameters.put(FaultAction.DURING_LEAVE, trouble != Trouble.NONE && !memberOut);
    parameters.values().removeIf(Boolean.FALSE::equals);
    if (followerOut) {
      turns.only(F2);
      steps.await(writes(1), percentOfElection(any(5, 150)), load);
    }
    change = steps.change(member, followerOut ? LEADER : any(LEADER, F1, F2, member), parameters);
    if (followerOut) {
      steps.await(memberOut ? writes(2) : percentOfElection(any(30, 150)), unansweredWrites(2));
      turns.reunite();
    }
    return new Operation(MEMBER, CHANGE, trouble == Trouble.STRIKE ? 1 : 0);
  }

  /** The smaller cluster works. A member that lingers learns of its removal, or campaigns. */
  void withoutMember() {
    steps.await(CHANGED, A_LEADER, writes(any(1, 3)), percentOfElection(any(5, 5, 150)), ALL_READ);
    if (compactsSoon() && oneIn(8)) {
      // The new member then needs a snapshot.
      steps.await(keysPerLeader(6));
      outrunLogs();
      steps.await(keysPerLeader(2), IDLE_CLIENTS, SLOW_LINKS);
    }
    if (oneIn(4)) {
      // The others must remember the change, and elect a leader among themselves.
      restart(any(List.of(LEADER), server.all()));
      steps.await(A_LEADER, LEADER_READ, writes(1));
    }
    steps.await(load);
  }

  /** The removed member joins again, sometimes while a voter is cut off. */
  Operation join() {
    List<Integer> out = oneIn(6) ? steps.takeOut(Way.CUT, List.of(VOTER)) : List.of();
    steps.heal(change);
    if (!out.isEmpty()) {
      steps.await(percentOfElection(any(50, 200)), unansweredWrites(2));
      steps.heal(out);
    }
    return new Operation(MEMBER, CHANGE, any(1, 2, 2));
  }

  /** After half of the joins, nodes may restart, and the next quorum needs the new member. */
  void relyOnMember() {
    if (random.nextBoolean()) {
      return;
    }
    // A server may give a new member its vote only once it has caught up.
    steps.await(SETTLED, IDLE_CLIENTS, percentOfElection(150), writes(1));
    if (random.nextBoolean()) {
      restart(any(List.of(MEMBER), server.all()));
      steps.await(SETTLED, IDLE_CLIENTS);
    }
    replaceLeader();
    if (oneIn(3)) {
      // If the majority has stalled, the cluster now gets its recovery time, and must not again.
      steps.await(SETTLED, IDLE_CLIENTS);
      replaceLeader();
    }
  }

  /** A removal and a join without another fault, which shows that the system can do both. */
  void plainChange() {
    steps.await(SETTLED, load);
    List<Integer> plain = steps.change(any(LEADER, F1), any(LEADER, F1, F2), Map.of());
    steps.await(A_LEADER, writes(1), load);
    steps.heal(plain);
  }

  /** A node misses more writes than the others keep in their logs, and returns. */
  Operation snapshot() {
    Walks.Absence absence = walks.absence();
    steps.actBeforeWaits(walks.odds().of(Odds.Move.ACTION));
    if (absence.ballast() > 0 && random.nextBoolean()) {
      // The node then has a large state of its own, which the snapshot must replace.
      steps.await(A_LEADER, Cue.ballast(Math.ceilDiv(absence.ballast(), 4)));
    }
    steps.await(keysPerLeader(any(2, 3, 6)), A_LEADER, writes(any(1, 2, 4)), IDLE_CLIENTS);
    behind = new Role(any("n1", "n2", "n3"));
    Way wanted = any(Way.CUT, Way.CUT, Way.CUT, Way.CUT, Way.PAUSE, Way.KILL);
    Way way = steps.prefer(wanted, List.of(behind));
    List<Integer> absent = steps.remove(way, behind);
    steps.await(A_LEADER, writes(1));
    if (!oneIn(3)) {
      // A leader may keep its log for a follower that it knows to be behind.
      steps.heal(steps.remove(Way.KILL, LEADER));
      steps.await(A_LEADER, writes(1));
    }
    steps.await(Cue.ballast(absence.ballast()));
    if (absence.quietSeconds() > 0) {
      steps.await(Cue.quiet(absence.quietSeconds()), A_LEADER, writes(2));
    }
    if (!absence.outruns()) {
      outrunLogs();
    }
    steps.await(IDLE_CLIENTS, any(SLOW_LINKS, IDLE_CLIENTS));
    if (way != Way.KILL && !server.datagrams()) {
      // Its connections hold the entries that it has missed.
      steps.heal(steps.reset(behind, List.of(LEADER)));
    }
    steps.heal(absent);
    return new Operation(behind, List.of(A_LEADER, percentOfElection(100)), any(1, 1, 2));
  }

  /**
   * Writes until a node that is out needs a snapshot. A server may keep its log since several
   * snapshots, and only virtual time sees them being taken.
   */
  private void outrunLogs() {
    Walks.Snapshots snapshots = server.snapshots();
    if (snapshots.known() || !walks.exact()) {
      steps.await(WRITE_BURST);
      int writes = snapshots.known() ? snapshots.writes() : Walks.Snapshots.MOST_WRITES;
      for (int left = writes; left > 0; left -= CUE_WRITES) {
        steps.await(writes(Math.min(left, CUE_WRITES)));
      }
    } else {
      for (int left = any(2, 2, 3); left > 0; left--) {
        steps.await(Cue.compaction(Walks.Snapshots.MOST_WRITES), writes(2));
      }
    }
  }

  private boolean compactsSoon() {
    return server.compacts() && server.snapshots().writes() <= Walks.Snapshots.MOST_WRITES;
  }

  /** Only a restart shows what an installation has left on the disk. */
  void rereadSnapshot() {
    steps.await(A_LEADER, percentOfElection(40), writes(1), ALL_READ);
    if (random.nextBoolean()) {
      restart(List.of(behind));
      steps.await(A_LEADER, percentOfElection(40), writes(1), ALL_READ);
    }
  }

  /**
   * The leader needs each follower for a write. A new one would repair a node that it cannot use.
   */
  void relyOnEachFollower() {
    int minority = (server.nodes() - 1) / 2;
    for (int first : List.of(1, server.nodes() - minority)) {
      steps.await(SETTLED, IDLE_CLIENTS);
      List<Integer> out = steps.takeOut(Way.CUT, server.all().subList(first, first + minority));
      steps.await(writes(1));
      steps.heal(out);
    }
  }

  /** A turn as soon as there is a leader, or after its first reads or writes. */
  void turn() {
    steps.await(A_LEADER);
    steps.await(any(List.of(), List.of(LEADER_READ), List.of(writes(any(1, 1, 2, 4)))));
    steps.await(any(IDLE_CLIENTS, IDLE_CLIENTS, IDLE_CLIENTS, ONLY_READS, ONLY_READS, USUAL_MIX));
    turns.turn(turns.onlyLeaders ? LEADER : any(LEADER, VOTER));
  }

  /**
   * All nodes are alone until they time out. Then one meets the others, which stay apart, or meet
   * only briefly.
   */
  void blackout() {
    Role middle = any(LEADER, LEADER, F1, F2);
    steps.await(A_LEADER, IDLE_CLIENTS);
    turns.reunite();
    List<Integer> apart = steps.inject(FaultKind.PARTITION_BRIDGE, List.of(middle), Map.of());
    turns.only(middle);
    steps.await(percentOfElection(any(90, 120, 200)));
    if (random.nextBoolean()) {
      steps.heal(apart);
      steps.await(watch(any(2, 3, 4, 5, 6, 8)), A_LEADER, EVENT);
      apart = steps.inject(FaultKind.PARTITION_BRIDGE, List.of(OTHER), Map.of());
    }
    turns.reunite();
    steps.await(
        percentOfElection(15), A_LEADER, USUAL_MIX, unansweredWrites(2), writes(4), ALL_READ);
    steps.heal(apart);
  }

  /**
   * A member of a bare quorum loses the writes that it has acknowledged, and then meets the node
   * that has missed them. A correct server waits for the third node.
   */
  void lostDisk() {
    turns.reunite();
    // The node of an earlier loss must be seen to catch up.
    steps.await(A_LEADER, percentOfElection(300), writes(2), percentOfElection(50));
    List<Integer> absent = steps.dropAll(any(F1, F2));
    FaultKind kind =
        any(steps.allowed(List.of(FaultKind.DISK_WIPE, FaultKind.DISK_ROLLBACK)::contains));
    boolean older = kind == FaultKind.DISK_ROLLBACK;
    steps.await(writes(any(2, 6, 30)), older ? USUAL_MIX : IDLE_CLIENTS);
    Role victim = any(VOTER, VOTER, LEADER);
    Map<String, Object> age = older ? Map.of(Parameters.AGE_MILLIS, any(100L, 500L)) : Map.of();
    List<Integer> down = steps.inject(kind, List.of(victim), age);
    steps.await(ONLY_READS);
    if (oneIn(3)) {
      // The node restarts once more while it catches up.
      steps.heal(down);
      steps.await(messages(1 + random.nextInt(Occasion.EVENTS)));
      down = steps.remove(steps.crash(false), victim);
    }
    // Once the victim is down, the voter is the remaining node.
    List<Integer> witness = steps.takeOut(Way.CUT, List.of(victim.equals(LEADER) ? VOTER : LEADER));
    steps.heal(down);
    steps.heal(absent);
    steps.await(percentOfElection(150), A_LEADER, LEADER_READ, writes(1));
    steps.heal(witness);
  }

  /**
   * Cuts the leader off together with the nodes that do not vote. If it counts them in its quorum,
   * it acknowledges writes that its successor lacks, or goes on answering reads.
   */
  void nonVoters() {
    turns.reunite();
    List<Role> side =
        Stream.concat(Stream.of(LEADER), server.nonVoters().stream().map(Role::new)).toList();
    steps.await(keysPerLeader(3), writes(2));
    List<Integer> cut = steps.inject(FaultKind.PARTITION, side, Map.of());
    if (!oneIn(3)) {
      steps.await(unansweredWrites(3), percentOfElection(10));
    }
    steps.await(ONLY_READS, A_LEADER, LEADER_READ, writes(1), writes(1), percentOfElection(20));
    steps.heal(cut);
    steps.await(A_LEADER, ALL_READ, writes(1));
  }

  /**
   * For clients that resend a request, which the server must deduplicate. The leader is removed
   * while it replicates writes to one key, which may then take effect without a reply. The key is
   * read and overwritten before their clients retry, so that a second application shows.
   */
  void lostReply() {
    turns.reunite();
    // A write has a message, a sync and an answer for each follower.
    Cue event = watch(2 + random.nextInt(2 * server.nodes()));
    steps.await(keysPerLeader(0), A_LEADER, writes(1), any(WRITE_BURST, IDLE_CLIENTS));
    steps.await(event, writes(2), EVENT, IDLE_CLIENTS, PATIENT);
    if (oneIn(8)) {
      // The retry may arrive while the first request is still being replicated.
      steps.heal(steps.reset(any(LEADER, ACTOR), List.of()));
    }
    List<Integer> left = new ArrayList<>();
    if (steps.canRemoveAny(Way.PAUSE) && random.nextInt(8) < 5) {
      left.addAll(stallAndRetry());
    } else if (steps.canRemoveAny(steps.crash(false)) && oneIn(3)) {
      steps.heal(steps.remove(steps.crash(false), server.all()));
      steps.await(A_LEADER, LEADER_READ, writes(2));
    } else {
      left.addAll(steps.takeOut(steps.crash(false), List.of(LEADER)));
      steps.await(A_LEADER, LEADER_READ, writes(2));
    }
    steps.await(ANSWERS, ALL_READ);
    steps.heal(left);
    steps.await(keysPerLeader(2), IDLE_CLIENTS, SLOW_LINKS);
  }

  /**
   * A pause keeps the leader's clients waiting, and a cut keeps it from answering when it resumes.
   * Meanwhile the others may compact the write. The retry then reaches nodes that have restarted
   * from their snapshots, or the former leader, which needs one. Returns the remaining faults.
   */
  private List<Integer> stallAndRetry() {
    List<Integer> cut = steps.remove(Way.CUT, LEADER);
    List<Integer> paused = steps.remove(Way.PAUSE, LEADER);
    steps.await(A_LEADER, LEADER_READ, writes(2));
    List<Integer> down = List.of();
    if (compactsSoon() && random.nextBoolean()) {
      outrunLogs();
      steps.await(IDLE_CLIENTS);
      if (random.nextBoolean()) {
        steps.heal(paused);
        steps.heal(cut);
        return List.of();
      }
      down =
          steps.remove(
              steps.crash(false), server.all().stream().filter(it -> !it.equals(F1)).toList());
    }
    steps.heal(paused);
    // The former leader is the first follower now. Its clients retry when their connections end.
    List<Integer> left = new ArrayList<>(steps.remove(steps.crash(false), F1));
    steps.heal(left.isEmpty() ? steps.reset(F1, List.of()) : List.of());
    steps.heal(down);
    steps.await(A_LEADER);
    left.addAll(cut);
    return List.copyOf(left);
  }

  /**
   * A connection dies at an event, and stays dead until the nodes serve. Mostly the third node then
   * leaves, so that the quorum needs the two ends.
   */
  void deadConnection() {
    List<Cue> end =
        any(Occasion.WRITE, Occasion.ELECTION, Occasion.WRITE, Occasion.CATCH_UP)
            .setUp
            .apply(this)
            .end();
    steps.await(watch(any(1, 2, 3, 5)));
    steps.await(end);
    steps.await(EVENT);
    List<Integer> dead = steps.sever(ACTOR, PEER);
    turns.reunite();
    if (!oneIn(4)) {
      steps.await(percentOfElection(any(0, 30)));
      turns.only(OTHER);
    }
    steps.await(Cue.RECONNECTED);
    steps.heal(dead);
    steps.await(keysPerLeader(2), IDLE_CLIENTS);
  }

  /**
   * A client's write is held until the client has retried it or given up, and its key was
   * overwritten. All clients use one key, so that the late write shows if it takes effect.
   */
  void lateRequest() {
    turns.reunite();
    // Reads that are under way must not be caught instead.
    steps.await(
        keysPerLeader(0), A_LEADER, writes(1), IDLE_CLIENTS, percentOfElection(5), WRITE_BURST);
    List<Integer> held =
        steps.weaken(FaultKind.LATE_REQUEST, any(List.of(LEADER), server.all()), Map.of());
    steps.await(IDLE_CLIENTS, PATIENT, ANSWERS);
    if (oneIn(3)) {
      // A crash would end the connection.
      List<Integer> former = steps.remove(any(Way.CUT, Way.PAUSE), LEADER);
      steps.await(A_LEADER, writes(1));
      steps.heal(former);
    }
    steps.await(A_LEADER, WRITE_BURST, writes(any(2, 4 * server.nodes(), 10 * server.nodes())));
    steps.await(IDLE_CLIENTS, percentOfElection(5), LEADER_READ);
    steps.heal(held);
    // No write is open, so ANSWERS only makes the nodes read the latest keys again.
    steps.await(percentOfElection(20), ANSWERS, ALL_READ, keysPerLeader(2), SLOW_LINKS);
  }

  /**
   * Minutes pass while all voters are paused, which costs almost nothing on virtual time. Then
   * every timer is due, and a node is taken out before a write has refreshed anything.
   */
  void idleTime() {
    turns.reunite();
    steps.await(A_LEADER, writes(any(1, 2, 4)), IDLE_CLIENTS, percentOfElection(20));
    List<Integer> paused = steps.remove(Way.PAUSE, server.all());
    steps.await(Cue.quiet(any(90, 400, 1_000)));
    steps.heal(paused);
    steps.await(percentOfElection(any(20, 200)), A_LEADER);
    turns.only(any(LEADER, LEADER, F1));
    steps.await(A_LEADER, writes(2), ALL_READ, percentOfElection(20));
  }

  /** Lets the idle nodes show their heartbeats, and measures an election for the later cues. */
  void firstElection() {
    steps.await(keysPerLeader(2), writes(1), IDLE_CLIENTS, SLOW_LINKS, percentOfElection(200));
    List<Integer> out = steps.takeOut(Way.CUT, List.of(LEADER));
    steps.await(walks.exact() ? List.of(watch(Cue.NEVER)) : List.of());
    steps.await(ONLY_READS, A_LEADER, LEADER_READ, writes(1), writes(1));
    steps.heal(out);
  }

  /**
   * Lets each node lead in turn, and reads all keys there. In each round, a minority misses a
   * write, and then forms a quorum with only the last follower, which must therefore win.
   */
  void tour() {
    int minority = Math.max(1, (server.nodes() - 1) / 2);
    steps.await(keysPerLeader(2), writes(1), IDLE_CLIENTS, SWEEP);
    List<Integer> out = List.of();
    for (int round = 1; round < server.nodes(); round++) {
      // Unlike a cut, a pause or a kill cannot be added to a node that is out already.
      steps.heal(steps.canRemoveAny(Way.CUT) ? List.of() : out);
      List<Integer> lagging = steps.takeOut(Way.CUT, server.all().subList(1, 1 + minority));
      steps.heal(out);
      steps.await(A_LEADER, writes(1), A_LEADER, writes(1));
      List<Role> leaving = new ArrayList<>(server.all().subList(minority + 1, 2 * minority));
      leaving.addFirst(LEADER);
      out = steps.takeOut(Way.CUT, leaving);
      out = out.isEmpty() ? steps.takeOut(Way.CUT, List.of(LEADER)) : out;
      steps.heal(lagging);
      steps.await(A_LEADER, writes(1), SWEEP);
    }
  }

  /** A cluster's only node crashes amid writes. It commits on a path of its own, without peers. */
  void loneWrites() {
    steps.await(keysPerLeader(3), A_LEADER, WRITE_BURST, writes(1 + random.nextInt(12)));
    List<Integer> held = List.of();
    if (steps.can(FaultKind.HOLD_THREAD) && random.nextBoolean()) {
      // The other threads run ahead of the disk.
      HeldCalls calls = any(HeldCalls.SYNC, HeldCalls.SYNC, HeldCalls.FILE);
      held = steps.weaken(FaultKind.HOLD_THREAD, List.of(LONE), calls.draw(random));
      steps.await(unansweredWrites(2));
    } else {
      steps.await(watch(1 + random.nextInt(Occasion.EVENTS)), writes(Occasion.EVENTS), EVENT);
    }
    restart(List.of(LONE));
    steps.heal(held);
    steps.await(IDLE_CLIENTS, A_LEADER, ALL_READ, writes(1));
  }

  /** An action costs much less than a restart, so the node crashes only if it is still at work. */
  void loneAction() {
    steps.await(A_LEADER, IDLE_CLIENTS, writes(1 + random.nextInt(any(2, 4, 8, 40))));
    steps.await(!oneIn(5) ? percentOfElection(2) : USUAL_MIX);
    steps.act(any(repeated, steps.someAction()), LONE);
    Cue call = Cue.watchDisks(1 + random.nextInt(any(Occasion.EVENTS, 2 * Occasion.EVENTS)));
    steps.await(call, ACTED, percentOfElection(40), Cue.ONLY_AT_EVENT);
    restart(List.of(LONE));
    steps.await(A_LEADER, percentOfElection(any(5, 60)));
  }

  /**
   * An action meets the backlog of a burst of writes. No crash follows, because it would empty the
   * queues and end the connections in which the damage lies.
   */
  void loneBacklog() {
    steps.await(A_LEADER, WRITE_BURST, writes(40));
    steps.act(any(repeated, steps.someAction()), LONE);
    steps.await(USUAL_MIX, ACTED, percentOfElection(any(40, 200)));
  }

  private void restart(List<Role> nodes) {
    steps.heal(steps.remove(steps.crash(random.nextBoolean()), nodes));
  }

  private void replaceLeader() {
    List<Integer> leader = steps.takeOut(Way.CUT, List.of(LEADER));
    steps.await(A_LEADER, LEADER_READ, writes(1));
    steps.heal(leader);
  }
}
