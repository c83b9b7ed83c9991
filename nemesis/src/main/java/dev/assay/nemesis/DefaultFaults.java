package dev.assay.nemesis;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.Claims.PowerLoss;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.nemesis.FaultKinds.Group;
import dev.assay.nemesis.FaultKinds.Means;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The faults of a run for which neither the user nor a description lists any. */
public final class DefaultFaults {

  static final String DISCLAIMED = "the description claims power-loss: false";

  public static final String CLIENTS = FaultKind.Track.CLIENTS.word();
  private static final List<PowerLoss> CLAIMS = List.of(PowerLoss.CLAIMED, PowerLoss.MINORITY);

  private DefaultFaults() {}

  /**
   * {@code mixed}; each loss of power or data wherever it is claimed and possible, except in side
   * services; and {@code membership} if the main group supports it.
   */
  public static List<String> words(int nodes, Means means) {
    List<String> kinds =
        means.addressed("", nodes).stream()
            .filter(DefaultFaults::claimsPowerLoss)
            .filter(group -> means.lack(FaultKind.POWER_LOSS, group).isEmpty())
            .map(DefaultFaults::powerLoss)
            .toList();
    Group main = means.addressed("", nodes).getFirst();
    boolean changes = means.lack(FaultKind.MEMBERSHIP, main).isEmpty();
    List<String> members = changes ? List.of(FaultKind.MEMBERSHIP.word()) : List.of();
    List<String> losses = new ArrayList<>();
    for (Group group : means.addressed("", nodes)) {
      Stream.of(FaultKind.values())
          .filter(kind -> kind.has(FaultKind.Trait.CLAIMED) && means.lack(kind, group).isEmpty())
          .forEach(kind -> losses.add(new QualifiedName(group.name(), kind.word()).toString()));
    }
    return Stream.of(
            List.of("mixed"), means.naming(kinds), means.naming(members), means.naming(losses))
        .flatMap(List::stream)
        .toList();
  }

  static boolean claimsPowerLoss(Group group) {
    return CLAIMS.contains(group.means().powerLoss());
  }

  /** The power losses and the claimed faults that a run lacks, each with the reason. */
  public static SortedMap<String, String> leftOut(RunSpec spec, Means means, LeaseClaims lease) {
    SortedMap<String, String> kinds = new TreeMap<>();
    List<String> claimed = EssentialFaults.claimed(spec, means, lease);
    List<String> used =
        Stream.concat(spec.faults().stream(), spec.faultPolicy().swarm().stream()).toList();
    EssentialFaults.unused(claimed, used)
        .forEach(kind -> kinds.put(kind, "claimed, but not tested in this run; use --faults"));
    for (Group group : means.addressed("", spec.nodes())) {
      String lack = means.lack(FaultKind.POWER_LOSS, group);
      if (!spec.faults().contains(powerLoss(group))) {
        kinds.put(powerLoss(group), lack.isEmpty() ? reason(spec, group.means()) : lack);
      }
    }
    return kinds;
  }

  private static String reason(RunSpec spec, Means means) {
    boolean canClaim = !spec.own().file().isEmpty() && means.policy().keepsData();
    return switch (means.powerLoss()) {
      case CLAIMED, MINORITY -> "claimed, but not listed in defaults.faults";
      case DISCLAIMED -> DISCLAIMED;
      case UNSTATED ->
          canClaim
              ? "not claimed; add power-loss: true to the claims, or name it in --faults"
              : "not a default fault of this system; use --faults mixed,power-loss";
    };
  }

  private static String powerLoss(Group group) {
    return new QualifiedName(group.name(), FaultKind.POWER_LOSS.word()).toString();
  }

  /**
   * As {@link #words(int, Means)}, with the faults of clients if the user claims a lease. A trusted
   * server is only stopped and cut off.
   */
  public static List<String> words(int nodes, Means means, LeaseClaims lease) {
    if (!lease.ofClient() && (!lease.isClaimed() || lease.builtIn())) {
      return words(nodes, means);
    }
    List<String> words =
        new ArrayList<>(lease.ofClient() ? List.of("process") : words(nodes, means));
    if (lease.ofClient() && hasNetwork(nodes, means)) {
      words.set(0, "mixed");
    }
    List<String> clients = FaultKinds.possible(CLIENTS, nodes, means);
    if (lease.wallClock()) {
      clients.stream().filter(kind -> isFair(kind, lease)).forEach(words::add);
    } else if (!clients.isEmpty()) {
      words.add(CLIENTS);
    }
    return words;
  }

  /**
   * Independent servers, as under Redlock, have no links between them that a partition could cut.
   */
  public static boolean hasNetwork(int nodes, Means means) {
    return nodes == 1 || means.leader() || !means.others().isEmpty();
  }

  /** Whether the claims allow a kind of fault that the user has not named. */
  public static boolean isFair(String word, LeaseClaims lease) {
    FaultKind kind = FaultKind.named(word);
    boolean ofClock = kind.track() == FaultKind.Track.CLOCK || kind == FaultKind.CLIENT_CLOCK_JUMP;
    return !(lease.wallClock() && ofClock)
        && (!lease.ofClient()
            || kind.hitsClient()
            || kind.track() == FaultKind.Track.NETWORK
            || kind.groups().contains("process"));
  }
}
