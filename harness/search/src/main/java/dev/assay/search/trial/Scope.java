package dev.assay.search.trial;

import dev.assay.core.system.Abilities;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.cover.SystemTraits;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * What a search may try beyond the usual.
 *
 * @param syncsFolders whether the system claims to survive POSIX's model of a power loss
 * @param partialMillis the time within which it claims to serve under a partial partition; else 0
 * @param moreNodes whether the user has left the number of nodes to the search
 * @param chains whether it may use the chains of faults
 * @param unavailable the kinds of fault that were asked for but cannot be injected, with the
 *     reasons
 * @param sharing whether the search has trials on real time beside those on virtual time
 * @param tunable the settings that trials vary
 */
public record Scope(
    boolean syncsFolders,
    long partialMillis,
    boolean moreNodes,
    boolean chains,
    Map<String, String> unavailable,
    Sharing sharing,
    Abilities.Tunable tunable,
    NonVoters nonVoters,
    Clients clients,
    SystemTraits traits) {
  /**
   * What the clients can do.
   *
   * @param largestValue the size of the values that they can handle, for the nodes' settings
   * @param unselected the workloads that they support, but the description's defaults omit
   */
  public record Clients(ToIntFunction<Map<String, String>> largestValue, List<String> unselected) {}

  /** How {@link Hostings} divide a search. */
  public enum Sharing {
    NONE,
    USUAL,
    /** The nodes start so slowly on virtual time that only long trials pay there. */
    SLOW_START
  }

  public static Scope of(
      SystemDefinition system,
      Map<String, String> unavailable,
      Clients clients,
      SystemTraits traits) {
    boolean partial = system.server().ability(Abilities.PartialPartitions.class).isPresent();
    NonVoters nonVoters = new NonVoters();
    nonVoters.add(system.server().nonVoters());
    return new Scope(
        system.server().ability(Abilities.SyncsFolders.class).isPresent(),
        partial ? system.claims().failoverMillis() : 0,
        false,
        true,
        unavailable,
        Sharing.NONE,
        system.server().ability(Abilities.Tunable.class).orElse(Map::of),
        nonVoters,
        clients,
        traits);
  }

  Scope withMoreNodes(boolean more) {
    return new Scope(
        syncsFolders,
        partialMillis,
        more,
        chains,
        unavailable,
        sharing,
        tunable,
        nonVoters,
        clients,
        traits);
  }

  public Scope withoutChains() {
    return new Scope(
        syncsFolders,
        partialMillis,
        moreNodes,
        false,
        unavailable,
        sharing,
        tunable,
        nonVoters,
        clients,
        traits);
  }

  /** The hostings of a search share what it learns about {@code others}, the non-voters. */
  Scope with(Sharing how, Map<String, String> lacking, NonVoters others) {
    return new Scope(
        syncsFolders,
        partialMillis,
        moreNodes,
        chains,
        lacking,
        how,
        tunable,
        others,
        clients,
        traits);
  }
}
