package dev.assay.lab.explore;

import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Proposes the basic {@link Scenarios}, whose trials record crash points and states. */
final class LearningTrials implements TrialSource {
  private static final long SLOW_WORK_MILLIS = 2_000;

  private final StateTrials states;
  private final List<Script> unlearned;
  private final Set<Script> relearned = new HashSet<>();
  private int running;

  LearningTrials(Target target, StateTrials states) {
    this.states = states;
    this.unlearned = new ArrayList<>(Scenarios.basic(target));
  }

  /** Whether every scenario has been started. */
  boolean isDone() {
    return unlearned.isEmpty();
  }

  @Override
  public @Nullable Job next(Turn turn) {
    return isDone() ? null : new Job(Purpose.LEARN, unlearned.getFirst());
  }

  @Override
  public void started(Job job) {
    if (job.purpose() == Purpose.LEARN) {
      running++;
      unlearned.remove(job.script());
    }
  }

  /**
   * Without a verdict, too few operations have succeeded for the recording's states to lose any.
   */
  boolean discards(Outcome outcome) {
    return outcome.job().purpose() == Purpose.LEARN
        && outcome.status() == Status.UNKNOWN
        && states.isOn()
        && !relearned.contains(outcome.job().script());
  }

  /** All states of a scenario depend on one recording, so a failed one gets a second try. */
  @Override
  public void ended(Outcome outcome) {
    if (outcome.job().purpose() != Purpose.LEARN) {
      return;
    }
    Script script = outcome.job().script();
    boolean failed = !outcome.proven() || outcome.status() == Status.INVALID;
    if (discards(outcome)) {
      unlearned.addFirst(script.workingAtLeast(SLOW_WORK_MILLIS));
      relearned.addAll(List.of(script, unlearned.getFirst()));
    } else if (failed && states.isOn() && relearned.add(script)) {
      unlearned.add(script);
    }
    if (--running == 0 && isDone()) {
      states.learned();
    }
  }
}
