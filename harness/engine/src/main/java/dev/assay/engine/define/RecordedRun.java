package dev.assay.engine.define;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.run.FaultStrike;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Plan;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.spi.Violation;
import dev.assay.core.spi.Workload;
import dev.assay.engine.Backend;
import dev.assay.engine.CrashState;
import dev.assay.engine.KnownCauses;
import dev.assay.engine.NoInputException;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.Run;
import dev.assay.engine.RunResult;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.system.Systems;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.nemesis.ReplayPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** An earlier run: its description, and its history checked again. */
public record RecordedRun(
    RunFiles files,
    RunDescription description,
    Backend hosting,
    History history,
    Judgement judgement) {

  /** Loads the run's plugin if needed. Throws {@link NoInputException} if there is no run. */
  public static RecordedRun read(Path folder) throws IOException {
    return read(folder, recorded -> recorded);
  }

  private static RecordedRun read(Path folder, UnaryOperator<String> plugin) throws IOException {
    RunFiles files = new RunFiles(folder);
    RunDescription run =
        NoInputException.unlessRead(files.run(), () -> RunSpecJson.read(files.run()));
    History history =
        NoInputException.unlessRead(files.history(), () -> History.read(files.history()));
    String name = run.spec().workload();
    WorkloadCatalog catalog = WorkloadCatalog.of(plugin.apply(run.spec().own().plugin()));
    if (!catalog.names().contains(name)) {
      String why = WorkloadCatalog.needsPlugin(name);
      throw NoInputException.of(files.run(), new IllegalArgumentException(why));
    }
    Judgement checked = Run.check(catalog.named(name), history.entries());
    Backend hosting = Backends.named(run.spec().cluster());
    return new RecordedRun(
        files,
        run,
        hosting,
        history,
        KnownCauses.explained(
            checked, run, files, history.entries(), knownCauses(run.spec(), hosting)));
  }

  /** Only a built-in system is asked, because checking a run must not execute a user's code. */
  private static Function<Violation, String> knownCauses(RunSpec spec, Backend hosting)
      throws IOException {
    RunSpec.Own own = spec.own();
    boolean builtIn =
        !hosting.deterministic()
            && (own.client() + own.plugin() + own.file()).isEmpty()
            && Systems.names().contains(spec.system());
    return builtIn ? Systems.named(spec.system()).define(Map.of()).server()::knownCause : _ -> "";
  }

  /** Checks a run's history again and rewrites its files. Loads only the given plugin, if any. */
  public static RunResult rewrite(Path folder, String plugin) throws IOException {
    return rewrite(folder, plugin, RunResult::faithfulCommand);
  }

  /** The same, with another command for repeating the run. */
  public static RunResult rewrite(Path folder, String plugin, Function<RunResult, String> command)
      throws IOException {
    Stopwatch watch = new Stopwatch();
    RecordedRun recorded = read(folder, _ -> plugin);
    RunDescription run = recorded.description;
    var others = Events.groups(Events.run(recorded.history.entries()));
    NodeGroups groups = new NodeGroups("", run.spec().nodeNames(), others);
    boolean seeded =
        CrashState.in(folder).isEmpty()
            && run.spec().variety().usual()
            && ReplayOverrides.of(run.hosted()).equals(ReplayOverrides.NONE)
            && run.plan().equals(recorded.hosting.plan(run.spec(), groups));
    RunResult checked =
        new RunResult(
                run,
                recorded.hosting,
                seeded,
                "",
                recorded.files,
                recorded.judgement,
                watch.millis())
            .having(recorded.history.entries());
    checked.write(recorded.history.entries(), command.apply(checked));
    return checked;
  }

  /**
   * Reads a run's folder or its {@code run.json}. If the run was real and its history exists, the
   * plan has the faults' actual timing. A {@code plugin} that is not empty replaces the run's own.
   */
  static RunDescription forReplay(Path path, String plugin) {
    Path file = Files.isDirectory(path) ? path.resolve("run.json") : path;
    return NoInputException.unlessRead(
        file,
        () -> {
          RunDescription run = RunSpecJson.read(file);
          // Refuses a malformed plan as bad input.
          var _ = Plan.of(run.plan());
          Path history = new RunFiles(file.toAbsolutePath().resolveSibling("")).history();
          if (Backends.named(run.spec().cluster()).supports(Backend.Feature.EXACT_REPLAY)
              || !Files.isRegularFile(history)) {
            return run;
          }
          List<Entry> entries = ReadHistory.of(History.read(history).entries());
          String jar = plugin.isEmpty() ? run.spec().own().plugin() : plugin;
          Workload workload = WorkloadCatalog.find(run.spec().workload(), jar);
          return run.withPlan(replayed(run, entries, Run.check(workload, entries)));
        });
  }

  /** The plan that repeats a run on real nodes. */
  public static List<PlannedFault> replayed(
      RunDescription run, List<Entry> history, Judgement judgement) {
    return ReplayPlan.of(run.plan(), FaultStrike.all(history, RunResult.evidence(judgement)));
  }
}
