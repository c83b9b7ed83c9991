package dev.assay.lab.shrink;

import dev.assay.checker.exercise.GapExcuses;
import dev.assay.checker.history.Entry;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.Backend;
import dev.assay.engine.DataLimit;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.Variation;
import dev.assay.engine.define.TestSetup;
import dev.assay.lab.RunFindings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Executes variants of one run on virtual time, in a scratch folder that closing deletes.
 * Thread-safe.
 */
final class ExactRuns implements AutoCloseable {
  private final Backend hosting;
  private final String guarantee;
  private final Path scratch;
  private final RunListener listener;
  private final RunListener outer;
  private final AtomicBoolean metGap = new AtomicBoolean();
  private final AtomicInteger count = new AtomicInteger();

  /** All that determines a run. */
  record Variant(ShrinkCandidate candidate, Variation variation) {
    Variant withSeed(long seed) {
      return new Variant(candidate.with(candidate.spec().withSeed(seed)), variation);
    }
  }

  /** A finished run; its {@code variant} names the operations that it has sent. */
  record Attempt(Variant variant, Run.Checked run, Optional<Guarantee> violation, String hash) {
    List<Entry> history() {
      return run.history();
    }

    List<Entry> evidence() {
      return violation.map(Guarantee::evidence).orElse(List.of());
    }

    List<String> operations() {
      return Objects.requireNonNullElse(variant.variation.operations(), List.of());
    }

    Path folder() {
      return run.result().files().folder();
    }
  }

  private record Quiet(DataLimit dataLimit, boolean yields) implements RunListener {
    @Override
    public void notice(String line) {}
  }

  /**
   * The variants get the environment of {@code run}, and fail if they violate this guarantee, or
   * any if that is empty.
   */
  ExactRuns(Backend hosting, RunDescription run, String guarantee, Path out, RunListener outer)
      throws IOException {
    this.hosting = hosting.resembling(run);
    this.guarantee = guarantee;
    this.outer = outer;
    this.scratch = Files.createTempDirectory(Files.createDirectories(out), ".shrinking");
    this.listener = new Quiet(outer.dataLimit(), outer.yields());
  }

  int count() {
    return count.get();
  }

  /**
   * Empty if the cluster did not start. Only a run that has a violation or branches keeps its
   * files.
   */
  Optional<Attempt> run(Variant variant) throws IOException, InterruptedException {
    RunSpec spec = variant.candidate.spec();
    List<String> words = variant.candidate.plan().isEmpty() ? List.of("none") : spec.faults();
    TestDefinition test =
        TestSetup.of(spec, hosting.with(variant.variation))
            .test(spec, words, variant.candidate.plan());
    Path out = scratch.resolve("" + count.incrementAndGet());
    Run.Checked run;
    try {
      run = Run.trial(test, out, listener, false);
    } catch (NotStartedException _) {
      RunFiles.delete(out);
      return Optional.empty();
    }
    reportGap(run.result());
    Map<String, String> hosted = RunSpecJson.read(run.result().files().run()).hosted();
    Variation executed = Variation.of(hosted);
    Optional<Guarantee> violation =
        RunFindings.violations(run.result().judgement()).stream()
            .filter(it -> guarantee.isEmpty() || it.name().equals(guarantee))
            .findFirst();
    if (violation.isEmpty() && executed.branch() == null) {
      RunFiles.delete(out);
    }
    return Optional.of(
        new Attempt(
            new Variant(variant.candidate, executed),
            run,
            violation,
            hosted.getOrDefault(RunDescription.HASH, "")));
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
  static Path freeName(Path results, Attempt attempt) {
    Path own = attempt.folder();
    Path name = results.resolve(own.subpath(own.getNameCount() - 2, own.getNameCount()));
    Path free = name;
    for (int twin = 2; Files.exists(free); twin++) {
      free = Path.of(name + "-" + twin);
    }
    return free;
  }

  /** Moves a run's files out of the scratch folder. Its reports are not written yet. */
  static RunResult keep(Attempt attempt, Path folder) throws IOException {
    Files.createDirectories(folder.toAbsolutePath().resolveSibling(""));
    Files.move(attempt.folder(), folder);
    RunResult run = attempt.run.result();
    return new RunResult(
        run.description(),
        run.hosting(),
        false,
        "",
        new RunFiles(folder),
        run.judgement(),
        run.millis(),
        run.pace());
  }

  @Override
  public void close() throws IOException {
    RunFiles.delete(scratch);
  }
}
