package dev.assay.lab.explore;

import dev.assay.core.fault.PlanStep;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.lab.explore.Script.Step;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Groups invalid trials by their signature, confirms each group by a replay, and shrinks it. */
final class Findings {
  static final int MOST_REPLAYS = 3;
  static final int STATE_REPLAYS = 5;
  static final int MOST = 100;

  private final List<Finding> all = new ArrayList<>();

  /** One violation, with the smallest script that reproduces it. */
  static final class Finding {
    final int number;
    final Outcome first;
    Outcome smallest;
    int hits = 1;
    int replays;
    int reproduced;
    boolean confirmed;
    private boolean busy;
    private final Set<Script> tried = new HashSet<>();
    private final Set<Script> undecided = new HashSet<>();

    private Finding(int number, Outcome first) {
      this.number = number;
      this.first = first;
      this.smallest = first;
    }

    private boolean sameSignature(Outcome other) {
      return other.status() == Status.INVALID
          && guarantee(first).equals(guarantee(other))
          && first.cause().equals(other.cause());
    }

    /** Without an exit message, the fault kinds distinguish two bugs with the same symptom. */
    private boolean explains(Outcome other) {
      StateCut own = first.job().state();
      StateCut theirs = other.job().state();
      if (own != null || theirs != null) {
        return sameSignature(other)
            && (!first.cause().isEmpty()
                || (own != null && theirs != null && own.resembles(theirs)));
      }
      return sameSignature(other)
          && (!first.cause().isEmpty()
              || (!first.job().script().stretches().isEmpty()
                  && !other.job().script().stretches().isEmpty())
              || other.job().script().kinds().containsAll(smallest.job().script().kinds()));
    }

    /** Of many stretches, the suspects are replayed first; the last replay has all. */
    private Script replay() {
      Script script = smallest.job().script();
      List<Long> suspects = smallest.seen().suspects();
      return suspects.isEmpty() || replays == MOST_REPLAYS - 1
          ? script
          : script.repeating(suspects);
    }

    boolean ofState() {
      return first.job().state() != null;
    }

    private boolean needsReplay() {
      return ofState() ? replays < STATE_REPLAYS : !confirmed && replays < MOST_REPLAYS;
    }

    /** A crash state has missed its deadline alone before it became a finding. */
    private Job replayJob() {
      return new Job(
          Purpose.REPLAY,
          replay(),
          first.missedDeadline() && !ofState() ? List.of(Job.ALONE) : List.of(),
          number,
          first.job().state());
    }

    /** Each suspect alone, and then each half. */
    private Stream<Script> fewerStretches() {
      Script script = smallest.job().script();
      List<Long> all = script.stretches();
      int half = all.size() / 2;
      return half == 0
          ? Stream.empty()
          : Stream.concat(
                  smallest.seen().suspects().stream().map(List::of),
                  Stream.of(all.subList(half, all.size()), all.subList(0, half)))
              .map(script::repeating);
    }

    /** The next script to try: first without any fault, then without each fault, last to first. */
    private Optional<Script> smaller() {
      Script script = smallest.job().script();
      boolean exitAtCrashPoint = first.job().purpose() == Purpose.CRASH && !first.cause().isEmpty();
      Stream<Script> calm =
          exitAtCrashPoint
              ? Stream.empty()
              : Stream.of(script.withSteps(script.steps().stream().filter(Step::works).toList()));
      // A fault that waits for a call is not tried without the step that causes the call.
      Set<Integer> causes = new HashSet<>();
      for (int at = 1; at < script.steps().size(); at++) {
        if (script.steps().get(at - 1).parameters().containsKey(PlanStep.WITH_NEXT)) {
          causes.add(script.steps().get(at).fault());
        }
      }
      Stream<Script> fewer =
          script.faults().reversed().stream()
              // Without the step that blocks the call, a crash would hit that call only by chance.
              .filter(step -> !exitAtCrashPoint || !step.parameters().containsKey(PlanStep.AT))
              .map(Step::fault)
              .filter(fault -> !causes.contains(fault))
              .map(script::without);
      return Stream.concat(fewerStretches(), Stream.concat(calm, fewer))
          .filter(each -> !each.equals(script) && !each.steps().isEmpty() && !tried.contains(each))
          .findFirst();
    }

    boolean shrunk() {
      return confirmed && smaller().isEmpty();
    }

    /** A slow machine can cause a missed deadline. The history proves any other violation. */
    Status status() {
      return first.missedDeadline() && !confirmed ? Status.UNKNOWN : Status.INVALID;
    }
  }

  /** One bug can appear as several anomalies of the same guarantee. */
  private static String guarantee(Outcome outcome) {
    return outcome.anomaly().replaceFirst(":.*", "");
  }

  /** The findings, except those that shrinking has shown to duplicate an earlier one. */
  List<Finding> distinct() {
    return all.stream()
        .filter(each ->
            all.stream()
                .noneMatch(other ->
                    other.number < each.number && other.confirmed && other.explains(each.smallest)))
        .toList();
  }

  /** A replay that is due, or else a shrink step. */
  Optional<Job> next() {
    List<Finding> idle = distinct().stream().filter(each -> !each.busy).toList();
    Stream<Job> replays = idle.stream().filter(Finding::needsReplay).map(Finding::replayJob);
    Stream<Job> smaller =
        idle.stream()
            .filter(each -> each.confirmed)
            .flatMap(each ->
                each.smaller().stream()
                    .map(script -> new Job(Purpose.SHRINK, script, List.of(), each.number)));
    return Stream.concat(replays, smaller).findFirst();
  }

  /** The first replay of a crash state, or with {@code all} any that it still needs. */
  Optional<Job> nextQuick(boolean all) {
    return distinct().stream()
        .filter(each ->
            !each.busy && each.ofState() && each.needsReplay() && (all || each.replays == 0))
        .map(Finding::replayJob)
        .findFirst();
  }

  /** Whether this violation belongs to a finding that the load of other trials has not caused. */
  boolean knows(Outcome outcome) {
    return all.stream()
        .anyMatch(each -> (each.confirmed || each.ofState()) && each.explains(outcome));
  }

  void started(Job job) {
    if (job.finding() > 0) {
      all.get(job.finding() - 1).busy = true;
    }
  }

  void ended(Outcome outcome) {
    Job job = outcome.job();
    if (job.finding() > 0) {
      Finding finding = all.get(job.finding() - 1);
      finding.busy = false;
      finding.replays += job.purpose() == Purpose.REPLAY ? 1 : 0;
      // A trial without a verdict refutes nothing, so it is repeated once.
      if (outcome.status() != Status.UNKNOWN || !finding.undecided.add(job.script())) {
        finding.tried.add(job.script());
      }
      if (finding.sameSignature(outcome)) {
        finding.hits++;
        finding.confirmed = true;
        finding.reproduced++;
        finding.smallest = finding.ofState() ? finding.first : outcome;
        return;
      }
    }
    if (outcome.status() != Status.INVALID) {
      return;
    }
    Optional<Finding> known = all.stream().filter(each -> each.explains(outcome)).findFirst();
    if (known.isEmpty()) {
      if (all.size() < MOST) {
        all.add(new Finding(all.size() + 1, outcome));
      }
      return;
    }
    known.get().hits++;
    if (!known.get().confirmed
        && !known.get().busy
        && !known.get().ofState()
        && job.state() == null) {
      // This script may reproduce more reliably than the one whose replays failed.
      known.get().smallest = outcome;
      known.get().replays = Math.min(known.get().replays, MOST_REPLAYS - 1);
    }
  }
}
