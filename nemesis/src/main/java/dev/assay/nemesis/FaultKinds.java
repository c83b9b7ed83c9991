package dev.assay.nemesis;

import dev.assay.checker.KnownNames;
import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.FaultKind.Track;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.FaultPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Resolves the fault names of the command line: kinds, and groups of kinds. */
public final class FaultKinds {
  private static final String NONE = "none";
  private static final String MIXED = "mixed";
  private static final List<String> GROUPS =
      List.of(
          Track.NETWORK.word(),
          Track.PROCESS.word(),
          Track.RESOURCES.word(),
          Track.DISK.word(),
          Track.CLOCK.word(),
          MIXED,
          "all");

  /** The groups that {@code mixed} stands for. */
  private static final List<String> USUAL = List.of(Track.NETWORK.word(), Track.PROCESS.word());

  private FaultKinds() {}

  /** The sorted kinds that need this action, including those that belong to no group. */
  public static List<String> of(ActionKind action) {
    return Arrays.stream(FaultKind.values())
        .filter(kind -> action(kind) == action)
        .map(FaultKind::word)
        .sorted()
        .toList();
  }

  /** The actions that these kinds need. */
  public static Set<ActionKind> actions(Collection<String> kinds) {
    return Arrays.stream(FaultKind.values())
        .filter(kind -> kinds.contains(kind.word()))
        .map(FaultKinds::action)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The actions of all kinds, sorted. */
  public static Set<ActionKind> actions() {
    return actions(FaultKind.words());
  }

  /** All valid names: kinds, groups and {@code none}. */
  public static List<String> known() {
    List<String> words = new ArrayList<>(FaultKind.words());
    words.addAll(GROUPS);
    words.add(NONE);
    return List.copyOf(words);
  }

  /** The groups of which at least one kind is possible on a cluster. */
  public static List<String> groups(int nodes, Means means) {
    return GROUPS.stream().filter(group -> !possible(group, nodes, means).isEmpty()).toList();
  }

  private static List<String> possible(String group, int nodes, Means means) {
    return Arrays.stream(FaultKind.values())
        .filter(kind -> inGroup(kind, group) && kind.leastNodes() <= nodes)
        .filter(kind -> means.lack(kind, nodes).isEmpty())
        .map(FaultKind::word)
        .toList();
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
   * @param usual the system's default policy
   */
  public record Means(
      Set<ActionKind> actions,
      Map<ActionKind, String> lacking,
      boolean peers,
      boolean leader,
      boolean clients,
      FaultPolicy usual) {
    public Means {
      actions = new TreeSet<>(actions);
      lacking = new TreeMap<>(lacking);
    }

    public Means(
        Set<ActionKind> actions, Map<ActionKind, String> lacking, boolean peers, boolean leader) {
      this(actions, lacking, peers, leader, true, FaultPolicy.DEFAULT);
    }

    /** Why a kind is not possible; empty if it is. */
    private String lack(FaultKind kind, int nodes) {
      if (!usual.keepsData() && kind.needsKeptData(nodes)) {
        return "the system keeps no data across restarts";
      }
      if (!actions.contains(action(kind))) {
        return lacking.getOrDefault(action(kind), "this cluster does not support it");
      }
      // A reset is proven by the clients' connections too.
      if (!clients && (kind == FaultKind.ISOLATE_CLIENTS || kind == FaultKind.RESET)) {
        return "the clients follow the leader directly, bypassing the links that Assay can cut";
      }
      if (kind.cutsPeers() && !peers) {
        return "faults can affect only client links here, not links between nodes";
      }
      return kind.hitsLeader() && !leader ? "the nodes do not report which one is the leader" : "";
    }
  }

  /** As {@link #expand(List, int, Set)}. */
  public static List<String> expand(List<String> words, int nodes, Means means) {
    Set<String> kinds = new TreeSet<>();
    for (String word : words) {
      if (GROUPS.contains(word)) {
        List<String> group = possible(word, nodes, means);
        Arguments.refuse(
            group.isEmpty(), "no fault of the group %s is possible here".formatted(word));
        kinds.addAll(group);
      } else if (!word.equals(NONE)) {
        kinds.add(named(word, nodes, means).word());
      } else if (words.size() > 1) {
        throw new IllegalArgumentException(
            "--faults none cannot be combined with other faults: " + words);
      }
    }
    return List.copyOf(kinds);
  }

  /** The impossible kinds of the groups among these words, sorted, each with the reason. */
  public static SortedMap<String, String> leftOut(List<String> words, int nodes, Means means) {
    return leftOut(words, nodes, means, FaultKind.words(), "");
  }

  /** Also lists the possible kinds that are not in {@code had}, with {@code why} as the reason. */
  public static SortedMap<String, String> leftOut(
      List<String> words, int nodes, Means means, Collection<String> had, String why) {
    SortedMap<String, String> kinds = new TreeMap<>();
    for (FaultKind kind : FaultKind.values()) {
      String lack =
          kind.leastNodes() > nodes
              ? "at least %d nodes are needed".formatted(kind.leastNodes())
              : means.lack(kind, nodes).isEmpty() && !had.contains(kind.word())
                  ? why
                  : means.lack(kind, nodes);
      if (!lack.isEmpty() && words.stream().anyMatch(word -> inGroup(kind, word))) {
        kinds.put(kind.word(), lack);
      }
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

  private static FaultKind named(String word, int nodes, Means means) {
    FaultKind kind =
        FaultKind.of(word)
            .orElseThrow(
                () -> new IllegalArgumentException(KnownNames.unknown("fault", word, known())));
    Arguments.refuse(
        kind.leastNodes() > nodes,
        "the fault %s needs at least %d nodes, but the cluster has %d"
            .formatted(word, kind.leastNodes(), nodes));
    String lack = means.lack(kind, nodes);
    Arguments.refuse(
        !lack.isEmpty(), "the fault %s is not possible here: %s".formatted(word, lack));
    return kind;
  }

  private static boolean inGroup(FaultKind kind, String group) {
    Optional<String> own = kind.group();
    return switch (group) {
      case MIXED -> own.filter(USUAL::contains).isPresent();
      case "all" -> own.isPresent();
      default -> own.filter(group::equals).isPresent();
    };
  }
}
