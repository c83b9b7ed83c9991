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

  /**
   * Inserts a deviation before the step with this index. The deviation waits for that step's cues,
   * but only until the event with this number.
   */
  public Stretch deviating(int index, int event, Stretch deviation) {
    if (deviation.steps.isEmpty()) {
      return this;
    }
    List<Condition> cues = new ArrayList<>(steps.get(index).conditions());
    cues.removeIf(each -> each instanceof Cue cue && cue.isOfWatch());
    cues.addFirst(Cue.watch(event));
    cues.add(Cue.EVENT);
    List<Step> all = executed(0, 0);
    List<Step> inserted = deviation.executed(0, new Plan(steps).faults().size());
    inserted.set(0, inserted.getFirst().when(cues));
    all.addAll(index, inserted);
    return new Stretch(number, new Stretch(number, all).executed(0, 0));
  }

  /** Its steps for one execution, which begins at this time and numbers its faults from an id. */
  public List<Step> executed(long atNanos, int firstId) {
    List<Integer> ids = new Plan(steps).faults().stream().map(Fault::id).toList();
    var origin = new Fault.InStretch(number, atNanos);
    List<Step> executed = new ArrayList<>();
    for (Step step : steps) {
      executed.add(
          switch (step) {
            case Step.Begin begin -> {
              Fault was = begin.fault();
              int id = firstId + ids.indexOf(was.id());
              var fault = new Fault(id, was.kind(), was.target(), was.parameters(), origin);
              yield PlanCodec.begin(begin.conditions(), fault, begin.outcome());
            }
            case Step.End end ->
                end.with(end.conditions(), firstId + ids.indexOf(end.id()), end.outcome());
            case Step.Wait wait -> wait;
          });
    }
    return executed;
  }
}
