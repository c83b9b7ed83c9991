package dev.assay.server.zab;

import java.util.List;

/** A message on the FIFO link between a follower and its leader. */
sealed interface Message {
  sealed interface ToLeader extends Message {}

  sealed interface ToFollower extends Message {}

  /** The follower's id, last accepted epoch and highest feature level (CEPOCH in the paper). */
  record FollowerInfo(int node, long acceptedEpoch, int level) implements ToLeader {}

  /** Proposes an epoch (NEWEPOCH). */
  record LeaderInfo(long epoch) implements ToFollower {}

  /**
   * Accepts the epoch (ACK-E), and describes the follower's history.
   *
   * @param currentEpoch -1 if the follower had accepted this very epoch before, perhaps from
   *     another leader; it then does not count towards the quorum
   * @param base the position that its snapshot covers
   * @param epochEnds the last zxid of each epoch in its log
   */
  record AckEpoch(long currentEpoch, long lastZxid, long applied, long base, List<Long> epochEnds)
      implements ToLeader {
    public AckEpoch {
      epochEnds = List.copyOf(epochEnds);
    }
  }

  /** Discards the entries after this zxid. */
  record Truncate(long zxid) implements ToFollower {}

  /** A snapshot of this position follows. */
  record SnapshotBegin(long zxid) implements ToFollower {}

  record SnapshotChunk(byte[] bytes) implements ToFollower {}

  record SnapshotEnd() implements ToFollower {}

  record Proposal(long zxid, byte[] payload) implements ToFollower {}

  /** The leader has sent its whole history. */
  record NewLeader(long epoch) implements ToFollower {}

  /** The leader's whole history and its epoch are durable on the follower (ACK-LD). */
  record AckNewLeader(long epoch) implements ToLeader {}

  /** The follower may serve; all up to here is committed (COMMIT-LD). */
  record UpToDate(long committed) implements ToFollower {}

  /** All up to here is durable on the follower. */
  record Ack(long zxid) implements ToLeader {}

  /** All up to here is committed. */
  record Commit(long zxid) implements ToFollower {}

  /** A heartbeat, or a flow-control mark if the round is negative. */
  record Ping(long round) implements ToFollower {}

  record Pong(long round) implements ToLeader {}

  /** A client's request. */
  record Submit(byte[] request) implements ToLeader {}

  /** Requests a quorum round. */
  record Barrier(long token) implements ToLeader {}

  /** The round is done; {@code committed} covers all entries committed before its request. */
  record BarrierDone(long token, long committed) implements ToFollower {}

  /** An unreplicated message for the leader's application. */
  record Aside(byte[] message) implements ToLeader {}
}
