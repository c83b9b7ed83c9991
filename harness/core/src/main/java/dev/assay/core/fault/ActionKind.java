package dev.assay.core.fault;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/**
 * What a cluster can do to its nodes and links; a kind of fault is one of these, done to targets
 * that are its own. Sorted by their words, which stand in histories.
 */
public enum ActionKind {
  /** A link lets through {@code bytesPerSecond}. */
  BANDWIDTH,

  /** One {@code bit} of a {@code file} of the node is flipped, {@code millionths} of it behind. */
  BIT_FLIP,

  /** The monotonic clock runs at {@code ratePermille}. */
  CLOCK_DRIFT,

  /** The wall clock is set by {@code offsetMillis}, far. */
  CLOCK_JUMP,

  /** The wall clock is set by {@code offsetMillis}, a little. */
  CLOCK_SKEW,

  /** {@code cpuPercent} of one core is left to the node. */
  CPU,

  /** Nothing gets over a link. */
  CUT,

  /** A link takes {@code delayMillis} more, give or take {@code jitterMillis}. */
  DELAY,

  /** The next {@code write} or {@code sync} fails, as {@code failing} says. */
  DISK_ERROR,

  DISK_FULL,
  DISK_READONLY,

  /** Each sync takes {@code syncMillis} more. */
  DISK_SLOW,

  /** Ends the process at once, by SIGKILL. */
  KILL,

  /**
   * {@code lossPercent} of the datagrams are lost, and connections end after {@code lifeMillis} on
   * average.
   */
  LOSS,

  /** A member leaves the cluster and joins it again. */
  MEMBERSHIP,

  /** Memory is limited to {@code memoryPercent} of what the node uses. */
  MEMORY,

  PAUSE,

  /** The node is killed, and what was not synced may be gone. */
  POWER_LOSS,

  /** Connections over a link are ended. */
  RESET,

  /** An ensemble leaves a ring; healing lets it join again. */
  RING_CHANGE,
  /** Asks the process to end, by SIGTERM. */
  STOP,

  /** A {@code file} of the node ends {@code millionths} of it behind its beginning. */
  TRUNCATE,

  /** The next version of the server takes the node's place. */
  UPGRADE;

  private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** The kind of this word, if there is one. */
  public static Optional<ActionKind> of(String word) {
    return Arrays.stream(values()).filter(kind -> kind.word.equals(word)).findFirst();
  }

  /** The word that stands in histories. */
  public String word() {
    return word;
  }

  @Override
  public String toString() {
    return word;
  }
}
