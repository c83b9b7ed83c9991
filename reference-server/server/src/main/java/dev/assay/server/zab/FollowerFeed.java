package dev.assay.server.zab;

import dev.assay.server.log.LogEntry;
import dev.assay.server.log.MemoryBudget;
import dev.assay.server.log.NodeHistory;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Iterator;

/**
 * Sends the history to one follower, in order: a snapshot if needed, the entries after it,
 * NEWLEADER, and then every proposal, without gap or repetition (ZOOKEEPER-4785).
 *
 * <p>The bytes in flight are bounded. Interleaved pings with negative numbers are answered once the
 * follower has taken all that precedes them. A slow follower falls behind and is fed from the log,
 * so nothing piles up for it in memory.
 */
class FollowerFeed {
  private final Leader leader;
  private final Learner learner;
  private final NodeHistory history;
  private final MemoryBudget budget;
  private final long epoch;
  private final ArrayDeque<Mark> marks = new ArrayDeque<>();
  private final ArrayDeque<Message.BarrierDone> barriers = new ArrayDeque<>();
  private Iterator<byte[]> snapshot = Collections.emptyIterator();
  private boolean inSnapshot;

  /** The last zxid that it was sent. */
  long sent;

  private long told;
  private long bytes;
  private long taken;
  private long markNumber;

  /** A flow-control ping, sent after this many bytes. */
  private record Mark(long number, long bytes) {}

  /** For a follower whose history equals the leader's up to {@code from}. */
  FollowerFeed(Leader leader, Learner learner, long epoch, long from) {
    this.leader = leader;
    this.learner = learner;
    this.epoch = epoch;
    this.history = leader.zab.storage().history();
    this.budget = leader.zab.settings().budget();
    this.sent = from;
  }

  /** Starts with a snapshot of that position. */
  void begin(Iterator<byte[]> chunks) {
    inSnapshot = true;
    snapshot = chunks;
    send(new Message.SnapshotBegin(sent), 0);
  }

  /** Sends as much as the window allows. */
  void goOn() {
    while (open() && sendNext()) {}
    tell();
  }

  boolean open() {
    return bytes - taken < budget.windowBytes();
  }

  /** Returns whether there was anything to send. */
  private boolean sendNext() {
    if (inSnapshot) {
      if (snapshot.hasNext()) {
        byte[] chunk = snapshot.next();
        send(new Message.SnapshotChunk(chunk), chunk.length);
      } else {
        inSnapshot = false;
        snapshot = Collections.emptyIterator();
        send(new Message.SnapshotEnd(), 0);
      }
      return true;
    }
    if (sent < history.base()) {
      // The log no longer reaches back that far, so the follower must restart with a snapshot.
      leader.drop(learner);
      return false;
    }
    if (!learner.forwarding() && sent >= history.last()) {
      learner.sentWithNewLeader = sent;
      leader.send(learner, new Message.NewLeader(epoch));
    }
    return history.reachesAbove(sent) && sendEntry();
  }

  boolean sendEntry() {
    LogEntry entry = history.next(sent);
    sent = entry.zxid();
    send(new Message.Proposal(entry.zxid(), entry.payload()), entry.payload().length);
    return true;
  }

  private void send(Message message, int size) {
    leader.send(learner, message);
    bytes += size;
    long marked = marks.isEmpty() ? taken : marks.getLast().bytes();
    if (bytes - marked >= budget.pieceBytes()) {
      marks.add(new Mark(--markNumber, bytes));
      leader.send(learner, new Message.Ping(markNumber));
    }
  }

  /** The follower has taken all that was sent before a ping. */
  void taken(long number) {
    while (!marks.isEmpty() && marks.peek().number() >= number) {
      taken = marks.remove().bytes();
    }
    goOn();
  }

  /** The commit position that may be announced; never beyond the entries sent. */
  long committed() {
    return Math.min(leader.committed(), sent);
  }

  /** A quorum round that the follower requested is done. */
  void barrierDone(Message.BarrierDone done) {
    barriers.add(done);
    tell();
  }

  /** Sends UPTODATE, which lets the follower serve. */
  void activate() {
    learner.active = true;
    told = committed();
    leader.send(learner, new Message.UpToDate(told));
  }

  /** Sends the commit position, then the finished quorum rounds that it covers. */
  private void tell() {
    if (!learner.active) {
      return;
    }
    if (committed() > told) {
      told = committed();
      leader.send(learner, new Message.Commit(told));
    }
    while (!barriers.isEmpty() && barriers.peek().committed() <= told) {
      leader.send(learner, barriers.remove());
    }
  }
}
