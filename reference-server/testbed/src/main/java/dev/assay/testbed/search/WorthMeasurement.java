package dev.assay.testbed.search;

import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.SeededRuns;
import dev.assay.checker.judge.Worth;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.Seed;
import dev.assay.engine.NoInputException;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.engine.Versions;
import dev.assay.engine.backend.Backends;
import dev.assay.lab.ResultFiles;
import dev.assay.lab.RunFindings;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.testbed.bugs.SearchTargets;
import dev.assay.testbed.search.SearchRunner.Load;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures which seeded bugs are found by runs on processes at each load level. Empty {@code names}
 * means all bugs. {@code file} is rewritten after each round and keeps the entries of other bugs.
 */
public record WorthMeasurement(List<String> names, int rounds, long seed, Path file) {
  /** From a light load to that of a default run. */
  private static final List<Load> LEVELS =
      List.of(
          new Load(10, 10, 3_000),
          new Load(10, 40, 8_000),
          new Load(10, 200, 15_000),
          new Load(10, 0, 30_000));

  private static final List<?> LEVELS_JSON = LEVELS.stream().map(Load::json).toList();

  /** Throws {@link UsageException} if there are none. */
  public List<SearchTarget> bugs() {
    List<SearchTarget> bugs =
        UsageException.unlessGiven(() -> SearchTargets.named(names)).stream()
            .filter(target -> target.where().contains(Backends.PROCESS.name()))
            .toList();
    String why = "this command runs real processes, on which Assay cannot detect ";
    UsageException.refuse(bugs.isEmpty(), why + String.join(", ", names));
    return bugs;
  }

  /** Does one run for each bug, level and round. */
  public void run(Path out, RunListener listener) throws IOException, InterruptedException {
    List<SearchTarget> bugs = bugs();
    int round = bugs.size() * LEVELS.size();
    listener.notice("%d runs for %d bugs (--seed %d)".formatted(round * rounds, bugs.size(), seed));
    List<SeededRuns.Run> measured = new ArrayList<>();
    for (int number = 0; number < rounds; number++) {
      long drawn = SearchRunner.draw(new Seed(seed), number);
      for (SearchTarget target : bugs) {
        for (int level = 0; level < LEVELS.size(); level++) {
          SeededRuns.Run run = run(target, level, drawn, out, listener);
          measured.add(run);
          String which = "%4d %-26s level %d".formatted(measured.size(), run.bug(), level);
          String load = "%d operations under %d faults".formatted(run.operations(), run.faults());
          listener.notice(which + ": " + load + (run.found() ? ", found" : ", not found"));
        }
      }
      write(measured);
    }
  }

  private static SeededRuns.Run run(
      SearchTarget target, int level, long seed, Path out, RunListener listener)
      throws IOException, InterruptedException {
    String began = new Stopwatch().began().truncatedTo(ChronoUnit.SECONDS).toString();
    RunResult checked = LEVELS.get(level).run(target, Backends.PROCESS, seed).run(out, listener);
    Judgement judgement = checked.judgement();
    boolean found = RunFindings.of(checked.spec(), judgement).shows(target.declared());
    var density = Worth.density(judgement.operations());
    return new SeededRuns.Run(
        target.name(), level, seed, began, density, judgement.faultsProven(), found);
  }

  /** Reads the file again first, since another process may have measured other bugs meanwhile. */
  private void write(List<SeededRuns.Run> measured) {
    Map<String, Object> about = new LinkedHashMap<>();
    PastedCommand command = new PastedCommand("bugs", "worth").words(names);
    about.put("command", command.option("--runs", rounds).option("--seed", seed).toString());
    about.put("levels", LEVELS_JSON);
    about.put("versions", Versions.all());
    ResultFiles.write(file, read().with(about, measured).text());
  }

  /** The file's content. Results of other levels cannot be extended, only replaced. */
  public SeededRuns read() {
    if (!Files.exists(file)) {
      return new SeededRuns(Map.of(), List.of());
    }
    try {
      SeededRuns stored = SeededRuns.parse(Files.readString(file));
      String before = EntryJson.valueText(stored.about().getOrDefault("levels", List.of()));
      UsageException.refuse(
          !names.isEmpty() && !before.equals(EntryJson.valueText(LEVELS_JSON)),
          file + " used other load levels than this Assay: omit the bug names to measure all bugs");
      return stored;
    } catch (IOException | HistoryException broken) {
      throw NoInputException.of(file, broken);
    }
  }
}
