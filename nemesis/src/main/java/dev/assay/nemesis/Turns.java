package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.unansweredWrites;
import static dev.assay.core.plan.Role.ACTOR;
import static dev.assay.core.plan.Role.F1;
import static dev.assay.core.plan.Role.F2;
import static dev.assay.core.plan.Role.LEADER;
import static dev.assay.core.plan.Role.OTHER;
import static dev.assay.core.plan.Role.PEER;
import static dev.assay.core.plan.Role.VOTER;

import dev.assay.core.plan.Role;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.Odds.Move;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Keeps track of the nodes that a {@link Walk} has taken out. A <em>turn</em> removes a node and
 * lets the one that was out return, so that successive quorums share as little as possible. Each
 * stretch uses a random subset of the ways to do that (swarm testing).
 */
final class Turns extends Moves {
  /** Whether the turns of this stretch mostly remove the leader. */
  final boolean onlyLeaders = random.nextBoolean();

  private final List<Way> ways =
      subset(List.of(Way.CUT, Way.CUT, Way.CUT, Way.PAUSE, Way.KILL, Way.POWER));

  /** In a turn: the unanswered writes, and the time without a quorum in percent of an election. */
  private final List<Integer> tails = subset(List.of(0, 1, 2, 9));

  private final List<Integer> gaps = any(List.of(0), List.of(0, 0, 60, 130));
  private final Walks.Server server;
  private final Odds odds;

  /**
   * Whether a turn removes two nodes, which stay connected to each other. Only then do successive
   * quorums of five nodes share a single one.
   */
  private boolean pairs;

  private List<Integer> out = List.of();

  Turns(StretchBuilder steps, Walks walks, RandomGenerator random) {
    super(steps, random);
    this.server = walks.server();
    this.odds = walks.odds();
  }

  /** Cuts the spare nodes of a larger cluster off for the rest of the stretch. */
  void leaveBareQuorums() {
    pairs = server.nodes() >= 5 && steps.canRemoveAny() && random.nextInt(3) > 0;
    int needed = Math.min(server.nodes(), server.nodes() / 2 + (pairs ? 3 : 2));
    var _ = steps.takeOut(Way.CUT, server.all().subList(needed, server.nodes()));
  }

  boolean isAnyOut() {
    return !out.isEmpty();
  }

  /** Returns the faults that keep nodes out, which the caller must heal. */
  List<Integer> release() {
    List<Integer> faults = out;
    out = List.of();
    return faults;
  }

  /** Lets the nodes that are out return. */
  void reunite() {
    steps.heal(release());
  }

  /** Takes one node out, in the plainest way, after the others have returned. */
  void only(Role victim) {
    reunite();
    out = steps.takeOut(any(ways), List.of(victim));
  }

  void turn(Role victim) {
    List<Integer> former = out;
    if (server.datagrams() && happens(odds.of(Move.STUTTER))) {
      // The node's messages are lost for one write, but not for the next ones.
      List<Integer> loss = steps.dropOneWay(victim, false);
      steps.await(unansweredWrites(1), percentOfElection(2));
      steps.heal(loss);
      steps.await(unansweredWrites(any(1, 2)), percentOfElection(2));
    }
    out = remove(victim);
    steps.await(unansweredWrites(any(tails)));
    // Only the voter links the two quorums, so whatever it forgets is lost.
    for (int left = happens(odds.of(Move.VOTER_RESTART)) ? any(1, 1, 2) : 0; left > 0; left--) {
      steps.heal(steps.remove(steps.crash(random.nextInt(3) > 0), VOTER));
    }
    steps.await(percentOfElection(any(gaps)));
    steps.heal(former);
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
    if (way == Way.CUT && steps.can(FaultKind.PARTITION_ONEWAY) && happens(odds.of(Move.ONE_WAY))) {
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
}
