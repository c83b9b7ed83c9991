package dev.assay.server.zab;

import dev.assay.server.bug.SeededBug;
import java.util.ArrayList;
import java.util.List;

/** A follower with seeded bugs. */
final class FaultyFollower extends Follower {

  /** Proposals that are not logged yet. */
  private final List<Message.Proposal> unlogged = new ArrayList<>();

  /** Whether a snapshot is partly received. */
  private boolean receiving;

  /** Client requests that arrived before UPTODATE. */
  private final List<Message> early = new ArrayList<>();

  FaultyFollower(Zab zab, int leader) {
    super(zab, leader);
  }

  private boolean has(SeededBug bug) {
    return FaultyZab.has(zab, bug);
  }

  private void whenDurable(SeededBug unless, Runnable action) {
    if (has(unless)) {
      action.run();
    } else {
      zab.storage().whenDurable(action);
    }
  }

  @Override
  void whenEpochDurable(Runnable action) {
    whenDurable(SeededBug.EPOCH_NOT_SYNCED, action);
  }

  @Override
  void ackEpoch(boolean counts) {
    super.ackEpoch(counts || has(SeededBug.EPOCH_REUSE_COUNTS));
    if (has(SeededBug.EPOCH_BEFORE_HISTORY)) {
      zab.storage().enterEpoch(epoch());
    }
  }

  @Override
  void takeBack(long zxid) {
    boolean oneMore = has(SeededBug.TRUNC_TOO_MUCH);
    super.takeBack(oneMore ? zab.storage().history().before(zxid) : zxid);
  }

  /** A bug that loses entries must show in what clients see, instead of stopping this node. */
  @Override
  boolean refusesReturnTo(long zxid) {
    return false;
  }

  @Override
  void takeChunk(Message.SnapshotChunk chunk) {
    receiving = true;
    super.takeChunk(chunk);
    if (has(SeededBug.SNAPSHOT_CHUNK_TWICE)) {
      super.takeChunk(chunk);
    }
  }

  @Override
  void install() {
    receiving = false;
    super.install();
  }

  /** With {@code SNAPSHOT_CUT_OFF}, a lost link counts as the end of the snapshot. */
  @Override
  void linkDown(long which) {
    if (receiving && has(SeededBug.SNAPSHOT_CUT_OFF)) {
      install();
    } else {
      super.linkDown(which);
    }
  }

  /** With {@code NEWLEADER_ACK_EARLY}, proposals before UPTODATE are logged only after it. */
  @Override
  void proposed(Message.Proposal proposal) {
    if (!serving() && has(SeededBug.NEWLEADER_ACK_EARLY)) {
      unlogged.add(proposal);
      return;
    }
    super.proposed(proposal);
    if (serving() && zab.plays(this) && has(SeededBug.FOLLOWER_APPLIES_PROPOSALS)) {
      zab.commitThrough(proposal.zxid());
    }
  }

  @Override
  void whenLogged(Runnable action) {
    whenDurable(SeededBug.ACK_BEFORE_FSYNC, action);
  }

  @Override
  void ackNewLeader() {
    super.ackNewLeader();
    if (has(SeededBug.SERVES_BEFORE_UPTODATE)) {
      super.serve(zab.storage().history().last());
    }
  }

  @Override
  void serve(long committed) {
    unlogged.forEach(this::proposed);
    unlogged.clear();
    if (has(SeededBug.SERVES_BEFORE_UPTODATE)) {
      zab.commitThrough(committed);
      early.forEach(this::send);
      early.clear();
    } else {
      super.serve(committed);
    }
  }

  @Override
  void ask(Message message) {
    if (serving()) {
      super.ask(message);
    } else {
      early.add(message);
    }
  }
}
