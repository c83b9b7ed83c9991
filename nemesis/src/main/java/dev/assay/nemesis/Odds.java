package dev.assay.nemesis;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * How often the stretches of one trial make each choice. Every trial draws its own odds, and omits
 * some choices altogether (swarm testing).
 *
 * @param byName the weight of each {@link Occasion} and the percentage of each {@link Move}, by
 *     their names in lower camel case
 */
public record Odds(Map<String, Integer> byName) {
  /** The mean over all trials. */
  public static final Odds MEAN = around(mean -> mean);

  /** One trial in this many omits a choice. */
  private static final int OMITTING = 4;

  /** The optional moves of a {@link Walk}, with their mean percentages. */
  enum Move {
    /** A stretch strikes each of its operations with a {@link Disturbance}. */
    DISTURBANCE(30),
    /** Another stretch has only brief deviations in writes, which need no election. */
    BRIEF(15),
    /** In the remaining stretches, an event brings a {@link Deviation}, and not a turn. */
    DEVIATION(36),
    /** A deviation holds a thread, which has far more places than the others. */
    HELD_THREAD(16),
    /** A maintenance action begins before a wait. */
    ACTION(18),
    /** A turn restarts the node that two successive quorums share. */
    VOTER_RESTART(27),
    /** A turn begins by losing the datagrams of one write. */
    STUTTER(13),
    /** A cut leaves one direction open. */
    ONE_WAY(25);

    private final int mean;

    Move(int mean) {
      this.mean = mean;
    }
  }

  public static Odds draw(RandomGenerator random) {
    return around(mean ->
        random.nextInt(OMITTING) == 0
            ? 0
            : 1 + random.nextInt(2 * mean * OMITTING / (OMITTING - 1)));
  }

  private static Odds around(IntUnaryOperator draw) {
    Map<String, Integer> odds = new TreeMap<>();
    for (Move each : Move.values()) {
      odds.put(name(each), draw.applyAsInt(each.mean));
    }
    for (Occasion each : Occasion.values()) {
      if (each.weight > 0) {
        odds.put(name(each), draw.applyAsInt(each.weight));
      }
    }
    return new Odds(odds);
  }

  int of(Enum<?> choice) {
    return byName.getOrDefault(name(choice), 0);
  }

  private static String name(Enum<?> choice) {
    return Pattern.compile("_(.)")
        .matcher(choice.name().toLowerCase(Locale.ROOT))
        .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
  }
}
