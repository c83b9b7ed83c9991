package dev.assay.cli.run;

import dev.assay.batch.Overtime;
import dev.assay.batch.Shard;
import dev.assay.batch.Trials;
import dev.assay.batch.Waivers;
import dev.assay.batch.Waivers.Waiver;
import dev.assay.batch.merge.PartFile;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StartDate;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.DataLimit;
import dev.assay.engine.Interruption;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.RunOption;
import dev.assay.engine.RunResult;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.nemesis.FaultFit;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.output.VerdictText;
import dev.assay.report.suite.Status;
import dev.assay.report.suite.SuiteMarkdown;
import dev.assay.report.suite.SuiteTable;
import dev.assay.report.text.TerminalText;
import dev.assay.report.text.Wording;
import dev.assay.suite.OldRunPruning;
import dev.assay.suite.Profile;
import dev.assay.suite.Suite;
import dev.assay.suite.SuitePlan;
import dev.assay.suite.SuitePruning;
import dev.assay.suite.SuiteRequest;
import dev.assay.suite.SuiteRun;
import dev.assay.suite.SuiteSizing;
import dev.assay.suite.SuiteSummary;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a suite: many combinations of workloads and faults. */
@Command(name = "suite")
public final class SuiteCommand extends Subcommand.WithNodeData {
  private static final int MOST_KEPT = 1_000_000;
  private static final int MOST_SEEDS = 1_000;

  @Option(names = "--system", split = ",")
  private List<String> systems = List.of();

  @Option(names = "--profile")
  private String profile = Profile.QUICK.word();

  @Option(names = "--workload", split = ",")
  private List<String> workloads = List.of();

  @Option(names = "--faults", split = ",")
  private List<String> faults = List.of();

  @Option(names = "--time-limit")
  private @Nullable Duration timeLimit;

  @Option(names = "--seeds")
  private @Nullable Integer seeds;

  @Mixin private TargetOptions target = new TargetOptions();

  @Option(names = "--time-budget")
  private @Nullable Duration timeBudget;

  @Option(names = "--parallel")
  private @Nullable Integer parallel;

  @Option(names = "--seed")
  private @Nullable Long seed;

  @Option(names = "--waivers")
  private @Nullable Path waiverFile;

  @Option(names = "--keep-runs")
  private @Nullable Integer keepRuns;

  @Option(names = "--keep-days", paramLabel = "D")
  private @Nullable Integer keepDays;

  @Option(names = "--shard", paramLabel = "I/N")
  private @Nullable Shard shard;

  @Override
  public Integer call() throws IOException, InterruptedException {
    DataLimit dataLimit = dataLimit();
    target.select(null);
    int _ = UsageException.within("--keep-runs", keepRuns == null ? 0 : keepRuns, 0, MOST_KEPT);
    int _ = UsageException.within("--keep-days", keepDays == null ? 0 : keepDays, 0, MOST_KEPT);
    int atOnce = target.parallel(parallel, Trials.CORES / sizing().coresPerRun());
    Shard.requireSeed(shard, seed);
    target.remarkOnUnusedDescription(!systems.isEmpty());
    long from = givenOrRandom(seed);
    SuiteRequest request = request(from);
    List<String> notes = new ArrayList<>(request.notAvailable());
    notes.addAll(UsageException.unlessGiven(() -> SuitePlan.notes(request)));
    Waivers waivers =
        waiverFile == null
            ? Waivers.NONE
            : Waivers.read(waiverFile, WorkloadCatalog.of(request.base().own().plugin()).names());
    notes.addAll(waivers.expiredNotes(waiverFile));
    String again = again(request).option("--waivers", waiverFile).toString();
    SuitePruning pruning = pruning();
    pruning.begin();
    Suite suite = new Suite(request, waivers, out, shard, again);
    announce(suite, from);
    notes.forEach(System.err::println);
    int printed = notes.size();
    Trials trials = new Trials(atOnce, budget());
    Duration startup = Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime());
    suite.shortage(new Overtime(trials, startup)).ifPresent(System.err::println);
    SuiteProgress progress =
        new SuiteProgress(dataLimit, suite::size, trials, request.systems().size() > 1);
    try (Interruption _ = trials.cancelOnInterrupt()) {
      SuiteSummary summary = run(suite, new Overtime(trials, startup), pruning, progress);
      summary.unusedWaivers().forEach(waiver -> notes.add(unused(waiver)));
      finish(suite, summary, notes, printed);
      pruning.end();
      refreshIndex(suite.results());
      suite.writePart(summary.runs(), code(summary));
      return code(summary);
    }
  }

  private SuitePruning pruning() {
    var keep =
        new OldRunPruning.Keep(keepRuns, keepDays == null ? null : Duration.ofDays(keepDays));
    return new SuitePruning(PartFile.folder(out, shard), keep, System.err::println);
  }

  private static void announce(Suite suite, long seed) {
    System.err.printf(
        "suite %s: %s, seed %d%n", suite.folder(), Wording.count(suite.size(), "run"), seed);
    suite.repeats().ifPresent(System.err::println);
  }

  private SuiteSizing sizing() {
    return SuiteSizing.of(
        target.cluster == null ? Backends.PROCESS : Backends.named(target.cluster));
  }

  private Duration budget() {
    return timeBudget == null ? Profile.of(profile).budget() : timeBudget;
  }

  /** Throws {@link UsageException} for an unknown name. */
  private SuiteRequest request(long seed) throws IOException, InterruptedException {
    Profile known = Profile.of(profile);
    int asked = seeds == null ? sizing().seeds(known) : seeds;
    int each = UsageException.within("--seeds", asked, 1, MOST_SEEDS);
    WorkloadCatalog catalog = WorkloadCatalog.of(target.own().plugin());
    workloads.forEach(catalog::named);
    List<String> words = faults.stream().flatMap(it -> Stream.of(it.split("\\+", -1))).toList();
    var named = new SuiteSystems(target, systems, words.isEmpty() ? List.of("all") : words);
    SuiteSystems.Chosen chosen = named.tested(workloads, catalog, line -> notice(line));
    long millis = timeLimit == null ? sizing().timeLimitMillis(known) : timeLimit.toMillis();
    RunSpec shared = named.first().withTimeLimitMillis(millis).withSeed(seed);
    return new SuiteRequest(
        known,
        shared,
        chosen.systems(),
        chosen.workloads(),
        faults,
        each,
        new FaultFit(target.times(), timeLimit != null));
  }

  /** The command that repeats the suite. */
  private PastedCommand again(SuiteRequest request) {
    // A single description keeps its usual place among the options.
    List<Path> files = target.files();
    target.select(files.isEmpty() ? null : files.getFirst());
    RunRequest given = target.request(null);
    target.setTimes(given);
    given.set(RunOption.TIME_LIMIT, timeLimit);
    // The commands of shards must be equal, whenever they start.
    if (shard == null && !request.base().startDate().isEmpty()) {
      given.set(RunOption.START_DATE, StartDate.of(request.base()));
    }
    PastedCommand command = given.command("suite");
    for (Path file : files.stream().skip(1).toList()) {
      command = command.option("--file", file);
    }
    String usual = files.isEmpty() ? RunRequest.DEFAULTS.system() : "";
    return command
        .option("--system", String.join(",", systems), usual)
        .option("--profile", profile, Profile.QUICK.word())
        .option("--workload", String.join(",", workloads))
        .option("--faults", String.join(",", faults))
        .option("--time-budget", timeBudget == null ? "" : TimeRange.text(timeBudget.toMillis()))
        .option("--seeds", seeds)
        .option("--parallel", parallel)
        .option("--seed", request.base().seed());
  }

  /** The index shows the suite as running for as long as its folder has a record. */
  private SuiteSummary run(Suite suite, Overtime time, SuitePruning pruning, SuiteProgress progress)
      throws IOException, InterruptedException {
    try (RunRecord _ = RunRecord.open(suite.folder())) {
      refreshIndex(suite.results());
      return suite.run(
          time,
          pruning,
          progress,
          run -> {
            progress.ended(run);
            if (!run.isUndone()) {
              printJson(run.json());
            }
          });
    }
  }

  private void finish(Suite suite, SuiteSummary summary, List<String> notes, int printed) {
    summary.runs().stream().filter(SuiteRun::isUndone).forEach(run -> printJson(run.json()));
    SuiteTable table = suite.write(summary, budget(), notes);
    GitHubActions gitHub = new GitHubActions(System.getenv());
    gitHub.summarize(SuiteMarkdown.of(table));
    PrintStream text = text();
    boolean several = table.scorecard().columns().size() > 1;
    summary.runs().stream()
        .filter(run -> !run.isUndone() && run.status() != Status.VALID)
        .forEach(run -> print(run, summary.waivers(), several, text));
    summary.notRunLines().forEach(text::println);
    gitHub.annotations(table).forEach(text::println);
    if (several || !table.scorecard().mainOutages().isEmpty()) {
      text.println();
      table.scorecard().lines().forEach(text::println);
    }
    String reason = TerminalText.line(summary.reason());
    text.printf("%n%s: %s%n%.0f s%n", summary.verdict(), reason, table.millis() / 1e3);
    notes.stream().skip(printed).forEach(text::println);
    text.printf("report: %s%nagain:  %s%n", suite.page(), table.command());
    suite.unhealed().forEach(run -> VerdictText.stillBroken(run.stillBroken(), text));
  }

  private static void print(SuiteRun run, Waivers waivers, boolean several, PrintStream text) {
    text.printf("%n%s%n", SuiteProgress.title(run, several));
    text.println("  why:   " + TerminalText.line(run.why()));
    RunResult checked = run.checked();
    if (checked != null) {
      text.printf("  run:   %s%n  again: %s%n", checked.files().folder(), checked.shortCommand());
      waivers
          .linesFor(checked.spec(), checked.judgement())
          .forEach(line -> text.println("  waive: " + line));
    }
  }

  private String unused(Waiver waiver) {
    return "%s, line %d: no run needed this waiver (%s)"
        .formatted(waiverFile, waiver.line(), waiver.subject());
  }

  private static int code(SuiteSummary summary) {
    List<Integer> codes = new ArrayList<>(List.of(ExitCode.of(summary.verdict())));
    for (SuiteRun run : summary.runs()) {
      if (run.status() == Status.ERROR) {
        codes.add(
            switch (run.cause()) {
              case EnvironmentException _, NotStartedException _ -> ExitCode.ENVIRONMENT;
              case UsageException _ -> ExitCode.USAGE;
              case null, default -> ExitCode.INTERNAL;
            });
      }
    }
    return ExitCode.gravest(codes);
  }
}
