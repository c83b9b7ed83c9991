package dev.assay.lab.explore.trial;

import dev.assay.core.system.Abilities;
import dev.assay.core.system.SystemDefinition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a search may try beyond the usual.
 *
 * @param syncsFolders whether the system claims to survive POSIX's model of a power loss
 * @param partialMillis the time within which it claims to serve under a partial partition; else 0
 * @param moreNodes whether the user has left the number of nodes to the search
 * @param chains whether it may use the chains of faults
 * @param unavailable the kinds of fault that were asked for but cannot be injected, with the
 *     reasons
 * @param realTime null unless the search has moved to virtual time by itself
 * @param tunable the settings that trials vary
 */
public record Scope(
    boolean syncsFolders,
    long partialMillis,
    boolean moreNodes,
    boolean chains,
    Map<String, String> unavailable,
    @Nullable RealTime realTime,
    Abilities.Tunable tunable,
    NonVoters nonVoters) {
  public static final Scope USUAL = new Scope(false, 0, false, true, Map.of(), null, Map::of);

  /** For a system that names no non-voters. */
  public Scope(
      boolean syncsFolders,
      long partialMillis,
      boolean moreNodes,
      boolean chains,
      Map<String, String> unavailable,
      @Nullable RealTime realTime,
      Abilities.Tunable tunable) {
    this(
        syncsFolders,
        partialMillis,
        moreNodes,
        chains,
        unavailable,
        realTime,
        tunable,
        new NonVoters());
  }

  /**
   * The system in the hosting that keeps a share of the trials.
   *
   * @param only the kinds of fault that virtual time lacks
   * @param slowStart whether the nodes start so slowly on virtual time that only long trials pay
   */
  public record RealTime(Target target, List<String> only, boolean slowStart) {}

  public static Scope of(SystemDefinition system, Map<String, String> unavailable) {
    boolean partial = system.server().ability(Abilities.PartialPartitions.class).isPresent();
    NonVoters nonVoters = new NonVoters();
    nonVoters.add(system.server().nonVoters());
    return new Scope(
        system.server().ability(Abilities.SyncsFolders.class).isPresent(),
        partial ? system.claims().failoverMillis() : 0,
        false,
        true,
        unavailable,
        null,
        system.server().ability(Abilities.Tunable.class).orElse(Map::of),
        nonVoters);
  }

  Scope withMoreNodes(boolean more) {
    return new Scope(
        syncsFolders, partialMillis, more, chains, unavailable, realTime, tunable, nonVoters);
  }

  public Scope withoutChains() {
    return new Scope(
        syncsFolders, partialMillis, moreNodes, false, unavailable, realTime, tunable, nonVoters);
  }

  public Scope with(@Nullable RealTime share) {
    Map<String, String> inNeither = new TreeMap<>(unavailable);
    inNeither.keySet().removeAll(share == null ? List.of() : share.only);
    return new Scope(
        syncsFolders, partialMillis, moreNodes, chains, inNeither, share, tunable, nonVoters);
  }
}
