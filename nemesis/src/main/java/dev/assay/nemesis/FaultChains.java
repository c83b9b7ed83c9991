package dev.assay.nemesis;

import static dev.assay.nemesis.StretchBuilder.LEADER;

import dev.assay.checker.fault.FaultKind;
import dev.assay.core.fault.PlanStep;
import dev.assay.nemesis.StretchBuilder.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The chains of faults that put a leader-based quorum protocol into its difficult situations. Each
 * instance writes one stretch, with its own random subset of faults and moments (swarm testing).
 *
 * <p>Most chains keep the former leader out until the next one is removed. The remaining node, the
 * <em>voter</em>, is then all that two successive quorums have in common. In a larger cluster,
 * enough nodes are cut off throughout to leave such bare quorums.
 */
final class FaultChains {
  private final StretchBuilder steps;
  private final RandomGenerator random;
  private final List<Way> ways;
  private final List<String> all = new ArrayList<>(List.of(LEADER));
  private final List<String> voters;
  private final boolean slowRestarts;

  /** The faults that leave a larger cluster with bare quorums. */
  private final List<Integer> spare;

  /** The faults that keep the former leader out. */
  private List<Integer> out = List.of();

  FaultChains(StretchBuilder steps, int nodes, boolean slowRestarts, RandomGenerator random) {
    this.steps = steps;
    this.random = random;
    this.slowRestarts = slowRestarts;
    IntStream.range(1, nodes).forEach(rank -> all.add("f" + rank));
    int needed = Math.min(nodes, nodes / 2 + 2);
    this.voters = List.copyOf(all.subList(Math.min(2, needed), needed));
    this.ways =
        subset(
            slowRestarts
                ? List.of(Way.CUT, Way.CUT, Way.PAUSE)
                : List.of(Way.CUT, Way.CUT, Way.CUT, Way.PAUSE, Way.KILL, Way.POWER));
    steps.cue("keys:" + any(0, 2, 3, 3, 4, 4, 4) + " writes:" + any(1, 2, 4) + " idle lag");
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
    steps.cue("writes:2 writes:1");
    List<Integer> cut = steps.remove(Way.CUT, LEADER);
    List<Integer> paused = steps.remove(cut.isEmpty() ? prefer(Way.PAUSE) : Way.PAUSE, LEADER);
    steps.cue("readonly leader reads writes:1 writes:1");
    steps.heal(paused);
    steps.cue("writes:1");
  }

  /** Late replies keep a leader that checks its quorum from stepping down before it is replaced. */
  private void renewedLease() {
    steps.cue("writes:1");
    List<Integer> replies = steps.hold(LEADER, true);
    steps.cue("tail:1 time:3");
    steps.hold(LEADER, false);
    steps.cue("time:" + any(50, 60, 70));
    steps.heal(replies);
    steps.cue("time:5");
    steps.hold(LEADER, true);
    steps.cue("readonly leader writes:1 writes:1 reads writes:1");
  }

  /** Each follower gives up on the leader, and returns to it. Then they must replace it. */
  private void returningFollowers() {
    steps.heal(spare);
    for (String follower : all.subList(1, all.size())) {
      List<Integer> absent = steps.remove(prefer(Way.CUT), follower);
      steps.cue("time:150");
      steps.heal(absent);
      steps.cue("settle idle");
    }
    steps.remove(prefer(Way.CUT), LEADER);
    steps.cue("leader reads writes:1");
  }

  /** A former leader returns with an uncommitted tail, and the next quorum needs it. */
  private void neededAgain() {
    replace(prefer(Way.CUT, Way.PAUSE), "tail:3");
    steps.cue("writes:3");
    steps.heal(out);
    steps.heal(spare);
    steps.cue("settle idle");
    steps.remove(prefer(Way.CUT), List.copyOf(all.subList(all.size() / 2 + 1, all.size())));
    steps.cue("leader writes:1");
  }

  /** The leader is lost after it has sent to only some followers. The others campaign first. */
  private void laggingFollower() {
    List<Integer> behind = steps.remove(prefer(Way.CUT), any("f1", "f2"));
    steps.cue(any("usual time:100 idle", "usual time:150 idle", "") + " writes:2 writes:1");
    steps.remove(prefer(Way.CUT), LEADER);
    steps.cue("readonly " + any("campaign", "campaign", ""));
    steps.heal(behind);
    steps.cue("leader reads writes:1");
  }

  /** Leaders append entries that they cannot commit, and are elected again later. */
  private void competingTails() {
    steps.cue("writes:1");
    replace(prefer(Way.CUT), "tail:2");
    replace(prefer(Way.CUT), "tail:" + any(1, 2));
    steps.cue(any("time:25", "time:25", "time:25", "time:15 reads", messages()) + " idle");
    replace(prefer(Way.CUT), "readonly");
    steps.cue("reads writes:1");
    replace(prefer(Way.CUT), "");
    steps.cue("reads");
  }

  /** A former leader with a long uncommitted tail meets a node that has fewer but newer entries. */
  private void staleCandidate() {
    replaceAheadOfVoter("tail:9");
    steps.cue("writes:1");
    List<Integer> former = out;
    out = steps.remove(prefer(Way.CUT), LEADER);
    if (!slowRestarts && random.nextInt(4) == 0) {
      // The voter forgets which of its entries are committed.
      steps.heal(steps.remove(crash(), voters));
    } else {
      steps.cue(any("", "campaign"));
    }
    steps.heal(former);
    steps.cue("leader");
    // Another election would hide a leader that cannot commit.
    steps.cue("reads writes:1");
  }

  /** A former leader's requests arrive while its successor is replicating its first entries. */
  private void earlyReturn() {
    replaceAheadOfVoter("tail:2");
    steps.cue(any("messages:3", "writes:1", "writes:1", "writes:2"));
    // The voter does not learn yet that these entries are committed.
    List<Integer> commits = steps.hold(LEADER, false);
    steps.heal(out);
    steps.cue("time:5");
    steps.heal(commits);
    steps.cue("leader time:15 check writes:1");
    replace(prefer(Way.CUT), "readonly");
    steps.cue("reads");
  }

  /**
   * Two candidates cannot reach each other, and ask the third node for its vote at the same time.
   */
  private void rivals() {
    // Without pre-votes, the terms are equal only at first. With them, the leader must give up.
    for (String moment : List.of("campaign", "campaign time:70")) {
      steps.cue("leader idle writes:1 time:10");
      List<Integer> cut = steps.remove(Way.CUT, LEADER);
      List<Integer> bridge = steps.inject(FaultKind.PARTITION_BRIDGE, List.of(LEADER), Map.of());
      out = bridge.isEmpty() ? steps.remove(Way.CUT, "f1") : List.of();
      steps.cue(moment);
      steps.heal(cut);
      steps.heal(out);
      steps.cue("time:15 leader usual writes:8 check");
      steps.heal(bridge);
    }
  }

  /**
   * Like {@link #rivals}, but the voter has restarted and lacks a write. It cannot win itself, and
   * no old heartbeat makes it refuse a pre-vote.
   */
  private void rivalsAtRestartedVoter() {
    List<Integer> down = steps.remove(prefer(Way.KILL, Way.POWER), voters);
    steps.cue("writes:1 time:10");
    steps.inject(FaultKind.PARTITION_BRIDGE, List.of("f2"), Map.of());
    steps.cue("time:150");
    List<Integer> cut = steps.remove(Way.CUT, voters);
    steps.heal(down);
    steps.cue("time:20");
    steps.heal(cut);
    steps.cue("time:15 leader usual writes:8 check");
  }

  /** The voter restarts right after its vote, and meets a candidate that missed the election. */
  private void restartAfterVote() {
    steps.cue("writes:1 time:10");
    replace(prefer(Way.KILL, Way.POWER), "");
    List<Integer> cut = steps.remove(prefer(Way.CUT), LEADER);
    List<Integer> down = steps.remove(crash(), voters);
    steps.cue("tail:2");
    steps.heal(out);
    steps.cue("time:" + any(10, 30));
    steps.heal(down);
    steps.cue("leader writes:3");
    steps.heal(cut);
    handOver("f2");
  }

  /**
   * The voter restarts right after it has acknowledged writes, and meets a node that lacks them.
   */
  private void restartAfterWrite() {
    replace(way(), any("", "tail:2"));
    boolean duringSync = random.nextBoolean();
    steps.cue(duringSync ? "usual writes:2" : "writes:2");
    List<Integer> down =
        duringSync ? crashWhileWriting(voters) : steps.remove(prefer(Way.POWER, Way.KILL), voters);
    steps.cue("readonly");
    steps.remove(prefer(Way.CUT), LEADER);
    steps.heal(down);
    steps.heal(out);
    steps.cue("leader reads writes:1");
  }

  /** A former leader replaces its uncommitted tail, restarts, and leads again. */
  private void restartAfterRepair() {
    replace(prefer(Way.CUT), "tail:3");
    // Later writes must not overwrite those that take the tail's place.
    steps.cue("writes:2 keys:1");
    steps.heal(out);
    List<Integer> behind = steps.remove(prefer(Way.CUT), "f2");
    steps.cue("leader writes:1 leader writes:1");
    steps.remove(prefer(Way.CUT), LEADER);
    steps.heal(steps.remove(crash(), "f1"));
    steps.cue("readonly");
    steps.heal(behind);
    steps.cue("leader reads writes:1");
  }

  /** All nodes crash, and a bare quorum returns first. */
  private void outage() {
    steps.cue("burst writes:" + any(5, 20));
    List<Integer> down =
        crash() == Way.KILL ? steps.inject(FaultKind.KILL_ALL, all, Map.of()) : List.of();
    down = down.isEmpty() ? crashWhileWriting(all) : down;
    steps.cue("readonly lag");
    steps.remove(Way.CUT, any(LEADER, LEADER, "f1"));
    steps.heal(down);
    steps.cue("leader reads writes:1");
  }

  /** The replies to a leader arrive after it was replaced. */
  private void lateReplies() {
    List<Integer> replies = steps.hold(LEADER, true);
    steps.cue("tail:1 time:" + any(5, 30));
    steps.hold(LEADER, false);
    steps.cue(any("", "tail:1"));
    List<Integer> paused = random.nextBoolean() ? steps.remove(Way.PAUSE, LEADER) : List.of();
    steps.cue("readonly leader reads writes:1 writes:1");
    steps.heal(paused);
    steps.cue("time:3");
    steps.heal(replies);
    steps.cue("writes:1");
  }

  /** A candidate's votes arrive after others have elected a leader and committed writes. */
  private void lateVotes() {
    steps.cue("writes:1 time:10");
    List<Integer> votes = steps.hold("f1", true, "f2");
    out = steps.remove(prefer(Way.CUT), LEADER);
    steps.hold("f1", true, LEADER);
    steps.cue("campaign time:" + any(10, 100));
    releaseAfterElection(votes);
  }

  /** The same, but one round of replies is in time. The voter lacks a write, and so cannot win. */
  private void lateVotesAfterPreVote() {
    List<Integer> behind = steps.hold("f2", true, LEADER);
    steps.cue("writes:1 time:10");
    out = steps.remove(prefer(Way.CUT), LEADER);
    steps.heal(behind);
    steps.hold("f1", true, LEADER);
    steps.cue("time:50");
    List<Integer> preVotes = steps.hold("f1", true, "f2");
    steps.cue("time:90");
    steps.heal(preVotes);
    List<Integer> votes = steps.hold("f1", true, "f2");
    steps.cue("time:10");
    releaseAfterElection(votes);
  }

  private void releaseAfterElection(List<Integer> votes) {
    steps.hold("f1", false);
    steps.heal(out);
    steps.cue("time:10 leader writes:2 time:" + any(0, 100) + " readonly");
    steps.heal(votes);
    steps.cue("time:20");
  }

  /** The bytes of a connection arrive after those of its successor; datagrams also arrive twice. */
  private void oldConnection() {
    boolean inbound = random.nextInt(4) == 0;
    steps.cue("writes:1 time:5");
    out = steps.remove(prefer(Way.CUT), "f2");
    // Without a lag, the next message is most likely that of the write.
    steps.cue("burst idle");
    List<Integer> old = steps.holdConnections(inbound, "f1");
    steps.cue("resent");
    if (random.nextInt(4) == 0) {
      steps.heal(steps.remove(Way.KILL, inbound ? "f1" : LEADER));
    }
    steps.cue("lag leader writes:2");
    steps.heal(old);
    replace(prefer(Way.CUT), "readonly");
    steps.cue("reads");
  }

  /** A follower misses enough writes to need a snapshot. It then leads, and all nodes crash. */
  void longAbsence(boolean first) {
    // It takes as long as several other chains, so only later rounds vary it.
    int variant = first ? 0 : random.nextInt(4);
    List<Integer> absent = variant == 1 ? steps.hold("f1", false) : List.of();
    absent =
        absent.isEmpty()
            ? steps.remove(prefer(variant == 2 ? Way.CUT : Way.KILL, Way.CUT), "f1")
            : absent;
    steps.cue("keys:6 burst writes:" + (first ? 700 : any(500, 700, 1_500)) + " idle");
    steps.heal(absent);
    if (variant > 1) {
      // The catch-up is interrupted, and may be repeated.
      steps.cue("lag " + messages());
      List<Integer> late =
          random.nextBoolean() ? steps.remove(Way.CUT, "f1") : steps.hold("f1", false);
      List<Integer> cut = steps.remove(Way.CUT, LEADER);
      steps.cue("campaign");
      steps.heal(cut);
      steps.cue("leader usual writes:5");
      steps.heal(late);
    }
    handOver("f2");
    // The crash would hide a leader that cannot apply writes.
    steps.cue("writes:1");
    steps.heal(steps.remove(steps.can(Way.POWER) ? Way.POWER : Way.KILL, all));
  }

  /** Makes the node that is neither the leader nor {@code other} catch up, and then lead. */
  private void handOver(String other) {
    steps.cue("leader");
    out = steps.remove(prefer(Way.CUT), other);
    steps.cue("writes:1 leader writes:1");
    replace(prefer(Way.CUT), "readonly");
    steps.cue("reads");
    steps.heal(out);
  }

  /** Removes each leader at a random moment, and may disturb the next election. */
  void randomRounds() {
    List<String> moments =
        subset(
            List.of(
                "",
                "messages:1",
                "messages:2",
                messages(),
                "reads",
                "writes:1",
                "tail:1",
                "writes:5"));
    boolean restarts = random.nextInt(3) == 0;
    steps.cue(any("", "readonly", "usual"));
    for (int round = 6 + random.nextInt(5); round > 0; round--) {
      // Without an acknowledged write, the elections have nothing to lose.
      steps.cue(round % 3 == 0 ? "writes:1" : "");
      if (random.nextInt(4) == 0) {
        steps.heal(out);
      }
      steps.cue(moments.get(random.nextInt(moments.size())) + any(" idle", " readonly", ""));
      List<Integer> former = out;
      out = steps.remove(way(), LEADER);
      steps.cue(any("", "tail:1", "tail:3"));
      steps.heal(former);
      if (restarts && random.nextBoolean()) {
        steps.cue(messages());
        steps.heal(steps.remove(crash(), any("f1", "f2")));
      }
      steps.cue("leader");
    }
    steps.cue("reads writes:1");
  }

  /** Removes the leader, lets the former one return after these cues, and awaits an election. */
  private void replace(Way way, String cues) {
    List<Integer> former = out;
    out = steps.remove(way, LEADER);
    steps.cue(cues);
    steps.heal(former);
    steps.cue("leader");
  }

  /**
   * Like {@link #replace}, but the voter lacks the latest write. The new leader's first append is
   * refused, so its first writes reach the voter before the news of any commit in its term.
   */
  private void replaceAheadOfVoter(String cues) {
    out = steps.remove(Way.CUT, "f2");
    steps.cue("writes:1");
    replace(prefer(Way.CUT), cues);
  }

  /** If possible, cuts the power during a sync, which catches an acknowledgement sent before it. */
  private List<Integer> crashWhileWriting(List<String> roles) {
    Map<String, Object> parameters = new TreeMap<>(Map.of(PlanStep.WAIT_MILLIS, 100L));
    parameters.put(PlanStep.LOSE_ALL, random.nextInt(4) > 0);
    return steps.can(Way.POWER)
        ? steps.inject(FaultKind.POWER_LOSS, roles, parameters)
        : steps.remove(Way.KILL, roles);
  }

  private String messages() {
    return "messages:" + (1 + random.nextInt(6));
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

  /** The first of these ways that is allowed, or else any. */
  private Way prefer(Way... wanted) {
    return Stream.concat(Stream.of(wanted), Stream.of(Way.values()))
        .filter(steps::can)
        .findFirst()
        .orElseThrow();
  }

  /** At least one of the choices. */
  private <T> List<T> subset(List<T> choices) {
    List<T> shuffled = new ArrayList<>(choices);
    Collections.shuffle(shuffled, Random.from(random));
    return shuffled.subList(0, 1 + random.nextInt(choices.size()));
  }

  @SafeVarargs
  private <T> T any(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
