package dev.assay.search;

import dev.assay.batch.ResultFiles;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Interruption;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.define.ClassArchives;
import dev.assay.engine.define.TestSetup;
import dev.assay.history.fault.FaultKind;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import dev.assay.search.trial.TrialSetup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Two short runs with one seed on virtual time. They pass if their hashes are equal, and if the
 * cluster is not too slow there. Its start has a limit of its own, because long trials spread it.
 * All limits are in processor time, which a busy machine hardly changes. On an idle one with two
 * cores, they are reached within a minute. The runs get at most half of the search's {@code
 * budget}.
 */
record ControlRuns(Target target, Duration budget) {
  private static final int RUNS = 2;

  /** The time before, during and after a node's outage. */
  private static final long PHASE_MILLIS = 1_000;

  private static final long RATE = 20;

  /** The processor time that a run may take after its start. */
  private static final long MOST_RUNNING_MILLIS = 12_000;

  /** A start is slow if the hosted programs themselves need more processor time for it. */
  private static final long SLOW_START_MILLIS = 2_000;

  /** The processor time that a start may take. JVMs later start from their archive. */
  private static final long MOST_START_MILLIS = 20_000;

  private static final long MOST_JVM_START_MILLIS = 40_000;

  /** The processor time that a whole run may take. */
  private static final long MOST_MILLIS = 50_000;

  private static final Duration STOPPING = Duration.ofMinutes(3);
  private static final Duration SAMPLE = Duration.ofMillis(200);

  /** {@code text} is a clause for the user. */
  record Result(boolean passed, boolean slowStart, String text) {
    static Result failed(String text) {
      return new Result(false, false, text);
    }
  }

  /** {@code trouble} is empty if the run has a verdict that is not about the emulation. */
  record Control(String hash, String trouble) {}

  /** One of the runs. */
  private interface Runner {
    RunResult run(Path out, RunListener listener) throws IOException, InterruptedException;
  }

  /** Leaves no file below {@code out}. */
  Result run(Path out, RunListener listener) throws IOException, InterruptedException {
    // Shards may start at the same time with the same seed.
    Path folder =
        ResultFiles.folder(out, "controls", new Stopwatch().began(), ProcessHandle.current().pid());
    ExecutorService threads = Executors.newFixedThreadPool(RUNS);
    try (Interruption _ = Interruption.watch()) {
      try {
        ScriptedRun run = new TrialSchedule(target, trial()).run(target.place().seed());
        return target.runsJvms()
            ? compareTraining(threads, folder, run.spec(), listener)
            : compare(
                threads,
                folder,
                (own, heard) -> Run.trial(TestSetup.define(run), own, heard, false).result());
      } finally {
        threads.shutdownNow();
        var _ = threads.awaitTermination(STOPPING.toSeconds(), TimeUnit.SECONDS);
        RunFiles.delete(folder);
      }
    }
  }

  /** Starts of JVMs are expensive, so their control run is the training run of their archive. */
  private Result compareTraining(
      ExecutorService threads, Path folder, RunSpec spec, RunListener listener)
      throws IOException, InterruptedException {
    ClassArchives archives = TestSetup.of(spec).archives();
    Queue<RunFiles> trained = new ConcurrentLinkedQueue<>();
    Result result =
        compare(
            threads,
            folder,
            (own, heard) -> {
              RunResult run = archives.train(spec, own, heard);
              trained.add(run.files());
              return run;
            });
    if (result.passed && !trained.isEmpty()) {
      archives.makeFrom(spec, trained.element(), listener);
    }
    return result;
  }

  private Result compare(ExecutorService threads, Path folder, Runner runner)
      throws IOException, InterruptedException {
    ProcessorTime used = new ProcessorTime();
    Stopwatch wall = new Stopwatch();
    CountDownLatch starting = new CountDownLatch(RUNS);
    List<Future<Control>> runs =
        IntStream.range(0, RUNS)
            .mapToObj(
                at -> threads.submit(() -> control(runner, folder.resolve("" + at), starting)))
            .toList();
    threads.shutdown();
    boolean ended;
    long millis;
    long startMillis = 0;
    boolean slowStart = false;
    do {
      boolean started = starting.getCount() == 0;
      ended = threads.awaitTermination(SAMPLE.toMillis(), TimeUnit.MILLISECONDS);
      millis = used.millis() / RUNS;
      startMillis = started ? startMillis : millis;
      slowStart |= !started && used.ofDescendantsMillis() / RUNS > SLOW_START_MILLIS;
    } while (!ended && slowness(startMillis, millis).isEmpty() && wall.millis() < limitMillis());
    if (!ended) {
      return unfinished(startMillis, millis, slowStart, starting.getCount() == 0);
    }
    List<Control> controls = new ArrayList<>();
    for (Future<Control> run : runs) {
      if (run.state() != Future.State.SUCCESS) {
        if (run.exceptionNow() instanceof InterruptedRunException interrupted) {
          throw interrupted;
        }
        return Result.failed(
            "a control run on virtual time failed: " + ErrorText.message(run.exceptionNow()));
      }
      controls.add(run.resultNow());
    }
    return result(controls, startMillis, millis, slowStart);
  }

  private long limitMillis() {
    return budget.toMillis() / 2;
  }

  /** Why these processor times per run are too long; else empty. */
  private String slowness(long startMillis, long millis) {
    String over = "virtual time is slower: a short control run took over %d s %s";
    long mostStart = target.runsJvms() ? MOST_JVM_START_MILLIS : MOST_START_MILLIS;
    if (startMillis > mostStart) {
      return over.formatted(mostStart / 1_000, "to start");
    }
    // One node starts a second time, which may take as long as the first start of all.
    if (millis > 2 * startMillis + MOST_RUNNING_MILLIS) {
      return over.formatted(MOST_RUNNING_MILLIS / 1_000, "after its start");
    }
    return millis > MOST_MILLIS ? over.formatted(MOST_MILLIS / 1_000, "in all") : "";
  }

  /**
   * The result of runs that were cut short. If they lacked processors rather than speed, and the
   * clusters had {@code started}, the {@link VirtualPace} of the first trials decides instead.
   */
  Result unfinished(long startMillis, long millis, boolean slowStart, boolean started) {
    String slow = slowness(startMillis, millis);
    if (!slow.isEmpty()) {
      return Result.failed(slow);
    }
    String late =
        "the control runs on virtual time did not end within " + limitMillis() / 1_000 + " s";
    boolean starved = 2 * millis < limitMillis();
    return starved && started
        ? new Result(true, slowStart, late + ", but only because the machine is busy")
        : Result.failed(late);
  }

  /** The times are processor time per run. */
  Result result(List<Control> controls, long startMillis, long millis, boolean slowStart) {
    String slow = slowness(startMillis, millis);
    if (!slow.isEmpty()) {
      return Result.failed(slow);
    }
    for (Control each : controls) {
      if (!each.trouble.isEmpty()) {
        return Result.failed("a control run on virtual time had no verdict: " + each.trouble);
      }
    }
    if (controls.stream().map(Control::hash).distinct().count() > 1) {
      return Result.failed("two control runs with one seed differed on virtual time");
    }
    return new Result(
        true,
        slowStart,
        String.format(
            Locale.ROOT,
            "two control runs agreed, and each took %.1f s of processor time",
            millis / 1e3));
  }

  /** The outage is a kill if that is allowed, since a restart needs the most of the emulation. */
  private Trial trial() {
    Trial start =
        Trial.of(target.basicWorkload())
            .with(new TrialSetup(null, null, RATE, null, null))
            .work(PHASE_MILLIS);
    return Stream.of(FaultKind.KILL, FaultKind.PARTITION_ONE, FaultKind.PAUSE)
        .filter(target::can)
        .findFirst()
        .map(kind -> start.begin(kind, target.roles(false).subList(0, 1)).work(PHASE_MILLIS).end())
        .orElse(start)
        .work(PHASE_MILLIS);
  }

  private static Control control(Runner runner, Path out, CountDownLatch starting)
      throws IOException, InterruptedException {
    RunListener listener =
        new RunListener() {
          @Override
          public void notice(String line) {}

          @Override
          public void mainPhaseBegan() {
            starting.countDown();
          }
        };
    RunResult run = runner.run(out, listener);
    Judgement judgement = run.judgement();
    return new Control(
        RunSpecJson.read(run.files().run()).hosted().getOrDefault(RunDescription.HASH, ""),
        judgement.verdict() == Verdict.UNKNOWN ? judgement.reason() : "");
  }
}
