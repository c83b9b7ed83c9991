package dev.assay.shrink;

import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.runner.OperationChoice;
import dev.assay.engine.Backend;
import dev.assay.engine.DataLimit;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.define.TestSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Executes variants of one run, in a scratch folder that closing deletes. Only virtual time has
 * variations. Thread-safe.
 */
final class ExactRuns implements AutoCloseable {
  private final Backend hosting;
  private final Path scratch;
  private final RunListener outer;
  private final AtomicBoolean metGap = new AtomicBoolean();
  private final AtomicInteger count = new AtomicInteger();

  /** The candidates that were valid with all their operations. */
  private final Set<ShrinkCandidate> passed = ConcurrentHashMap.newKeySet();

  private record Quiet(RunListener outer, boolean stopEarly) implements RunListener {
    @Override
    public void notice(String line) {}

    @Override
    public DataLimit dataLimit() {
      return outer.dataLimit();
    }

    @Override
    public boolean yields() {
      return outer.yields();
    }

    @Override
    public void offerInterruption(Runnable interrupt) {
      outer.offerInterruption(interrupt);
    }
  }

  /** The variants get the environment of {@code run}. */
  ExactRuns(RunDescription run, Path out, RunListener outer) throws IOException {
    this.hosting = Backends.named(run.spec().cluster()).resembling(run);
    this.outer = outer;
    this.scratch = Files.createTempDirectory(Files.createDirectories(out), ".shrinking");
  }

  int count() {
    return count.get();
  }

  /**
   * Empty if the cluster did not start. The result's description names the operations that were
   * sent. Only a run that is invalid or branches keeps its files.
   */
  Optional<Run.Checked> run(ShrinkAttempt variant) throws IOException, InterruptedException {
    return run(variant, false);
  }

  /** The same, with an {@link EarlyStop} if asked. */
  Optional<Run.Checked> run(ShrinkAttempt variant, boolean stopEarly)
      throws IOException, InterruptedException {
    boolean varies = hosting.supports(Backend.Feature.NODE_EVENTS);
    ReplayOverrides named =
        variant.omits() || !varies
            ? variant.variation()
            : variant.variation().sending(List.of(OperationChoice.ALL));
    ShrinkCandidate candidate = variant.candidate();
    TestDefinition test =
        candidate.in(TestSetup.of(candidate.spec(), varies ? hosting.with(named) : hosting));
    Path out = scratch.resolve("" + count.incrementAndGet());
    Run.Checked run;
    try {
      run = Run.trial(test, out, new Quiet(outer, stopEarly), false);
    } catch (NotStartedException _) {
      RunFiles.delete(out);
      return Optional.empty();
    }
    RunResult result = run.result();
    reportGap(result);
    if (result.judgement().verdict() == Verdict.VALID && !variant.omits()) {
      passed.add(candidate);
    }
    RunDescription executed = RunSpecJson.read(result.files().run());
    if (result.judgement().verdict() != Verdict.INVALID && named.branch() == null) {
      RunFiles.delete(out);
    }
    return Optional.of(new Run.Checked(with(result, executed, result.files()), run.history()));
  }

  /** The positions, from 1, of the faults without which a run of this candidate was valid. */
  List<Integer> needed(ShrinkCandidate whole) {
    return IntStream.rangeClosed(1, whole.plan().size())
        .filter(at -> passed.contains(Passes.without(whole, List.of(whole.ids().get(at - 1)))))
        .boxed()
        .toList();
  }

  private void reportGap(RunResult run) {
    run.judgement().guarantees().stream()
        .flatMap(each -> Stream.ofNullable(each.details().get(GapExcuses.DETAIL)))
        .findFirst()
        .filter(_ -> !metGap.getAndSet(true))
        .ifPresent(gap ->
            outer.notice("a run has no verdict because of a gap of --cluster virtual: " + gap));
  }

  /** A folder for a run among the others in a results folder. */
  static Path freeName(Path results, RunResult run) {
    Path own = run.files().folder();
    Path name = results.resolve(own.subpath(own.getNameCount() - 2, own.getNameCount()));
    Path free = name;
    for (int twin = 2; Files.exists(free); twin++) {
      free = Path.of(name + "-" + twin);
    }
    return free;
  }

  /** Moves a run's files. Its reports are not written yet. */
  static RunResult keep(RunResult run, Path folder) throws IOException {
    Files.createDirectories(folder.toAbsolutePath().resolveSibling(""));
    Files.move(run.files().folder(), folder);
    return with(run, run.description(), new RunFiles(folder));
  }

  private static RunResult with(RunResult run, RunDescription description, RunFiles files) {
    return new RunResult(
        description,
        run.hosting(),
        false,
        "",
        files,
        run.judgement(),
        run.millis(),
        run.pace(),
        run.sample());
  }

  @Override
  public void close() throws IOException {
    RunFiles.delete(scratch);
  }
}
