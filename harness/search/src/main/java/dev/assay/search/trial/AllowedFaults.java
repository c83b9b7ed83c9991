package dev.assay.search.trial;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.engine.UsageException;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.DefaultFaults;
import dev.assay.nemesis.FaultKinds;
import dev.assay.report.suite.SearchSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The faults of a search.
 *
 * @param unavailable what the search cannot try, with the reasons. It does not depend on the user's
 *     choice, so that the summary advises only kinds that can be added
 */
record AllowedFaults(List<String> kinds, Map<String, String> unavailable) {
  private static final String ALL = "all";

  /** A kind that the user names is allowed whatever the claims are. */
  static AllowedFaults of(
      List<String> words, int nodes, FaultKinds.Means means, LeaseClaims lease) {
    List<String> kinds =
        new ArrayList<>(UsageException.unlessGiven(() -> FaultKinds.searched(words, nodes, means)));
    List<String> everything =
        Stream.concat(words.stream(), Stream.of(ALL, DefaultFaults.CLIENTS)).toList();
    Map<String, String> unavailable = FaultKinds.leftOut(everything, nodes, means, kinds, "");
    Set<String> candidates = new TreeSet<>(kinds);
    if (FaultKinds.groups(nodes, means).contains(ALL)) {
      candidates.addAll(FaultKinds.searched(List.of(ALL), nodes, means));
    }
    for (String kind : candidates) {
      String why = words.contains(kind) ? "" : obstacle(kind, nodes, means, lease);
      if (!why.isEmpty()) {
        kinds.remove(kind);
        unavailable.put(kind, why);
      }
    }
    if (lease.ofClient()) {
      unavailable.put(SearchSummary.Reached.CRASH_POINTS, SearchSummary.Reached.TRUSTED);
    } else if (!means.usual().keepsData()) {
      unavailable.put(
          SearchSummary.Reached.CRASH_POINTS, "the system keeps no data across restarts");
    }
    if (means.maintenance().kinds().isEmpty()) {
      unavailable.put(FaultKind.ACTION.word(), "the system names no maintenance actions");
    }
    UsageException.refuse(kinds.isEmpty(), "explore needs faults: name at least one in --faults");
    return new AllowedFaults(List.copyOf(kinds), unavailable);
  }

  private static String obstacle(
      String kind, int nodes, FaultKinds.Means means, LeaseClaims lease) {
    FaultKind known = FaultKind.named(kind);
    if (!DefaultFaults.isFair(kind, lease)) {
      return lease.ofClient() && !known.hitsClient()
          ? SearchSummary.Reached.TRUSTED
          : "the description claims lease-clock: wall";
    }
    // Clients that follow the leader bypass the nodes' links too.
    boolean ofPeers =
        known.track() == FaultKind.Track.NETWORK && (known.leastNodes() > 1 || !means.clients());
    return lease.ofClient() && ofPeers && !DefaultFaults.hasNetwork(nodes, means)
        ? "the nodes report no leader, so they may have no links between them"
        : "";
  }
}
