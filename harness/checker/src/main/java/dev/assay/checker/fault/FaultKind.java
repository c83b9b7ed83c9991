package dev.assay.checker.fault;

import static dev.assay.checker.fault.FaultKind.Effect.CUTS;
import static dev.assay.checker.fault.FaultKind.Effect.STOPS;
import static dev.assay.checker.fault.FaultKind.Effect.UNSETTLES;
import static dev.assay.checker.fault.FaultKind.Effect.WEAKENS;
import static dev.assay.checker.fault.FaultKind.Target.ALL;
import static dev.assay.checker.fault.FaultKind.Target.BRIDGE;
import static dev.assay.checker.fault.FaultKind.Target.CLIENT_LINKS;
import static dev.assay.checker.fault.FaultKind.Target.EACH;
import static dev.assay.checker.fault.FaultKind.Target.LEADER;
import static dev.assay.checker.fault.FaultKind.Target.LINKS;
import static dev.assay.checker.fault.FaultKind.Target.MAJORITY_RING;
import static dev.assay.checker.fault.FaultKind.Target.NODES;
import static dev.assay.checker.fault.FaultKind.Target.ONE_WAY;
import static dev.assay.checker.fault.FaultKind.Target.SPLIT;
import static dev.assay.checker.fault.FaultKind.Target.SPLIT_LEADER;
import static dev.assay.checker.fault.FaultKind.Track.CLOCK;
import static dev.assay.checker.fault.FaultKind.Track.DISK;
import static dev.assay.checker.fault.FaultKind.Track.NETWORK;
import static dev.assay.checker.fault.FaultKind.Track.PROCESS;
import static dev.assay.checker.fault.FaultKind.Track.RESOURCES;
import static dev.assay.checker.fault.FaultKind.Track.RING;
import static dev.assay.checker.fault.FaultKind.Trait.RESTARTS;
import static dev.assay.checker.fault.FaultKind.Trait.RETRIED;
import static dev.assay.checker.fault.FaultKind.Trait.TRIGGERED;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The definition of each kind of fault. Seeded plans depend on the order of the constants. */
@SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable, and the draws have no state.
public enum FaultKind {
  PARTITION(NETWORK, "cut", CUTS, 2, SPLIT, Parameters::half),
  PARTITION_ONE(NETWORK, "cut", CUTS, 2, SPLIT, Parameters::none, TRIGGERED),
  PARTITION_LEADER(NETWORK, "cut", CUTS, 2, SPLIT_LEADER, Parameters::none),
  PARTITION_RING(NETWORK, "cut", CUTS, 3, MAJORITY_RING, Parameters::none),
  PARTITION_ONEWAY(NETWORK, "cut", CUTS, 2, ONE_WAY, Parameters::direction, TRIGGERED),
  PARTITION_BRIDGE(NETWORK, "cut", CUTS, 3, BRIDGE, Parameters::none),
  ISOLATE_CLIENTS(NETWORK, "cut", CUTS, 1, CLIENT_LINKS, Parameters::minority),
  DELAY(NETWORK, "delay", WEAKENS, 1, LINKS, Parameters::delay),
  LOSS(NETWORK, "loss", WEAKENS, 1, LINKS, Parameters::loss),
  BANDWIDTH(NETWORK, "bandwidth", WEAKENS, 1, LINKS, Parameters::bandwidth),
  RESET(NETWORK, "reset", WEAKENS, 1, LINKS, Parameters::any, RETRIED),
  KILL(PROCESS, "kill", STOPS, 1, NODES, Parameters::processes, RESTARTS, TRIGGERED),
  KILL_LEADER(PROCESS, "kill", STOPS, 1, LEADER, Parameters::none, RESTARTS),
  KILL_ALL(PROCESS, "kill", STOPS, 1, ALL, Parameters::none, RESTARTS),
  RESTART(PROCESS, "kill", WEAKENS, 1, NODES, Parameters::processesOrLeader, RESTARTS),

  /** Graceful shutdown by SIGTERM; the node restarts when the fault ends. */
  STOP(PROCESS, "stop", STOPS, 1, NODES, Parameters::processesOrLeader, RESTARTS),

  /** Kills and restarts each node in turn, waiting until it serves. */
  ROLLING_RESTART(PROCESS, "kill", UNSETTLES, 2, EACH, Parameters::none, RESTARTS),
  PAUSE(PROCESS, "pause", STOPS, 1, NODES, Parameters::processes, TRIGGERED),
  PAUSE_LEADER(PROCESS, "pause", STOPS, 1, LEADER, Parameters::none),
  POWER_LOSS(PROCESS, "power-loss", STOPS, 1, NODES, Parameters::powerLoss, RESTARTS, TRIGGERED),

  /** Each node in turn is replaced by the next version of the server. */
  UPGRADE(PROCESS, "upgrade", UNSETTLES, 3, EACH, Parameters::none, RESTARTS),

  /** A member leaves the cluster, and joins it again. */
  MEMBERSHIP(PROCESS, "membership", UNSETTLES, 3, NODES, Parameters::none),

  /** Kills all but a quorum, which must make progress; no other fault runs meanwhile. */
  CORE(PROCESS, "kill", STOPS, 3, NODES, Parameters::core, RESTARTS),

  CPU(RESOURCES, "cpu", WEAKENS, 1, NODES, Parameters::cpu),
  MEMORY(RESOURCES, "memory", WEAKENS, 1, NODES, Parameters::memory),
  DISK_SLOW(DISK, "disk-slow", WEAKENS, 1, NODES, Parameters::slowDisk),
  DISK_FULL(DISK, "disk-full", WEAKENS, 1, NODES, Parameters::minority),
  DISK_READONLY(DISK, "disk-readonly", WEAKENS, 1, NODES, Parameters::minority),
  DISK_ERROR(DISK, "disk-error", WEAKENS, 1, NODES, Parameters::diskError),
  BIT_FLIP(DISK, "bit-flip", WEAKENS, 1, NODES, Parameters::bitFlip, RESTARTS, RETRIED),
  TRUNCATE(DISK, "truncate", WEAKENS, 1, NODES, Parameters::position, RESTARTS, RETRIED),
  CLOCK_JUMP(CLOCK, "clock-jump", WEAKENS, 1, NODES, Parameters::clockJump),
  CLOCK_SKEW(CLOCK, "clock-skew", WEAKENS, 1, NODES, Parameters::clockSkew),
  CLOCK_DRIFT(CLOCK, "clock-drift", WEAKENS, 1, NODES, Parameters::drift),
  /** An ensemble leaves a ring and joins it again, while other faults strike. */
  RING_CHANGE(RING, "ring-change", UNSETTLES, 1, EACH, Parameters::none);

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

  /** What a fault hits. The chosen nodes are the first {@code size} of its drawn order. */
  public enum Target {
    NODES,
    LEADER,
    ALL,
    /** Every node in the drawn order, or the chosen ones if the fault has a size. */
    EACH,
    /** The links between the chosen nodes and the others. */
    SPLIT,
    SPLIT_LEADER,
    /** Links such that every node sees a different majority. */
    MAJORITY_RING,
    /** The links between two halves, which both still see one node. */
    BRIDGE,
    /** One direction of {@link #SPLIT}. */
    ONE_WAY,
    /** The links between clients and the chosen nodes. */
    CLIENT_LINKS,
    /** All links of the chosen nodes. */
    LINKS
  }

  public enum Trait {
    /** The fault ends a process, and is over when the node answers again. */
    RESTARTS,
    /** The fault may wait for a protocol event. */
    TRIGGERED,
    /** The fault needs connections or files that may not exist yet. */
    RETRIED
  }

  /** Empty for a kind that only another version knows. */
  public static Optional<FaultKind> of(String word) {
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
    return of(word).filter(kind -> kind.cutsPeers() || kind.target == LINKS).isPresent();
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
    return target == LEADER || target == SPLIT_LEADER;
  }

  /** Whether it hits the nodes one after another, and is over after the last. */
  public boolean rolls() {
    return target == EACH && track == PROCESS;
  }

  /** Whether it works on stored data, or may restart a majority of this many nodes. */
  public boolean needsKeptData(int nodes) {
    boolean restarts = has(RESTARTS) || this == MEMORY;
    return track == DISK || (restarts && (nodes < 3 || target == ALL || target == EACH));
  }

  /** Whether it cuts links between nodes. Other faults of links affect clients too. */
  public boolean cutsPeers() {
    return effect == CUTS && target != CLIENT_LINKS;
  }

  /** Whether links are degraded until it is healed. */
  public boolean worsensLinks() {
    return track == NETWORK && this != RESET;
  }

  /** The most attempts at a proof. A link's proof fails if another fault stops a node meanwhile. */
  public int mostAttempts() {
    return has(RETRIED) ? 20 : worsensLinks() ? 3 : 1;
  }

  /**
   * The kind's group; empty if only its own name selects it. Operator changes to the cluster form a
   * group that only {@code all} selects.
   */
  public Optional<String> group() {
    return switch (this) {
      case CORE, RING_CHANGE -> Optional.empty();
      case UPGRADE, MEMBERSHIP -> Optional.of("changes");
      case POWER_LOSS -> Optional.of(DISK.word());
      default -> Optional.of(track.word());
    };
  }
}
