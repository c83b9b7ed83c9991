package dev.assay.tools.hunt;

import dev.assay.batch.ResultFiles;
import dev.assay.batch.Shard;
import dev.assay.batch.Trials;
import dev.assay.batch.merge.PartFile;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.PastedCommand;
import dev.assay.engine.Interruption;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.engine.backend.Backends;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.output.TerminalListener;
import dev.assay.report.text.TerminalText;
import dev.assay.testbed.SimulatorBackend;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.testbed.bugs.SearchTargets;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Searches for the seeded bugs, and verifies that no negative control is reported. */
@Command(name = "hunt")
public final class BugsHuntCommand extends Subcommand.WithResults {
  private static final int MOST_BASES = 1_000;

  @Parameters(paramLabel = "NAME", descriptionKey = "names")
  private List<String> names = List.of();

  @Option(names = "--seed")
  private @Nullable Long seed;

  @Option(names = "--base-seeds")
  private @Nullable Integer baseSeeds;

  @Option(names = "--quick")
  private boolean quick;

  @Option(names = "--paxos")
  private boolean paxos;

  @Option(names = "--cluster")
  private String cluster = SimulatorBackend.NAME;

  @Option(names = "--time-limit")
  private Duration timeLimit = Duration.ofMinutes(30);

  @Option(names = "--shard", paramLabel = "I/N")
  private @Nullable Shard shard;

  private int done;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Shard.requireSeed(shard, seed);
    List<SearchTarget> all = chosen();
    long from = givenOrRandom(seed);
    int asked = baseSeeds == null ? method().setup().baseSeeds() : baseSeeds;
    int count = UsageException.within("--base-seeds", asked, 1, MOST_BASES);
    String plan = all.stream().map(SearchTarget::name).toList().toString();
    PartFile part = new PartFile(out, shard, again(names, from, count), plan, all.size(), "hunt");
    Trials trials = new Trials(method().setup().parallelRuns(), timeLimit);
    try (Interruption _ = trials.cancelOnInterrupt()) {
      SearchFiles searched = search(part.shard().dealt(all), from, count, trials, part.folder());
      searched.write();
      refreshIndex(part.folder());
      print(searched);
      boolean broken =
          searched.scores().stream().anyMatch(each -> each.outcome() == SearchOutcome.BROKEN);
      int code = broken ? ExitCode.INTERNAL : ExitCode.of(searched.verdict());
      searched.writePart(part, name -> again(List.of(name), from, count), code);
      return code;
    }
  }

  private SearchFiles search(
      List<SearchTarget> targets, long from, int count, Trials trials, Path results)
      throws IOException, InterruptedException {
    Stopwatch watch = new Stopwatch();
    List<Long> bases = SearchRunner.bases(from, count);
    System.err.printf(
        "testing %d seeded bugs and negative controls; searches (series of runs) for each: %d,"
            + " with the base seeds %s (derived from --seed %d)%n",
        targets.size(), count, bases, from);
    Path folder = ResultFiles.folder(results, "hunt", watch.began(), from);
    SearchRunner runner = SearchRunner.on(Backends.named(cluster), folder, new TerminalListener());
    int all = targets.size() * count;
    List<SearchScore> scores = runner.run(targets, bases, trials, end -> progress(end, all));
    String command = again(names, from, count);
    return new SearchFiles(
        folder, runner.backend(), from, bases, watch.began(), watch.millis(), command, scores);
  }

  private SearchMethod method() {
    return SearchMethod.on(Backends.named(cluster));
  }

  private List<SearchTarget> chosen() {
    List<String> clusters = Backends.selectable();
    if (!clusters.contains(cluster)) {
      throw UsageException.unknown("cluster", cluster, clusters);
    }
    List<SearchTarget> named = UsageException.unlessGiven(() -> SearchTargets.named(names));
    List<SearchTarget> chosen =
        (paxos ? SearchTargets.onPaxos(named) : named)
            .stream()
                .filter(target -> !quick || target.quick())
                .filter(target -> method().budget(target) > 0)
                .toList();
    String given = "--cluster " + cluster + (quick ? " --quick" : "") + (paxos ? " --paxos" : "");
    UsageException.refuse(chosen.isEmpty(), "no selected bug can be tested with " + given);
    return chosen;
  }

  private void progress(BugSearch end, int all) {
    System.err.printf(
        "%4d/%d %-34s base seed %-10d %s%n",
        ++done, all, end.target().name(), end.base(), end.text());
  }

  private String again(List<String> named, long from, int count) {
    return new PastedCommand("bugs", "hunt")
        .words(named)
        .flag("--quick", quick)
        .flag("--paxos", paxos)
        .option("--cluster", cluster, SimulatorBackend.NAME)
        .option("--base-seeds", count, "" + method().setup().baseSeeds())
        .option("--seed", from)
        .toString();
  }

  private void print(SearchFiles searched) {
    searched.scores().forEach(score -> printJson(score.json()));
    PrintStream text = text();
    text.println();
    for (SearchScore score : searched.scores()) {
      text.printf("%-34s %-11s %s%n", score.target().name(), score.outcome().word(), score.seeds());
      if (score.verdict() != Verdict.VALID) {
        score.searches().forEach(search -> complain(search, text));
      }
    }
    text.printf(
        "%nbugs: %s%nnegative controls: %s%n%d runs in %.0f s%nreport: %s%nagain:  %s%n",
        tally(searched.scores().stream().filter(score -> !score.target().isControl()).toList()),
        tally(searched.scores().stream().filter(score -> score.target().isControl()).toList()),
        searched.runs(),
        searched.millis() / 1e3,
        searched.page(),
        searched.command());
  }

  private static void complain(BugSearch search, PrintStream text) {
    text.printf("    search from base seed %d: %s%n", search.base(), search.text());
    String reason = search.reason();
    if (!reason.isEmpty()) {
      text.println("      " + TerminalText.line(reason));
    }
    if (!search.replay().isEmpty()) {
      text.println("      again: " + search.replay());
    }
  }

  private static String tally(List<SearchScore> scores) {
    String close = scores.isEmpty() ? "" : ")";
    return scores.stream()
        .collect(Collectors.groupingBy(SearchScore::outcome, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .map(each -> each.getValue() + " " + each.getKey().word())
        .map(count -> count.endsWith("visible") ? count + " to clients" : count)
        .collect(Collectors.joining(", ", scores.size() + (scores.isEmpty() ? "" : " ("), close));
  }
}
