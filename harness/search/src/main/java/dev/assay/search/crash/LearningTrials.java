package dev.assay.search.crash;

import dev.assay.report.suite.Status;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.UnprovenFaults;
import dev.assay.search.trial.Writing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Proposes the basic {@link Scenarios}, whose trials record crash points and states. */
public final class LearningTrials implements Generator {
  private static final long SLOW_WORK_MILLIS = 2_000;

  private static final int MOST_EXTENSIONS = 3;

  /**
   * One other workload is recorded after this many trials, and the rest after the basic scenarios.
   * Those have the catch-ups, where most bugs of recovery are, and a system may have 20 workloads.
   */
  private static final int BEFORE_OTHER_WORKLOAD = 2;

  /** The first longer recording of sustained writes takes at most this long. */
  private static final long FIRST_EXTENSION_MILLIS = 8_000;

  private final Target target;
  private final StateTrials states;
  private final UnprovenFaults unproven;
  private final List<Trial> unlearned;
  private final Set<Trial> relearned = new HashSet<>();
  private int running;
  private int extensions;

  private final List<Trial> begun = new ArrayList<>();

  /** The size of a minority in the waiting scenarios. */
  private int minority;

  /** The recording with the most sustained writes. */
  private @Nullable Writing longest;

  public LearningTrials(Target target, StateTrials states, UnprovenFaults unproven) {
    this.unproven = unproven;
    this.target = target;
    this.states = states;
    this.unlearned = new ArrayList<>(Scenarios.basic(target));
    this.minority = target.minority();
  }

  /** Once a trial has shown non-voters, the waiting scenarios would take the quorum away. */
  private void followVoters() {
    if (minority != target.minority()) {
      minority = target.minority();
      unlearned.clear();
      Scenarios.basic(target).stream()
          .filter(each -> !begun.contains(each))
          .forEach(unlearned::add);
    }
  }

  /** Whether every basic scenario has been started. */
  public boolean isDone() {
    return unlearned.isEmpty();
  }

  @Override
  public @Nullable Job next(Turn turn) {
    Optional<Trial> other =
        Scenarios.ofOtherWorkloads(target).stream()
            .filter(each -> !begun.contains(each) && turn.omission().allows(each))
            .filter(each -> !unproven.isFutile(each))
            .findFirst()
            .filter(_ -> isDone() || begun.size() == BEFORE_OTHER_WORKLOAD);
    return other
        .or(() -> unlearned.stream().findFirst())
        .map(trial -> new Job(Purpose.LEARN, trial))
        .orElse(null);
  }

  @Override
  public void started(Job job) {
    if (job.purpose() == Purpose.LEARN) {
      running++;
      unlearned.remove(job.trial().unplaced());
      begun.add(job.trial().unplaced());
    }
  }

  /**
   * Without a verdict, too few operations have succeeded for the recording's states to lose any.
   */
  public boolean discards(Outcome outcome) {
    return outcome.job().purpose() == Purpose.LEARN
        && outcome.status() == Status.UNKNOWN
        && states.isOn()
        && !relearned.contains(outcome.job().trial().unplaced());
  }

  /**
   * Snapshots and new log files come only after many writes. The first longer recording comes at
   * once, since the states at its points take time too. Later ones can take a minute, and come
   * last.
   */
  private void extend(Trial trial, Writing writing) {
    longest = longest == null || writing.writes() > longest.writes() ? writing : longest;
    long millis = writing.nextMillis();
    if (millis == 0 || extensions++ >= MOST_EXTENSIONS) {
      return;
    }
    boolean first = extensions == 1;
    long length = first ? Math.min(millis, FIRST_EXTENSION_MILLIS) : millis;
    unlearned.add(first ? 0 : unlearned.size(), Scenarios.sustained(target, trial, length));
  }

  /** How far the writes have reached, for the user. */
  public Optional<String> note() {
    return Optional.ofNullable(longest).map(Writing::note);
  }

  @Override
  public void ended(Outcome outcome) {
    followVoters();
    boolean learned = outcome.job().purpose() == Purpose.LEARN;
    if (learned) {
      running--;
      learnFrom(outcome);
    }
    boolean dropped = unlearned.removeIf(unproven::isFutile);
    if ((learned || dropped) && running == 0 && isDone()) {
      states.learned();
    }
  }

  /** All states of a scenario depend on one recording, so a failed one gets a second try. */
  private void learnFrom(Outcome outcome) {
    Trial trial = outcome.job().trial().unplaced();
    boolean failed = !outcome.proven() || outcome.status() == Status.INVALID;
    if (discards(outcome)) {
      unlearned.addFirst(trial.working(millis -> Math.max(millis, SLOW_WORK_MILLIS)));
      relearned.addAll(List.of(trial, unlearned.getFirst()));
    } else if (failed && states.isOn() && relearned.add(trial)) {
      unlearned.add(trial);
    }
    Writing writing = outcome.feedback().writing();
    if (writing != null && !failed) {
      extend(trial, writing);
    }
  }
}
