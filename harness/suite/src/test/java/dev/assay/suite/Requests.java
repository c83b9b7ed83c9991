package dev.assay.suite;

import dev.assay.batch.Circumstances;
import dev.assay.batch.PlannedRun;
import dev.assay.batch.RunFindings;
import dev.assay.batch.Waivers;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.run.FaultTally;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RunResult;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.cover.SystemTraits;
import dev.assay.engine.define.RunRequest;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Requests, runs and endings for the tests. */
final class Requests {
  static final Set<ActionKind> PROCESS_ACTIONS =
      Set.of(ActionKind.CUT, ActionKind.DELAY, ActionKind.RESET, ActionKind.KILL, ActionKind.PAUSE);

  private Requests() {}

  static SuiteRequest.Tested tested(String name, Set<ActionKind> actions, String... unserved) {
    return new SuiteRequest.Tested(
        name,
        new FaultKinds.Means(actions, Map.of(), true, true),
        Arrays.stream(unserved).collect(Collectors.toMap(workload -> workload, _ -> "it cannot")));
  }

  static SystemTraits leased(LeaseClaims lease) {
    return new SystemTraits(
        List.of(), true, 20_000, false, true, true, List.of(), lease, List.of());
  }

  static SuiteRequest process(Profile profile, List<String> workloads, String... faults) {
    return new SuiteRequest(
        profile,
        base("process", 8_000),
        List.of(tested("reference", PROCESS_ACTIONS)),
        workloads,
        List.of(faults),
        1,
        FaultFit.NONE);
  }

  static PlannedRun planned(String workload, long seed, String... faults) {
    RunSpec spec =
        RunSpec.of("reference")
            .withWorkload(workload)
            .withFaults(List.of(faults))
            .withClients(8, 0, 8_000)
            .withSeed(seed);
    return new PlannedRun(spec, List.of(faults));
  }

  static Guarantee broken(String guarantee, String anomaly) {
    return Guarantee.invalid(guarantee, anomaly, "Something is wrong.", List.of(), List.of());
  }

  static Judgement judged(Verdict verdict, List<String> proven, Guarantee... guarantees) {
    return new Judgement(
        verdict,
        "So it is.",
        List.of(guarantees),
        List.of(),
        proven,
        proven.stream().map(kind -> new FaultTally(kind, 1, 1, 1, 1)).toList(),
        List.of(),
        Optional.empty(),
        List.of());
  }

  static Judgement valid(String... proven) {
    return judged(Verdict.VALID, List.of(proven));
  }

  static Judgement invalid(String guarantee, String anomaly) {
    return judged(Verdict.INVALID, List.of(), broken(guarantee, anomaly));
  }

  static RunSpec base(String cluster, long millis) {
    return RunRequest.DEFAULTS.withCluster(cluster).withTimeLimitMillis(millis).withSeed(7);
  }

  /** A case that no other can replace. */
  static SuiteCase required(PlannedRun run) {
    String name = run.spec().workload() + " " + run.spec().seed();
    return new SuiteCase(run, name, name, false);
  }

  static SuiteRun ended(PlannedRun run, Judgement judgement, Waivers waivers) {
    return ended(required(run), judgement, waivers);
  }

  static SuiteRun ended(SuiteCase test, Judgement judgement, Waivers waivers) {
    return ended(test, judgement, waivers, Map.of());
  }

  static SuiteRun ended(
      SuiteCase test, Judgement judgement, Waivers waivers, Map<String, Long> situations) {
    PlannedRun run = test.run();
    RunFiles files = new RunFiles(Path.of("run"));
    var description =
        new RunDescription(run.spec(), run.faultWords(), "", Map.of(), List.of(), Map.of());
    List<Guarantee> broken = RunFindings.violations(judgement);
    var classes = broken.stream().flatMap(each -> RunFindings.classesOf(each).stream()).toList();
    var covering =
        waivers.covering(
            run.spec().workload(),
            run.spec().system(),
            classes,
            Circumstances.of(broken, List.of()));
    return SuiteRun.of(
        test,
        new RunResult(description, Backends.PROCESS, true, "", files, judgement, 10),
        covering,
        situations);
  }
}
