package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.CHANGED;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.LEADER_READ;
import static dev.assay.core.plan.Cue.SETTLED;
import static dev.assay.core.plan.Cue.SLOW_LINKS;
import static dev.assay.core.plan.Cue.USUAL_MIX;
import static dev.assay.core.plan.Cue.WRITE_BURST;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.unansweredWrites;
import static dev.assay.core.plan.Cue.watch;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.F1;
import static dev.assay.core.plan.Role.F2;
import static dev.assay.core.plan.Role.LEADER;
import static dev.assay.core.plan.Role.MEMBER;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Writes one change of members: a removal, a time in the smaller cluster, a join, and a test of the
 * result. Each part is drawn by itself, with or without other faults.
 *
 * <p>The faults of the removal are healed before the join begins. A request that they have delayed
 * could otherwise remove the new member.
 */
final class MemberMoves extends Moves {
  /** A removal and a join, with its start and its catch-up, have about this many events. */
  private static final int LEAVE_EVENTS = 12;

  private static final int JOIN_EVENTS = 22;

  private final Walks.Server server;
  private final boolean exact;
  private final Disturbance disturbance;
  private final Cue load;

  /** What else happens during a removal or a join. */
  private enum Trouble {
    NONE,
    /** The member is out from before its removal. */
    MEMBER_OUT,
    /** Another follower is out from before the request. */
    FOLLOWER_OUT,
    DISTURBANCE
  }

  /** Only if it is {@code exact} do the moves wait for events, which needs virtual time. */
  MemberMoves(StretchBuilder steps, Walks.Server server, boolean exact, RandomGenerator random) {
    super(steps, random);
    this.server = server;
    this.exact = exact;
    this.disturbance = new Disturbance(steps, server, exact, random);
    this.load = any(IDLE_CLIENTS, IDLE_CLIENTS, IDLE_CLIENTS, USUAL_MIX);
  }

  /** Measures an election, which later cues refer to. */
  void election() {
    steps.await(keysPerLeader(2), writes(1), IDLE_CLIENTS, SLOW_LINKS, percentOfElection(200));
    List<Integer> out = steps.takeOut(Way.CUT, List.of(LEADER));
    steps.await(exact ? List.of(watch(Cue.NEVER)) : List.of());
    steps.await(A_LEADER, LEADER_READ, writes(1));
    steps.heal(out);
  }

  /** A removal and a join without another fault, which shows that the system can do both. */
  void plain() {
    steps.await(SETTLED, load);
    List<Integer> change = steps.change(any(LEADER, F1), any(LEADER, F1, F2), Map.of());
    steps.await(A_LEADER, writes(1), load);
    steps.heal(change);
  }

  void write() {
    Trouble leaving = any(Trouble.NONE, Trouble.DISTURBANCE, Trouble.values());
    Trouble joining = random.nextInt(6) == 0 ? Trouble.FOLLOWER_OUT : Trouble.DISTURBANCE;
    steps.await(keysPerLeader(2), A_LEADER, writes(any(1, 2, 5)), SLOW_LINKS, load);
    List<Integer> change = leave(leaving);
    without();
    join(change, joining);
    if (random.nextBoolean()) {
      afterwards();
    }
  }

  private List<Integer> leave(Trouble trouble) {
    Map<String, Object> parameters = new TreeMap<>();
    parameters.put(FaultAction.LINGER, exact && random.nextInt(3) == 0);
    parameters.put(FaultAction.DURING_JOIN, true);
    parameters.put(
        FaultAction.DURING_LEAVE, trouble != Trouble.NONE && trouble != Trouble.MEMBER_OUT);
    parameters.values().removeIf(Boolean.FALSE::equals);
    boolean aimed = trouble == Trouble.MEMBER_OUT || trouble == Trouble.FOLLOWER_OUT;
    Role member =
        trouble == Trouble.MEMBER_OUT ? F2 : aimed ? any(LEADER, F1) : any(LEADER, LEADER, F1, F2);
    List<Integer> out = aimed ? takeOut(F2) : List.of();
    if (aimed) {
      steps.await(writes(1), percentOfElection(any(5, 150)), load);
    }
    List<Integer> change =
        steps.change(member, aimed ? LEADER : any(LEADER, F1, F2, member), parameters);
    switch (trouble) {
      case NONE -> {}
      case MEMBER_OUT -> steps.await(writes(2));
      case FOLLOWER_OUT -> steps.await(percentOfElection(any(30, 150)), unansweredWrites(2));
      case DISTURBANCE -> disturb(LEAVE_EVENTS);
    }
    steps.heal(out);
    steps.await(CHANGED);
    return change;
  }

  /** The smaller cluster works. A member that lingers learns of its removal, or campaigns. */
  private void without() {
    steps.await(A_LEADER, writes(any(1, 3)), percentOfElection(any(5, 5, 150)), ALL_READ);
    if (server.compacts() && random.nextInt(8) == 0) {
      // The new member then needs a snapshot.
      steps.await(keysPerLeader(6));
      steps.await(
          exact
              ? List.of(StretchBuilder.COMPACTION, writes(5), StretchBuilder.COMPACTION)
              : List.of(WRITE_BURST, writes(700)));
      steps.await(keysPerLeader(2), IDLE_CLIENTS, SLOW_LINKS);
    }
    if (random.nextInt(4) == 0) {
      // The others must remember the change, and elect a leader among themselves.
      List<Integer> down =
          steps.remove(steps.crash(random.nextBoolean()), any(List.of(LEADER), server.all()));
      steps.heal(down);
      steps.await(A_LEADER, LEADER_READ, writes(1));
    }
    steps.await(load);
  }

  private void join(List<Integer> change, Trouble trouble) {
    List<Integer> out =
        trouble == Trouble.FOLLOWER_OUT ? steps.takeOut(Way.CUT, List.of(Role.VOTER)) : List.of();
    steps.heal(change);
    if (trouble == Trouble.FOLLOWER_OUT) {
      steps.await(percentOfElection(any(50, 200)), unansweredWrites(2));
      steps.heal(out);
    }
    // An interrupted join is taken up again, and may be interrupted again.
    for (int times = any(1, 2, 2); times > 0; times--) {
      disturb(JOIN_EVENTS);
    }
  }

  private void disturb(int events) {
    disturbance.at(events, List.of(CHANGED, writes(1)), MEMBER, List.of());
  }

  /** All nodes restart, or the next quorum needs the new member. */
  private void afterwards() {
    // A server may give a new member its vote only once it has caught up.
    steps.await(SETTLED, IDLE_CLIENTS, percentOfElection(150), writes(1));
    List<Integer> out =
        switch (random.nextInt(4)) {
          case 0 -> steps.remove(steps.crash(random.nextBoolean()), server.all());
          case 1 -> steps.remove(steps.crash(random.nextBoolean()), MEMBER);
          default -> List.of();
        };
    steps.heal(out);
    steps.await(out.isEmpty() ? List.of() : List.of(SETTLED, IDLE_CLIENTS));
    replaceLeader();
    if (random.nextInt(3) == 0) {
      // If the majority has stalled, the cluster now gets its recovery time, and must not again.
      steps.await(SETTLED, IDLE_CLIENTS);
      replaceLeader();
    }
  }

  private void replaceLeader() {
    List<Integer> leader = steps.takeOut(Way.CUT, List.of(LEADER));
    steps.await(A_LEADER, LEADER_READ, writes(1));
    steps.heal(leader);
  }

  private List<Integer> takeOut(Role role) {
    return steps.takeOut(
        any(Way.CUT, Way.CUT, Way.PAUSE, Way.KILL, Way.KILL, Way.POWER), List.of(role));
  }
}
