package dev.assay.server.replication;

import dev.assay.server.broadcast.Configuration;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.log.MemoryBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * A node's replication settings.
 *
 * @param self this node's id, which is among either the voters or the observers
 * @param observers the ids of the nodes that follow and serve clients, but have no vote
 * @param initLimit ticks that discovery and synchronisation may take
 * @param syncLimit ticks of silence after which a link is closed
 * @param snapshotEvery entries between two snapshots
 * @param segmentBytes size at which the log begins a new segment
 * @param budget the memory for its log and its followers
 */
public record ReplicationSettings(
    int self,
    List<Integer> voters,
    List<Integer> observers,
    int tickMillis,
    int initLimit,
    int syncLimit,
    int snapshotEvery,
    long segmentBytes,
    MemoryBudget budget,
    Set<SeededBug> bugs) {
  public ReplicationSettings {
    voters = voters.stream().sorted().toList();
    observers = observers.stream().sorted().toList();
    if (voters.contains(self) == observers.contains(self)
        || !Collections.disjoint(voters, observers)) {
      throw new IllegalArgumentException(
          "node %s must be among the voters %s or the observers %s, and no node may be in both"
              .formatted(self, voters, observers));
    }
    if (tickMillis <= 0 || initLimit <= 0 || syncLimit <= 0 || snapshotEvery <= 0) {
      throw new IllegalArgumentException(
          "tickTime, initLimit, syncLimit and snapCount must be positive");
    }
    EnumSet<SeededBug> copy = EnumSet.noneOf(SeededBug.class);
    copy.addAll(bugs);
    bugs = Collections.unmodifiableSet(copy);
  }

  /** These settings with other members. A node that is not among them follows like an observer. */
  public ReplicationSettings with(Configuration members) {
    List<Integer> others = new ArrayList<>(members.observers());
    if (!members.servers().containsKey(self)) {
      others.add(self);
    }
    return new ReplicationSettings(
        self,
        members.voters(),
        others,
        tickMillis,
        initLimit,
        syncLimit,
        snapshotEvery,
        segmentBytes,
        budget,
        bugs);
  }

  /** Whether this id is a voter or an observer. */
  public boolean knows(int node) {
    return voters.contains(node) || observers.contains(node);
  }

  /** How many voters make a quorum. */
  public int quorum() {
    return voters.size() / 2 + 1;
  }

  public long tickNanos() {
    return tickMillis * 1_000_000L;
  }
}
