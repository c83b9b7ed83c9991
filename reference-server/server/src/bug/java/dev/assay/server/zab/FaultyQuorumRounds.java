package dev.assay.server.zab;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.replication.ReplicationSettings;
import java.util.List;
import java.util.TreeMap;

/** Quorum rounds with seeded bugs. */
final class FaultyQuorumRounds extends QuorumRounds {
  private static final int ROUNDS_KEPT = 1000;
  private final Leader leader;
  private final Zab zab;

  /** Wall-clock start times of the latest rounds. */
  private final TreeMap<Long, Long> begunMillis = new TreeMap<>();

  FaultyQuorumRounds(Leader leader) {
    super(leader);
    this.leader = leader;
    this.zab = leader.zab;
  }

  @Override
  void ask(Runnable confirmed) {
    if (FaultyZab.has(zab, SeededBug.SYNC_NO_QUORUM) || leased()) {
      confirmed.run();
    } else {
      super.ask(confirmed);
    }
  }

  @Override
  List<Learner> confirming() {
    return FaultyZab.has(zab, SeededBug.OBSERVER_CONFIRMS_SYNC)
        ? leader.followers()
        : super.confirming();
  }

  @Override
  void beat() {
    super.beat();
    begunMillis.put(round, zab.env().wallMillis());
    begunMillis.headMap(round - ROUNDS_KEPT).clear();
  }

  /**
   * Whether the leader holds a lease: a quorum answered a ping too recently to have abandoned this
   * leader since. Setting the wall clock back makes the ping look more recent than it is.
   */
  private boolean leased() {
    if (!FaultyZab.has(zab, SeededBug.LEASE_BY_WALL_CLOCK)) {
      return false;
    }
    ReplicationSettings settings = zab.settings();
    long leaseMillis = (long) settings.tickMillis() * settings.syncLimit() * 3 / 5;
    long youngest = zab.env().wallMillis() - leaseMillis;
    long granted =
        leader.voters().stream()
            .filter(Learner::acknowledgedNewLeader)
            .filter(
                learner -> begunMillis.getOrDefault(learner.pongRound, Long.MIN_VALUE) > youngest)
            .count();
    return granted + 1 >= settings.quorum();
  }
}
