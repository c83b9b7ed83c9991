package dev.assay.tools.published;

import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.engine.DataLimit;
import dev.assay.engine.Interruption;
import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.ExploreProgress;
import dev.assay.output.Subcommand;
import dev.assay.output.TerminalListener;
import dev.assay.search.budget.Parallelism;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Reproduces published bugs on the affected releases. */
@Command(name = "published")
public final class PublishedCommand extends Subcommand.WithJson {
  @Parameters(paramLabel = "NAME", descriptionKey = "names")
  private List<String> names = List.of();

  @Option(names = "--list")
  private boolean list;

  @Option(names = "--explore", paramLabel = "SEED")
  private @Nullable Long explore;

  @Option(names = "--time-budget")
  private @Nullable Duration budget;

  @Option(names = "--releases", paramLabel = "DIR")
  private @Nullable Path releasesFolder;

  @Option(names = "--out", paramLabel = "DIR")
  private Path out = Path.of("results", "published");

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<PublishedBug> bugs = PublishedBug.named(names);
    if (list) {
      for (PublishedBug bug : bugs) {
        printEither(PublishedTable.json(bug), () -> System.out.println(PublishedTable.entry(bug)));
      }
      return ExitCode.VALID;
    }
    Path jars = releasesFolder == null ? out.resolve("releases") : releasesFolder;
    Reproducer runner = new Reproducer(new Releases(jars, "mvn"), out, new TerminalListener());
    bugs = runner.prepare(bugs, !names.isEmpty());
    if (explore != null) {
      return explore(runner, bugs, explore);
    }
    Duration each = budget == null ? Duration.ofMinutes(4) : budget;
    List<Reproduction> results = new ArrayList<>();
    try {
      for (PublishedBug bug : bugs) {
        results.add(Reproduction.of(bug, each, (release, seed) -> runner.run(bug, release, seed)));
        printJson(PublishedTable.json(results.getLast()));
      }
    } finally {
      // Print the finished rows even if the command ends early.
      if (!json && !results.isEmpty()) {
        System.out.println(PublishedTable.text(results));
      }
    }
    List<Verdict> verdicts = results.stream().map(Reproduction::verdict).toList();
    System.err.printf(
        "bugs reproduced on the affected release and absent from the fixed release: %d of %d%n",
        Collections.frequency(verdicts, Verdict.VALID), verdicts.size());
    return ExitCode.of(Verdict.merge(verdicts));
  }

  /** Leaves out the bugs that need an upgrade. */
  private int explore(Reproducer runner, List<PublishedBug> bugs, long seed)
      throws IOException, InterruptedException {
    List<PublishedBug> searched =
        bugs.stream().filter(bug -> bug.field("older").isEmpty()).toList();
    UsageException.refuse(
        searched.isEmpty(),
        "--explore cannot test upgrades, and the selected bugs occur only in an upgrade; omit"
            + " --explore to reproduce the bugs with their fault schedules");
    int code = ExitCode.VALID;
    for (PublishedBug bug : searched) {
      Parallelism parallelism = Parallelism.ofMachine();
      Trials trials =
          new Trials(parallelism.most(), budget == null ? Duration.ofMinutes(20) : budget);
      try (Interruption interruption = trials.cancelOnInterrupt()) {
        Optional<Reproduction.Run> run =
            runner.explore(
                bug, seed, trials, parallelism, new ExploreProgress(DataLimit.configured(), false));
        long millis = run.map(Reproduction.Run::millis).orElse(trials.elapsedNanos() / 1_000_000);
        print(bug, run.isPresent(), millis);
        code = run.isPresent() ? code : ExitCode.UNKNOWN;
        if (interruption.asked()) {
          return ExitCode.INTERRUPTED;
        }
      }
    }
    return code;
  }

  private void print(PublishedBug bug, boolean found, long millis) {
    printJson(Map.of("bug", bug.name(), "has", bug.affected(), "found", found, "millis", millis));
    text()
        .printf(
            "%s on release %s: %s after %d s%n",
            bug.name(), bug.affected(), found ? "found" : "not found", millis / 1_000);
  }
}
