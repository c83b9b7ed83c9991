package dev.assay.cli.run;

import dev.assay.batch.Waivers;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.FolderLock;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.StartDate;
import dev.assay.engine.Backend;
import dev.assay.engine.CrashState;
import dev.assay.engine.EarlyStop;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.ResultsIndex;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunOption;
import dev.assay.engine.RunResult;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.Replay;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.define.RunRequest.Resolved;
import dev.assay.engine.system.Descriptions;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.output.TerminalListener;
import dev.assay.output.VerdictText;
import dev.assay.report.text.TerminalText;
import dev.assay.shrink.ArchivedFinding;
import dev.assay.testbed.RingRuns;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a workload under faults and checks it. {@code --replay}, if given, supplies defaults. */
@Command(name = "run")
public final class RunCommand extends Subcommand.WithNodeData {
  @Option(names = "--system")
  private @Nullable String system;

  @Option(names = "--ensembles")
  private @Nullable Integer ensembles;

  @Option(names = "--workload", split = ",")
  private List<String> workloads = List.of();

  @Option(names = "--faults", split = ",")
  private List<String> faults = List.of();

  @Option(names = "--concurrency")
  private @Nullable Integer concurrency;

  @Option(names = "--rate", paramLabel = "OPS")
  private @Nullable Double rate;

  @Option(names = "--time-limit")
  private @Nullable Duration timeLimit;

  @Option(names = "--seed")
  private @Nullable Long seed;

  @Mixin private TargetOptions target = new TargetOptions();

  @Option(names = "--replay", paramLabel = "RUN")
  private @Nullable Path replay;

  @Option(names = "--schedule")
  private @Nullable Path schedule;

  @Option(names = "--stop-at", paramLabel = "SECONDS")
  private @Nullable String stopAt;

  @Option(names = "--keep")
  private boolean keep;

  @Option(names = "--stop-early")
  private boolean stopEarly;

  @Option(names = "--waivers")
  private @Nullable Path waiverFile;

  private @Nullable ArchivedFinding archive;

  @Override
  public Integer call() throws Exception {
    if (replay != null) {
      FolderLock.keepIfInResults(replay);
    }
    if (replay != null && ArchivedFinding.isArchive(replay)) {
      archive = ArchivedFinding.unpack(replay, target.own().file(), out);
      replay = archive.files().folder();
    }
    return run();
  }

  private TestDefinition stopping(TestDefinition test) {
    if (stopAt == null) {
      return test;
    }
    UsageException.refuse(
        !stopAt.matches("\\d{1,6}(\\.\\d{1,9})?s?"),
        "--stop-at needs a time in seconds from the report, such as 3.204118");
    long nanos = new BigDecimal(stopAt.replace("s", "")).movePointRight(9).longValueExact();
    return test.with(test.hosting().with(test.hosting().variation().stoppingAt(nanos)));
  }

  private int run() throws IOException, InterruptedException {
    List<Integer> codes = new ArrayList<>();
    List<Resolved> all =
        resolved().stream().map(it -> new Resolved(stopping(it.test()), it.replay())).toList();
    all.forEach(each -> requireStoppable(each.test()));
    Waivers waivers =
        waiverFile == null
            ? Waivers.NONE
            : Waivers.read(
                waiverFile,
                WorkloadCatalog.of(all.getFirst().test().spec().own().plugin()).names());
    for (Resolved each : all) {
      RunListener listener = listener();
      announce(each.replay(), listener);
      if (codes.isEmpty()) {
        waivers.expiredNotes(waiverFile).forEach(System.err::println);
      }
      RunResult checked = each.test().run(out, listener);
      refreshIndex(out);
      VerdictText.print(checked, json);
      new GitHubActions(System.getenv()).summarize(Files.readString(checked.files().summary()));
      codes.add(waived(checked, waivers) ? ExitCode.VALID : exitCode(each, checked));
      if (checked.healFailed()) {
        break;
      }
    }
    return ExitCode.gravest(codes);
  }

  /** The index must exist for the report to link to it, but a refused run leaves no files. */
  private RunListener listener() {
    return new TerminalListener(dataLimit(), keep, stopEarly) {
      @Override
      public void created(RunFiles files) {
        ResultsIndex.create(out, System.err::println);
      }
    };
  }

  private void announce(@Nullable Replay repeated, RunListener listener) {
    if (repeated != null && !repeated.heading().isEmpty()) {
      listener.notice(repeated.heading());
    }
    if (archive != null) {
      listener.notice(archive.notice());
    }
  }

  private int exitCode(Resolved run, RunResult checked) throws IOException, InterruptedException {
    Replay repeated = run.replay();
    Verdict verdict = checked.judgement().verdict();
    if (repeated == null
        || !repeated.keepsFaults()
        || verdict == Verdict.INVALID
        || stopAt != null) {
      return ExitCode.of(verdict);
    }
    return new FixCheck(repeated, run.test(), checked, archive, new TerminalListener(dataLimit()))
        .conclude(out, json, text());
  }

  /** Prints the waivers that cover a run, or else those that its failed assertions would need. */
  private boolean waived(RunResult checked, Waivers waivers) {
    List<Waivers.Waiver> covering = waivers.applyTo(checked);
    covering.forEach(each ->
        text()
            .println(
                TerminalText.line(
                    "  waived: %s (until %s)".formatted(each.reason(), each.until()))));
    waivers
        .linesFor(checked.spec(), checked.judgement())
        .forEach(line -> text().println("  waive:  " + line));
    return !covering.isEmpty() && !checked.healFailed();
  }

  private void requireStoppable(TestDefinition test) {
    if (!stopEarly) {
      return;
    }
    if (!test.hosting().supports(Backend.Feature.EARLY_STOP)) {
      throw new UsageException(
          "--stop-early does not work in the simulator or on virtual time; omit the option");
    }
    String workload = test.spec().workload();
    if (!EarlyStop.workloads().contains(workload)) {
      throw new UsageException(
          "--stop-early works only with the workloads %s, not %s"
              .formatted(String.join(", ", EarlyStop.workloads()), workload));
    }
  }

  /** One run per workload. Throws {@link UsageException} for an unknown name. */
  public List<TestDefinition> tests() throws IOException {
    return resolved().stream().map(Resolved::test).toList();
  }

  private List<Resolved> resolved() throws IOException {
    if (schedule == null) {
      return requested();
    }
    UsageException.refuse(
        replay != null || !faults.isEmpty() || timeLimit != null || target.times().paced(),
        "--schedule sets the faults and their times: omit --replay, --faults, --time-limit,"
            + " --fault-duration and --fault-interval");
    FaultSchedule file = FaultSchedule.read(schedule);
    if (file.get("state").isPresent()) {
      replay = schedule.resolveSibling(file.get("state").get());
      UsageException.refuse(
          !Files.isDirectory(replay) || CrashState.in(replay).isEmpty(),
          "%s needs the crash state %s: keep that folder beside it".formatted(schedule, replay));
      return requested();
    }
    if (file.needs().virtualTime() && !target.choosesHosting()) {
      target.cluster = StartDate.CLUSTER;
    }
    seed = given(seed, Optional.ofNullable(file.needs().seed()));
    faults = file.kinds().isEmpty() ? List.of("none") : file.kinds();
    workloads = workloads.isEmpty() ? file.get("workload").stream().toList() : workloads;
    target.nodes = given(target.nodes, file.get("nodes").map(Integer::valueOf));
    concurrency = given(concurrency, file.get("concurrency").map(Integer::valueOf));
    rate = given(rate, file.get("rate").map(Double::valueOf));
    List<TestDefinition> tests;
    try {
      tests = requested().stream().map(Resolved::test).toList();
    } catch (UsageException refusal) {
      throw file.located(refusal);
    }
    UsageException.refuse(
        !tests.getFirst().hosting().supports(Backend.Feature.SCHEDULES),
        "a schedule needs real nodes, not --cluster " + tests.getFirst().hosting().name());
    boolean usersClient = Descriptions.hasUsersClient(tests.getFirst().spec().own());
    return tests.stream().map(test -> new Resolved(file.in(test, usersClient), null)).toList();
  }

  private static <T> @Nullable T given(@Nullable T option, Optional<T> inFile) {
    return option == null ? inFile.orElse(null) : option;
  }

  private List<Resolved> requested() throws IOException {
    RunRequest request = target.request(system);
    request.set(RunOption.SETTINGS, RingRuns.with(target.settings, ensembles));
    request.workloads = workloads;
    request.faults = faults;
    target.setTimes(request);
    request.set(RunOption.CONCURRENCY, concurrency);
    request.set(RunOption.RATE, rate);
    request.set(RunOption.TIME_LIMIT, timeLimit);
    request.set(RunOption.SEED, seed);
    request.from = replay;
    return request.resolved();
  }
}
