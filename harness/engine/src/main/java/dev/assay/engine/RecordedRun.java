package dev.assay.engine;

import dev.assay.checker.exercise.FaultStrike;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.History;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.system.KnownHoles;
import dev.assay.nemesis.ReplayPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An earlier run: its description, and its history checked again. */
public record RecordedRun(
    RunFiles files, RunDescription description, History history, Judgement judgement) {

  /** Throws {@link NoInputException} when the folder does not hold a run. */
  public static RecordedRun read(Path folder) throws IOException {
    RunFiles files = new RunFiles(folder);
    RunDescription run =
        NoInputException.unlessRead(files.run(), () -> RunSpecJson.read(files.run()));
    History history =
        NoInputException.unlessRead(files.history(), () -> History.read(files.history()));
    if (WorkloadCheckers.of(run.spec().workload()).isEmpty()) {
      String why = "its workload " + run.spec().workload() + " is unknown";
      throw NoInputException.of(files.run(), new IllegalArgumentException(why));
    }
    Judgement judged = Run.check(run.spec(), history.entries());
    return new RecordedRun(
        files, run, history, KnownHoles.explained(judged, run, history.entries()));
  }

  /** Checks a run's history again, and rewrites its verdict and its report. */
  public static JudgedRun rewrite(Path folder) throws IOException {
    Stopwatch watch = new Stopwatch();
    RecordedRun recorded = read(folder);
    RunDescription run = recorded.description;
    ChosenRun chosen = new ChosenRun(run.spec(), run.faultWords());
    boolean seeded = run.plan().equals(Backends.of(run.spec()).plan(run.spec()));
    JudgedRun judged =
        new JudgedRun(
            chosen, recorded.files, recorded.judgement, watch.millis(), seeded, run.unavailable());
    judged.write(recorded.history.entries());
    return judged;
  }

  /**
   * Reads a run's folder or its {@code run.json}. If the run was real and its history exists, the
   * plan has the faults' actual timing.
   */
  static RunDescription forReplay(Path path) {
    Path file = Files.isDirectory(path) ? path.resolve("run.json") : path;
    return NoInputException.unlessRead(
        file,
        () -> {
          RunDescription run = RunSpecJson.read(file);
          Path history = new RunFiles(file.toAbsolutePath().resolveSibling("")).history();
          boolean known = WorkloadCheckers.of(run.spec().workload()).isPresent();
          if (Backends.of(run.spec()).simulated() || !known || !Files.isRegularFile(history)) {
            return run;
          }
          List<Entry> entries = ReadHistory.of(History.read(history).entries());
          return run.withPlan(replayed(run, entries, Run.check(run.spec(), entries)));
        });
  }

  /** The plan that repeats a run on real nodes. */
  public static List<PlannedFault> replayed(
      RunDescription run, List<Entry> history, Judgement judgement) {
    return ReplayPlan.of(run.plan(), FaultStrike.all(history, JudgedRun.evidence(judgement)));
  }
}
