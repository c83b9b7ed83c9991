package dev.assay.server.zab;

/**
 * Phase 2 at the leader: makes a follower's history equal to its own, by sending the missing
 * entries (DIFF), truncating first (TRUNC), or sending a snapshot (SNAP).
 */
class Synchroniser {
  private final Leader leader;
  private final Zab zab;

  Synchroniser(Leader leader) {
    this.leader = leader;
    this.zab = leader.zab;
  }

  FollowerFeed synchronise(Learner learner, Message.AckEpoch ack, long epoch) {
    long common = zab.storage().history().commonWith(ack.base(), ack.epochEnds());
    if (common < ack.applied()) {
      zab.env().trace("sync-snap", learner.node);
      FollowerFeed whole = feed(learner, epoch, zab.applied());
      whole.begin(zab.application().snapshot());
      return whole;
    }
    if (common < ack.lastZxid()) {
      zab.env().trace("sync-trunc", learner.node);
      truncate(learner, common);
    } else {
      zab.env().trace("sync-diff", learner.node);
    }
    return feed(learner, epoch, common);
  }

  void truncate(Learner learner, long common) {
    leader.send(learner, new Message.Truncate(common));
  }

  FollowerFeed feed(Learner learner, long epoch, long from) {
    return new FollowerFeed(leader, learner, epoch, from);
  }
}
