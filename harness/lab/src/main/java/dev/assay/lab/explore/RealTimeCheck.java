package dev.assay.lab.explore;

import dev.assay.cluster.EnvironmentException;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Role;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.Backend;
import dev.assay.engine.StalledRunException;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.system.Descriptions;
import dev.assay.lab.explore.Findings.Finding;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.report.suite.ExploreTable.OnRealTime;
import dev.assay.report.suite.SuiteTable.Status;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the faults of a finding from virtual time once on real time. The result never changes the
 * finding's status, because real time seldom meets the same moment.
 */
record RealTimeCheck(TrialRunner virtual) {
  /** No further check starts once those of a search have taken this long. */
  static final long MOST_MILLIS = 120_000;

  private static final List<Role> OF_EVENT = List.of(Role.ACTOR, Role.PEER, Role.OTHER);
  private static final String EVENT_CUE = "event|(watch|compaction):.*";

  static OnRealTime notTried(String why) {
    return new OnRealTime("not-tried", "not tried, because " + why, "");
  }

  OnRealTime of(Finding finding) throws IOException, InterruptedException {
    if (finding.ofState()) {
      return notTried("its crash state was computed from the disks of virtual time");
    }
    Script found = finding.smallest.job().script();
    try {
      Target real = realTarget(found);
      Set<String> lacking = new TreeSet<>(found.kinds());
      lacking.removeAll(real.kinds());
      if (!lacking.isEmpty()) {
        return notTried("it lacks " + String.join(", ", lacking) + " here");
      }
      if (!real.watchesDisks()
          && found.steps().stream().anyMatch(it -> it.parameters().containsKey(FaultAction.AT))) {
        return notTried("disk calls cannot be observed there without FUSE");
      }
      TrialRunner runner =
          new TrialRunner(
              real,
              virtual.files(),
              virtual.states(),
              virtual.waivers(),
              virtual.listener(),
              _ -> {});
      Job job =
          new Job(
              Purpose.REPLAY,
              translated(found, real.roles(false)),
              finding.number,
              true,
              null,
              null);
      return result(finding, runner.run(job, real.place().seed(), new Stopwatch()));
    } catch (UsageException | EnvironmentException | StalledRunException refused) {
      return notTried(ErrorText.message(refused));
    }
  }

  private Target realTarget(Script script) throws IOException {
    Target target = virtual.target();
    if (target.hasTwoHostings()) {
      return target.hosting(script.onRealTime());
    }
    Backend real =
        Backends.NAMESPACE.unavailable().isEmpty() ? Backends.NAMESPACE : Backends.PROCESS;
    RunSpec place = target.place().withCluster(real.name()).withStartDate("");
    Descriptions.of(place.own()).ifPresent(it -> Descriptions.requireCluster(it, real.name()));
    return Target.of(place, List.of(script.workload()), List.of("all"));
  }

  /**
   * Real time shows no single events, so their cues go, and the nodes of an event become the first
   * of the {@code roles}. Stretches are repeated, since each shows a violation only sometimes.
   */
  static Script translated(Script script, List<String> roles) {
    Script plain =
        script.withSteps(
            script.steps().stream()
                .map(step -> step.with(translated(step.parameters(), roles), step.phase()))
                .toList());
    return plain.stretches().isEmpty() ? plain : plain.repeating(plain.stretches());
  }

  private static Map<String, String> translated(
      Map<String, String> parameters, List<String> roles) {
    Map<String, String> others = new TreeMap<>();
    parameters.forEach((name, value) -> {
      boolean cues = name.equals(Cue.AWAIT) || name.equals(Cue.UNTIL);
      String words =
          Stream.of(value.split("\\+"))
              .filter(word -> !cues || !word.matches(EVENT_CUE))
              .map(word -> {
                int rank = OF_EVENT.indexOf(new Role(word));
                return rank < 0 ? word : roles.get(rank % roles.size());
              })
              .collect(Collectors.joining("+"));
      if (!words.isEmpty()) {
        others.put(name, words);
      }
    });
    return others;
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
    return result(finding.smallest, outcome, report);
  }

  static OnRealTime result(Outcome found, Outcome real, String report) {
    if (real.status() == Status.INVALID) {
      return Findings.guarantee(real).equals(Findings.guarantee(found))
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
        found.job().script().watches()
            ? ", which cannot aim at single messages and disk calls"
            : "";
    return new OnRealTime(
        "not-appeared",
        "it did not appear in one run" + aim + "; the finding still counts",
        report);
  }
}
