package dev.assay.core.plan;

import java.util.ArrayList;
import java.util.List;

/** A short chain of faults, timed by {@linkplain Cue cues}, between two healthy states. */
public record Stretch(long number, List<Step> steps) {
  /** How long to repeat a stretch in order to reproduce its violation. */
  public static final long REPEAT_MILLIS = 15_000;

  public Stretch {
    steps = List.copyOf(steps);
  }

  /** Draws a run's stretches, which are numbered from 1. */
  public interface Source {
    /** {@code slowRestarts} is whether a restart was seen to take longer than an election. */
    Stretch draw(long number, boolean slowRestarts);
  }

  /** Its steps for one execution, which begins at this time and numbers its faults from an id. */
  public List<Step> executed(long atNanos, int firstId) {
    List<Integer> ids = new Plan(steps).faults().stream().map(Fault::id).toList();
    var origin = new Fault.InStretch(number, atNanos);
    List<Step> executed = new ArrayList<>();
    for (Step step : steps) {
      executed.add(
          switch (step) {
            case Step.Inject(var conditions, Fault fault, var outcome) -> {
              int id = firstId + ids.indexOf(fault.id());
              yield new Step.Inject(
                  conditions,
                  new Fault(id, fault.kind(), fault.target(), fault.parameters(), origin),
                  outcome);
            }
            case Step.Heal(var conditions, int id, var outcome) ->
                new Step.Heal(conditions, firstId + ids.indexOf(id), outcome);
            case Step.Wait wait -> wait;
          });
    }
    return executed;
  }
}
