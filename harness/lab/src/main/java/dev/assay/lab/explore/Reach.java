package dev.assay.lab.explore;

import dev.assay.core.system.Abilities;
import dev.assay.core.system.SystemDefinition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a search may try beyond the usual.
 *
 * @param syncsFolders whether the system claims to survive POSIX's model of a power loss
 * @param partialMillis the time within which it claims to serve under a partial partition; else 0
 * @param moreNodes whether the user has left the number of nodes to the search
 * @param chains whether it may use the chains of faults
 * @param realTime null unless the search has moved to virtual time by itself
 */
public record Reach(
    boolean syncsFolders,
    long partialMillis,
    boolean moreNodes,
    boolean chains,
    @Nullable RealTime realTime) {
  static final Reach USUAL = new Reach(false, 0, false);

  /**
   * The system in the hosting that keeps a share of the trials.
   *
   * @param only the kinds of fault that virtual time lacks
   */
  public record RealTime(Target target, List<String> only) {}

  Reach(boolean syncsFolders, long partialMillis, boolean moreNodes) {
    this(syncsFolders, partialMillis, moreNodes, true, null);
  }

  Reach withMoreNodes(boolean more) {
    return new Reach(syncsFolders, partialMillis, more, chains, realTime);
  }

  Reach withoutChains() {
    return new Reach(syncsFolders, partialMillis, moreNodes, false, realTime);
  }

  Reach with(@Nullable RealTime share) {
    return new Reach(syncsFolders, partialMillis, moreNodes, chains, share);
  }

  static Reach of(SystemDefinition system) {
    boolean partial = system.server().ability(Abilities.PartialPartitions.class).isPresent();
    return new Reach(
        system.server().ability(Abilities.SyncsFolders.class).isPresent(),
        partial ? system.claims().failoverMillis() : 0,
        false);
  }
}
