package dev.assay.core.fault;

import java.util.Arrays;
import java.util.Optional;

/**
 * What a cluster can do to its nodes and links; a kind of fault is one of these, done to targets
 * that are its own. Sorted by their words, which stand in histories.
 */
public enum ActionKind {
  /** A link lets through {@code bytesPerSecond}. */
  BANDWIDTH("bandwidth"),

  /** One {@code bit} of a {@code file} of the node is flipped, {@code millionths} of it behind. */
  BIT_FLIP("bit-flip"),

  /** The monotonic clock runs at {@code ratePermille}. */
  CLOCK_DRIFT("clock-drift"),

  /** The wall clock is set by {@code offsetMillis}, far. */
  CLOCK_JUMP("clock-jump"),

  /** The wall clock is set by {@code offsetMillis}, a little. */
  CLOCK_SKEW("clock-skew"),

  /** {@code cpuPercent} of one core is left to the node. */
  CPU("cpu"),

  /** Nothing gets over a link. */
  CUT("cut"),

  /** A link takes {@code delayMillis} more, give or take {@code jitterMillis}. */
  DELAY("delay"),

  /** The next {@code write} or {@code sync} fails, as {@code failing} says. */
  DISK_ERROR("disk-error"),

  DISK_FULL("disk-full"),
  DISK_READONLY("disk-readonly"),

  /** Each sync takes {@code syncMillis} more. */
  DISK_SLOW("disk-slow"),

  /** Ends the process at once, by SIGKILL. */
  KILL("kill"),

  /**
   * {@code lossPercent} of the datagrams are lost, and connections end after {@code lifeMillis} on
   * average.
   */
  LOSS("loss"),

  /** A member leaves the cluster and joins it again. */
  MEMBERSHIP("membership"),

  /** Memory is limited to {@code memoryPercent} of what the node uses. */
  MEMORY("memory"),

  PAUSE("pause"),

  /** The node is killed, and what was not synced may be gone. */
  POWER_LOSS("power-loss"),

  /** Connections over a link are ended. */
  RESET("reset"),

  /** An ensemble leaves a ring; healing lets it join again. */
  RING_CHANGE("ring-change"),
  /** Asks the process to end, by SIGTERM. */
  STOP("stop"),

  /** A {@code file} of the node ends {@code millionths} of it behind its beginning. */
  TRUNCATE("truncate"),

  /** The next version of the server takes the node's place. */
  UPGRADE("upgrade");

  private final String word;

  ActionKind(String word) {
    this.word = word;
  }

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
