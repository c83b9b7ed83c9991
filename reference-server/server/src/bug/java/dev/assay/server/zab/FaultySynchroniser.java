package dev.assay.server.zab;

import dev.assay.server.bug.SeededBug;

/** Phase 2 at the leader with seeded bugs. */
final class FaultySynchroniser extends Synchroniser {
  private final Leader leader;

  FaultySynchroniser(Leader leader) {
    super(leader);
    this.leader = leader;
  }

  @Override
  void truncate(Learner learner, long common) {
    if (!FaultyZab.has(leader.zab, SeededBug.NO_TRUNC)) {
      super.truncate(learner, common);
    }
  }

  @Override
  FollowerFeed feed(Learner learner, long epoch, long from) {
    return new FaultyFollowerFeed(leader, learner, epoch, from);
  }

  /** A follower feed with seeded bugs. */
  private static final class FaultyFollowerFeed extends FollowerFeed {
    private final Zab zab;
    private final Learner learner;

    FaultyFollowerFeed(Leader leader, Learner learner, long epoch, long from) {
      super(leader, learner, epoch, from);
      this.zab = leader.zab;
      this.learner = learner;
    }

    @Override
    boolean open() {
      return FaultyZab.has(zab, SeededBug.SNAPSHOT_SENT_AT_ONCE) || super.open();
    }

    /** With {@code SYNC_FORWARD_GAP}, skips proposals made between NEWLEADER and its ack. */
    @Override
    boolean sendEntry() {
      if (FaultyZab.has(zab, SeededBug.SYNC_FORWARD_GAP)
          && learner.forwarding()
          && !learner.acknowledgedNewLeader()) {
        sent = zab.storage().history().last();
        return false;
      }
      return super.sendEntry();
    }
  }
}
