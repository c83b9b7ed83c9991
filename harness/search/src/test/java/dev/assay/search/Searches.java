package dev.assay.search;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.plan.Fault;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.cover.SystemTraits;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.Activity;
import dev.assay.report.suite.Status;
import dev.assay.search.crash.CrashPointReader;
import dev.assay.search.trial.CrashPoint;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.NonVoters;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Phases;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Scope;
import dev.assay.search.trial.StateSupport;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trace;
import dev.assay.search.trial.Trial;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Targets and outcomes without a server. */
final class Searches {
  static final Scope.Clients PLAIN_CLIENTS = new Scope.Clients(_ -> 0, List.of());

  /** The faults that virtual time lacks. */
  static final List<String> REAL_ONLY = List.of("bit-flip", "truncate", "cpu", "memory");

  private Searches() {}

  static Target target(int nodes, boolean keepsData) {
    List<String> kinds =
        FaultKind.words(
            Stream.of(FaultKind.values())
                .filter(
                    kind -> kind.leastNodes() <= nodes && (keepsData || !kind.needsKeptData(nodes)))
                .filter(kind -> kind.groups().contains("all") && kind != FaultKind.ACTION)
                .toList());
    FaultPolicy policy = new FaultPolicy(TimeRange.NONE, TimeRange.NONE, keepsData);
    RunSpec place = RunRequest.DEFAULTS.withNodes(nodes).withFaultPolicy(policy);
    return plain(
        place,
        List.of("register", "set", "lock"),
        kinds,
        true,
        new StateSupport("a test", true),
        new WorkloadCatalog(List.of()));
  }

  /** A system that claims and names nothing. */
  static Target plain(
      RunSpec place,
      List<String> workloads,
      List<String> kinds,
      boolean namesLeader,
      StateSupport states,
      WorkloadCatalog catalog) {
    return new Target(place, workloads, kinds, namesLeader, states, catalog, plainScope());
  }

  static Scope plainScope() {
    return new Scope(
        false,
        0,
        false,
        true,
        Map.of(),
        Scope.Sharing.NONE,
        Map::of,
        new NonVoters(),
        PLAIN_CLIENTS,
        SystemTraits.USUAL);
  }

  static SystemTraits traits(LeaseClaims lease, String... extras) {
    return new SystemTraits(
        List.of(), true, 20_000, false, true, true, List.of(), lease, List.of(extras));
  }

  /** Three nodes on virtual time, which lacks some faults. */
  static Target virtual() {
    Target real = target(3, true);
    List<String> kinds = new ArrayList<>(real.kinds());
    kinds.removeAll(REAL_ONLY);
    return plain(
        real.place().withCluster("virtual"),
        real.workloads(),
        kinds,
        true,
        real.states(),
        real.catalog());
  }

  /** A valid trial in which the first node replaces a file in each phase. */
  static Outcome valid(Job job, Target target) {
    List<CrashPoint> points = new ArrayList<>();
    int steps = job.trial().steps().size();
    for (int at = -1; at < steps && steps <= CrashPointReader.MOST_STEPS; at++) {
      String phase = at < 0 ? Phases.NORMAL : job.trial().phases().getOrDefault(at, "");
      for (String call :
          phase.isEmpty()
              ? List.<String>of()
              : List.of("write:a.tmp", "sync:a.tmp", "rename:a.tmp")) {
        String node = target.roles(false).get(Math.min(1, target.place().nodes() - 1));
        points.add(
            new CrashPoint(
                phase, at < 0 ? "leader" : "follower", node, call, "", "", false, at, 100));
      }
    }
    points.add(
        new CrashPoint(Phases.FIRST_START, "leader", "n1", "write:id", "", "", false, -1, 100));
    Feedback seen =
        Feedback.of(
            job.trial().plan().runsDuringStart() || job.purpose() == Purpose.COVER
                ? List.of()
                : points,
            List.of(),
            "0",
            1_000,
            null);
    int stretches = job.trial().stretches().size();
    // If further stretches took no time, the trials would grow to the largest possible schedule.
    long millis = stretches == 0 ? 1_000 : Math.max(20_000, 1_000L * stretches);
    seen =
        seen.withSituations(job.situations().stream().collect(Collectors.toMap(it -> it, _ -> 1L)));
    return Outcome.of(job, Status.VALID, true, "", millis).with(seen.with(null, reached(job)));
  }

  /** Each stretch has five elections, and all else that its generator aims at. */
  private static Activity reached(Job job) {
    long stretches = job.trial().stretches().size();
    return new Activity(
        5 * stretches,
        0,
        job.purpose() == Purpose.SNAPSHOTS ? stretches : 0,
        job.purpose() == Purpose.MEMBERS ? stretches / 2 : 0,
        0,
        job.trial().kinds().stream().collect(Collectors.toMap(it -> it, _ -> 1L)),
        Map.of(),
        List.of());
  }

  /** A turn without a deadline. */
  static Generator.Turn turn(Omission omission) {
    return new Generator.Turn(omission, _ -> true, new SplittableRandom(1));
  }

  static Outcome invalid(Job job, String anomaly, String cause) {
    return Outcome.of(job, Status.INVALID, true, "", 1_000).violating(anomaly, cause, null);
  }

  /** The outcome on virtual time, where each stretch takes a second. */
  static Outcome exact(Outcome outcome) {
    long calls = 15_000L * outcome.job().trial().stretches().size();
    return outcome.with(
        outcome
            .feedback()
            .with(new Trace(calls, 9, false, null, null), outcome.feedback().activity()));
  }

  /**
   * The outcome, in which the kinds of fault that pass a test were unproven, and the others proven.
   */
  static Outcome missing(Outcome outcome, Predicate<String> kinds) {
    Map<Boolean, Map<String, Long>> counts =
        outcome.job().trial().kinds().stream()
            .collect(Collectors.partitioningBy(kinds, Collectors.toMap(it -> it, _ -> 1L)));
    Activity own = outcome.feedback().activity();
    Activity activity =
        new Activity(
            own.elections(),
            0,
            own.snapshotsInstalled(),
            own.membershipChanges(),
            0,
            counts.getOrDefault(false, Map.of()),
            counts.getOrDefault(true, Map.of()),
            List.of());
    return outcome.with(outcome.feedback().with(outcome.feedback().trace(), activity));
  }

  /** The result of shrinking a trial on a server that fails under the trials that pass a test. */
  static Outcome.Shrunk shrunk(Trial large, Predicate<Trial> fails) {
    Trial small = large;
    for (Fault fault : large.faults()) {
      Trial smaller =
          small.withSteps(small.steps().stream().filter(it -> it.id() != fault.id()).toList());
      small = fails.test(smaller) ? smaller : small;
    }
    return new Outcome.Shrunk(small, true);
  }
}
