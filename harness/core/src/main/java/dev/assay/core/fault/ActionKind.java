package dev.assay.core.fault;

import dev.assay.history.fault.FaultKind;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The actions that a cluster can apply to its nodes and links. A fault kind is one of these plus a
 * choice of targets. Sorted by the names used in histories.
 */
public enum ActionKind {
  /** Runs a maintenance action of the system on a node. */
  ACTION,
  /** Limits a link to {@code bytesPerSecond}. */
  BANDWIDTH,

  /** Flips one {@code bit} of a node's {@code file}, at {@code millionths} of its length. */
  BIT_FLIP,

  /** Shifts the wall clock of the programs of some {@code clients} by {@code offsetMillis}. */
  CLIENT_CLOCK_JUMP,
  /** Blocks all their TCP traffic in both directions, and resets nothing. */
  CLIENT_CUT,
  /** Delays all that they receive by {@code delayMillis}. */
  CLIENT_DELAY,
  /** Sends SIGKILL to their programs. The runner starts new ones after the heal. */
  CLIENT_KILL,
  /** Drops the next data that they would receive, and resets its connection. */
  CLIENT_LOST_REPLY,
  CLIENT_PAUSE,
  CLIENT_RESET,
  /** The wall clock, or in the simulator the monotonic one, runs at {@code ratePermille}. */
  CLOCK_DRIFT,

  /** Shifts the wall clock by a large {@code offsetMillis}. */
  CLOCK_JUMP,

  /** The monotonic clock drifts by {@code percentOfClaim} of the claimed drift. */
  CLOCK_RATE,

  /** Shifts the wall clock by a small {@code offsetMillis}. */
  CLOCK_SKEW,

  /** Limits the node to {@code cpuPercent} of one core. */
  CPU,

  /** Blocks all traffic on a link. */
  CUT,

  /** Keeps some UDP datagrams, and copies of others, and delivers them shuffled at the end. */
  DATAGRAMS,

  /** Drops all packets of the next connection that carries data on the links. */
  DEAD_CONNECTION,
  /** Adds {@code delayMillis}, plus or minus {@code jitterMillis}, to a link's latency. */
  DELAY,

  /** Fails the next {@code write} or {@code sync}, as selected by {@code failing}. */
  DISK_ERROR,

  DISK_FULL,
  DISK_READONLY,

  /** Kills the node, and restores the data that it had {@code ageMillis} earlier. */
  DISK_ROLLBACK,

  /** Each sync takes {@code syncMillis} more. */
  DISK_SLOW,

  /** Kills the node, and deletes its data. */
  DISK_WIPE,

  /** Holds the thread that makes the {@code nth} of some {@code calls}, for {@code holdMillis}. */
  HOLD_THREAD,
  /** Sends SIGKILL to the process. */
  KILL,

  /** Holds a client's next request, and delivers it at the heal. */
  LATE_REQUEST,

  /** Drops {@code lossPercent} of datagrams; connections last {@code lifeMillis} on average. */
  LOSS,

  /** A member leaves the cluster and joins it again. */
  MEMBERSHIP,

  /** Memory is limited to {@code memoryPercent} of what the node uses. */
  MEMORY,

  PAUSE,

  /** Kills the node; unsynced data may be lost. */
  POWER_LOSS,

  /** Resets the connections on a link. */
  RESET,

  /** An ensemble leaves a ring; healing lets it join again. */
  RING_CHANGE,
  /** Sends SIGTERM to the process. */
  STOP,

  /** Truncates a node's {@code file} to {@code millionths} of its length. */
  TRUNCATE,

  /** Replaces the node's server with the next version. */
  UPGRADE;

  private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

  public static Optional<ActionKind> of(String word) {
    return Arrays.stream(values()).filter(kind -> kind.word.equals(word)).findFirst();
  }

  /** The actions of the kinds of fault on this track, sorted. */
  public static List<ActionKind> on(FaultKind.Track track) {
    return Arrays.stream(FaultKind.values())
        .filter(kind -> kind.track() == track)
        .map(kind -> of(kind.action()).orElseThrow())
        .distinct()
        .sorted()
        .toList();
  }

  /** The name used in histories. */
  public String word() {
    return word;
  }

  @Override
  public String toString() {
    return word;
  }
}
