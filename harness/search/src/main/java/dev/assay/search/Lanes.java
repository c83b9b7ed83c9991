package dev.assay.search;

import dev.assay.search.budget.Parallelism;
import dev.assay.search.budget.TimeBudget;
import dev.assay.search.crash.StateTrials;
import dev.assay.search.protocol.ChainTrials;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import java.util.List;

/** Applies the {@link Parallelism} to the trials of a search. */
record Lanes(Hostings hostings, ChainTrials chains, StateTrials states) {
  /** How many trials may run now, if {@code count} are running. */
  int open(Parallelism limits, TimeBudget budget, int count) {
    if (hostings.usual().isDeterministic()) {
      return limits.most();
    }
    int timed = limits.timed(chains.areSlow() && chains.areNew());
    return states.isOn()
        ? Math.max(timed, limits.open(budget.elapsedMillis(), count, chains.areNew()))
        : timed;
  }

  /** Whether a lane for a trial of this kind is free. */
  boolean hasRoom(Job job, List<Job> running, Parallelism limits) {
    if (hostings.usual().isDeterministic()) {
      boolean virtual = hostings.isVirtual(job);
      long alike = running.stream().filter(each -> hostings.isVirtual(each) == virtual).count();
      return alike < (virtual ? limits.virtual() : limits.besideVirtual());
    }
    long timed = running.stream().filter(each -> each.purpose().dependsOnTiming()).count();
    return !job.purpose().dependsOnTiming() || timed < limits.timed(chains.areSlow());
  }
}
