package dev.assay.search;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.RecordedFault;
import dev.assay.checker.run.ScheduleStep;
import dev.assay.engine.ScheduleComments;
import java.util.List;

/**
 * The steps of a finding's schedule that never struck in its own run. The violation did not need
 * them, so a fixed server can pass without them. They stay in the schedule, because their waits are
 * part of its timing.
 *
 * @param struck for each step, in the order of the schedule's lines
 */
record OptionalSteps(List<Boolean> struck) {
  static final OptionalSteps NONE = new OptionalSteps(List.of());

  static OptionalSteps of(List<Entry> history) {
    List<RecordedFault> faults = RecordedFault.all(history);
    return new OptionalSteps(
        ScheduleStep.of(history).stream().map(step -> step.struck(faults)).toList());
  }

  /** The schedule with those steps marked; unchanged if the run had other steps. */
  String markedIn(String schedule) {
    if (schedule.lines().filter(ScheduleComments::isStep).count() != struck.size()) {
      return schedule;
    }
    StringBuilder text = new StringBuilder();
    int step = 0;
    for (String line : schedule.lines().toList()) {
      boolean missed = ScheduleComments.isStep(line) && !struck.get(step++);
      text.append(line).append(missed ? " " + Events.OPTIONAL + "=true\n" : "\n");
    }
    return text.toString();
  }
}
