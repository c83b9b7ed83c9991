package dev.assay.lab.explore;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.plan.WithNext;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.lab.explore.Script.Step;
import dev.assay.lab.suite.Waivers.Waiver;
import dev.assay.report.suite.CauseGroup;
import dev.assay.report.suite.SuiteTable.Status;
import dev.assay.report.suite.Symptom;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects invalid trials with the same signature into findings, confirms each finding by a replay,
 * and shrinks it. Journals refer to findings by number, so an old journal must keep its numbers.
 */
final class Findings implements TrialSource {
  static final int MOST_REPLAYS = 3;
  static final int STATE_REPLAYS = 5;
  static final int MOST = 100;

  private final WaiverCheck waivers;
  private final List<Finding> all = new ArrayList<>();
  private List<CauseGroup<Finding>> groups = List.of();

  Findings(WaiverCheck waivers) {
    this.waivers = waivers;
  }

  /** One violation, with the smallest script that reproduces it. */
  static final class Finding {
    final int number;
    final Outcome first;
    Outcome smallest;
    int hits = 1;
    int replays;
    int reproduced;
    boolean confirmed;

    /** Where the trials that found it aimed their faults, and whether any aimed nowhere. */
    final Set<CrashSite> sites = new HashSet<>();

    boolean seenUnaimed;

    /** Empty unless all violations of the trials that found it are waived. */
    List<Waiver> waivers = List.of();

    private final Set<Violations> violations = new LinkedHashSet<>();
    private final Set<String> commonFaults;
    private @Nullable Symptom symptom;
    private boolean busy;
    private boolean diagnosed;
    private final Set<Script> tried = new HashSet<>();
    private final Set<Script> undecided = new HashSet<>();

    private Finding(int number, Outcome first) {
      this.number = number;
      this.first = first;
      this.smallest = first;
      this.commonFaults = FaultFamilies.withImplied(FaultFamilies.of(first.job()));
    }

    private void foundBy(Outcome outcome, WaiverCheck check) {
      CrashSite.of(outcome.job()).ifPresentOrElse(sites::add, () -> seenUnaimed = true);
      commonFaults.retainAll(FaultFamilies.withImplied(FaultFamilies.of(outcome.job())));
      violations.add(outcome.allViolations());
      waivers = check.covering(violations);
    }

    /** The title of the run that also provides the text, the schedule and the report. */
    String name() {
      return smallest.anomaly() + (smallest.cause().isEmpty() ? "" : " (" + smallest.cause() + ")");
    }

    private Set<String> suspectedFaults() {
      return FaultFamilies.suspected(smallest.job(), smallest.seen().suspects());
    }

    /** The suspected families of faults that no trial with this violation has lacked. */
    Set<String> neededFaults() {
      Set<String> needed = FaultFamilies.withImplied(symptom().faults());
      needed.retainAll(commonFaults);
      return needed;
    }

    Symptom symptom() {
      if (symptom == null) {
        symptom =
            new Symptom(
                guarantee(smallest),
                smallest.cause(),
                List.copyOf(suspectedFaults()),
                ofState() || shrunk(),
                CrashSite.of(first.job()).map(CrashSite::text).orElse(""));
      }
      return symptom;
    }

    private boolean sameSignature(Outcome other) {
      return other.status() == Status.INVALID
          && guarantee(first).equals(guarantee(other))
          && first.cause().equals(other.cause())
          && (first.allViolations().waived() || !other.allViolations().waived());
    }

    /** Without an exit message, the fault kinds distinguish two bugs with the same symptom. */
    private boolean explains(Outcome other) {
      if (first.allViolations().waived() != other.allViolations().waived()) {
        return false;
      }
      StateCut own = first.job().state();
      StateCut theirs = other.job().state();
      if (own != null || theirs != null) {
        return sameSignature(other)
            && (!first.cause().isEmpty()
                || (own != null && theirs != null && own.resembles(theirs)));
      }
      return sameSignature(other)
          && (!first.cause().isEmpty()
              || hasLikeStretches(other)
              || other.job().script().kinds().containsAll(smallest.job().script().kinds()));
    }

    /** Older versions, which recorded no violations, treated all stretches as alike. */
    private boolean hasLikeStretches(Outcome other) {
      return !first.job().script().stretches().isEmpty()
          && !other.job().script().stretches().isEmpty()
          && (other.violations() == null
              || FaultFamilies.of(other.job()).containsAll(suspectedFaults()));
    }

    /** Whether its script and seed repeat it exactly. */
    private boolean isExact() {
      return smallest.seen().trace() != null;
    }

    /** On real time, the suspects among many stretches are replayed first, and at last all. */
    private Script replay() {
      Script script = smallest.job().script();
      List<Long> suspects = smallest.seen().suspects();
      return suspects.isEmpty() || isExact() || replays == MOST_REPLAYS - 1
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
      boolean alone = first.missedDeadline() && !ofState();
      return new Job(Purpose.REPLAY, replay(), number, alone, first.job().state(), null);
    }

    /** On real time, each suspect alone, and then each half. */
    private Stream<Script> fewerStretches() {
      Script script = smallest.job().script();
      List<Long> all = script.stretches();
      List<Long> suspects = smallest.seen().suspects();
      int half = all.size() / 2;
      if (half == 0) {
        return Stream.empty();
      }
      return Stream.concat(
              suspects.stream().map(List::of),
              Stream.of(all.subList(half, all.size()), all.subList(0, half)))
          .map(script::repeating);
    }

    /** The next script to try: first without any fault, then without each fault, last to first. */
    private Optional<Script> smaller() {
      Script script = smallest.job().script();
      if (diagnosed || (isExact() && !script.stretches().isEmpty())) {
        return Optional.empty();
      }
      boolean exitAtCrashPoint = first.job().purpose() == Purpose.CRASH && !first.cause().isEmpty();
      Stream<Script> calm =
          exitAtCrashPoint
              ? Stream.empty()
              : Stream.of(script.withSteps(script.steps().stream().filter(Step::works).toList()));
      // A fault that waits for a call is not tried without the step that causes the call.
      Set<Integer> causes = new HashSet<>();
      for (int at = 1; at < script.steps().size(); at++) {
        if (script.steps().get(at - 1).parameters().containsKey(WithNext.NAME)) {
          causes.add(script.steps().get(at).fault());
        }
      }
      Stream<Script> fewer =
          script.faults().reversed().stream()
              // Without the step that blocks the call, a crash would hit that call only by chance.
              .filter(step -> !exitAtCrashPoint || !step.parameters().containsKey(FaultAction.AT))
              .map(Step::fault)
              .filter(fault -> !causes.contains(fault))
              .map(script::without);
      return Stream.concat(fewerStretches(), Stream.concat(calm, fewer))
          .filter(each -> !each.equals(script) && !each.steps().isEmpty() && !tried.contains(each))
          .findFirst();
    }

    private boolean needsDiagnosis() {
      return confirmed && isExact() && !ofState() && !diagnosed && smaller().isEmpty();
    }

    /** The result of its diagnosis; empty if it has none. */
    Optional<Trace.Shrunk> diagnosis() {
      return Optional.ofNullable(smallest.seen().trace()).map(Trace::shrunk);
    }

    boolean shrunk() {
      if (isExact() && !smallest.job().script().stretches().isEmpty()) {
        return diagnosis().map(Trace.Shrunk::minimal).orElse(false);
      }
      return confirmed && smaller().isEmpty();
    }

    /** A slow machine can cause a missed deadline. The history proves any other violation. */
    Status status() {
      if (!waivers.isEmpty()) {
        return Status.WAIVED;
      }
      return first.missedDeadline() && !confirmed ? Status.UNKNOWN : Status.INVALID;
    }
  }

  /** One bug can appear as several anomalies of the same guarantee. */
  static String guarantee(Outcome outcome) {
    return outcome.anomaly().replaceFirst(":.*", "");
  }

  List<Finding> all() {
    return List.copyOf(all);
  }

  List<CauseGroup<Finding>> groups() {
    return groups;
  }

  /** The number of groups in which a finding that is not waived passes a test. */
  long count(Predicate<Finding> test) {
    return groups.stream()
        .filter(group ->
            group.members().stream().anyMatch(each -> each.waivers.isEmpty() && test.test(each)))
        .count();
  }

  /** The findings that may get a trial now, those that lead a group first. */
  private List<Finding> idle() {
    return Stream.concat(groups.stream().map(CauseGroup::lead), all.stream())
        .distinct()
        .filter(each -> !each.busy && each.waivers.isEmpty())
        .toList();
  }

  /** A replay that is due, or else a shrink step. */
  Optional<Job> next() {
    List<Finding> idle = idle();
    Stream<Job> replays = idle.stream().filter(Finding::needsReplay).map(Finding::replayJob);
    Stream<Job> smaller =
        idle.stream()
            .filter(each -> each.confirmed)
            .flatMap(each ->
                each.smaller().stream()
                    .map(
                        script -> new Job(Purpose.SHRINK, script, each.number, false, null, null)));
    Stream<Job> diagnoses =
        idle.stream()
            .filter(Finding::needsDiagnosis)
            .filter(each -> groups.stream().anyMatch(group -> group.lead().equals(each)))
            .map(each ->
                new Job(
                    Purpose.DIAGNOSE,
                    each.smallest.job().script(),
                    each.number,
                    false,
                    null,
                    null));
    return firstOfState()
        .or(() -> Stream.of(replays, smaller, diagnoses).flatMap(it -> it).findFirst());
  }

  @Override
  public @Nullable Job next(Turn turn) {
    return next().orElse(null);
  }

  @Override
  public boolean isUrgent(Turn turn) {
    // The first exact finding is diagnosed at once, while there is time.
    return turn.closing()
        || firstOfState().isPresent()
        || (!all.isEmpty()
            && all.getFirst().isExact()
            && !all.getFirst().ofState()
            && !all.getFirst().diagnosed
            && all.getFirst().replays < MOST_REPLAYS);
  }

  /** The first replay of a crash state is short, and confirms its finding. */
  private Optional<Job> firstOfState() {
    return idle().stream()
        .filter(each -> each.ofState() && each.replays == 0)
        .map(Finding::replayJob)
        .findFirst();
  }

  /** Whether this violation belongs to a finding that the load of other trials has not caused. */
  boolean knows(Outcome outcome) {
    return all.stream()
        .anyMatch(each -> (each.confirmed || each.ofState()) && each.explains(outcome));
  }

  @Override
  public void started(Job job) {
    if (job.finding() > 0) {
      all.get(job.finding() - 1).busy = true;
    }
  }

  @Override
  public void ended(Outcome outcome) {
    if (outcome.job().finding() > 0 || outcome.status() == Status.INVALID) {
      add(outcome);
      groups = CauseGroup.of(all, Finding::status, Finding::symptom);
    }
  }

  private void add(Outcome outcome) {
    Job job = outcome.job();
    if (job.finding() > 0) {
      Finding finding = all.get(job.finding() - 1);
      finding.busy = false;
      finding.symptom = null;
      if (job.purpose() == Purpose.DIAGNOSE) {
        diagnosed(finding, outcome);
        return;
      }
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
    if (outcome.status() == Status.INVALID) {
      all.stream()
          .filter(each -> each.explains(outcome))
          .findFirst()
          .ifPresentOrElse(known -> seenAgain(known, outcome), () -> create(outcome));
    }
  }

  private static void diagnosed(Finding finding, Outcome outcome) {
    finding.diagnosed = true;
    Optional.ofNullable(outcome.seen().trace())
        .map(Trace::shrunk)
        .ifPresent(it -> finding.smallest = outcome.with(outcome.job().with(it.script())));
  }

  private void create(Outcome outcome) {
    if (all.size() < MOST) {
      all.add(new Finding(all.size() + 1, outcome));
      all.getLast().foundBy(outcome, waivers);
    }
  }

  private void seenAgain(Finding known, Outcome outcome) {
    known.hits++;
    known.foundBy(outcome, waivers);
    if (!known.confirmed && !known.busy && !known.ofState() && outcome.job().state() == null) {
      // This script may reproduce more reliably than the one whose replays failed.
      known.smallest = outcome;
      known.symptom = null;
      known.replays = Math.min(known.replays, MOST_REPLAYS - 1);
    }
  }
}
