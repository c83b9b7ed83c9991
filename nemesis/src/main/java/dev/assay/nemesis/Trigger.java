package dev.assay.nemesis;

import dev.assay.core.fault.PlannedFault;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Makes a fault strike right after a protocol event, since random timing misses narrow windows.
 *
 * @param moment the event to wait for, in the cluster's terms
 * @param delayNanos how long after the event the fault strikes
 * @param hitsMomentNode whether the fault hits the node where the event occurred (plus others if it
 *     hits several), rather than the nodes that were drawn
 */
record Trigger(String moment, long delayNanos, boolean hitsMomentNode) {
  static final String MOMENT = "trigger";
  static final String DELAY_MICROS = "triggerDelayMicros";
  static final String HITS = "hits";
  static final List<String> NAMES = List.of(MOMENT, DELAY_MICROS, HITS);
  private static final String MOMENT_NODE = "moment-node";
  private static final String DRAWN = "drawn";
  private static final int MOST_MICROS = 5_000;

  /** Draws the parameters of a trigger. */
  static Map<String, Object> draw(List<String> moments, RandomGenerator random) {
    Map<String, Object> parameters = new TreeMap<>();
    parameters.put(MOMENT, moments.get(random.nextInt(moments.size())));
    parameters.put(DELAY_MICROS, (long) random.nextInt(MOST_MICROS + 1));
    parameters.put(HITS, random.nextBoolean() ? MOMENT_NODE : DRAWN);
    return parameters;
  }

  /** The fault's trigger, if it has one. */
  static Optional<Trigger> of(PlannedFault fault) {
    if (!(fault.parameters().get(MOMENT) instanceof String moment)) {
      return Optional.empty();
    }
    long micros = fault.figure(DELAY_MICROS, 0);
    return Optional.of(
        new Trigger(moment, micros * 1_000, MOMENT_NODE.equals(fault.parameters().get(HITS))));
  }
}
