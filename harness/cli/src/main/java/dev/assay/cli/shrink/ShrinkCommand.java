package dev.assay.cli.shrink;

import dev.assay.batch.Trials;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.History;
import dev.assay.checker.history.Nil;
import dev.assay.checker.judge.ReportOrder;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.FolderLock;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.Backend;
import dev.assay.engine.CrashState;
import dev.assay.engine.DataLimit;
import dev.assay.engine.Interruption;
import dev.assay.engine.NoInputException;
import dev.assay.engine.RunResult;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RecordedRun;
import dev.assay.output.ExitCode;
import dev.assay.output.RunLog;
import dev.assay.output.Subcommand;
import dev.assay.output.TerminalListener;
import dev.assay.report.text.TerminalText;
import dev.assay.shrink.ShrinkCandidate;
import dev.assay.shrink.Shrinking;
import dev.assay.shrink.Shrunk;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reduces an invalid run to the smallest one found that fails in the same way. */
@Command(name = "shrink")
public final class ShrinkCommand extends Subcommand.WithNodeData {
  private static final int MOST_TRIES = 100;

  @Parameters(paramLabel = "RUN", descriptionKey = "run")
  private Path run = Path.of("");

  @Option(names = "--tries")
  private int tries = 2;

  @Option(names = "--time-budget")
  private Duration budget = Duration.ofMinutes(10);

  @Override
  public Integer call() throws IOException, InterruptedException {
    DataLimit dataLimit = dataLimit();
    int _ = UsageException.within("--tries", tries, 1, MOST_TRIES);
    UsageException.refuse(
        CrashState.in(run).isPresent(),
        run + " has a crash state, and no faults to remove: use run --replay");
    RunLog.warningsOnlyOnStderr();
    FolderLock.keepIfInResults(run);
    RecordedRun recorded = RecordedRun.read(run);
    Shrinking shrinking = Shrinking.of(recorded.hosting());
    Trials trials = new Trials(shrinking.parallelRuns(), budget);
    Consumer<String> progress = line -> System.err.println("shrink: " + TerminalText.line(line));
    try (Interruption _ = trials.cancelOnInterrupt()) {
      Shrunk shrunk =
          shrinking.shrink(recorded, tries, trials, out, new TerminalListener(dataLimit), progress);
      refreshIndex(out);
      String spent = "the time budget of " + TimeRange.text(budget.toMillis()) + " is used up";
      String stopped = trials.cancelled() ? "interrupted" : trials.over() ? spent : "";
      print(shrunk, stopped, trials.elapsedNanos() / 1_000_000);
      int code = shrunk.run() == null ? ExitCode.UNKNOWN : ExitCode.INVALID;
      return trials.cancelled() ? ExitCode.INTERRUPTED : code;
    }
  }

  private void print(Shrunk shrunk, String stopped, long millis) {
    printJson(fields(shrunk, stopped, millis));
    PrintStream text = text();
    text.println(stopped.isEmpty() ? "" : "\nended early: " + stopped);
    RunResult checked = shrunk.run();
    if (checked == null) {
      text.printf(
          "UNKNOWN: nothing was shrunk: %d replays did not reproduce the violation (%s)%n",
          shrunk.runs(), shrunk.anomaly());
    } else {
      text.printf("INVALID: %s%n", shrunk.anomaly());
      text.printf(
          "  tried %d runs in %d s; the smallest one with this violation has:%n",
          shrunk.runs(), millis / 1_000);
      describe(text, shrunk, checked);
      if (isVirtual(checked)) {
        text.println("  report: " + checked.files().report());
        if (Files.exists(checked.files().archive())) {
          text.println("  to hand over: " + checked.files().archive());
        }
        text.println(
            shrunk.minimal()
                ? "  without any one of these faults or operations, the violation goes away"
                : "  it may not be minimal: give a larger --time-budget");
      } else if (stopped.isEmpty() && !shrunk.smallest().stretches().isEmpty()) {
        text.printf(
            "  without any one of these faults, the violation did not recur (--tries %d)%n", tries);
      }
    }
    shrunk.others().forEach(other -> text.println("  run with a different violation: " + other));
  }

  private static void describe(PrintStream text, Shrunk shrunk, RunResult checked) {
    RunSpec now = shrunk.smallest().spec();
    RunSpec was = shrunk.original().spec();
    List<PlannedFault> plan = shrunk.smallest().plan();
    text.printf("  %d of the original %d faults, ", plan.size(), shrunk.original().plan().size());
    text.printf("%d of %d clients, ", clients(checked), was.concurrency());
    text.printf(
        "%s of the %s time limit",
        TimeRange.text(now.timeLimitMillis()), TimeRange.text(was.timeLimitMillis()));
    text.println(
        now.nodes() == was.nodes() ? "" : ", %d of %d nodes".formatted(now.nodes(), was.nodes()));
    List<PlannedFault> cued = ShrinkCandidate.inStretches(plan, _ -> true);
    for (PlannedFault fault : plan) {
      if (cued.contains(fault)) {
        text.printf("  fault:  %s %s%n", fault.kind(), fault.parameters());
      } else {
        text.printf(Locale.ROOT, "  fault:  %s from %.1f s", fault.kind(), fault.atNanos() / 1e9);
        text.printf(
            Locale.ROOT, " for %.1f s %s%n", fault.durationNanos() / 1e9, fault.parameters());
      }
    }
    var done = checked.judgement().operationsInAll();
    text.printf("  %d operations ok, %d failed, %d unknown%n", done.ok(), done.fail(), done.info());
    text.println("  " + TerminalText.line(checked.judgement().reason()));
    ReportOrder.withoutRepeats(checked.judgement().guarantees()).stream()
        .flatMap(guarantee -> guarantee.story().stream())
        .forEach(each -> text.println("      " + TerminalText.line(each)));
    text.printf("  run:    %s%n  again:  %s%n", checked.files().folder(), checked.fromCommand());
  }

  private static boolean isVirtual(RunResult run) {
    return run.hosting().supports(Backend.Feature.NODE_EVENTS);
  }

  /** On virtual time, the clients stay, and some of them send nothing. */
  private static long clients(RunResult run) {
    int all = run.spec().concurrency();
    if (!isVirtual(run)) {
      return all;
    }
    return NoInputException.unlessRead(
            run.files().history(), () -> History.read(run.files().history()))
        .entries()
        .stream()
        .flatMap(it ->
            it.actor() instanceof Actor.Client(int process, _)
                ? Stream.of(process % all)
                : Stream.empty())
        .distinct()
        .count();
  }

  private static Map<String, Object> fields(Shrunk shrunk, String stopped, long millis) {
    RunResult run = shrunk.run();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("verdict", run == null ? "unknown" : "invalid");
    fields.put("reason", run == null ? "the violation did not recur" : run.judgement().reason());
    fields.put("anomaly", shrunk.anomaly());
    fields.put("faults", shrunk.smallest().plan().stream().map(ShrinkCommand::fault).toList());
    fields.put("faultsBefore", (long) shrunk.original().plan().size());
    fields.put("nodes", (long) shrunk.smallest().spec().nodes());
    fields.put("clients", run == null ? shrunk.smallest().spec().concurrency() : clients(run));
    fields.put("clientsBefore", (long) shrunk.original().spec().concurrency());
    fields.put("timeLimitMillis", shrunk.smallest().spec().timeLimitMillis());
    fields.put("timeLimitMillisBefore", shrunk.original().spec().timeLimitMillis());
    fields.put("operations", run == null ? Nil.NIL : run.judgement().operationsInAll());
    fields.put("run", run == null ? Nil.NIL : run.files().folder().toString());
    fields.put("again", run == null ? Nil.NIL : run.fromCommand());
    fields.put("otherViolations", shrunk.others().stream().map(Path::toString).toList());
    fields.put("runs", (long) shrunk.runs());
    fields.put("stopped", stopped);
    fields.put("millis", millis);
    return fields;
  }

  record Fault(String kind, long atMillis, long forMillis, Object parameters) {}

  private static Fault fault(PlannedFault fault) {
    long at = fault.atNanos() / 1_000_000;
    return new Fault(fault.kind(), at, fault.durationNanos() / 1_000_000, fault.parameters());
  }
}
