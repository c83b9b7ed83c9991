package dev.assay.nemesis;

import static dev.assay.history.fault.FaultKind.GROUPS;
import static dev.assay.history.fault.FaultNames.NONE;

import dev.assay.checker.KnownNames;
import dev.assay.checker.RefusedName;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.system.Claims.PowerLoss;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultKind.Track;
import dev.assay.history.fault.FaultKind.Trait;
import dev.assay.history.fault.FaultNames;
import dev.assay.history.fault.QualifiedName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves the fault names of the command line: kinds and groups of kinds, each optionally
 * {@linkplain QualifiedName qualified} by a group of nodes.
 */
public final class FaultKinds {
  private FaultKinds() {}

  /** The sorted kinds that need this action, including those that belong to no group. */
  public static List<String> of(ActionKind action) {
    return Arrays.stream(FaultKind.values())
        .filter(kind -> action(kind) == action)
        .map(FaultKind::word)
        .sorted()
        .toList();
  }

  /** The actions that these kinds need, in whichever group of nodes. */
  public static Set<ActionKind> actions(Collection<String> kinds) {
    return kinds.stream()
        .flatMap(kind -> FaultKind.of(kind).stream())
        .map(FaultKinds::action)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The actions of all kinds, sorted. */
  public static Set<ActionKind> actions() {
    return actions(FaultKind.words());
  }

  /** All valid names: kinds, groups and {@code none}. */
  public static List<String> known() {
    return FaultNames.all();
  }

  /** The groups of which at least one kind is possible on a cluster. */
  public static List<String> groups(int nodes, Means means) {
    return GROUPS.stream().filter(group -> !possible(group, nodes, means).isEmpty()).toList();
  }

  static List<String> possible(String word, int nodes, Means means) {
    Map<String, String> kinds = selected(word, nodes, means);
    kinds.values().removeIf(lack -> !lack.isEmpty());
    return List.copyOf(kinds.keySet());
  }

  /** The kinds that a name selects, each with the reason why it is impossible, or else "". */
  private static Map<String, String> selected(String word, int nodes, Means means) {
    QualifiedName name = QualifiedName.parse(word);
    Map<String, String> kinds = new TreeMap<>();
    for (Group group : means.addressed(name.group(), nodes)) {
      for (FaultKind kind : FaultKind.values()) {
        boolean exists = group.isMain() || !kind.needsMainGroup();
        if (kind == FaultKind.ACTION) {
          kinds.putAll(group.isMain() ? means.maintenance.selected(name.word()) : Map.of());
        } else if (exists
            && (kind.word().equals(name.word()) || kind.groups().contains(name.word()))) {
          boolean disclaimed =
              kind == FaultKind.POWER_LOSS
                  && group.means.powerLoss == PowerLoss.DISCLAIMED
                  && !kind.word().equals(name.word());
          kinds.put(
              new QualifiedName(group.name, kind.word()).toString(),
              disclaimed ? DefaultFaults.DISCLAIMED : means.lack(kind, group));
        }
      }
    }
    return kinds;
  }

  /**
   * Expands names to sorted, distinct kinds for a cluster that supports {@code actions}. A group
   * yields those of its kinds that are possible there. {@code mixed} has the network and process
   * kinds, and {@code all} has the kinds of all groups.
   *
   * @throws IllegalArgumentException for an unknown name, an impossible kind, or a group without a
   *     possible kind
   */
  public static List<String> expand(List<String> words, int nodes, Set<ActionKind> actions) {
    return expand(words, nodes, new Means(actions, Map.of(), true, true));
  }

  /**
   * The faults that a cluster supports.
   *
   * @param lacking why each other action is unsupported
   * @param peers whether faults can affect the links between nodes, and not only client links
   * @param leader whether the nodes report which of them leads
   * @param clients whether clients use the links that faults affect
   * @param policy the main group's default policy
   * @param powerLoss the main group's claim
   * @param name the main group's name; empty if it has none
   * @param others the other groups of nodes, in start order
   */
  public record Means(
      Set<ActionKind> actions,
      Map<ActionKind, String> lacking,
      boolean peers,
      boolean leader,
      boolean clients,
      FaultPolicy policy,
      PowerLoss powerLoss,
      String name,
      List<Group> others,
      OfferedActions maintenance) {
    /** The means of a system without maintenance actions. */
    public Means(
        Set<ActionKind> actions,
        Map<ActionKind, String> lacking,
        boolean peers,
        boolean leader,
        boolean clients,
        FaultPolicy policy,
        PowerLoss powerLoss,
        String name,
        List<Group> others) {
      this(
          actions,
          lacking,
          peers,
          leader,
          clients,
          policy,
          powerLoss,
          name,
          others,
          OfferedActions.NONE);
    }

    public Means with(OfferedActions offered) {
      return new Means(
          actions, lacking, peers, leader, clients, policy, powerLoss, name, others, offered);
    }

    public Means {
      actions = new TreeSet<>(actions);
      lacking = new TreeMap<>(lacking);
      others = List.copyOf(others);
    }

    public Means(
        Set<ActionKind> actions, Map<ActionKind, String> lacking, boolean peers, boolean leader) {
      this(
          actions,
          lacking,
          peers,
          leader,
          true,
          FaultPolicy.DEFAULT,
          PowerLoss.UNSTATED,
          "",
          List.of());
    }

    /** These means as those of the main group of a cluster with more groups. */
    public Means withGroups(String mainName, List<Group> otherGroups) {
      return new Means(
          actions,
          lacking,
          peers,
          leader,
          clients,
          policy,
          powerLoss,
          mainName,
          otherGroups,
          maintenance);
    }

    /** The system's default policy. It keeps its data only if every group does. */
    public FaultPolicy usual() {
      boolean kept = others.stream().allMatch(group -> group.means.policy.keepsData());
      return new FaultPolicy(policy.duration(), policy.interval(), policy.keepsData() && kept);
    }

    /** The names of all nodes, given those of the main group. */
    public NodeGroups nodeGroups(List<String> main) {
      Map<String, List<String>> nodes = new LinkedHashMap<>();
      others.forEach(group -> nodes.put(group.name, NodeGroups.names(group.name, group.size)));
      return new NodeGroups(name, main, nodes);
    }

    /** Names that expand to exactly these kinds of an earlier run, and to no other group's. */
    public List<String> naming(List<String> kinds) {
      return kinds.stream()
          .map(kind ->
              QualifiedName.isUnqualified(kind) && !kind.equals(NONE)
                  ? new QualifiedName(name, kind).toString()
                  : kind)
          .toList();
    }

    /** The named group, or without a name, the main group and all but side services. */
    List<Group> addressed(String qualifier, int nodes) {
      String wanted = nodeGroups(List.of()).canonical(qualifier);
      return Stream.concat(Stream.of(new Group("", nodes, false, this)), others.stream())
          .filter(group -> qualifier.isEmpty() ? !group.side : group.name.equals(wanted))
          .toList();
    }

    /** Other groups can form the second side of a partition. */
    private int leastNodes(FaultKind kind) {
      return kind.cutsPeers() && kind.leastNodes() == 2 && !others.isEmpty()
          ? 1
          : kind.leastNodes();
    }

    /** Why a kind is not possible in a group; empty if it is. */
    String lack(FaultKind kind, Group group) {
      Means own = group.means;
      if (kind.needsMainGroup() && !group.isMain()) {
        return "it exists only for the group that clients use";
      }
      if (leastNodes(kind) > group.size) {
        return "at least %d nodes are needed".formatted(leastNodes(kind));
      }
      if (!own.policy.keepsData() && kind.needsKeptData(group.size)) {
        return "the system keeps no data across restarts";
      }
      if (kind == FaultKind.POWER_LOSS && own.powerLoss == PowerLoss.MINORITY && group.size < 3) {
        return "only a minority may lose power, so at least 3 nodes are needed";
      }
      if (!own.actions.contains(action(kind))) {
        return own.lacking.getOrDefault(action(kind), "this cluster does not support it");
      }
      if (group.isMain() && !clients && kind.has(Trait.NEEDS_CLIENTS)) {
        return "the clients follow the leader directly, bypassing the links that Assay can cut";
      }
      boolean ofPeers = kind.cutsPeers() || kind == FaultKind.DEAD_CONNECTION;
      if (!own.peers && (group.isMain() ? ofPeers : kind.track() == Track.NETWORK)) {
        return "faults can affect only client links here, not links between nodes";
      }
      return kind.hitsLeader() && !own.leader
          ? "the nodes do not report which one is the leader"
          : "";
    }
  }

  /** A group of nodes. Faults hit a {@code side} service only if they name it. */
  public record Group(String name, int size, boolean side, Means means) {
    private boolean isMain() {
      return name.isEmpty();
    }
  }

  /**
   * As {@link #expand(List, int, Set)}. An unqualified kind must be possible in the main group, and
   * also yields that kind wherever else it is possible, except in side services. In the result,
   * only the kinds of other groups are qualified.
   */
  public static List<String> expand(List<String> words, int nodes, Means means) {
    Arguments.refuse(
        words.contains(NONE) && words.size() > 1,
        "--faults none cannot be combined with other faults: " + words);
    Set<String> kinds = new TreeSet<>();
    for (String word : words) {
      try {
        kinds.addAll(required(word, nodes, means));
      } catch (IllegalArgumentException refusal) {
        throw new RefusedName(word, String.valueOf(refusal.getMessage()));
      }
    }
    Arguments.refuse(
        kinds.contains(FaultKind.ROLLBACK.word()) && !kinds.contains(FaultKind.UPGRADE.word()),
        "the fault rollback follows an upgrade: use --faults upgrade,rollback");
    return List.copyOf(kinds);
  }

  private static List<String> required(String word, int nodes, Means means) {
    List<String> possible = possible(word, nodes, means);
    if (GROUPS.contains(QualifiedName.parse(word).word())) {
      Arguments.refuse(
          possible.isEmpty(), "no fault of the group %s is possible here".formatted(word));
    } else if (!word.equals(NONE)) {
      requirePossible(QualifiedName.parse(word), nodes, means);
    }
    return possible;
  }

  /**
   * As {@link #expand(List, int, Means)} for a search, in which {@code all} includes {@code
   * late-request} and the faults of clients. In a run it does not, so that seeds keep their plans.
   */
  public static List<String> searched(List<String> words, int nodes, Means means) {
    Set<String> kinds = new TreeSet<>(expand(words, nodes, means));
    Arguments.refuse(
        kinds.contains(FaultKind.ROLLBACK.word()),
        "a search has no rollbacks: use assay run or suite");
    if (words.contains("all")) {
      kinds.addAll(possible(FaultKind.LATE_REQUEST.word(), nodes, means));
      kinds.addAll(possible(DefaultFaults.CLIENTS, nodes, means));
    }
    return List.copyOf(kinds);
  }

  /** The impossible kinds that these words imply, sorted, each with the reason. */
  public static SortedMap<String, String> leftOut(List<String> words, int nodes, Means means) {
    return leftOut(words, nodes, means, List.of(), "");
  }

  /** Also lists the possible kinds that are not in {@code had}, with {@code why} as the reason. */
  public static SortedMap<String, String> leftOut(
      List<String> words, int nodes, Means means, Collection<String> had, String why) {
    SortedMap<String, String> kinds = new TreeMap<>();
    Set<String> allowed = new TreeSet<>(had);
    words.forEach(word -> allowed.addAll(possible(word, nodes, means)));
    for (String word : words) {
      boolean implied = GROUPS.contains(QualifiedName.parse(word).word());
      selected(word, nodes, means)
          .forEach((kind, lack) -> {
            if (!lack.isEmpty() && !kind.equals(word) && !allowed.contains(kind)) {
              kinds.put(kind, lack);
            } else if (implied && !had.contains(kind) && !why.isEmpty()) {
              kinds.put(kind, why);
            }
          });
    }
    return kinds;
  }

  /** Formats {@link #leftOut} as one line per reason: {@code kind, kind: why}. */
  public static List<String> lines(SortedMap<String, String> leftOut) {
    Map<String, List<String>> reasons = new TreeMap<>();
    leftOut.forEach((kind, why) -> reasons.computeIfAbsent(why, _ -> new ArrayList<>()).add(kind));
    return reasons.entrySet().stream()
        .map(reason -> String.join(", ", reason.getValue()) + ": " + reason.getKey())
        .toList();
  }

  static ActionKind action(FaultKind kind) {
    return ActionKind.of(kind.action()).orElseThrow();
  }

  private static void requirePossible(QualifiedName name, int nodes, Means means) {
    Arguments.refuse(
        name.word().equals(NONE),
        "none takes no group: instead of %s, name the groups to hit".formatted(name));
    FaultKind kind =
        FaultKind.of(name.word())
            .orElseThrow(() ->
                new IllegalArgumentException(KnownNames.unknown("fault", name.word(), known())));
    Group group = means.addressed(name.group(), nodes).getFirst();
    if (kind == FaultKind.ACTION && group.isMain()) {
      means.maintenance.require(name.word());
      return;
    }
    Arguments.refuse(
        means.leastNodes(kind) > group.size,
        "the fault %s needs at least %d nodes, but the %s has %d"
            .formatted(
                name, kind.leastNodes(), means.others.isEmpty() ? "cluster" : "group", group.size));
    String lack = means.lack(kind, group);
    Arguments.refuse(
        !lack.isEmpty(), "the fault %s is not possible here: %s".formatted(name, lack));
  }
}
