package dev.assay.search.crash;

import dev.assay.search.trial.CrashPoint;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The trials that have reached new crash points, by those points. The {@link CrashMutator} derives
 * further trials from them, and {@link StateTrials} computes states from their recordings.
 */
public final class Corpus {
  private static final int MOST_POINTS = 5_000;
  private static final int MOST_TEMPLATES = 100_000;

  private final Target target;
  private final StateTrials states;
  private final Map<String, Reachable> points = new LinkedHashMap<>();

  /** These two are only counted, for {@code explore.json}. */
  private final Set<Integer> templates = new HashSet<>();

  private final Set<String> roles = new HashSet<>();

  /** A point, and the trial that reached it, which has no steps after a computed crash. */
  record Reachable(CrashPoint point, Trial trial, boolean basic) {}

  public Corpus(Target target, StateTrials states) {
    this.target = target;
    this.states = states;
  }

  /** Adds a trial's feedback, and returns it without the points, states and templates it had. */
  public Feedback add(Outcome outcome) {
    Job job = outcome.job();
    Feedback seen = outcome.feedback();
    if (job.finding() > 0 || !job.trial().stretches().isEmpty()) {
      return seen.with(List.of(), List.of(), List.of());
    }
    boolean learned = job.purpose() == Purpose.LEARN;
    List<StateCut> newStates =
        points.size() < MOST_POINTS ? states.add(seen.states(), learned) : List.of();
    // Real time may lack the faults that a search on virtual time would aim at these points.
    boolean aimable = job.purpose() != Purpose.MIX || !job.trial().realTime();
    List<CrashPoint> newPoints =
        addPoints(job.trial().unplaced(), aimable ? seen.points() : List.of(), learned);
    List<Integer> newLines =
        seen.templates().stream()
            .filter(line -> templates.size() < MOST_TEMPLATES && templates.add(line))
            .toList();
    if (!seen.roles().isEmpty()) {
      roles.add(seen.roles());
    }
    return seen.with(newPoints, newLines, newStates);
  }

  /** Beside computed states, live trials have no time for further points that only they scope. */
  private List<CrashPoint> addPoints(Trial trial, List<CrashPoint> seen, boolean learned) {
    List<CrashPoint> added = new ArrayList<>();
    for (CrashPoint point : seen) {
      Reachable reachable = new Reachable(point, trial, learned || point.step() < 0);
      boolean wanted =
          (learned && (point.step() >= 0 || target.records(trial)))
              || !states.isOn()
              || states.covers(point.key());
      if (wanted
          && points.size() < MOST_POINTS
          && points.putIfAbsent(point.key(), reachable) == null) {
        added.add(point);
      }
    }
    return added;
  }

  public Collection<Reachable> points() {
    return points.values();
  }

  public int size() {
    return points.size() + templates.size() + roles.size();
  }

  public int templates() {
    return templates.size();
  }

  public int roleSequences() {
    return roles.size();
  }
}
