package dev.assay.server.zab;

import org.jspecify.annotations.Nullable;

/** A leader's view of a follower: its link and its progress. */
final class Learner {
  final long link;
  int node = -1;

  /** Whether it is a voter; false until it has identified itself. */
  boolean votes;

  Message.@Nullable FollowerInfo info;
  Message.@Nullable AckEpoch ackEpoch;

  /** Sends it the history; null until its own history is known. */
  @Nullable FollowerFeed feed;

  /** The last zxid that it was sent before NEWLEADER; -1 until then. */
  long sentWithNewLeader = -1;

  /** All up to here is durable there; -1 until NEWLEADER is acknowledged. */
  long durable = -1;

  /** Whether it was sent UPTODATE. */
  boolean active;

  long lastHeardNanos;
  long pongRound;

  Learner(long link, long nowNanos) {
    this.link = link;
    this.lastHeardNanos = nowNanos;
  }

  /** Whether proposals are sent to it: from NEWLEADER on, without gap. */
  boolean forwarding() {
    return sentWithNewLeader >= 0;
  }

  boolean acknowledgedNewLeader() {
    return durable >= 0;
  }
}
