package dev.assay.engine;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.History;
import dev.assay.checker.judge.CheckRegistry;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.FailoverFaults;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.HistorySink;
import dev.assay.core.run.HistoryWriter;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.SystemLabel;
import dev.assay.core.run.TimeRange;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunParts;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Nemesis;
import dev.assay.core.spi.Workload;
import dev.assay.engine.backend.Backend;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.backend.Stage;
import dev.assay.engine.system.KnownHoles;
import dev.assay.engine.system.Versions;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.nemesis.ClientLines;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import dev.assay.nemesis.MinorityFaults;
import dev.assay.nemesis.PlannedNemesis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Executes one run on any backend, checks its history and writes its files. */
public final class Run {
  private Run() {}

  static JudgedRun execute(ChosenRun asked, Path out, RunListener around)
      throws IOException, InterruptedException {
    Stopwatch watch = new Stopwatch();
    DataLimit limit = around.dataLimit();
    Backend backend = Backends.of(asked.spec());
    // A simulated run is too fast for progress reports.
    RunListener listener = backend.simulated() ? _ -> {} : around;
    Backend.Prepared prepared = backend.prepare(asked, out, listener);
    ChosenRun chosen =
        new ChosenRun(prepared.spec(), asked.faultWords(), asked.plan(), asked.brought());
    Stopwatch clock = new Stopwatch();
    FaultKinds.Means means =
        backend.means(prepared.system(), chosen.spec().settings(), chosen.spec().own());
    RunDescription run = describe(chosen, prepared, means, clock);
    RunFiles files = RunFiles.create(out, run.spec(), run.faultWords(), clock.began());
    try {
      writeDescription(run, files);
      announce(run, files, listener);
      FaultFit.notes(run, means.usual()).forEach(listener::tell);
      NodeData data = new NodeData(files, limit);
      var explain = record(new Recording(chosen, prepared, run, files, clock, listener), data);
      files.requireWritable();
      List<Entry> history = History.read(files.history()).entries();
      Judgement judgement = explained(run, prepared, history);
      explain.accept(JudgedRun.evidence(judgement));
      boolean seeded =
          run.plan().equals(backend.plan(run.spec(), means.nodeGroups(run.spec().nodeNames())));
      JudgedRun judged =
          new JudgedRun(chosen, files, judgement, watch.millis(), seeded, run.unavailable());
      judged.write(history);
      keepDataUnlessValid(judged, data, listener);
      return judged;
    } catch (IOException | RuntimeException failed) {
      if (!(failed instanceof InterruptedRunException)) {
        files.requireWritable();
      }
      throw failed;
    }
  }

  /**
   * Runs the workload and the plan on a stage, and returns the faults that were added to test
   * failover. With {@code replay}, the plan comes from an earlier run and no new faults are added.
   */
  public static List<PlannedFault> drive(
      Stage stage, RunSpec spec, List<PlannedFault> plan, boolean replay, HistorySink sink)
      throws IOException, InterruptedException {
    Stage.Parts parts = stage.parts();
    Driver driver = parts.driver();
    Cluster cluster = parts.cluster();
    ClientLines lines = new ClientLines(stage.observing(sink), driver);
    boolean stepwise = PlanStep.isStepwise(plan);
    Nemesis nemesis = new PlannedNemesis(cluster, driver, plan, lines);
    Duration limit = Duration.ofMillis(spec.timeLimitMillis());
    FailoverFaults failover =
        stepwise || !parts.steers()
            ? null
            : replay
                ? MinorityFaults.NONE
                : MinorityFaults.of(spec.faults(), spec.nodeNames(), limit);
    Runner runner =
        new Runner(
            new RunParts(
                spec, plan, driver, cluster, nemesis, parts.workload(), parts.clients(), lines),
            parts.settings(),
            failover);
    stage.execute(runner);
    return runner.addedFaults();
  }

  /** Checks a history with its workload's checkers. */
  public static Judgement check(RunSpec spec, List<Entry> history) {
    return check(WorkloadCatalog.find(spec.workload(), spec.own().plugin()), history);
  }

  static Judgement check(Workload workload, List<Entry> history) {
    return Judge.judge(history, CheckRegistry.withRunChecks(workload.checkers()), Limits.DEFAULT);
  }

  private static Judgement explained(
      RunDescription run, Backend.Prepared prepared, List<Entry> history) {
    Judgement judgement = check(run.spec(), history);
    return prepared.system() == null
        ? judgement
        : KnownHoles.explained(judgement, run, history, prepared.system().server()::knownCause);
  }

  private static RunDescription describe(
      ChosenRun chosen, Backend.Prepared prepared, FaultKinds.Means means, Stopwatch clock) {
    RunSpec spec = chosen.spec();
    Backend backend = Backends.of(spec);
    List<String> words = chosen.faultWords();
    String late =
        JudgedRun.NO_TIME
            + TimeRange.text(spec.timeLimitMillis())
            + "; another seed selects other fault kinds";
    return new RunDescription(
        spec,
        words,
        clock.began().toString(),
        Versions.with(spec.system(), prepared.version()),
        chosen.plan() == null
            ? backend.plan(spec, means.nodeGroups(spec.nodeNames()))
            : chosen.plan(),
        backend.simulated() && !spec.faultPolicy().paced()
            ? FaultKinds.leftOut(words, spec.nodes(), means)
            : FaultKinds.leftOut(words, spec.nodes(), means, spec.faults(), late));
  }

  private static void writeDescription(RunDescription run, RunFiles files) throws IOException {
    RunSpecJson.write(files.run(), run);
    if (!run.spec().own().file().isEmpty()) {
      Files.copy(Path.of(run.spec().own().file()), files.description());
    }
  }

  private static void announce(RunDescription run, RunFiles files, RunListener listener) {
    RunSpec spec = run.spec();
    listener.tell("run " + files.folder() + ", seed " + spec.seed());
    SystemLabel system = SystemLabel.of(spec.system(), run.versions());
    if (!system.version().isEmpty() && !spec.system().equals(RunRequest.DEFAULTS.system())) {
      listener.tell("system: " + system.name() + " " + system.version());
    }
    if (NodeVersions.namedIn(spec.settings())
        && !spec.faults().contains(ActionKind.UPGRADE.word())) {
      listener.tell("--set older.* has no effect, because this run has no upgrade fault");
    }
    listener.logTo(files.log());
  }

  /** A run whose folder and {@code run.json} exist, and whose history is to be recorded. */
  public record Recording(
      ChosenRun chosen,
      Backend.Prepared prepared,
      RunDescription run,
      RunFiles files,
      Stopwatch clock,
      RunListener listener) {
    /** Records the history in this process. Added faults go into run.json, for replays. */
    public Consumer<List<Entry>> here() throws IOException, InterruptedException {
      RunSpec spec = UserSystem.claimed(run.spec(), prepared.system());
      try (HistoryWriter writer = HistoryWriter.create(files.history());
          Stage stage = prepared.opener().open(files, clock)) {
        List<PlannedFault> all = new ArrayList<>(run.plan());
        if (all.addAll(drive(stage, spec, run.plan(), chosen.plan() != null, writer))) {
          RunSpecJson.write(files.run(), run.withPlan(all));
        }
        return evidence -> stage.explain(evidence, files);
      }
    }
  }

  /** Limits the nodes' data as soon as they have stopped, even if the run gets no verdict. */
  private static Consumer<List<Entry>> record(Recording recording, NodeData data)
      throws IOException, InterruptedException {
    Backend backend = Backends.of(recording.run().spec());
    if (backend.simulated()) {
      return backend.record(recording);
    }
    try (Interruption interruption = Interruption.watch()) {
      boolean verdictFollows = false;
      try {
        Consumer<List<Entry>> explain = backend.record(recording);
        verdictFollows = !interruption.asked();
        return explain;
      } finally {
        data.trim();
        if (!verdictFollows) {
          data.notice().ifPresent(recording.listener()::dataDropped);
        }
      }
    }
  }

  private static void keepDataUnlessValid(JudgedRun judged, NodeData data, RunListener listener)
      throws IOException, InterruptedException {
    boolean valid = judged.judgement().verdict() == Verdict.VALID;
    Backends.of(judged.spec()).collect(judged.spec(), !valid, listener);
    if (valid) {
      data.discard();
    }
    // Data from other hosts has only just arrived.
    data.trim();
    data.notice().ifPresent(listener::dataDropped);
  }
}
