package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.EVENT;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.LEADER_READ;
import static dev.assay.core.plan.Cue.ONLY_READS;
import static dev.assay.core.plan.Cue.SLOW_LINKS;
import static dev.assay.core.plan.Cue.USUAL_MIX;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.unansweredWrites;
import static dev.assay.core.plan.Cue.watch;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.ACTOR;
import static dev.assay.core.plan.Role.F1;
import static dev.assay.core.plan.Role.F2;
import static dev.assay.core.plan.Role.LEADER;
import static dev.assay.core.plan.Role.OTHER;
import static dev.assay.core.plan.Role.PEER;
import static dev.assay.core.plan.Role.VOTER;

import dev.assay.checker.fault.FaultKind;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Writes one stretch from two kinds of move. A <em>turn</em> removes a node and lets the one that
 * was out return, so that successive quorums share as little as possible. A {@link Deviation}
 * strikes at an event. Each walk uses a random subset of the moments, moves and ways (swarm
 * testing).
 */
final class Walk extends Moves {
  /** An election or a catch-up has about this many events. */
  static final int EVENTS = 12;

  private static final int DENSE_MOVES = 8;
  private static final int DISTURBED_OPERATIONS = 4;

  private final Walks.Server server;
  private final Odds odds;
  private final List<Way> ways;
  private final List<Deviation> deviations;

  /** The faults that leave a larger cluster with bare quorums. */
  private final List<Integer> spare;

  /**
   * Whether a turn removes two nodes, which stay connected to each other. Only then do successive
   * quorums of five nodes share a single one.
   */
  private final boolean pairs;

  /** In a turn: the unanswered writes, and the time without a quorum in percent of an election. */
  private final List<Integer> tails;

  private final List<Integer> gaps;

  /** The faults that keep a node out, and the deviations that are still in effect. */
  private List<Integer> out = List.of();

  private final List<List<Integer>> lingering = new ArrayList<>();

  /** A period in which the nodes exchange more than heartbeats. */
  private enum Occasion {
    WRITE(8),
    /** An election without the former leader. */
    ELECTION(8),
    /** An election among all nodes, whose timeouts have expired together. */
    OPEN_ELECTION(EVENTS),
    RESTART(EVENTS),
    CATCH_UP(EVENTS),
    ACTION(EVENTS);

    /** About how many events it has. */
    final int events;

    Occasion(int events) {
      this.events = events;
    }

    /** The cues that wait for its end. */
    List<Cue> end() {
      return switch (this) {
        case WRITE -> List.of(A_LEADER, writes(2));
        case ACTION -> List.of(Cue.ACTED, percentOfElection(10));
        default -> List.of(A_LEADER, percentOfElection(20), writes(2));
      };
    }
  }

  /** When a move is made. */
  private enum Moment {
    /** During whatever the previous move has set off. */
    AFTERMATH,
    MID_WRITE,
    LED,
    WRITTEN
  }

  Walk(StretchBuilder steps, Walks.Server server, Odds odds, RandomGenerator random) {
    super(steps, random);
    this.server = server;
    this.odds = odds;
    this.ways = subset(List.of(Way.CUT, Way.CUT, Way.CUT, Way.PAUSE, Way.KILL, Way.POWER));
    this.deviations = subset(Deviation.possible(steps));
    this.tails = subset(List.of(0, 1, 2, 9));
    this.gaps = any(List.of(0), List.of(0, 0, 60, 130));
    cues(keysPerLeader(any(2, 3, 4)), writes(any(1, 2)), IDLE_CLIENTS, SLOW_LINKS);
    this.pairs = server.nodes() >= 5 && steps.canRemoveAny() && random.nextInt(3) > 0;
    List<Role> others =
        IntStream.range(server.nodes() / 2 + (pairs ? 3 : 2), server.nodes())
            .mapToObj(Role::follower)
            .toList();
    this.spare = steps.takeOut(Way.CUT, others);
  }

  /** Lets the idle nodes show their heartbeats, and then measures an election. */
  void election() {
    cues(percentOfElection(200));
    out = steps.takeOut(Way.CUT, List.of(LEADER));
    cues(watch(Cue.NEVER), ONLY_READS, A_LEADER, LEADER_READ, writes(1), writes(1));
  }

  void random() {
    steps.actBeforeWaits(odds.action());
    List<Moment> moments = subset(List.of(Moment.values()));
    boolean onlyLeaders = random.nextBoolean();
    opening();
    background();
    boolean blackouts = steps.can(FaultKind.PARTITION_BRIDGE) && spare.isEmpty();
    for (int move = any(5, 7, 9); move > 0; move--) {
      // Without an acknowledged write, there is nothing to lose.
      Moment moment = move % 4 == 0 ? Moment.WRITTEN : any(moments);
      boolean atEvent =
          await(out.isEmpty() && moment == Moment.AFTERMATH ? Moment.MID_WRITE : moment);
      if (!lingering.isEmpty() && random.nextInt(3) < lingering.size()) {
        steps.heal(lingering.removeFirst());
        cues(any(List.of(), List.of(percentOfElection(5), ALL_READ, IDLE_CLIENTS)));
      } else if (blackouts && happens(odds.blackout())) {
        blackout(any(LEADER, LEADER, F1, F2));
      } else if (atEvent && happens(odds.deviation())) {
        deviate(someDeviation(), true);
      } else if (onlyLeaders) {
        turn(atEvent ? any(LEADER, LEADER, ACTOR) : LEADER);
      } else {
        turn(atEvent ? any(ACTOR, PEER, LEADER, VOTER) : any(LEADER, VOTER));
      }
    }
    if (steps.isEmpty()) {
      // Each move needed a fault that the run lacks.
      turn(LEADER);
    }
    cues(A_LEADER, LEADER_READ, writes(1));
    lingering.forEach(steps::heal);
    cues(lingering.isEmpty() ? List.of() : List.of(percentOfElection(10), writes(1), ALL_READ));
  }

  /** The longer moves with which some random walks begin. */
  private void opening() {
    if (happens(odds.lostReply())) {
      lostReply();
    } else if (steps.can(FaultKind.DEAD_CONNECTION) && happens(odds.deadConnection())) {
      deadConnection();
    }
  }

  private Deviation someDeviation() {
    List<Deviation> holds = new ArrayList<>(Deviation.possible(steps));
    holds.retainAll(List.of(Deviation.THREAD_HELD, Deviation.THREAD_HELD_UNTIL_CRASH));
    boolean holding = steps.can(FaultKind.HOLD_THREAD) && happens(odds.heldThread());
    return any(holding ? holds : deviations);
  }

  /** Sets off a few operations of the cluster, and disturbs each. */
  void disturbed() {
    Disturbance disturbance = new Disturbance(steps, server, true, random);
    for (int round = DISTURBED_OPERATIONS; round > 0; round--) {
      Occasion occasion =
          steps.canAct() && happens(odds.maintenance())
              ? Occasion.ACTION
              : any(Occasion.WRITE, Occasion.ELECTION, Occasion.values());
      Role subject = begin(occasion);
      disturbance.at(occasion.events, occasion.end(), subject, out);
      out = List.of();
      cues(percentOfElection(10), A_LEADER, writes(1), any(ALL_READ, LEADER_READ), IDLE_CLIENTS);
    }
    turn(LEADER);
    cues(A_LEADER, LEADER_READ, writes(1));
  }

  /**
   * A connection dies at an event, and stays dead until the nodes serve. Mostly the third node then
   * leaves, so that the quorum needs the two ends.
   */
  private void deadConnection() {
    Occasion occasion = any(Occasion.WRITE, Occasion.WRITE, Occasion.ELECTION, Occasion.CATCH_UP);
    var _ = begin(occasion);
    cues(watch(any(1, 2, 3, 5)));
    cues(occasion.end());
    cues(EVENT);
    List<Integer> dead = steps.sever(ACTOR, PEER);
    steps.heal(out);
    out = List.of();
    if (random.nextInt(4) > 0) {
      cues(percentOfElection(any(0, 30)));
      out = steps.takeOut(any(ways), List.of(OTHER));
    }
    cues(Cue.RECONNECTED);
    steps.heal(dead);
    cues(keysPerLeader(2), IDLE_CLIENTS);
  }

  /** See {@link LostReply}. */
  void lostReply() {
    new LostReply(steps, server.nodes(), server.compacts(), random).write();
    cues(keysPerLeader(2), IDLE_CLIENTS, SLOW_LINKS);
  }

  /** See {@link LostDisk}. Without such a fault, it is a random walk. */
  void lostDisk() {
    if (LostDisk.kinds(steps).isEmpty()) {
      random();
    } else {
      new LostDisk(steps, random).write();
    }
  }

  /** Some faults matter only if they last for several moves. */
  private void background() {
    int drawn = random.nextInt(6);
    if (drawn < 2 && server.datagrams()) {
      lingering.add(steps.weaken(FaultKind.DATAGRAMS, List.of(LEADER), Map.of()));
      cues(keysPerLeader(any(1, 2)), writes(2), writes(2), writes(2));
    } else if (drawn == 2) {
      lingering.add(
          steps.weaken(FaultKind.CLOCK_JUMP, List.of(LEADER), Map.of("offsetMillis", 60_000L)));
    }
  }

  /** Brief deviations in successive writes. They need no election, and so cost little. */
  void dense() {
    steps.actBeforeWaits(odds.action());
    out = random.nextInt(3) == 0 ? remove(VOTER) : out;
    for (int move = DENSE_MOVES; move > 0; move--) {
      cues(keysPerLeader(any(1, 2)), A_LEADER, writes(1), IDLE_CLIENTS);
      cues(watch(any(1, 2, 3, 4, 5, 6)), writes(any(1, 2)), EVENT);
      List<Integer> faults = someDeviation().begin(steps, server.datagrams(), random);
      cues(unansweredWrites(any(0, 0, 1)), percentOfElection(any(0, 0, 5, 25)));
      steps.heal(faults);
      cues(A_LEADER, writes(1), ALL_READ);
    }
    turn(LEADER);
    cues(A_LEADER, LEADER_READ, writes(1));
  }

  /** Sets an occasion off, and returns the node that it is about. */
  private Role begin(Occasion occasion) {
    Role node = any(LEADER, F1, F2);
    switch (occasion) {
      case WRITE -> out = random.nextBoolean() ? remove(any(F1, F2)) : out;
      case ELECTION -> out = remove(LEADER);
      case OPEN_ELECTION -> {
        List<Integer> cut = steps.takeOut(Way.CUT, List.of(LEADER));
        List<Integer> apart = steps.takeOut(Way.CUT, List.of(F1));
        cues(unansweredWrites(any(0, 0, 2)), percentOfElection(any(90, 120, 200)));
        steps.heal(apart);
        steps.heal(cut);
      }
      case RESTART -> steps.heal(steps.takeOut(steps.crash(true), List.of(node)));
      case CATCH_UP -> {
        List<Integer> absent = remove(node);
        cues(unansweredWrites(any(0, 2, 9)), A_LEADER, writes(any(1, 3)));
        steps.heal(absent);
      }
      case ACTION -> {
        return steps.canAct() ? new ActionMoves(steps, random).begin() : begin(Occasion.WRITE);
      }
    }
    return any(ACTOR, PEER);
  }

  /** Returns whether the moment is an event. */
  private boolean await(Moment moment) {
    cues(
        switch (moment) {
          case AFTERMATH ->
              List.of(watch(someEvent()), A_LEADER, percentOfElection(10), writes(1), EVENT);
          case MID_WRITE ->
              List.of(A_LEADER, watch(any(1, 2, 3, 4, 5, 6)), writes(any(1, 2)), EVENT);
          case LED -> any(List.of(A_LEADER), List.of(A_LEADER, LEADER_READ));
          case WRITTEN -> List.of(A_LEADER, writes(any(1, 1, 2, 4)));
        });
    cues(any(IDLE_CLIENTS, IDLE_CLIENTS, IDLE_CLIENTS, ONLY_READS, ONLY_READS, USUAL_MIX));
    return moment == Moment.AFTERMATH || moment == Moment.MID_WRITE;
  }

  private void turn(Role victim) {
    List<Integer> former = out;
    if (server.datagrams() && happens(odds.stutter())) {
      stutter(victim);
    }
    out = remove(victim);
    cues(unansweredWrites(any(tails)));
    if (happens(odds.voterRestart())) {
      restartVoter();
    }

    cues(percentOfElection(any(gaps)));
    steps.heal(former);
  }

  /**
   * All nodes are alone until they time out. Then one meets the others, which stay apart, or meet
   * only briefly.
   */
  private void blackout(Role middle) {
    steps.heal(out);
    out = List.of();
    List<Integer> apart = steps.inject(FaultKind.PARTITION_BRIDGE, List.of(middle), Map.of());
    List<Integer> absent = steps.takeOut(any(Way.CUT, any(ways)), List.of(middle));
    cues(percentOfElection(any(90, 120, 200)));
    if (random.nextBoolean()) {
      steps.heal(apart);
      cues(watch(any(2, 3, 4, 5, 6, 8)), A_LEADER, EVENT);
      apart = steps.inject(FaultKind.PARTITION_BRIDGE, List.of(OTHER), Map.of());
    }

    steps.heal(absent);
    cues(percentOfElection(15), A_LEADER, USUAL_MIX, unansweredWrites(2), writes(4), ALL_READ);
    steps.heal(apart);
  }

  /** Only the voter links the two quorums, so whatever it forgets is lost. */
  private void restartVoter() {
    for (int times = any(1, 1, 2); times > 0; times--) {
      steps.heal(steps.remove(steps.crash(random.nextInt(3) > 0), VOTER));
    }
  }

  /** Loses a node's messages for one write, but not for the next ones. */
  private void stutter(Role role) {
    List<Integer> loss = steps.dropOneWay(role, false);
    cues(unansweredWrites(1), percentOfElection(2));
    steps.heal(loss);
    cues(unansweredWrites(any(1, 2)), percentOfElection(2));
  }

  /** A cut holds the node's messages, or loses them. Some cuts leave one direction open. */
  private List<Integer> remove(Role victim) {
    if (!steps.canRemoveAny()) {
      return steps.takeOut(any(ways), List.of(LEADER));
    }
    if (pairs) {
      return steps.takeOut(any(ways), List.of(victim, victim.equals(VOTER) ? LEADER : VOTER));
    }
    Way way = steps.prefer(any(ways), List.of(victim));
    if (way == Way.CUT && steps.can(FaultKind.PARTITION_ONEWAY) && happens(odds.oneWay())) {
      boolean inbound = random.nextInt(3) > 0;
      return server.datagrams() && random.nextBoolean()
          ? steps.dropOneWay(victim, inbound)
          : inbound ? steps.holdIncoming(victim) : steps.holdOutgoing(victim);
    }

    // Once it is cut off, the voter is another node.
    if (way != Way.CUT || random.nextInt(3) > 0 || (victim.equals(VOTER) && !server.datagrams())) {
      return steps.remove(way, victim);
    }
    if (server.datagrams()) {
      return steps.dropAll(victim);
    }
    List<Integer> cut = steps.remove(way, victim);
    List<Role> roles = victim.isOfEvent() ? List.of(ACTOR, PEER, OTHER) : List.of(LEADER, F1, F2);
    steps.heal(steps.reset(victim, roles.stream().filter(role -> !role.equals(victim)).toList()));
    return cut;
  }

  private void deviate(Deviation deviation, boolean mayLinger) {
    List<Integer> faults = deviation.begin(steps, server.datagrams(), random);
    if (mayLinger && deviation.lingers() && random.nextBoolean()) {
      lingering.add(faults);
      return;
    }
    // A restarted node may meet the one that was out, instead of its former peer.
    if (mayLinger && !deviation.lingers() && random.nextInt(3) == 0) {
      turn(PEER);
    }
    cues(deviation.end(random));
    steps.heal(faults);
  }

  private void cues(Cue... more) {
    cues(List.of(more));
  }

  /** Leaves out the waits for no time and for no unanswered write. */
  private void cues(List<Cue> more) {
    List<Cue> none = List.of(percentOfElection(0), unansweredWrites(0));
    steps.await(more.stream().filter(cue -> !none.contains(cue)).toList());
  }

  /** Early events are the likelier ones. */
  private int someEvent() {
    return 1 + random.nextInt(any(EVENTS / 2, EVENTS, 2 * EVENTS));
  }
}
