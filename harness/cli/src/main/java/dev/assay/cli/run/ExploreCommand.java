package dev.assay.cli.run;

import dev.assay.batch.ResultFiles;
import dev.assay.batch.Shard;
import dev.assay.batch.Trials;
import dev.assay.batch.Waivers;
import dev.assay.batch.merge.PartFile;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.FolderLock;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.StartDate;
import dev.assay.engine.Interruption;
import dev.assay.engine.ResultsIndex;
import dev.assay.engine.RunOption;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.TimeSpan;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.define.RunRequest;
import dev.assay.engine.define.ServerSurvey;
import dev.assay.engine.workload.WorkloadCatalog;
import dev.assay.output.ExitCode;
import dev.assay.output.ExploreProgress;
import dev.assay.output.RunLog;
import dev.assay.output.Subcommand;
import dev.assay.report.suite.Case;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.WaitingPage;
import dev.assay.report.text.TerminalText;
import dev.assay.search.ExploreFiles;
import dev.assay.search.Explorer;
import dev.assay.search.HostingChoice;
import dev.assay.search.Journal;
import dev.assay.search.budget.Parallelism;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Target;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Searches for crash bugs and protocol bugs in a server. */
@Command(name = "explore")
public final class ExploreCommand extends Subcommand.WithNodeData {
  private static final int MOST_FINDINGS = 100;

  @Option(names = "--system")
  private @Nullable String system;

  @Option(names = "--workload", split = ",")
  private List<String> workloads = List.of();

  @Option(names = "--faults", split = ",")
  private List<String> faults = List.of("all");

  @Mixin private TargetOptions target = new TargetOptions();

  @Option(names = "--time-budget")
  private Duration budget = Duration.ofMinutes(20);

  @Option(names = "--max-findings")
  private int mostFindings = MOST_FINDINGS;

  @Option(names = "--no-chains")
  private boolean noChains;

  @Option(names = "--verbose")
  private boolean verbose;

  @Option(names = "--parallel")
  private @Nullable Integer parallel;

  @Option(names = "--seed")
  private @Nullable Long seed;

  @Option(names = "--resume", paramLabel = "DIR")
  private @Nullable Path resume;

  @Option(names = "--shard", paramLabel = "I/N")
  private @Nullable Shard shard;

  @Option(names = "--waivers")
  private @Nullable Path waiverFile;

  @Override
  public Integer call() throws IOException, InterruptedException {
    refuseWrongOptions();
    Journal.Head earlier = resume == null ? null : Journal.Head.in(resume);
    long from =
        givenOrRandom(seed == null && earlier != null ? Long.valueOf(earlier.seed()) : seed);
    target.remarkOnUnusedDescription(system != null);
    target.preferVirtualTimeForCompose();
    target.hostClaimedFaults(system, faults);
    RunSpec place = request(target.cluster).place().withSeed(from);
    if (workloads.isEmpty()) {
      ServerSurvey.make(place, line -> notice(line));
    }
    Waivers waivers =
        waiverFile == null
            ? Waivers.NONE
            : Waivers.read(waiverFile, WorkloadCatalog.of(place.own().plugin()).names());
    boolean movable =
        target.cluster == null
            && (earlier == null || earlier.usedNamespaces() || earlier.choseVirtualTime());
    Target asked =
        adjusted(
            movable
                ? Target.preferringStates(place, workloads, faults)
                : Target.of(place, workloads, faults));
    RunLog.warningsOnlyOnStderr();
    // The control runs count as a part of the search.
    Stopwatch begun = new Stopwatch();
    HostingChoice choice = hosting(asked);
    Path folder =
        resume == null
            ? ResultFiles.folder(part(asked).folder(), "explore", new Stopwatch().began(), from)
            : resume;
    return listed(asked, choice, folder, begun, waivers);
  }

  private void refuseWrongOptions() {
    var _ = dataLimit();
    int _ = target.parallel(parallel, 1);
    int _ = UsageException.within("--max-findings", mostFindings, 1, MOST_FINDINGS);
    UsageException.refuse(
        target.times().paced() || target.times().steady(),
        "the search chooses the timing of faults: omit --steady-partitions, --fault-duration and"
            + " --fault-interval");
    Shard.requireSeed(shard, seed);
  }

  /** The index shows the search as running for as long as its folder has a record. */
  private int listed(
      Target asked, HostingChoice choice, Path folder, Stopwatch begun, Waivers waivers)
      throws IOException, InterruptedException {
    if (resume == null) {
      ResultsIndex.create(part(asked).folder(), System.err::println);
    }
    try (FolderLock _ = Journal.lock(folder);
        RunRecord _ = RunRecord.open(folder)) {
      notice("explore " + folder + ", seed " + asked.place().seed());
      ResultsIndex.refreshAround(folder, System.err::println);
      return explore(asked, choice, folder, begun, waivers);
    } finally {
      ResultsIndex.refreshAround(folder, System.err::println);
    }
  }

  private Parallelism parallelism(Hostings explored) {
    if (parallel != null || target.sharesMachines()) {
      return Parallelism.exactly(target.parallel(parallel, 1));
    }
    return explored.usual().isDeterministic() ? Parallelism.ofCores() : Parallelism.ofMachine();
  }

  /** Without {@code --cluster}, the start date is meant for a move to virtual time. */
  private RunRequest request(@Nullable String cluster) {
    RunRequest request = target.request(system);
    request.set(RunOption.CLUSTER, cluster);
    if (cluster == null) {
      request.set(RunOption.START_DATE, null);
    } else if (!request.has(RunOption.START_DATE)
        && resume != null
        && cluster.equals(StartDate.CLUSTER)) {
      request.set(RunOption.START_DATE, Journal.startDate(resume));
    }
    return request;
  }

  private Target adjusted(Target explored) {
    Target chosen = noChains ? explored.withoutChains() : explored;
    return target.nodes == null ? chosen.withFreeSize() : chosen;
  }

  private HostingChoice hosting(Target asked) throws IOException, InterruptedException {
    if (target.cluster != null || target.sharesMachines() || asked.isDeterministic()) {
      return new HostingChoice(Hostings.only(asked), "");
    }
    HostingChoice.Move move =
        () -> {
          RunSpec place = request(Backends.VIRTUAL.name()).place().withSeed(asked.place().seed());
          if (resume == null) {
            notice("checking whether the server runs repeatably on virtual time");
          }
          return adjusted(Target.of(place, asked.workloads(), faults));
        };
    if (resume != null) {
      return HostingChoice.resumed(asked, move, resume);
    }
    try (Interruption interruption = Interruption.watch()) {
      interruption.then(() -> notice("the search was interrupted before its first trial"));
      return HostingChoice.of(asked, move, budget, out, line -> notice(line));
    }
  }

  private PastedCommand command(Hostings explored) {
    return explored
        .command()
        .option("--cluster", "process".equals(target.cluster) ? "process" : "")
        .option("--workload", String.join(",", workloads))
        .option("--faults", String.join(",", faults), "all")
        .words(noChains ? List.of("--no-chains") : List.of());
  }

  /** Shards may choose different hostings and dates, so their parts name what was asked for. */
  private PartFile part(Target dated) {
    Target asked = dated.withStartDate(Objects.toString(target.startDate, ""));
    return new PartFile(
        out,
        shard,
        command(Hostings.only(asked)).option("--waivers", waiverFile)
            + " --seed "
            + asked.place().seed(),
        asked.kinds().toString(),
        shard == null ? 1 : shard.parts(),
        "shard");
  }

  private int explore(
      Target asked, HostingChoice choice, Path folder, Stopwatch begun, Waivers waivers)
      throws IOException, InterruptedException {
    Hostings explored = choice.hostings();
    long from = asked.place().seed();
    String command = command(explored).toString();
    PartFile part = part(asked);
    Parallelism parallelism = parallelism(explored);
    String share = shard == null ? "" : " --shard " + shard.index() + "/" + shard.parts();
    List<String> why =
        choice.why().isEmpty() ? List.of() : List.of(TerminalText.line(choice.why()));
    List<String> notes =
        Stream.concat(why.stream(), waivers.expiredNotes(waiverFile).stream()).toList();
    String again = again(explored) + share;
    String resuming = keeping(explored).option("--resume", folder) + share;
    ExploreFiles files = new ExploreFiles(folder, from, command + share, again, resuming, notes);
    var progress = new ExploreProgress(dataLimit(), verbose);
    Explorer explorer = new Explorer(explored, part.shard(), files, waivers, progress);
    why.forEach(line -> notice(line));
    // The loop counts at most half of the budget as spent, and the start-up takes the rest.
    Duration controls = Duration.ofMillis(Math.min(begun.millis(), budget.toMillis() / 2));
    Duration startup =
        Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime()).minus(controls);
    Trials trials = new Trials(parallelism.most(), budget, controls);
    try (Interruption _ = trials.cancelOnInterrupt()) {
      OutputException.unlessWritten(
          folder, new WaitingPage("search", files.resume(), files.page())::write);
      var limits = new Explorer.Limits(trials, startup, parallelism, mostFindings);
      SearchSummary table = explorer.run(limits, _ -> {});
      print(table, files.page(), files.resume());
      int code = ExitCode.of(table.overall());
      var cases = table.cases().stream().map(each -> linked(each, part, files.page())).toList();
      part.write(1, cases, table.symptoms(), code);
      return code;
    } catch (Explorer.TooSlowException slow) {
      files.clear();
      return explore(
          asked, HostingChoice.stay(asked, ErrorText.message(slow)), folder, begun, waivers);
    }
  }

  /** The command with the files that it reads and writes. */
  private PastedCommand keeping(Hostings explored) {
    return command(explored).option("--waivers", waiverFile).option("--out", out, "results");
  }

  /** That command with the search's limits. */
  private PastedCommand again(Hostings explored) {
    return keeping(explored)
        .option("--time-budget", TimeSpan.text(budget))
        .option("--max-findings", mostFindings, "" + MOST_FINDINGS)
        .option("--parallel", parallel);
  }

  /** The case with a link from the part's folder, to its run or else to the search's page. */
  private static Case linked(Case one, PartFile part, Path page) {
    String link = part.link(one.report().isEmpty() ? page : page.resolveSibling(one.report()));
    return one.listedAs(one.name(), link);
  }

  private static Map<String, Object> json(SearchSummary.Finding finding) {
    Map<String, Object> fields =
        new TreeMap<>(
            Map.of(
                "finding",
                finding.name(),
                "verdict",
                finding.status().name().toLowerCase(Locale.ROOT),
                "reason",
                finding.reason(),
                "schedule",
                finding.schedule(),
                "again",
                finding.again(),
                "related",
                finding.related().stream()
                    .map(each -> Map.of("why", each.why(), "finding", json(each.finding())))
                    .toList()));
    fields.put("source", finding.source());
    Optional.ofNullable(finding.realTime()).ifPresent(real -> fields.put("realTime", real));
    return fields;
  }

  private void evidence(SearchSummary.Finding finding, String indent) {
    List<String> lines = new ArrayList<>(List.of(finding.reason()));
    lines.addAll(finding.lead().isEmpty() ? List.of() : List.of(finding.lead()));
    lines.addAll(finding.exit());
    lines.addAll(finding.crash());
    if (!finding.waiver().isEmpty()) {
      lines.add("waived: " + finding.waiver());
    }
    lines.add(
        "found after %d s by the trial run named \"%s\"; %s"
            .formatted(finding.foundMillis() / 1_000, finding.foundBy(), finding.state()));
    Optional.ofNullable(finding.realTime())
        .ifPresent(real -> lines.add("on real time: " + real.text()));
    lines.forEach(line -> text().println(indent + TerminalText.line(line)));
    text().println(indent + "again: " + finding.again());
    if (finding.waiver().isEmpty()) {
      Waivers.lineFor(finding.name()).ifPresent(line -> text().println(indent + "waive: " + line));
    }
  }

  private void printUnfinished(SearchSummary table) {
    for (SearchSummary.Failure each : table.failures()) {
      text().printf("%n%s%n  again: %s%n", TerminalText.line(each.text()), each.again());
    }
    if (!table.undone().isEmpty()) {
      text().printf("%nleft undone:%n");
    }
    for (SearchSummary.Undone each : table.undone()) {
      text().printf("  %s:%n    %s%n", TerminalText.line(each.what()), each.command());
    }
  }

  private void print(SearchSummary table, Path page, String resuming) {
    PrintStream text = text();
    text.printf("%n%s: %s%n", table.overall(), table.reason());
    for (SearchSummary.Finding each : table.findings()) {
      printJson(json(each));
      text.printf("%n%s%n", TerminalText.line(each.title() + table.distinction(each)));
      evidence(each, "  ");
      for (SearchSummary.Related other : each.related()) {
        text.printf(
            "%n  %s%n",
            TerminalText.line(other.finding().title() + table.distinction(other.finding())));
        text.printf(
            "    probably the same cause as finding %d, because %s%n",
            each.number(), TerminalText.line(other.why()));
        evidence(other.finding(), "    ");
      }
    }
    if (table.findings().isEmpty() && !table.interrupted()) {
      table.reachedLines().forEach(line -> text.println(TerminalText.line(line)));
    } else if (!table.assertionLines().isEmpty()) {
      text.println();
      table.assertionLines().forEach(line -> text.println(TerminalText.line(line)));
    }
    table.notes().forEach(text::println);
    printUnfinished(table);
    text.printf("%nreport: %s%nagain:  %s%n", page, table.command());
    if (table.findings().isEmpty() || table.interrupted()) {
      text.println("resume: " + resuming);
    }
    printJson(
        Map.of(
            "verdict",
            table.verdict(),
            "reason",
            table.reason(),
            "seed",
            table.seed(),
            "report",
            page));
  }
}
