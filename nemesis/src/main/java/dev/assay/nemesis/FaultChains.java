package dev.assay.nemesis;

import static dev.assay.core.plan.Cue.ALL_READ;
import static dev.assay.core.plan.Cue.A_LEADER;
import static dev.assay.core.plan.Cue.CAMPAIGN;
import static dev.assay.core.plan.Cue.IDLE_CLIENTS;
import static dev.assay.core.plan.Cue.LEADER_READ;
import static dev.assay.core.plan.Cue.ONLY_READS;
import static dev.assay.core.plan.Cue.RESENT_WRITE;
import static dev.assay.core.plan.Cue.SETTLED;
import static dev.assay.core.plan.Cue.SLOW_LINKS;
import static dev.assay.core.plan.Cue.USUAL_MIX;
import static dev.assay.core.plan.Cue.WRITE_BURST;
import static dev.assay.core.plan.Cue.keysPerLeader;
import static dev.assay.core.plan.Cue.messages;
import static dev.assay.core.plan.Cue.percentOfElection;
import static dev.assay.core.plan.Cue.unansweredWrites;
import static dev.assay.core.plan.Cue.writes;
import static dev.assay.core.plan.Role.F1;
import static dev.assay.core.plan.Role.F2;
import static dev.assay.core.plan.Role.LEADER;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.Traffic;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The chains of faults that put a leader-based quorum protocol into its difficult situations. Each
 * instance writes one stretch, with its own random subset of faults and moments (swarm testing).
 *
 * <p>Most chains keep the former leader out until the next one is removed. The remaining node, the
 * <em>voter</em>, is then all that two successive quorums have in common. In a larger cluster,
 * enough nodes are cut off throughout to leave such bare quorums.
 */
final class FaultChains extends Moves {
  private static final List<Cue> NOTHING = List.of();

  private final List<Way> ways;
  private final Walks walks;
  private final List<Role> all;
  private final List<Role> voters;
  private final boolean slowRestarts;

  /** The faults that leave a larger cluster with bare quorums. */
  private final List<Integer> spare;

  /** The faults that keep the former leader out. */
  private List<Integer> out = List.of();

  FaultChains(StretchBuilder steps, Walks walks, boolean slowRestarts, RandomGenerator random) {
    super(steps, random);
    int nodes = walks.server().nodes();
    this.walks = walks;
    this.all = walks.server().all();
    this.slowRestarts = slowRestarts;

    int needed = Math.min(nodes, nodes / 2 + 2);
    this.voters = List.copyOf(all.subList(Math.min(2, needed), needed));
    this.ways =
        subset(
            slowRestarts
                ? List.of(Way.CUT, Way.CUT, Way.PAUSE)
                : List.of(Way.CUT, Way.CUT, Way.CUT, Way.PAUSE, Way.KILL, Way.POWER));
    steps.await(
        keysPerLeader(any(0, 2, 3, 3, 4, 4, 4)), writes(any(1, 2, 4)), IDLE_CLIENTS, SLOW_LINKS);
    this.spare = steps.remove(prefer(Way.CUT), List.copyOf(all.subList(needed, nodes)));
  }

  /** The chains that test the rules that implementations break most often. */
  List<Runnable> common() {
    List<Runnable> chains =
        new ArrayList<>(
            List.of(
                this::laggingFollower,
                this::staleCandidate,
                this::competingTails,
                this::earlyReturn));
    if (steps.can(Way.KILL) || steps.can(Way.POWER)) {
      chains.add(this::restartAfterWrite);
    }
    if (steps.can(Way.CUT)) {
      chains.add(this::rivals);
    }
    if (steps.can(FaultKind.PARTITION_ONEWAY)) {
      chains.add(this::renewedLease);
    }
    if (steps.canAct()) {
      chains.add(() -> walk(Collections.nCopies(any(2, 3), Occasion.MAINTENANCE)));
    }
    if (steps.can(FaultKind.CLOCK_JUMP)) {
      chains.add(this::clockSetBack);
    }
    if (steps.can(FaultKind.CLOCK_RATE)) {
      chains.add(this::slowLease);
    }
    if (steps.can(FaultKind.DATAGRAMS)) {
      chains.add(this::oldDatagrams);
    }
    if (steps.can(FaultKind.MEMBERSHIP)) {
      chains.add(() -> walkWithAll(Occasion.REMOVAL, Occasion.JOIN));
    }
    if (Occasion.LOST_DISK.isPossible(steps, walks.server())) {
      chains.add(() -> walk(List.of(Occasion.LOST_DISK)));
    }
    if (Occasion.NON_VOTERS.isPossible(steps, walks.server())) {
      chains.add(() -> walkWithAll(Occasion.NON_VOTERS));
    }
    return chains;
  }

  /** The other chains for which the run allows the faults. */
  List<Runnable> rare() {
    List<Runnable> chains = new ArrayList<>(List.of(this::returningFollowers, this::neededAgain));
    if (steps.can(Way.KILL) || steps.can(Way.POWER)) {
      chains.addAll(
          List.of(
              this::rivalsAtRestartedVoter,
              this::restartAfterVote,
              this::restartAfterRepair,
              this::outage));
    }
    if (steps.can(FaultKind.PARTITION_ONEWAY)) {
      chains.addAll(
          List.of(
              this::lateReplies,
              this::lateVotes,
              this::lateVotesAfterPreVote,
              this::oldConnection));
    }
    return chains;
  }

  /** A leader wakes up to requests, and has not heard that it was replaced. */
  void deposedLeader() {
    steps.await(writes(2), writes(1));
    List<Integer> cut = steps.remove(Way.CUT, LEADER);
    List<Integer> paused = steps.remove(cut.isEmpty() ? prefer(Way.PAUSE) : Way.PAUSE, LEADER);
    steps.await(ONLY_READS, A_LEADER, LEADER_READ, writes(1), writes(1));
    steps.heal(paused);
    steps.await(writes(1));
  }

  private void walk(List<Occasion> rows) {
    new Walk(steps, walks, random).through(rows);
  }

  private void walkWithAll(Occasion... rows) {
    steps.heal(spare);
    walk(List.of(rows));
  }

  /** Late replies keep a leader that checks its quorum from stepping down before it is replaced. */
  private void renewedLease() {
    steps.await(writes(1));
    List<Integer> replies = steps.holdIncoming(LEADER);
    steps.await(unansweredWrites(1), percentOfElection(3));
    steps.holdOutgoing(LEADER);
    steps.await(percentOfElection(any(50, 60, 70)));
    steps.heal(replies);
    steps.await(percentOfElection(5));
    steps.holdIncoming(LEADER);
    steps.await(ONLY_READS, A_LEADER, writes(1), writes(1), LEADER_READ, writes(1));
  }

  /**
   * A leader's wall clock goes back once it can no longer renew its lease. Undoing an earlier jump
   * ahead would not do, because that jump ends the lease, and the leader may step down.
   */
  private void clockSetBack() {
    steps.await(writes(2), percentOfElection(20));
    List<Integer> cut = steps.remove(Way.CUT, LEADER);
    steps.weaken(FaultKind.CLOCK_JUMP, List.of(LEADER), Map.of("offsetMillis", -60_000L));
    if (cut.isEmpty()) {
      steps.remove(prefer(Way.PAUSE), LEADER);
    }
    steps.await(ONLY_READS, A_LEADER, writes(1), writes(1), LEADER_READ, writes(1));
  }

  /** A leader is cut off while its monotonic clock is as slow as the system allows. */
  private void slowLease() {
    steps.weaken(FaultKind.CLOCK_RATE, List.of(LEADER), Map.of(Parameters.OF_CLAIM, -100L));
    steps.await(writes(2));
    steps.remove(prefer(Way.CUT, Way.PAUSE), LEADER);
    steps.await(ONLY_READS, A_LEADER, writes(1), writes(1), LEADER_READ, writes(1));
  }

  /** Datagrams of earlier terms arrive, some for the second time, around a later election. */
  private void oldDatagrams() {
    steps.await(USUAL_MIX);
    boolean copies = random.nextBoolean();
    List<Integer> old =
        steps.weaken(FaultKind.DATAGRAMS, all, copies ? Map.of(Traffic.COPIES, true) : Map.of());
    if (copies) {
      // They are the first requests that the new leader gets, so none of them looks outdated.
      steps.await(writes(15), IDLE_CLIENTS);
      List<Integer> absent = steps.remove(prefer(Way.CUT), LEADER);
      steps.await(A_LEADER);
      steps.heal(absent);
      steps.await(percentOfElection(100));
      steps.heal(old);
      steps.await(percentOfElection(50), ALL_READ);
      return;
    }
    for (int round = any(1, 2, 2); round > 0; round--) {
      steps.await(writes(3));
      replace(prefer(Way.CUT));
    }
    steps.await(writes(3));
    List<Integer> former = out;
    out = steps.remove(prefer(Way.CUT), LEADER);
    steps.heal(former);
    steps.await(any(List.of(CAMPAIGN), List.of(A_LEADER), List.of(A_LEADER, writes(2))));
    steps.heal(old);
    steps.await(A_LEADER, writes(3), ALL_READ);
  }

  /** Each follower gives up on the leader, and returns to it. Then they must replace it. */
  private void returningFollowers() {
    steps.heal(spare);
    for (Role follower : all.subList(1, all.size())) {
      List<Integer> absent = steps.remove(prefer(Way.CUT), follower);
      steps.await(percentOfElection(150));
      steps.heal(absent);
      steps.await(SETTLED, IDLE_CLIENTS);
    }
    steps.remove(prefer(Way.CUT), LEADER);
    steps.await(A_LEADER, LEADER_READ, writes(1));
  }

  /** A former leader returns with an uncommitted tail, and the next quorum needs it. */
  private void neededAgain() {
    replace(prefer(Way.CUT, Way.PAUSE), unansweredWrites(3));
    steps.await(writes(3));
    steps.heal(out);
    steps.heal(spare);
    steps.await(SETTLED, IDLE_CLIENTS);
    steps.remove(prefer(Way.CUT), List.copyOf(all.subList(all.size() / 2 + 1, all.size())));
    steps.await(A_LEADER, writes(1));
  }

  /** The leader is lost after it has sent to only some followers. The others campaign first. */
  private void laggingFollower() {
    List<Integer> behind = steps.remove(prefer(Way.CUT), any(F1, F2));
    int absence = any(100, 150, 0);
    if (absence > 0) {
      steps.await(USUAL_MIX, percentOfElection(absence), IDLE_CLIENTS);
    }
    steps.await(writes(2), writes(1));
    steps.remove(prefer(Way.CUT), LEADER);
    steps.await(ONLY_READS);
    steps.await(any(List.of(CAMPAIGN), List.of(CAMPAIGN), NOTHING));
    steps.heal(behind);
    steps.await(A_LEADER, LEADER_READ, writes(1));
  }

  /** Leaders append entries that they cannot commit, and are elected again later. */
  private void competingTails() {
    steps.await(writes(1));
    replace(prefer(Way.CUT), unansweredWrites(2));
    replace(prefer(Way.CUT), unansweredWrites(any(1, 2)));
    List<Cue> quarter = List.of(percentOfElection(25));
    List<Cue> read = List.of(percentOfElection(15), LEADER_READ);
    steps.await(any(quarter, quarter, quarter, read, List.of(someMessages())));
    steps.await(IDLE_CLIENTS);
    replace(prefer(Way.CUT), ONLY_READS);
    steps.await(LEADER_READ, writes(1));
    replace(prefer(Way.CUT));
    steps.await(LEADER_READ);
  }

  /** A former leader with a long uncommitted tail meets a node that has fewer but newer entries. */
  private void staleCandidate() {
    replaceAheadOfVoter(unansweredWrites(9));
    steps.await(writes(1));
    List<Integer> former = out;
    out = steps.remove(prefer(Way.CUT), LEADER);
    if (!slowRestarts && random.nextInt(4) == 0) {
      // The voter forgets which of its entries are committed.
      steps.heal(steps.remove(crash(), voters));
    } else {
      steps.await(any(NOTHING, List.of(CAMPAIGN)));
    }
    steps.heal(former);
    steps.await(A_LEADER);
    // Another election would hide a leader that cannot commit.
    steps.await(LEADER_READ, writes(1));
  }

  /** A former leader's requests arrive while its successor is replicating its first entries. */
  private void earlyReturn() {
    replaceAheadOfVoter(unansweredWrites(2));
    steps.await(any(messages(3), writes(1), writes(1), writes(2)));
    // The voter does not learn yet that these entries are committed.
    List<Integer> commits = steps.holdOutgoing(LEADER);
    steps.heal(out);
    steps.await(percentOfElection(5));
    steps.heal(commits);
    steps.await(A_LEADER, percentOfElection(15), ALL_READ, writes(1));
    replace(prefer(Way.CUT), ONLY_READS);
    steps.await(LEADER_READ);
  }

  /**
   * Two candidates cannot reach each other, and ask the third node for its vote at the same time.
   */
  private void rivals() {
    // Each candidate needs its whole half of the nodes.
    steps.heal(spare);
    // Without pre-votes, the terms are equal only at first. With them, the leader must give up.
    for (List<Cue> moment : List.of(List.of(CAMPAIGN), List.of(CAMPAIGN, percentOfElection(70)))) {
      steps.await(A_LEADER, IDLE_CLIENTS, writes(1), percentOfElection(10));
      List<Integer> cut = steps.remove(Way.CUT, LEADER);
      List<Integer> bridge = steps.inject(FaultKind.PARTITION_BRIDGE, List.of(LEADER), Map.of());
      out = bridge.isEmpty() ? steps.remove(Way.CUT, F1) : List.of();
      steps.await(moment);
      steps.heal(cut);
      steps.heal(out);
      steps.await(percentOfElection(15), A_LEADER, USUAL_MIX, writes(8), ALL_READ);
      steps.heal(bridge);
    }
  }

  /**
   * Like {@link #rivals}, but the voter has restarted and lacks a write. It cannot win itself, and
   * no old heartbeat makes it refuse a pre-vote.
   */
  private void rivalsAtRestartedVoter() {
    steps.heal(spare);
    List<Integer> down = steps.remove(prefer(Way.KILL, Way.POWER), F2);
    steps.await(writes(1), percentOfElection(10));
    steps.inject(FaultKind.PARTITION_BRIDGE, List.of(F2), Map.of());
    steps.await(percentOfElection(150));
    List<Integer> cut = steps.remove(Way.CUT, F2);
    steps.heal(down);
    steps.await(percentOfElection(20));
    steps.heal(cut);
    steps.await(percentOfElection(15), A_LEADER, USUAL_MIX, writes(8), ALL_READ);
  }

  /** The voter restarts right after its vote, and meets a candidate that missed the election. */
  private void restartAfterVote() {
    steps.await(writes(1), percentOfElection(10));
    replace(prefer(Way.KILL, Way.POWER));
    List<Integer> cut = steps.remove(prefer(Way.CUT), LEADER);
    List<Integer> down = steps.remove(crash(), voters);
    steps.await(unansweredWrites(2));
    steps.heal(out);
    steps.await(percentOfElection(any(10, 30)));
    steps.heal(down);
    steps.await(A_LEADER, writes(3));
    steps.heal(cut);
    handOver(F2);
  }

  /**
   * The voter restarts right after it has acknowledged writes, and meets a node that lacks them.
   */
  private void restartAfterWrite() {
    replace(way(), any(NOTHING, List.of(unansweredWrites(2))));
    boolean duringSync = random.nextBoolean();
    steps.await(duringSync ? List.of(USUAL_MIX, writes(2)) : List.of(writes(2)));
    List<Integer> down =
        duringSync ? crashWhileWriting(voters) : steps.remove(prefer(Way.POWER, Way.KILL), voters);
    steps.await(ONLY_READS);
    steps.remove(prefer(Way.CUT), LEADER);
    steps.heal(down);
    steps.heal(out);
    steps.await(A_LEADER, LEADER_READ, writes(1));
  }

  /** A former leader replaces its uncommitted tail, restarts, and leads again. */
  private void restartAfterRepair() {
    replace(prefer(Way.CUT), unansweredWrites(3));
    // Later writes must not overwrite those that take the tail's place.
    steps.await(writes(2), keysPerLeader(1));
    steps.heal(out);
    List<Integer> behind = steps.remove(prefer(Way.CUT), F2);
    steps.await(A_LEADER, writes(1), A_LEADER, writes(1));
    steps.remove(prefer(Way.CUT), LEADER);
    steps.heal(steps.remove(crash(), F1));
    steps.await(ONLY_READS);
    steps.heal(behind);
    steps.await(A_LEADER, LEADER_READ, writes(1));
  }

  /** All nodes crash, and a bare quorum returns first. */
  private void outage() {
    steps.await(WRITE_BURST, writes(any(5, 20)));
    List<Integer> down =
        crash() == Way.KILL ? steps.inject(FaultKind.KILL_ALL, all, Map.of()) : List.of();
    down = down.isEmpty() ? crashWhileWriting(all) : down;
    steps.await(ONLY_READS, SLOW_LINKS);
    steps.remove(Way.CUT, any(LEADER, LEADER, F1));
    steps.heal(down);
    steps.await(A_LEADER, LEADER_READ, writes(1));
  }

  /** The replies to a leader arrive after it was replaced. */
  private void lateReplies() {
    List<Integer> replies = steps.holdIncoming(LEADER);
    steps.await(unansweredWrites(1), percentOfElection(any(5, 30)));
    steps.holdOutgoing(LEADER);
    steps.await(any(NOTHING, List.of(unansweredWrites(1))));
    List<Integer> paused = random.nextBoolean() ? steps.remove(Way.PAUSE, LEADER) : List.of();
    steps.await(ONLY_READS, A_LEADER, LEADER_READ, writes(1), writes(1));
    steps.heal(paused);
    steps.await(percentOfElection(3));
    steps.heal(replies);
    steps.await(writes(1));
  }

  /** A candidate's votes arrive after others have elected a leader and committed writes. */
  private void lateVotes() {
    steps.await(writes(1), percentOfElection(10));
    List<Integer> votes = steps.holdIncoming(F1, F2);
    out = steps.remove(prefer(Way.CUT), LEADER);
    steps.holdIncoming(F1, LEADER);
    steps.await(CAMPAIGN, percentOfElection(any(10, 100)));
    releaseAfterElection(votes);
  }

  /** The same, but one round of replies is in time. The voter lacks a write, and so cannot win. */
  private void lateVotesAfterPreVote() {
    List<Integer> behind = steps.holdIncoming(F2, LEADER);
    steps.await(writes(1), percentOfElection(10));
    out = steps.remove(prefer(Way.CUT), LEADER);
    steps.heal(behind);
    steps.holdIncoming(F1, LEADER);
    steps.await(percentOfElection(50));
    List<Integer> preVotes = steps.holdIncoming(F1, F2);
    steps.await(percentOfElection(90));
    steps.heal(preVotes);
    List<Integer> votes = steps.holdIncoming(F1, F2);
    steps.await(percentOfElection(10));
    releaseAfterElection(votes);
  }

  private void releaseAfterElection(List<Integer> votes) {
    steps.holdOutgoing(F1);
    steps.heal(out);
    steps.await(
        percentOfElection(10), A_LEADER, writes(2), percentOfElection(any(0, 100)), ONLY_READS);
    steps.heal(votes);
    steps.await(percentOfElection(20));
  }

  /** The bytes of a connection arrive after those of its successor; datagrams also arrive twice. */
  private void oldConnection() {
    boolean inbound = random.nextInt(4) == 0;
    steps.await(writes(1), percentOfElection(5));
    out = steps.remove(prefer(Way.CUT), F2);
    // Without a lag, the next message is most likely that of the write.
    steps.await(WRITE_BURST, IDLE_CLIENTS);
    List<Integer> old = steps.holdConnection(inbound, F1);
    steps.await(RESENT_WRITE);
    if (random.nextInt(4) == 0) {
      steps.heal(steps.remove(Way.KILL, inbound ? F1 : LEADER));
    }
    steps.await(SLOW_LINKS, A_LEADER, writes(2));
    steps.heal(old);
    replace(prefer(Way.CUT), ONLY_READS);
    steps.await(LEADER_READ);
  }

  /** A follower misses enough writes to need a snapshot. It then leads, and all nodes crash. */
  void longAbsence(boolean first) {
    // It takes as long as several other chains, so only later rounds vary it.
    int variant = first ? 0 : random.nextInt(4);
    List<Integer> absent = variant == 1 ? steps.holdOutgoing(F1) : List.of();
    absent =
        absent.isEmpty()
            ? steps.remove(prefer(variant == 2 ? Way.CUT : Way.KILL, Way.CUT), F1)
            : absent;
    steps.await(
        keysPerLeader(6), WRITE_BURST, writes(first ? 700 : any(500, 700, 1_500)), IDLE_CLIENTS);
    steps.heal(absent);
    if (variant > 1) {
      // The catch-up is interrupted, and may be repeated.
      steps.await(SLOW_LINKS, someMessages());
      List<Integer> late =
          random.nextBoolean() ? steps.remove(Way.CUT, F1) : steps.holdOutgoing(F1);
      List<Integer> cut = steps.remove(Way.CUT, LEADER);
      steps.await(CAMPAIGN);
      steps.heal(cut);
      steps.await(A_LEADER, USUAL_MIX, writes(5));
      steps.heal(late);
    }
    handOver(F2);
    // The crash would hide a leader that cannot apply writes.
    steps.await(writes(1));
    steps.heal(steps.remove(steps.can(Way.POWER) ? Way.POWER : Way.KILL, all));
  }

  /** Makes the node that is neither the leader nor {@code other} catch up, and then lead. */
  private void handOver(Role other) {
    steps.await(A_LEADER);
    out = steps.remove(prefer(Way.CUT), other);
    steps.await(writes(1), A_LEADER, writes(1));
    replace(prefer(Way.CUT), ONLY_READS);
    steps.await(LEADER_READ);
    steps.heal(out);
  }

  /** Removes each leader at a random moment, and may disturb the next election. */
  void randomRounds() {
    List<List<Cue>> moments =
        subset(
            List.of(
                NOTHING,
                List.of(messages(1)),
                List.of(messages(2)),
                List.of(someMessages()),
                List.of(LEADER_READ),
                List.of(writes(1)),
                List.of(unansweredWrites(1)),
                List.of(writes(5))));
    boolean restarts = random.nextInt(3) == 0;
    steps.await(any(NOTHING, List.of(ONLY_READS), List.of(USUAL_MIX)));
    for (int round = 6 + random.nextInt(5); round > 0; round--) {
      // Without an acknowledged write, the elections have nothing to lose.
      steps.await(round % 3 == 0 ? List.of(writes(1)) : NOTHING);
      if (random.nextInt(4) == 0) {
        steps.heal(out);
      }
      steps.await(moments.get(random.nextInt(moments.size())));
      steps.await(any(List.of(IDLE_CLIENTS), List.of(ONLY_READS), NOTHING));
      List<Integer> former = out;
      out = steps.remove(way(), LEADER);
      steps.await(any(NOTHING, List.of(unansweredWrites(1)), List.of(unansweredWrites(3))));
      steps.heal(former);
      if (restarts && random.nextBoolean()) {
        steps.await(someMessages());
        steps.heal(steps.remove(crash(), any(F1, F2)));
      }
      steps.await(A_LEADER);
    }
    steps.await(LEADER_READ, writes(1));
  }

  /** Removes the leader, lets the former one return after these cues, and awaits an election. */
  private void replace(Way way, Cue... cues) {
    replace(way, List.of(cues));
  }

  private void replace(Way way, List<Cue> cues) {
    List<Integer> former = out;
    out = steps.remove(way, LEADER);
    steps.await(cues);
    steps.heal(former);
    steps.await(A_LEADER);
  }

  /**
   * Like {@link #replace}, but the voter lacks the latest write. The new leader's first append is
   * refused, so its first writes reach the voter before the news of any commit in its term.
   */
  private void replaceAheadOfVoter(Cue tail) {
    out = steps.remove(prefer(Way.CUT), F2);
    steps.await(writes(1));
    replace(prefer(Way.CUT), tail);
  }

  /** If possible, cuts the power during a sync, which catches an acknowledgement sent before it. */
  private List<Integer> crashWhileWriting(List<Role> roles) {
    Map<String, Object> parameters = new TreeMap<>(Map.of(FaultAction.WAIT_MILLIS, 100L));
    parameters.put(FaultAction.LOSE_ALL, random.nextInt(4) > 0);
    return steps.can(Way.POWER)
        ? steps.inject(FaultKind.POWER_LOSS, roles, parameters)
        : steps.remove(Way.KILL, roles);
  }

  private Cue someMessages() {
    return messages(1 + random.nextInt(6));
  }

  /** A power loss finds all that a kill does, and missing syncs too. */
  private Way crash() {
    return steps.can(Way.POWER) && (!steps.can(Way.KILL) || random.nextInt(4) > 0)
        ? Way.POWER
        : Way.KILL;
  }

  private Way way() {
    return prefer(ways.get(random.nextInt(ways.size())));
  }

  private Way prefer(Way... wanted) {
    return steps.prefer(wanted);
  }
}
