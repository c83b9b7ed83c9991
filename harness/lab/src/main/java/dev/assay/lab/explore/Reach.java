package dev.assay.lab.explore;

import dev.assay.core.system.Abilities;
import dev.assay.core.system.SystemDefinition;

/**
 * What a search may try beyond the usual.
 *
 * @param syncsFolders whether the system claims to survive POSIX's model of a power loss
 * @param partialMillis the time within which it claims to serve under a partial partition; else 0
 * @param moreNodes whether the user has left the number of nodes to the search
 */
public record Reach(boolean syncsFolders, long partialMillis, boolean moreNodes) {
  static final Reach USUAL = new Reach(false, 0, false);

  static Reach of(SystemDefinition system) {
    boolean partial = system.server().ability(Abilities.PartialPartitions.class).isPresent();
    return new Reach(
        system.server().ability(Abilities.SyncsFolders.class).isPresent(),
        partial ? system.claims().failoverMillis() : 0,
        false);
  }
}
