package dev.assay.search;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.plan.Condition;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.Backend;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.system.Descriptions;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.SearchSummary.OnRealTime;
import dev.assay.report.suite.Status;
import dev.assay.search.finding.Finding;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the faults of a finding from virtual time once on real time. The result never changes the
 * finding's status, because real time seldom meets the same moment.
 */
final class RealTimeCheck {
  /** No further check starts once those of a search have taken this long. */
  private static final long MOST_MILLIS = 120_000;

  /** A check needs about this long besides its clients' work. */
  private static final long START_MILLIS = 5_000;

  /** What a check of stretches needs, with a margin for the last run before it. */
  static final long USUAL_MILLIS = Stretch.REPEAT_MILLIS + 2 * START_MILLIS;

  private static final List<Role> OF_EVENT = List.of(Role.ACTOR, Role.PEER, Role.OTHER);

  static final Result INTERRUPTED = new Result(notTried("the search was interrupted"), null);

  private final TrialRunner virtual;
  private final Stopwatch watch = new Stopwatch();

  /**
   * The result for one finding.
   *
   * @param undone null unless time was lacking
   */
  record Result(OnRealTime onRealTime, SearchSummary.@Nullable Undone undone) {}

  RealTimeCheck(TrialRunner virtual) {
    this.virtual = virtual;
  }

  /** Tries a finding from virtual time, if that should take less than {@code leftMillis}. */
  Result of(Finding finding, long leftMillis, Consumer<String> announce)
      throws InterruptedException {
    if (finding.ofState()) {
      return new Result(
          notTried("its crash state was computed from the disks of virtual time"), null);
    }
    Trial found = finding.smallest().job().trial();
    try {
      Target real = realTarget(found);
      String lack = lack(found, real);
      if (!lack.isEmpty()) {
        return new Result(notTried(lack), null);
      }
      Trial trial = translated(found, real.roles(false));
      if (watch.millis() < MOST_MILLIS && trial.workMillis() + START_MILLIS < leftMillis) {
        announce.accept("trying the faults of finding " + finding.number() + " on real time");
        Optional<TrialRunner.Result> ran = virtual.on(real).runAlone(task(finding, trial, real));
        if (ran.isPresent()) {
          return new Result(result(finding, ran.get()), null);
        }
      }
      String name = "finding-" + finding.number() + "-real-time";
      String command =
          virtual.files().runOf(name, new TrialSchedule(real, trial), real.place().seed());
      String what = "try the faults of finding " + finding.number() + " on real time";
      return new Result(notTried("no time was left"), new SearchSummary.Undone(what, command));
    } catch (IOException | RuntimeException refused) {
      TrialErrors.rethrowIfFatal(refused);
      return new Result(notTried(ErrorText.message(refused)), null);
    }
  }

  private static TrialRunner.Task task(Finding finding, Trial trial, Target real) {
    Job job = new Job(Purpose.REPLAY, trial, finding.number(), true, null, null);
    Predicate<String> others = it -> !it.equals(finding.first().anomaly());
    return new TrialRunner.Task(
        job, real.place().seed(), ReplayOverrides.NONE, new Stopwatch(), others, null);
  }

  /** What real time lacks for a trial; else empty. */
  private static String lack(Trial found, Target real) {
    Set<String> lacking = new TreeSet<>(found.kinds());
    lacking.removeAll(real.kinds());
    if (!lacking.isEmpty()) {
      return "it lacks " + String.join(", ", lacking) + " here";
    }
    boolean atCalls =
        found.faults().stream().anyMatch(it -> it.parameters().containsKey(FaultAction.AT));
    return atCalls && !real.watchesDisks()
        ? "disk calls cannot be observed there without FUSE"
        : "";
  }

  private static OnRealTime notTried(String why) {
    return new OnRealTime("not-tried", "not tried, because " + why, "");
  }

  private Target realTarget(Trial trial) throws IOException {
    if (virtual.hostings().areTwo()) {
      return virtual.hostings().real();
    }
    Backend real =
        Backends.NAMESPACE.unavailable().isEmpty() ? Backends.NAMESPACE : Backends.PROCESS;
    RunSpec place = virtual.hostings().usual().place().withCluster(real.name()).withStartDate("");
    Descriptions.of(place.own()).ifPresent(it -> Descriptions.requireCluster(it, real.name()));
    return Target.of(place, List.of(trial.workload()), List.of("all"));
  }

  /**
   * Real time shows no single events, so their cues go, and the nodes of an event become the first
   * of the {@code roles}. Stretches are repeated, since each shows a violation only sometimes.
   */
  static Trial translated(Trial trial, List<String> roles) {
    Trial plain =
        trial
            .with(trial.shape().onRealTime())
            .withSteps(trial.steps().stream().map(step -> translated(step, roles)).toList());
    return plain.stretches().isEmpty() ? plain : plain.repeating(plain.stretches());
  }

  private static Step translated(Step step, List<String> roles) {
    List<Condition> cues = new ArrayList<>(step.conditions());
    cues.removeIf(each -> each instanceof Cue cue && cue.needsEvents());
    if (step instanceof Step.Begin begin
        && begin.fault().target() instanceof FaultTarget.Current(var hit, var peers)) {
      var target = new FaultTarget.Current(translated(hit, roles), translated(peers, roles));
      Fault fault = begin.fault();
      return PlanCodec.begin(
          cues,
          new Fault(fault.id(), fault.kind(), target, fault.parameters(), fault.origin()),
          begin.outcome());
    }
    return step.when(cues);
  }

  private static List<Role> translated(List<Role> some, List<String> roles) {
    return some.stream()
        .map(it -> it.isOfEvent() ? new Role(roles.get(OF_EVENT.indexOf(it) % roles.size())) : it)
        .toList();
  }

  private OnRealTime result(Finding finding, TrialRunner.Result trial) throws IOException {
    Outcome outcome = trial.outcome();
    var run = trial.run();
    String report =
        run == null || outcome.status() == Status.VALID ? "" : outcome.folder() + "/report.html";
    if (run != null && report.isEmpty()) {
      RunFiles.delete(run.result().files().folder());
    } else if (run != null) {
      run.result().write(run.history());
    }
    return result(finding.smallest(), outcome, report);
  }

  static OnRealTime result(Outcome found, Outcome real, String report) {
    if (real.status() == Status.INVALID) {
      return real.guarantee().equals(found.guarantee())
          ? new OnRealTime("appeared", "it appeared too", report)
          : new OnRealTime(
              "not-appeared", "another violation appeared (" + real.anomaly() + ")", report);
    }
    if (real.status() != Status.VALID || !real.proven()) {
      String why =
          real.status() == Status.VALID
              ? "a fault was not proven"
              : real.reason().replaceFirst("\\.$", "");
      return new OnRealTime("inconclusive", "the run was inconclusive: " + why, report);
    }
    String aim =
        found.job().trial().plan().needsEvents()
            ? ", which cannot aim at single messages and disk calls"
            : "";
    return new OnRealTime(
        "not-appeared",
        "it did not appear in one run" + aim + "; the finding still counts",
        report);
  }
}
