package dev.assay.server.zab;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Env;
import dev.assay.server.log.FaultyOpening;
import dev.assay.server.log.Storage;
import dev.assay.server.replication.ReplicationSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A node with seeded bugs. */
final class FaultyZab extends Zab {
  private final Set<SeededBug> bugs;
  private boolean alone;

  FaultyZab(Env env, ReplicationSettings settings, Application application) {
    super(env, settings, application);
    this.bugs = settings.bugs();
  }

  static boolean has(Zab zab, SeededBug bug) {
    return zab.settings().bugs().contains(bug);
  }

  @Override
  void refuse(String damage) {
    if (bugs.contains(SeededBug.CORRUPT_AS_EMPTY)) {
      ReplicationSettings all = settings();
      begin(FaultyOpening.openEmpty(env(), all.segmentBytes(), all.budget(), bugs));
    } else {
      super.refuse(damage);
    }
  }

  @Override
  void begin(Storage.Opened opened) {
    alone = bugs.contains(SeededBug.OTHERS_IGNORED) && opened.storage().currentEpoch() > 0;
    super.begin(opened);
  }

  /** With {@code OTHERS_IGNORED}, a restarted node has no peers. */
  @Override
  ReplicationSettings settings() {
    ReplicationSettings all = super.settings();
    return alone
        ? new ReplicationSettings(
            all.self(),
            List.of(all.self()),
            List.of(),
            all.tickMillis(),
            all.initLimit(),
            all.syncLimit(),
            all.snapshotEvery(),
            all.segmentBytes(),
            all.budget(),
            all.bugs())
        : all;
  }

  /** With {@code OBSERVER_VOTES}, observers vote but the quorum size stays the same. */
  @Override
  List<Integer> voters() {
    List<Integer> all = new ArrayList<>(super.voters());
    if (bugs.contains(SeededBug.OBSERVER_VOTES)) {
      all.addAll(settings().observers());
    }
    return all;
  }

  @Override
  long unalterable() {
    boolean anything =
        bugs.contains(SeededBug.SERVES_BEFORE_UPTODATE)
            || bugs.contains(SeededBug.ESTABLISHED_ALONE);
    return anything ? storage().history().base() : super.unalterable();
  }

  /** With some bugs, a committed entry can be missing here without being detected. */
  private boolean entryMissing() {
    return !storage().history().reachesAbove(applied());
  }

  @Override
  boolean mayDeliver() {
    return super.mayDeliver() && !entryMissing();
  }

  @Override
  boolean reached(long position) {
    return super.reached(position) || entryMissing();
  }

  @Override
  long shownBySnapshot() {
    return bugs.contains(SeededBug.SNAPSHOT_MISSES_ENTRIES)
        ? storage().history().last()
        : super.shownBySnapshot();
  }

  @Override
  Role election() {
    boolean byNumber =
        bugs.contains(SeededBug.ELECTION_IGNORES_HISTORY)
            || bugs.contains(SeededBug.VOTE_IGNORES_HISTORY);
    if (!byNumber) {
      return super.election();
    }
    return new Election(this) {
      @Override
      boolean beats(Vote left, Vote right) {
        return left.leader() > right.leader();
      }
    };
  }

  @Override
  Role leader() {
    return new FaultyLeader(this);
  }

  @Override
  Role follower(int leader) {
    return new FaultyFollower(this, leader);
  }
}
