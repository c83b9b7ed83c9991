package dev.assay.checker.fault;

import static dev.assay.checker.fault.FaultKind.Effect.CUTS;
import static dev.assay.checker.fault.FaultKind.Effect.STOPS;
import static dev.assay.checker.fault.FaultKind.Effect.UNSETTLES;
import static dev.assay.checker.fault.FaultKind.Effect.WEAKENS;
import static dev.assay.checker.fault.FaultKind.Track.CLOCK;
import static dev.assay.checker.fault.FaultKind.Track.DISK;
import static dev.assay.checker.fault.FaultKind.Track.NETWORK;
import static dev.assay.checker.fault.FaultKind.Track.PROCESS;
import static dev.assay.checker.fault.FaultKind.Track.RESOURCES;
import static dev.assay.checker.fault.FaultKind.Track.RING;
import static dev.assay.checker.fault.FaultKind.Trait.ALL_ONLY;
import static dev.assay.checker.fault.FaultKind.Trait.AT_DISK_CALL;
import static dev.assay.checker.fault.FaultKind.Trait.BRIEF;
import static dev.assay.checker.fault.FaultKind.Trait.IN_DISK;
import static dev.assay.checker.fault.FaultKind.Trait.MAY_CRASH;
import static dev.assay.checker.fault.FaultKind.Trait.MOMENTARY;
import static dev.assay.checker.fault.FaultKind.Trait.NAMED_ONLY;
import static dev.assay.checker.fault.FaultKind.Trait.NEEDS_CLIENTS;
import static dev.assay.checker.fault.FaultKind.Trait.ONCE;
import static dev.assay.checker.fault.FaultKind.Trait.RESTARTS;
import static dev.assay.checker.fault.FaultKind.Trait.RETRIED;
import static dev.assay.checker.fault.FaultKind.Trait.TRIGGERED;
import static dev.assay.checker.fault.Target.ALL;
import static dev.assay.checker.fault.Target.BRIDGE;
import static dev.assay.checker.fault.Target.CLIENT_LINKS;
import static dev.assay.checker.fault.Target.EACH;
import static dev.assay.checker.fault.Target.LEADER;
import static dev.assay.checker.fault.Target.LINKS;
import static dev.assay.checker.fault.Target.MAJORITY_RING;
import static dev.assay.checker.fault.Target.NODES;
import static dev.assay.checker.fault.Target.ONE_WAY;
import static dev.assay.checker.fault.Target.SPLIT;
import static dev.assay.checker.fault.Target.SPLIT_LEADER;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The definition of each kind of fault. Seeded plans depend on the order of the constants. */
@SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable; functions have no state.
public enum FaultKind {
  PARTITION(NETWORK, "cut", CUTS, 2, SPLIT, Parameters::half),
  PARTITION_ONE(NETWORK, "cut", CUTS, 2, SPLIT, Parameters::none, TRIGGERED),
  PARTITION_LEADER(NETWORK, "cut", CUTS, 2, SPLIT_LEADER, Parameters::none),
  PARTITION_RING(NETWORK, "cut", CUTS, 3, MAJORITY_RING, Parameters::none),
  PARTITION_ONEWAY(NETWORK, "cut", CUTS, 2, ONE_WAY, Parameters::direction, TRIGGERED),
  PARTITION_BRIDGE(NETWORK, "cut", CUTS, 3, BRIDGE, Parameters::none),
  ISOLATE_CLIENTS(NETWORK, "cut", CUTS, 1, CLIENT_LINKS, Parameters::minority, NEEDS_CLIENTS),
  DELAY(NETWORK, "delay", WEAKENS, 1, LINKS, Parameters::delay),
  LOSS(NETWORK, "loss", WEAKENS, 1, LINKS, Parameters::loss),
  BANDWIDTH(NETWORK, "bandwidth", WEAKENS, 1, LINKS, Parameters::bandwidth),
  RESET(NETWORK, "reset", WEAKENS, 1, LINKS, Parameters::any, RETRIED, MOMENTARY, NEEDS_CLIENTS),
  KILL(PROCESS, "kill", STOPS, 1, NODES, Parameters::processes, RESTARTS, TRIGGERED),
  KILL_LEADER(PROCESS, "kill", STOPS, 1, LEADER, Parameters::none, RESTARTS),
  KILL_ALL(PROCESS, "kill", STOPS, 1, ALL, Parameters::none, RESTARTS),
  RESTART(PROCESS, "kill", WEAKENS, 1, NODES, Parameters::processesOrLeader, RESTARTS, BRIEF),

  /** Graceful shutdown by SIGTERM; the node restarts when the fault ends. */
  STOP(PROCESS, "stop", STOPS, 1, NODES, Parameters::processesOrLeader, RESTARTS),

  /** Kills and restarts each node in turn, waiting until it serves. */
  ROLLING_RESTART(PROCESS, "kill", UNSETTLES, 2, EACH, Parameters::none, RESTARTS),
  PAUSE(PROCESS, "pause", STOPS, 1, NODES, Parameters::processes, TRIGGERED),
  PAUSE_LEADER(PROCESS, "pause", STOPS, 1, LEADER, Parameters::none),
  POWER_LOSS(
      PROCESS, "power-loss", STOPS, 1, NODES, Parameters::powerLoss, RESTARTS, TRIGGERED, IN_DISK),

  /** Each node in turn is replaced by the next version of the server. */
  UPGRADE(PROCESS, "upgrade", UNSETTLES, 3, EACH, Parameters::none, RESTARTS, ONCE, ALL_ONLY),

  /** A member leaves the cluster, and joins it again. */
  MEMBERSHIP(PROCESS, "membership", UNSETTLES, 3, NODES, Parameters::none, ALL_ONLY),

  /** Kills all but a quorum, which must make progress; no other fault runs meanwhile. */
  CORE(PROCESS, "kill", STOPS, 3, NODES, Parameters::core, RESTARTS, NAMED_ONLY),

  CPU(RESOURCES, "cpu", WEAKENS, 1, NODES, Parameters::cpu),
  MEMORY(RESOURCES, "memory", WEAKENS, 1, NODES, Parameters::memory, MAY_CRASH),
  DISK_SLOW(DISK, "disk-slow", WEAKENS, 1, NODES, Parameters::slowDisk, AT_DISK_CALL),
  DISK_FULL(DISK, "disk-full", WEAKENS, 1, NODES, Parameters::minority),
  DISK_READONLY(DISK, "disk-readonly", WEAKENS, 1, NODES, Parameters::minority),
  DISK_ERROR(DISK, "disk-error", WEAKENS, 1, NODES, Parameters::diskError, AT_DISK_CALL),
  BIT_FLIP(DISK, "bit-flip", WEAKENS, 1, NODES, Parameters::bitFlip, RESTARTS, RETRIED),
  TRUNCATE(DISK, "truncate", WEAKENS, 1, NODES, Parameters::position, RESTARTS, RETRIED),
  CLOCK_JUMP(CLOCK, "clock-jump", WEAKENS, 1, NODES, Parameters::clockJump),
  CLOCK_SKEW(CLOCK, "clock-skew", WEAKENS, 1, NODES, Parameters::clockSkew),
  CLOCK_DRIFT(CLOCK, "clock-drift", WEAKENS, 1, NODES, Parameters::drift),
  /** An ensemble leaves a ring and joins it again, while other faults strike. */
  RING_CHANGE(RING, "ring-change", UNSETTLES, 1, EACH, Parameters::none, NAMED_ONLY);

  /** The names of the {@linkplain #groups groups of kinds}. */
  public static final List<String> GROUPS =
      List.of("network", "process", "resources", "disk", "clock", "mixed", "all");

  private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
  private final Track track;
  private final String action;
  private final Effect effect;
  private final int leastNodes;
  private final Target target;
  private final Set<Trait> traits;
  final Consumer<Parameters> draw;

  FaultKind(
      Track track,
      String action,
      Effect effect,
      int leastNodes,
      Target target,
      Consumer<Parameters> draw,
      Trait... traits) {
    this.track = track;
    this.action = action;
    this.effect = effect;
    this.leastNodes = leastNodes;
    this.target = target;
    this.draw = draw;
    this.traits = Set.of(traits);
  }

  /** Kinds of one track are never in effect at the same time. */
  public enum Track {
    NETWORK,
    PROCESS,
    RESOURCES,
    DISK,
    CLOCK,
    RING;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** What a checker may assume about a fault's nodes or links while it lasts. */
  public enum Effect {
    /** The nodes do not run, from the fault's proof to its end. */
    STOPS,
    /** The links carry nothing. */
    CUTS,
    /** The nodes or links are degraded, but may still work. */
    WEAKENS,
    /** It is unknown which nodes are healthy: each is hit in turn, or the members change. */
    UNSETTLES
  }

  public enum Trait {
    /** The fault ends a process, and is over when the node answers again. */
    RESTARTS,
    /** The fault may wait for a protocol event. */
    TRIGGERED,
    /** The fault needs connections or files that may not exist yet. */
    RETRIED,
    /** The fault is healed as soon as it is proven. */
    BRIEF,
    /** The fault leaves nothing behind that a retry would have to heal first. */
    MOMENTARY,
    /** The fault cannot be repeated within a run. */
    ONCE,
    /** The fault may end a process as a side effect. */
    MAY_CRASH,
    /** In the main group, the proof needs clients that use the links that faults affect. */
    NEEDS_CLIENTS,
    /** A schedule may aim the fault at a single disk call. */
    AT_DISK_CALL,
    /** The name {@code disk} selects the kind, instead of the name of its track. */
    IN_DISK,
    /** Apart from its own name, only {@code all} selects the kind. */
    ALL_ONLY,
    /** Only its own name selects the kind, and only for the main group. */
    NAMED_ONLY
  }

  /** Ignores a {@linkplain QualifiedName group}. Empty for a kind of another version. */
  public static Optional<FaultKind> of(String name) {
    String word = QualifiedName.parse(name).word();
    return Arrays.stream(values()).filter(kind -> kind.word.equals(word)).findFirst();
  }

  /** Throws {@link IllegalArgumentException} for an unknown name. */
  public static FaultKind named(String word) {
    return of(word)
        .orElseThrow(() -> new IllegalArgumentException("unknown kind of fault: " + word));
  }

  public static List<String> words() {
    return words(List.of(values()));
  }

  public static List<String> words(List<FaultKind> kinds) {
    return kinds.stream().map(FaultKind::word).toList();
  }

  /** Whether the kind with this name acts on the links between nodes. */
  public static boolean hitsPeerLinks(String word) {
    return of(word).filter(kind -> kind.track == NETWORK && !kind.isOfClients()).isPresent();
  }

  /** The name in histories, in plans and on the command line. */
  public String word() {
    return word;
  }

  public Track track() {
    return track;
  }

  /** The name of the {@code ActionKind} that a cluster must support. */
  public String action() {
    return action;
  }

  public Effect effect() {
    return effect;
  }

  /** The smallest cluster in which this kind makes sense. */
  public int leastNodes() {
    return leastNodes;
  }

  public Target target() {
    return target;
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** Whether the leader should lose its leadership. */
  public boolean hitsLeader() {
    return target.nodes() == Target.Nodes.LEADER;
  }

  /** Whether it hits the nodes one after another, and is over after the last. */
  public boolean rolls() {
    return target.equals(EACH) && track == PROCESS;
  }

  /** Whether it works on stored data, or may restart a majority of this many nodes. */
  public boolean needsKeptData(int nodes) {
    boolean restarts = has(RESTARTS) || has(MAY_CRASH);
    return track == DISK || (restarts && (nodes < 3 || target.equals(ALL) || target.equals(EACH)));
  }

  /** Whether it cuts links between nodes. Other faults of links affect clients too. */
  public boolean cutsPeers() {
    return effect == CUTS && !isOfClients();
  }

  private boolean isOfClients() {
    return target.equals(CLIENT_LINKS);
  }

  /** Whether it exists only for the group of nodes that clients use. */
  public boolean needsMainGroup() {
    return isOfClients() || has(NAMED_ONLY);
  }

  /** Whether links are degraded until it is healed. */
  public boolean worsensLinks() {
    return track == NETWORK && !has(MOMENTARY);
  }

  /** The most attempts at a proof. A link's proof fails if another fault stops a node meanwhile. */
  public int mostAttempts() {
    return has(RETRIED) ? 20 : worsensLinks() ? 3 : 1;
  }

  /** The groups of kinds, such as {@code mixed}, that include this one. */
  public List<String> groups() {
    if (has(NAMED_ONLY) || has(ALL_ONLY)) {
      return has(ALL_ONLY) ? List.of("all") : List.of();
    }
    Track own = has(IN_DISK) ? DISK : track;
    return own == NETWORK || own == PROCESS
        ? List.of(own.word(), "mixed", "all")
        : List.of(own.word(), "all");
  }
}
