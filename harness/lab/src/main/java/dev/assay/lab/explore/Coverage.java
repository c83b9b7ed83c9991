package dev.assay.lab.explore;

import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.lab.explore.Outcome.Seen;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The crash points, log templates and role sequences that the search has reached. */
final class Coverage {
  private static final int MOST_POINTS = 5_000;
  private static final int MOST_TEMPLATES = 100_000;
  private static final int MOST_KEPT = 1_000;

  private final Target target;
  private final StateTrials states;
  private final Map<String, Reachable> points = new LinkedHashMap<>();
  private final Set<Integer> templates = new HashSet<>();
  private final Set<String> roles = new HashSet<>();

  /** The latest scripts that reached something new. */
  final List<Script> kept = new ArrayList<>();

  /** A point, and the script that reached it, which is empty after a computed crash. */
  record Reachable(CrashPoint point, Script script, boolean basic) {}

  Coverage(Target target, StateTrials states) {
    this.target = target;
    this.states = states;
  }

  /** Adds what a trial has seen, and returns the part that is new. */
  Seen add(Outcome outcome) {
    Job job = outcome.job();
    Seen seen = outcome.seen();
    if (job.finding() > 0 || Set.of(Purpose.STRETCH, Purpose.DEVIATE).contains(job.purpose())) {
      return new Seen(
          List.of(),
          List.of(),
          "",
          0,
          seen.ignoresClocks(),
          seen.suspects(),
          List.of(),
          null,
          null);
    }
    boolean learned = job.purpose() == Purpose.LEARN;
    List<StateCut> newStates =
        points.size() < MOST_POINTS ? states.add(seen.states(), learned) : List.of();
    // Real time may lack the faults that the search would aim at these points.
    boolean aimable = learned || !job.script().realTime();
    List<CrashPoint> newPoints =
        addPoints(job.script(), aimable ? seen.points() : List.of(), learned);
    if (job.state() != null) {
      return Seen.NOTHING.with(newPoints, newStates);
    }
    return addLive(outcome, newPoints, newStates);
  }

  /** Adds the log lines and roles of a live trial, and keeps its script if anything is new. */
  private Seen addLive(Outcome outcome, List<CrashPoint> newPoints, List<StateCut> newStates) {
    Seen seen = outcome.seen();
    List<Integer> newLines =
        seen.templates().stream()
            .filter(line -> templates.size() < MOST_TEMPLATES && templates.add(line))
            .toList();
    boolean newRoles = !seen.roles().isEmpty() && roles.add(seen.roles());
    if ((newRoles || !newPoints.isEmpty() || !newLines.isEmpty()) && outcome.proven()) {
      kept.add(outcome.job().script());
      kept.subList(0, Math.max(0, kept.size() - MOST_KEPT)).clear();
    }
    return new Seen(
        newPoints,
        newLines,
        seen.roles(),
        seen.electionMillis(),
        seen.ignoresClocks(),
        List.of(),
        newStates,
        seen.writing(),
        null);
  }

  /** Beside computed states, live trials have no time for further points that only they reach. */
  private List<CrashPoint> addPoints(Script script, List<CrashPoint> seen, boolean learned) {
    List<CrashPoint> added = new ArrayList<>();
    for (CrashPoint point : seen) {
      Reachable reachable = new Reachable(point, script, learned || point.step() < 0);
      boolean wanted =
          (learned && (point.step() >= 0 || target.records(script)))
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

  Collection<Reachable> points() {
    return points.values();
  }

  int size() {
    return points.size() + templates.size() + roles.size();
  }

  int templates() {
    return templates.size();
  }

  int roleSequences() {
    return roles.size();
  }
}
