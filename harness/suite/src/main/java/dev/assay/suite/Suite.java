package dev.assay.suite;

import dev.assay.batch.Overtime;
import dev.assay.batch.PlannedRun;
import dev.assay.batch.ProgressFile;
import dev.assay.batch.ResultFiles;
import dev.assay.batch.Shard;
import dev.assay.batch.Trials;
import dev.assay.batch.Waivers;
import dev.assay.batch.merge.PartFile;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NoInputException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.engine.Versions;
import dev.assay.report.suite.Case;
import dev.assay.report.suite.Part;
import dev.assay.report.suite.Scorecard;
import dev.assay.report.suite.SuiteMarkdown;
import dev.assay.report.suite.SuitePage;
import dev.assay.report.suite.SuiteTable;
import dev.assay.report.suite.WaitingPage;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** One execution of a suite, or of a shard of it: its runs and its files. */
public final class Suite {
  private final Stopwatch watch = new Stopwatch();
  private final SuiteRequest request;
  private final String command;
  private final List<RunResult> unhealed = new CopyOnWriteArrayList<>();
  private final Waivers waivers;
  private final PartFile part;
  private final FailedSeeds failed;
  private final SuiteSituations situations;
  private final List<SuiteCase> planned;
  private final Path folder;
  private final AtomicInteger retries = new AtomicInteger();

  /** Plans the runs and creates the suite's folder; {@code command} repeats the suite. */
  public Suite(
      SuiteRequest request, Waivers waivers, Path out, @Nullable Shard shard, String command) {
    this.request = request;
    this.command = command;
    this.waivers = waivers;
    List<PlannedRun> random = UsageException.unlessGiven(() -> SuitePlan.of(request));
    situations = new SuiteSituations(request);
    List<SuiteCase> all = new ArrayList<>(situations.planned());
    all.addAll(SuiteCase.of(request, random));
    all = SuiteCase.inOrder(request, all);
    String plan = all.stream().map(Suite::identity).toList().toString();
    part = new PartFile(out, shard, command, plan, all.size(), "run");
    Path memory = results().resolve(FailedSeeds.FILE);
    try {
      failed = FailedSeeds.read(memory);
    } catch (IOException | IllegalArgumentException unreadable) {
      throw new NoInputException(
          "cannot read %s: %s; repair or delete that file"
              .formatted(memory, unreadable.getMessage()),
          unreadable);
    }
    planned =
        shard == null ? failed.first(request, all) : SuiteCase.inOrder(request, shard.dealt(all));
    situations.owe(planned);
    folder = ResultFiles.folder(results(), "suite", watch.began(), request.base().seed());
  }

  /** The folder of the runs; a shard has its own. */
  public Path results() {
    return part.folder();
  }

  public Path folder() {
    return folder;
  }

  public Path page() {
    return folder.resolve("suite.html");
  }

  /** The number of its runs, which grows if situations must be tried again. */
  public int size() {
    return planned.size() + retries.get();
  }

  /** Says which runs come first because they have failed before; else empty. */
  public Optional<String> repeats() {
    long count = planned.stream().filter(SuiteCase::failedBefore).count();
    return Optional.of(
            "starting with %s that failed in an earlier suite; delete %s to forget earlier failures"
                .formatted(Wording.count(count, "run"), results().resolve(FailedSeeds.FILE)))
        .filter(_ -> count > 0);
  }

  /** Warns if the runs are expected to take longer than the budget; else empty. */
  public Optional<String> shortage(Overtime time) {
    Trials trials = time.loop();
    long lane = time.budgetLeftMillis();
    long left = lane * trials.threads();
    int fitting = 0;
    for (SuiteCase each : planned) {
      long millis = each.expectedMillis(request.sizing());
      if (millis == 0 || millis <= Math.min(left, lane)) {
        fitting++;
        left -= millis;
      }
    }
    String budget = TimeRange.text(trials.budget().toMillis());
    return fitting == planned.size()
        ? Optional.empty()
        : Optional.of(
            fitting == 0
                ? "none of them fits into --time-budget %s: raise it, or lower --time-limit"
                    .formatted(budget)
                : "only about %d of them fit into --time-budget %s".formatted(fitting, budget));
  }

  /** The runs whose heal failed on a running cluster. No run starts after one. */
  public List<RunResult> unhealed() {
    return unhealed;
  }

  /** Executes the runs, and records the invalid ones for the next suite. */
  public SuiteSummary run(
      Overtime time, SuitePruning pruning, RunListener listener, Consumer<SuiteRun> progress)
      throws IOException, InterruptedException {
    List<SuiteRun> ended = new ArrayList<>();
    OutputException.unlessWritten(folder, new WaitingPage("suite", command, page())::write);
    ProgressFile file = new ProgressFile(folder);
    Function<SuiteRun, List<SuiteCase>> keep =
        run -> {
          ended.add(run);
          List<SuiteCase> more = situations.ended(run, this::link);
          retries.addAndGet(more.size());
          file.show(progress(ended));
          writePart(ended, Part.UNFINISHED);
          progress.accept(run);
          return more;
        };
    StoppableRuns stoppable = new StoppableRuns(listener, folder);
    SuiteRunner runner = new SuiteRunner(time, request.sizing(), stoppable::stop);
    List<SuiteRun> runs;
    try (file) {
      file.show(progress(ended));
      runs = runner.run(planned, each -> attempt(each, pruning, stoppable), keep);
    }
    Path memory = results().resolve(FailedSeeds.FILE);
    failed.after(runs).write(memory, watch.began().toString(), Versions.all());
    return new SuiteSummary(runs, waivers, runner.wasCancelled(), situations.missing());
  }

  /** As in "3 of 21 runs done, 1 invalid, 2 valid". */
  private String progress(List<SuiteRun> ended) {
    StringBuilder line =
        new StringBuilder(ended.size() + " of " + Wording.count(size(), "run") + " done");
    new SuiteSummary(ended, waivers, false)
        .counts()
        .forEach((status, count) -> line.append(", " + count + " " + status.word()));
    return line.toString();
  }

  /** A broken run does not end the suite, unless nothing can be written. */
  private SuiteRun attempt(SuiteCase run, SuitePruning pruning, RunListener listener)
      throws InterruptedException {
    pruning.makeRoom();
    if (!unhealed.isEmpty()) {
      return SuiteRun.notRun(run, "Skipped, because an earlier run's fault could not be healed.");
    }
    try {
      RunResult checked = run.run().run(results(), listener);
      if (checked.healFailed()) {
        unhealed.add(checked);
      }
      return SuiteRun.of(run, checked, waivers.applyTo(checked), checked.sample().counts());
    } catch (InterruptedRunException interrupted) {
      return SuiteRun.notRun(run, "The run was interrupted.");
    } catch (OutputException full) {
      throw full;
    } catch (EnvironmentException | NotStartedException | UsageException expected) {
      return SuiteRun.broken(run, expected);
    } catch (IOException | RuntimeException | StackOverflowError broken) {
      LoggerFactory.getLogger(Suite.class).error("a suite run ended with an error", broken);
      return SuiteRun.broken(run, broken);
    }
  }

  public void writePart(List<SuiteRun> runs, int exitCode) {
    if (!part.sharded()) {
      return;
    }
    List<Case> cases = runs.stream().map(run -> run.asCase(part::link)).toList();
    long done =
        runs.stream().filter(run -> run.checked() != null && planned.contains(run.test())).count();
    part.write(done, cases, exitCode);
  }

  private static String identity(SuiteCase each) {
    return each.name() + each.run().spec().faults() + each.run().spec().seed();
  }

  /** Writes {@code suite.json}, {@code suite.html}, {@code suite.md} and {@code junit.xml}. */
  public SuiteTable write(SuiteSummary summary, Duration budget, List<String> notes) {
    List<String> names = request.systems().stream().map(SuiteRequest.Tested::name).toList();
    String where = String.join(", ", names) + ", cluster " + request.base().cluster();
    SuiteTable table =
        new SuiteTable(
            summary.verdict(),
            summary.reason(),
            request.profile().word() + " profile, " + where,
            watch.began().toString(),
            request.base().seed(),
            watch.millis(),
            TimeRange.text(budget.toMillis()),
            command,
            summary.runs().stream().map(run -> run.asCase(this::link)).toList(),
            summary.kinds(),
            situations.table(),
            scorecard(summary),
            notes,
            versions());
    ResultFiles.writeJson(folder.resolve("suite.json"), json(summary, table));
    ResultFiles.write(folder.resolve("suite.md"), SuiteMarkdown.of(table));
    OutputException.unlessWritten(
        folder, () -> table.list().writeJUnit(folder.resolve("junit.xml")));
    OutputException.unlessWritten(folder, () -> SuitePage.write(table, page()));
    return table;
  }

  private Scorecard scorecard(SuiteSummary summary) {
    String cluster = request.base().cluster();
    return new Scorecard(
        request.systems().stream()
            .map(it ->
                SystemScore.of(
                    it, cluster, summary.runs(), situations.table(it.name()), this::link))
            .toList());
  }

  private static Map<String, String> versions() {
    Map<String, String> all = Versions.all();
    all.put(SuiteTable.TESTED_COMMIT, commit(System.getenv()));
    all.values().remove("");
    return all;
  }

  /** Fields may be added, never renamed. */
  private Map<String, Object> json(SuiteSummary summary, SuiteTable table) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("verdict", summary.verdict().word());
    json.put("reason", summary.reason());
    json.put("cancelled", summary.cancelled());
    json.put("profile", request.profile().word());
    json.put("cluster", request.base().cluster());
    json.put("systems", request.systems());
    json.put("seed", table.seed());
    json.put("began", table.began());
    json.put("commit", commit(System.getenv()));
    json.put("millis", table.millis());
    json.put("budget", table.budget());
    json.put("command", table.command());
    Map<String, Object> counts = new LinkedHashMap<>();
    summary.counts().forEach((status, count) -> counts.put(SuiteRun.word(status, "-"), count));
    json.put("counts", counts);
    json.put("kinds", table.kinds().stream().map(Suite::json).toList());
    json.put("notProven", summary.kindsNotProven());
    json.put("situations", table.situations());
    json.put("scorecard", table.scorecard().columns());
    json.put("notes", table.notes());
    json.put("expiredWaivers", waivers.expired());
    json.put("unusedWaivers", summary.unusedWaivers());
    json.put("versions", Versions.all());
    json.put("runs", summary.runs().stream().map(SuiteRun::json).toList());
    return json;
  }

  /** The commit that a job of GitHub Actions, GitLab CI or Jenkins tests; else empty. */
  private static String commit(Map<String, String> variables) {
    return Stream.of("GITHUB_SHA", "CI_COMMIT_SHA", "GIT_COMMIT")
        .map(name -> variables.getOrDefault(name, ""))
        .filter(value -> value.matches("[0-9a-f]{7,64}"))
        .findFirst()
        .orElse("");
  }

  private static Map<String, Object> json(SuiteTable.Kind kind) {
    return Map.of("kind", kind.word(), "asked", kind.asked(), "proven", kind.proven());
  }

  /** A relative link, so that the folder of results can be moved. */
  private String link(Path report) {
    return folder.toAbsolutePath().relativize(report.toAbsolutePath()).toString();
  }
}
