package dev.assay.core.steer;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What the nodes have shown during a run's stretches. A search compares it between its trials.
 *
 * @param compactions how many waits for a snapshot have ended with one, and how many have not
 * @param datagrams whether they have sent one another datagrams
 */
public record Reached(
    List<Pair> pairs, long compactions, long missedCompactions, boolean datagrams) {
  private static final String PAIRS = "pairs";
  private static final String COMPACTIONS = "compactions";
  private static final String MISSED = "missedCompactions";
  private static final String DATAGRAMS = "datagrams";

  /**
   * Two successive events of a node, where they first occurred.
   *
   * @param step how many injections and heals had completed
   * @param event how many events had followed the last of those
   */
  public record Pair(int hash, int step, int event) {}

  /** Adds its fields to those of the {@link Events#PACE} event. */
  public void addTo(Map<String, Object> pace) {
    pace.put(COMPACTIONS, compactions);
    pace.put(MISSED, missedCompactions);
    pace.put(DATAGRAMS, datagrams);
    pace.put(
        PAIRS,
        pairs.stream()
            .flatMapToInt(it -> IntStream.of(it.hash, it.step, it.event))
            .asLongStream()
            .boxed()
            .toList());
  }

  /** Empty if the run watched for no event. */
  public static Optional<Reached> of(List<Entry> history) {
    return Events.of(history, Events.PACE)
        .map(Events::fields)
        .filter(fields -> fields.get(PAIRS) instanceof List)
        .findFirst()
        .map(Reached::read);
  }

  private static Reached read(Map<?, ?> fields) {
    int[] numbers =
        ((List<?>) Objects.requireNonNull(fields.get(PAIRS)))
            .stream().mapToInt(each -> ((Number) each).intValue()).toArray();
    List<Pair> pairs = new ArrayList<>();
    for (int at = 0; at + 2 < numbers.length; at += 3) {
      pairs.add(new Pair(numbers[at], numbers[at + 1], numbers[at + 2]));
    }
    return new Reached(
        pairs,
        fields.get(COMPACTIONS) instanceof Long count ? count : 0,
        fields.get(MISSED) instanceof Long count ? count : 0,
        Boolean.TRUE.equals(fields.get(DATAGRAMS)));
  }
}
