package dev.assay.nemesis;

import dev.assay.checker.exercise.FaultKind;
import dev.assay.core.fault.ActionKind;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The kinds of fault that there are. */
public enum Kind {
  PARTITION(FaultKind.PARTITION, Track.NETWORK, ActionKind.CUT, 2),
  PARTITION_ONE(FaultKind.PARTITION_ONE, Track.NETWORK, ActionKind.CUT, 2),
  PARTITION_LEADER(FaultKind.PARTITION_LEADER, Track.NETWORK, ActionKind.CUT, 2),
  PARTITION_RING(FaultKind.PARTITION_RING, Track.NETWORK, ActionKind.CUT, 3),
  PARTITION_ONEWAY(FaultKind.PARTITION_ONEWAY, Track.NETWORK, ActionKind.CUT, 2),
  PARTITION_BRIDGE(FaultKind.PARTITION_BRIDGE, Track.NETWORK, ActionKind.CUT, 3),
  ISOLATE_CLIENTS(FaultKind.ISOLATE_CLIENTS, Track.NETWORK, ActionKind.CUT, 1),
  DELAY(FaultKind.DELAY, Track.NETWORK, ActionKind.DELAY, 1),
  LOSS(FaultKind.LOSS, Track.NETWORK, ActionKind.LOSS, 1),
  BANDWIDTH(FaultKind.BANDWIDTH, Track.NETWORK, ActionKind.BANDWIDTH, 1),
  RESET(FaultKind.RESET, Track.NETWORK, ActionKind.RESET, 1),
  KILL(FaultKind.KILL, Track.PROCESS, ActionKind.KILL, 1),
  KILL_LEADER(FaultKind.KILL_LEADER, Track.PROCESS, ActionKind.KILL, 1),
  KILL_ALL(FaultKind.KILL_ALL, Track.PROCESS, ActionKind.KILL, 1),
  RESTART(FaultKind.RESTART, Track.PROCESS, ActionKind.KILL, 1),

  /** Asked to end in order, by SIGTERM, and started again at the end of the fault. */
  STOP(FaultKind.STOP, Track.PROCESS, ActionKind.STOP, 1),

  /** Each node in turn is killed and started again, the next one when it serves. */
  ROLLING_RESTART(FaultKind.ROLLING_RESTART, Track.PROCESS, ActionKind.KILL, 2),
  PAUSE(FaultKind.PAUSE, Track.PROCESS, ActionKind.PAUSE, 1),
  PAUSE_LEADER(FaultKind.PAUSE_LEADER, Track.PROCESS, ActionKind.PAUSE, 1),
  POWER_LOSS(FaultKind.POWER_LOSS, Track.PROCESS, ActionKind.POWER_LOSS, 1),

  /** Each node in turn is replaced by the next version of the server. */
  UPGRADE(FaultKind.UPGRADE, Track.PROCESS, ActionKind.UPGRADE, 3),

  /** A member leaves the cluster, and joins it again. */
  MEMBERSHIP(FaultKind.MEMBERSHIP, Track.PROCESS, ActionKind.MEMBERSHIP, 3),

  /** All but a quorum is killed, and the quorum must make progress; nothing else happens then. */
  CORE(FaultKind.CORE, Track.PROCESS, ActionKind.KILL, 3),

  CPU(FaultKind.CPU, Track.RESOURCES, ActionKind.CPU, 1),
  MEMORY(FaultKind.MEMORY, Track.RESOURCES, ActionKind.MEMORY, 1),
  DISK_SLOW(FaultKind.DISK_SLOW, Track.DISK, ActionKind.DISK_SLOW, 1),
  DISK_FULL(FaultKind.DISK_FULL, Track.DISK, ActionKind.DISK_FULL, 1),
  DISK_READONLY(FaultKind.DISK_READONLY, Track.DISK, ActionKind.DISK_READONLY, 1),
  DISK_ERROR(FaultKind.DISK_ERROR, Track.DISK, ActionKind.DISK_ERROR, 1),
  BIT_FLIP(FaultKind.BIT_FLIP, Track.DISK, ActionKind.BIT_FLIP, 1),
  TRUNCATE(FaultKind.TRUNCATE, Track.DISK, ActionKind.TRUNCATE, 1),
  CLOCK_JUMP(FaultKind.CLOCK_JUMP, Track.CLOCK, ActionKind.CLOCK_JUMP, 1),
  CLOCK_SKEW(FaultKind.CLOCK_SKEW, Track.CLOCK, ActionKind.CLOCK_SKEW, 1),
  CLOCK_DRIFT(FaultKind.CLOCK_DRIFT, Track.CLOCK, ActionKind.CLOCK_DRIFT, 1),
  /** An ensemble leaves a ring and joins it again, while other faults strike. */
  RING_CHANGE(FaultKind.RING_CHANGE, Track.RING, ActionKind.RING_CHANGE, 1);

  private final FaultKind recorded;
  private final Track track;
  private final ActionKind action;
  private final int leastNodes;

  Kind(FaultKind recorded, Track track, ActionKind action, int leastNodes) {
    this.recorded = recorded;
    this.track = track;
    this.action = action;
    this.leastNodes = leastNodes;
  }

  static Optional<Kind> of(String word) {
    return Arrays.stream(values()).filter(kind -> kind.word().equals(word)).findFirst();
  }

  static List<String> words() {
    return words(List.of(values()));
  }

  /** What these are called on the command line. */
  public static List<String> words(List<Kind> kinds) {
    return kinds.stream().map(Kind::word).toList();
  }

  public String word() {
    return recorded.word();
  }

  Track track() {
    return track;
  }

  ActionKind action() {
    return action;
  }

  /** In a smaller cluster it means nothing. */
  int leastNodes() {
    return leastNodes;
  }

  /** Whether the leader loses its leadership, or should. */
  boolean hitsLeader() {
    return this == PARTITION_LEADER || this == KILL_LEADER || this == PAUSE_LEADER;
  }

  /** Whether the nodes have their turns one after another; it is over when the last one had it. */
  boolean rolls() {
    return this == ROLLING_RESTART || this == UPGRADE;
  }

  /** Whether links between nodes are cut; any other fault of links has those of clients as well. */
  boolean cutsPeers() {
    return action == ActionKind.CUT && this != ISOLATE_CLIENTS;
  }

  /** Whether the cut may open and close all the time. */
  boolean mayFlap() {
    return cutsPeers();
  }

  /** Whether it may wait for a moment of the protocol. */
  boolean mayBeTriggered() {
    return this == KILL
        || this == PAUSE
        || this == POWER_LOSS
        || this == PARTITION_ONE
        || this == PARTITION_ONEWAY;
  }

  /**
   * How often it is tried, as a part of the same fault, until it is proven. What it needs may not
   * be there yet, connections or files; and another fault may have stopped a node under the proof.
   */
  int mostAttempts() {
    return this == RESET || this == BIT_FLIP || this == TRUNCATE ? 20 : worsensLinks() ? 3 : 1;
  }

  /** Whether links are worse until it is healed. */
  boolean worsensLinks() {
    return track == Track.NETWORK && this != RESET;
  }

  /**
   * The group that it stands in; one that stands in none is asked for by its name alone. Changes of
   * the cluster are operators' doings and stand in a group that has no word but {@code all}.
   */
  Optional<String> group() {
    return switch (this) {
      case CORE, RING_CHANGE -> Optional.empty();
      case UPGRADE, MEMBERSHIP -> Optional.of("changes");
      case POWER_LOSS -> Optional.of(Track.DISK.word());
      default -> Optional.of(track.word());
    };
  }

  /** Kinds of one track are never in effect at the same time. The words are groups as well. */
  enum Track {
    NETWORK("network"),
    PROCESS("process"),
    RESOURCES("resources"),
    DISK("disk"),
    CLOCK("clock"),
    RING("ring");

    private final String word;

    Track(String word) {
      this.word = word;
    }

    String word() {
      return word;
    }
  }
}
