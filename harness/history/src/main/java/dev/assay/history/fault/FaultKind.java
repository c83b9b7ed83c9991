package dev.assay.history.fault;

import static dev.assay.history.fault.FaultKind.Effect.CUTS;
import static dev.assay.history.fault.FaultKind.Effect.STOPS;
import static dev.assay.history.fault.FaultKind.Effect.UNSETTLES;
import static dev.assay.history.fault.FaultKind.Effect.WEAKENS;
import static dev.assay.history.fault.FaultKind.Track.CLOCK;
import static dev.assay.history.fault.FaultKind.Track.DISK;
import static dev.assay.history.fault.FaultKind.Track.NETWORK;
import static dev.assay.history.fault.FaultKind.Track.PROCESS;
import static dev.assay.history.fault.FaultKind.Track.RESOURCES;
import static dev.assay.history.fault.FaultKind.Track.RING;
import static dev.assay.history.fault.FaultKind.Trait.ALL_ONLY;
import static dev.assay.history.fault.FaultKind.Trait.AT_DISK_CALL;
import static dev.assay.history.fault.FaultKind.Trait.BRIEF;
import static dev.assay.history.fault.FaultKind.Trait.CLAIMED;
import static dev.assay.history.fault.FaultKind.Trait.IN_DISK;
import static dev.assay.history.fault.FaultKind.Trait.MAY_CRASH;
import static dev.assay.history.fault.FaultKind.Trait.MOMENTARY;
import static dev.assay.history.fault.FaultKind.Trait.NAMED_ONLY;
import static dev.assay.history.fault.FaultKind.Trait.NEEDS_CLIENTS;
import static dev.assay.history.fault.FaultKind.Trait.ONCE;
import static dev.assay.history.fault.FaultKind.Trait.RESTARTS;
import static dev.assay.history.fault.FaultKind.Trait.RETRIED;
import static dev.assay.history.fault.FaultKind.Trait.TRIGGERED;
import static dev.assay.history.fault.Target.ALL;
import static dev.assay.history.fault.Target.BRIDGE;
import static dev.assay.history.fault.Target.CLIENT_LINKS;
import static dev.assay.history.fault.Target.EACH;
import static dev.assay.history.fault.Target.LEADER;
import static dev.assay.history.fault.Target.LINKS;
import static dev.assay.history.fault.Target.MAJORITY_RING;
import static dev.assay.history.fault.Target.NODES;
import static dev.assay.history.fault.Target.ONE_WAY;
import static dev.assay.history.fault.Target.SPLIT;
import static dev.assay.history.fault.Target.SPLIT_LEADER;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The definition of each kind of fault. The help, the shell completion, the schema of descriptions
 * and the manual's tables derive from it. Seeded plans depend on the order of the constants.
 */
@SuppressWarnings("ImmutableEnumChecker") // A definition is complete before its constant exists.
public enum FaultKind {
  PARTITION(
      "Cut up to half of the nodes off from the others",
      on(NETWORK).action("cut").effect(CUTS).leastNodes(2).hits(SPLIT).draws(Parameters::half)),
  PARTITION_ONE(
      "Cut one node off from the others",
      on(NETWORK).action("cut").effect(CUTS).leastNodes(2).hits(SPLIT).with(TRIGGERED)),
  PARTITION_LEADER(
      Phrase.of("Cut {nodes} off from the others", "the leader"),
      on(NETWORK).action("cut").effect(CUTS).leastNodes(2).hits(SPLIT_LEADER)),
  PARTITION_RING(
      "Cut links so that each node reaches a different majority",
      on(NETWORK).action("cut").effect(CUTS).leastNodes(3).hits(MAJORITY_RING)),
  PARTITION_ONEWAY(
      "Cut one node's links in one direction, so that the node can only send or only receive",
      on(NETWORK)
          .action("cut")
          .effect(CUTS)
          .leastNodes(2)
          .hits(ONE_WAY)
          .draws(Parameters::direction)
          .with(TRIGGERED)),
  PARTITION_BRIDGE(
      "Split the cluster into two halves, with one bridge node that reaches both",
      on(NETWORK).action("cut").effect(CUTS).leastNodes(3).hits(BRIDGE)),
  ISOLATE_CLIENTS(
      Phrase.of("Cut clients off from {nodes}", "some nodes")
          .then("; the nodes still reach each other"),
      on(NETWORK)
          .action("cut")
          .effect(CUTS)
          .hits(CLIENT_LINKS)
          .draws(Parameters::minority)
          .with(NEEDS_CLIENTS)),
  DELAY(
      Phrase.of("Delay all traffic to and from {nodes}", "some nodes"),
      on(NETWORK).hits(LINKS).draws(Parameters::delay)),
  LOSS(
      Phrase.of(
          "Drop packets to and from {nodes}, so that TCP retransmits and connections break",
          "some nodes"),
      on(NETWORK).hits(LINKS).draws(Parameters::loss)),
  BANDWIDTH(
      Phrase.of("Limit the links of {nodes} to a few kilobytes per second", "some nodes"),
      on(NETWORK).hits(LINKS).draws(Parameters::bandwidth)),
  RESET(
      Phrase.of("Reset all connections of {nodes}", "some nodes"),
      on(NETWORK).hits(LINKS).draws(Parameters::any).with(RETRIED, MOMENTARY, NEEDS_CLIENTS)),
  KILL(
      Phrase.of("Kill {nodes} with SIGKILL", "some nodes").then(", and restart them later"),
      on(PROCESS).effect(STOPS).draws(Parameters::processes).with(RESTARTS, TRIGGERED)),
  KILL_LEADER(
      Phrase.of("Kill {nodes} with SIGKILL", "the leader").then(", and restart it later"),
      on(PROCESS).action("kill").effect(STOPS).hits(LEADER).with(RESTARTS)),
  KILL_ALL(
      Phrase.of("Kill all nodes at once with SIGKILL").then(", and restart them later"),
      on(PROCESS).action("kill").effect(STOPS).hits(ALL).with(RESTARTS)),
  RESTART(
      Phrase.of("Kill {nodes} with SIGKILL", "some nodes").then(", and restart them soon after"),
      on(PROCESS).action("kill").draws(Parameters::processesOrLeader).with(RESTARTS, BRIEF)),
  STOP(
      Phrase.of("Stop {nodes} with SIGTERM", "some nodes").then(", and restart them later"),
      on(PROCESS).effect(STOPS).draws(Parameters::processesOrLeader).with(RESTARTS)),
  ROLLING_RESTART(
      Phrase.of("Kill").then(" and restart each node in turn"),
      on(PROCESS).action("kill").effect(UNSETTLES).leastNodes(2).hits(EACH).with(RESTARTS)),
  PAUSE(
      Phrase.of("Pause {nodes} with SIGSTOP", "some nodes").then(", and resume them later"),
      on(PROCESS).effect(STOPS).draws(Parameters::processes).with(TRIGGERED)),
  PAUSE_LEADER(
      Phrase.of("Pause {nodes} with SIGSTOP", "the leader").then(", and resume it later"),
      on(PROCESS).action("pause").effect(STOPS).hits(LEADER)),
  POWER_LOSS(
      "Kill nodes during an fsync, and discard some or all of their unsynced writes",
      on(PROCESS).effect(STOPS).draws(Parameters::powerLoss).with(RESTARTS, TRIGGERED, IN_DISK)),
  UPGRADE(
      Phrase.of(
          "Stop {nodes} gracefully, and start the next version of the server", "each node in turn"),
      on(PROCESS).effect(UNSETTLES).leastNodes(3).hits(EACH).with(RESTARTS, ONCE, ALL_ONLY)),
  MEMBERSHIP(
      Phrase.of("Remove {nodes} from the cluster, delete its data", "a node")
          .then(", and add it again as a new member"),
      on(PROCESS).effect(UNSETTLES).leastNodes(3).with(ALL_ONLY)),
  CORE(
      Phrase.of("Kill nodes until only a bare majority is left")
          .then("; that majority must keep serving"),
      on(PROCESS)
          .action("kill")
          .effect(STOPS)
          .leastNodes(3)
          .draws(Parameters::core)
          .with(RESTARTS, NAMED_ONLY)),
  CPU(
      Phrase.of("Limit {nodes} to a small share of one CPU core", "some nodes"),
      on(RESOURCES).draws(Parameters::cpu)),
  MEMORY(
      Phrase.of(
          "Limit the memory of {nodes} to between 50% and 100% of what they currently use",
          "some nodes"),
      on(RESOURCES).draws(Parameters::memory).with(MAY_CRASH)),
  DISK_SLOW(
      "Add 100 to 500 ms to every fsync, on one node or on all nodes",
      on(DISK).draws(Parameters::slowDisk).with(AT_DISK_CALL)),
  DISK_FULL(
      Phrase.of("Make the disk writes of {nodes} fail, as if the disk were full", "some nodes"),
      on(DISK).draws(Parameters::minority)),
  DISK_READONLY(
      Phrase.of(
          "Make the disk writes of {nodes} fail, as if the disk were read-only", "some nodes"),
      on(DISK).draws(Parameters::minority)),
  DISK_ERROR(
      "Make one node's next disk write or fsync fail, once",
      on(DISK).draws(Parameters::diskError).with(AT_DISK_CALL)),
  BIT_FLIP(
      Phrase.of("Stop {nodes}, flip a bit in its log or snapshot", "a node")
          .then(", and restart it"),
      on(DISK).draws(Parameters::bitFlip).with(RESTARTS, RETRIED)),
  TRUNCATE(
      Phrase.of("Stop {nodes}, truncate its log or snapshot", "a node").then(", and restart it"),
      on(DISK).draws(Parameters::position).with(RESTARTS, RETRIED)),
  CLOCK_JUMP(
      Phrase.of("Shift the wall clocks of {nodes} by up to an hour", "some nodes"),
      on(CLOCK).draws(Parameters::clockJump)),
  CLOCK_SKEW(
      Phrase.of("Shift the wall clocks of {nodes} by up to 5 seconds", "some nodes"),
      on(CLOCK).draws(Parameters::clockSkew)),
  CLOCK_DRIFT(
      Phrase.of("Make the clocks of {nodes} run up to 10% fast or slow", "some nodes"),
      on(CLOCK).draws(Parameters::drift)),
  RING_CHANGE(
      Phrase.of("Remove one ensemble from a sharded service (a ring)")
          .then(", and add it again; needs --ensembles"),
      on(RING).effect(UNSETTLES).hits(EACH).with(NAMED_ONLY)),
  CLOCK_RATE(
      Phrase.of(
          "Make the monotonic clocks of {nodes} run fast or slow, within the claimed drift",
          "some nodes"),
      on(CLOCK).draws(Parameters::claimedDrift).with(ALL_ONLY)),
  DATAGRAMS(
      "Duplicate and reorder UDP datagrams between all nodes, and deliver some seconds late",
      on(NETWORK).leastNodes(2).hits(Target.PEER_LINKS).with(ALL_ONLY)),
  ACTION(
      Phrase.of("Run the system's maintenance actions, such as a compaction")
          .then("; action-NAME selects one"),
      on(Track.ACTIONS).draws(Parameters::action).with(ALL_ONLY)),
  HOLD_THREAD(
      Phrase.of(
          "Hold one thread of {nodes} at a system call for up to 5 seconds, while its others run",
          "a node"),
      on(RESOURCES).draws(HeldCalls::draw).with(ALL_ONLY)),
  DEAD_CONNECTION(
      "Silently drop all packets of one TCP connection between nodes, while new connections work",
      on(NETWORK).leastNodes(2).hits(SPLIT).with(ALL_ONLY)),
  DISK_WIPE(
      Phrase.of("Kill {nodes}, delete all its data", "a node").then(", and restart it later"),
      on(PROCESS).effect(STOPS).leastNodes(3).with(RESTARTS, CLAIMED, ALL_ONLY)),
  DISK_ROLLBACK(
      Phrase.of("Kill {nodes}, replace its data with an older copy", "a node")
          .then(", and restart it later"),
      on(PROCESS)
          .effect(STOPS)
          .leastNodes(3)
          .draws(Parameters::age)
          .with(RESTARTS, CLAIMED, ALL_ONLY)),
  LATE_REQUEST(
      Phrase.of(
          "Hold one client's request to {nodes} back, and deliver it after the client's retry",
          "some nodes"),
      on(NETWORK).hits(CLIENT_LINKS).draws(Parameters::every).with(NAMED_ONLY)),
  CLIENT_PAUSE(
      Phrase.of("Pause a client's program with SIGSTOP").then(", and resume it later"), ofClient()),
  CLIENT_KILL(
      Phrase.of("Kill a client's program with SIGKILL").then(", and restart it later"), ofClient()),
  CLIENT_CUT("Silently drop all packets of a client", ofClient()),
  CLIENT_RESET("Reset all connections of a client", ofClient()),
  CLIENT_DELAY("Delay the replies to a client", ofClient().draws(Parameters::replyDelay)),
  CLIENT_LOST_REPLY("Drop the next reply to a client, and reset its connection", ofClient()),
  CLIENT_CLOCK_JUMP(
      "Shift the wall clock of a client's program by up to an hour",
      ofClient().draws(Parameters::clientClockJump)),
  ROLLBACK(
      Phrase.of("Return {nodes} to the older version of the server", "upgraded nodes"),
      on(PROCESS)
          .action("upgrade")
          .effect(UNSETTLES)
          .leastNodes(3)
          .hits(EACH)
          .with(RESTARTS, ONCE, NAMED_ONLY));

  /** The names of the {@linkplain #groups groups of kinds}. */
  public static final List<String> GROUPS = FaultNames.groups();

  private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
  private final Phrase phrase;
  private final Definition definition;

  FaultKind(String description, Definition definition) {
    this(Phrase.of(description), definition);
  }

  FaultKind(Phrase phrase, Definition definition) {
    this.phrase = phrase;
    this.definition = definition;
  }

  private static Definition on(Track track) {
    return new Definition(track);
  }

  private static Definition ofClient() {
    return on(Track.CLIENTS).effect(UNSETTLES);
  }

  /**
   * The properties of a kind. By default, a kind weakens one node with the action of its own name,
   * and has no parameters.
   */
  private static final class Definition {
    private final Track track;
    private @Nullable String action;
    private Effect effect = WEAKENS;
    private int leastNodes = 1;
    private Target target = NODES;
    private Consumer<Parameters> draw = _ -> {};
    private Set<Trait> traits = Set.of();

    Definition(Track track) {
      this.track = track;
    }

    Definition action(String name) {
      action = name;
      return this;
    }

    Definition effect(Effect assumed) {
      effect = assumed;
      return this;
    }

    Definition leastNodes(int nodes) {
      leastNodes = nodes;
      return this;
    }

    Definition hits(Target chosen) {
      target = chosen;
      return this;
    }

    Definition draws(Consumer<Parameters> parameters) {
      draw = parameters;
      return this;
    }

    Definition with(Trait... all) {
      traits = Set.of(all);
      return this;
    }
  }

  /** Kinds of one track are never in effect at the same time. */
  public enum Track {
    NETWORK,
    PROCESS,
    RESOURCES,
    DISK,
    CLOCK,
    RING,
    /** Unlike the others, actions take no turns. */
    ACTIONS,
    /** The faults of resident clients. They hit no node. */
    CLIENTS;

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
    /** The fault changes a node's version, and so hits each node once. */
    ONCE,
    /** The fault may end a process as a side effect. */
    MAY_CRASH,
    /** In the main group, the proof needs clients that use the links that faults affect. */
    NEEDS_CLIENTS,
    /** A schedule may aim the fault at a single disk call. */
    AT_DISK_CALL,
    /** The fault loses synced data, so it needs a claim of its name, and hits only a minority. */
    CLAIMED,
    /** The name {@code disk} selects the kind, instead of the name of its track. */
    IN_DISK,
    /** Apart from its own name, only {@code all} selects the kind. */
    ALL_ONLY,
    /** Only its own name selects the kind, and only for the main group. */
    NAMED_ONLY
  }

  /** Ignores a {@linkplain QualifiedName group}. Empty for a kind of another version. */
  public static Optional<FaultKind> of(String name) {
    String given = QualifiedName.parse(name).word();
    String word = ActionNames.isAction(given) ? ACTION.word : given;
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
    return of(word).filter(kind -> kind.track() == NETWORK && !kind.isOfClients()).isPresent();
  }

  /** The name in histories, in plans and on the command line. */
  public String word() {
    return word;
  }

  /** One line for {@code assay list faults} and the manual. */
  public String description() {
    return phrase.description();
  }

  /** What it does to these nodes, or to any if {@code nodes} is empty, without how it ends. */
  public String injection(String nodes) {
    return phrase.injection(nodes);
  }

  void draw(Parameters parameters) {
    definition.draw.accept(parameters);
  }

  public Track track() {
    return definition.track;
  }

  /** The name of the {@code ActionKind} that a cluster must support. */
  public String action() {
    return Objects.requireNonNullElse(definition.action, word);
  }

  public Effect effect() {
    return definition.effect;
  }

  /** The smallest cluster in which this kind makes sense. */
  public int leastNodes() {
    return definition.leastNodes;
  }

  public Target target() {
    return definition.target;
  }

  public boolean has(Trait trait) {
    return definition.traits.contains(trait);
  }

  /** Whether the leader should lose its leadership. */
  public boolean hitsLeader() {
    return target().nodes() == Target.Nodes.LEADER;
  }

  /** Whether it hits the nodes one after another, and is over after the last. */
  public boolean rolls() {
    return target().equals(EACH) && track() == PROCESS;
  }

  /** Whether it works on stored data, or may restart a majority of this many nodes. */
  public boolean needsKeptData(int nodes) {
    boolean restarts = has(RESTARTS) || has(MAY_CRASH);
    return track() == DISK
        || (restarts && (nodes < 3 || target().equals(ALL) || target().equals(EACH)));
  }

  /** Whether it ends a node's process, or may make it exit. */
  public boolean mayEndProcess() {
    return has(RESTARTS) || has(MAY_CRASH) || track() == DISK || this == MEMBERSHIP;
  }

  /** Whether it cuts links between nodes. Other faults of links affect clients too. */
  public boolean cutsPeers() {
    return effect() == CUTS && !isOfClients();
  }

  private boolean isOfClients() {
    return target().equals(CLIENT_LINKS);
  }

  /** Whether it exists only for the group of nodes that clients use. */
  public boolean needsMainGroup() {
    return isOfClients() || has(NAMED_ONLY) || this == ACTION || hitsClient();
  }

  public boolean hitsClient() {
    return track() == Track.CLIENTS;
  }

  /** Whether it changes a clock of a node or a client. */
  public boolean hitsClock() {
    return track() == CLOCK || this == CLIENT_CLOCK_JUMP;
  }

  /** Whether links are degraded until it is healed. */
  public boolean worsensLinks() {
    return track() == NETWORK && !has(MOMENTARY);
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
    if (hitsClient()) {
      return List.of(track().word());
    }
    Track own = has(IN_DISK) ? DISK : track();
    return own == NETWORK || own == PROCESS
        ? List.of(own.word(), "mixed", "all")
        : List.of(own.word(), "all");
  }
}
