package dev.assay.core.plan;

import dev.assay.core.fault.PlannedFault;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Something that a step waits for. To add one, write it and list it in {@link PlanCodec}. */
public interface Condition {
  /**
   * Runs {@code met} once, possibly at once, or else has the scene miss the fault. Every wait must
   * have a deadline.
   */
  void await(Scene scene, Runnable met);

  /** How much longer than a step's usual deadline it may wait. */
  default long mostNanos(long leaseNanos) {
    return 0;
  }

  /** Adds its parameters to those of the stored fault. */
  default void write(Place place, Map<String, Object> stored) {}

  /** Where a condition stands among the two steps of a fault. */
  enum Place {
    BEFORE_INJECTION,
    AFTER_INJECTION,
    BEFORE_HEAL,
    AFTER_HEAL
  }

  /**
   * How files store one type of condition.
   *
   * @param name the parameter whose presence marks the condition
   * @param form the pattern of its values in a schedule; empty if schedules cannot have it
   * @param list whether it may have several values
   * @param others further parameters that belong to it
   */
  record Spelling(
      Place place,
      String name,
      String form,
      boolean list,
      List<String> others,
      Function<PlannedFault, List<Condition>> reader) {}
}
