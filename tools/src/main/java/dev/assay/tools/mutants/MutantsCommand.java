package dev.assay.tools.mutants;

import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.EnvironmentException;
import dev.assay.engine.Interruption;
import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how many mutants a version of Assay finds. */
@Command(name = "mutants")
public final class MutantsCommand extends Subcommand {
  private static final int MOST_JOBS = 64;
  private static final String TRIGGERS = "triggers";
  private static final String REPLAYS = "replays";
  private static final String CURVES = "curves";

  private final Path home = Path.of(System.getProperty("assay.home", ""));
  private final Path libraries = home.resolve("examples", "mutants");

  @Option(names = "--only", split = ",", paramLabel = "GLOB")
  private List<String> only = List.of("*");

  @Option(names = "--modes", split = ",", paramLabel = "MODE")
  private List<String> modes = List.of("none", "run", "explore");

  @Option(names = "--seeds", split = ",", paramLabel = "N")
  private List<Integer> seeds = List.of();

  @Option(names = "--with", paramLabel = "DIR")
  private List<Path> outside = List.of();

  @Option(names = "--held-out")
  private boolean heldOut;

  @Option(names = "--again")
  private boolean again;

  @Option(names = "--assay", paramLabel = "PATH")
  private List<Path> launchers = List.of(home.resolve("assay"));

  @Option(names = "--label", paramLabel = "NAME")
  private List<String> labels = List.of("current");

  @Option(names = "--jobs")
  private int jobs = 1;

  @Option(names = "--time-budget")
  private Duration budget = Trials.UNLIMITED;

  @Option(names = "--list")
  private boolean list;

  @Option(names = "--build")
  private boolean build;

  @Option(names = "--results", paramLabel = "FILE")
  private Path results = libraries.resolve("results.tsv");

  @Option(names = "--work", paramLabel = "DIR")
  private Path work = home.resolve("target", "mutants");

  @Option(names = "--out", paramLabel = "DIR")
  private Path out = Path.of("results", "mutants");

  @Override
  public Integer call() throws IOException, InterruptedException {
    UsageException.refuse(list && build, "give either --list or --build");
    checkOptions();
    List<MeasurementMode> chosen =
        UsageException.unlessGiven(() ->
            modes.stream()
                .filter(mode -> !List.of(TRIGGERS, REPLAYS, CURVES).contains(mode))
                .map(MeasurementMode::named)
                .distinct()
                .toList());
    Trials trials = new Trials(UsageException.within("--jobs", jobs, 1, MOST_JOBS), budget);
    List<Mutant> all = all();
    List<Mutant> mutants = selected(all);
    try (Interruption interruption = trials.cancelOnInterrupt()) {
      MutantBuilder builder = new MutantBuilder(work, trials, line -> notice(line));
      if (build) {
        for (Mutant mutant : mutants) {
          System.out.println(builder.build(mutant));
        }
        return ExitCode.VALID;
      }
      List<MeasuredAssay> builds = new ArrayList<>();
      for (String label : labels) {
        builds.add(MeasuredAssay.at(launchers.get(builds.size()), label));
      }
      Verdict verdict = Verdict.VALID;
      if (countsTriggers()) {
        verdict = triggers(builds, all, mutants, builder);
        mutants = mutants.stream().filter(this::needsOwnRows).toList();
      }
      if (!chosen.isEmpty()) {
        verdict = Verdict.merge(List.of(verdict, rows(builds, mutants, chosen, builder)));
      }
      int code = list ? ExitCode.VALID : ExitCode.of(verdict);
      return interruption.asked() ? ExitCode.INTERRUPTED : code;
    }
  }

  private void checkOptions() {
    UsageException.refuse(
        !labels.stream().allMatch(label -> label.matches("\\w[\\w.-]*")),
        "--label needs a name such as earlier or new-search");
    UsageException.refuse(
        launchers.size() != labels.size() || Set.copyOf(labels).size() != labels.size(),
        "to compare builds, give each --assay a --label of its own");
    UsageException.refuse(
        !seeds.isEmpty() && !countsTriggers() && !modes.contains(MeasurementMode.EXPLORE.word()),
        "--seeds needs --modes explore, triggers, replays or curves");
    UsageException.refuse(
        modes.contains(CURVES) && modes.size() > 1, "the mode curves takes hours: give it alone");
  }

  private List<Integer> searchSeeds() {
    return seeds.isEmpty() ? List.of(1) : seeds.stream().distinct().toList();
  }

  private MutantResults stored() {
    return new MutantResults(results, searchSeeds());
  }

  private boolean countsTriggers() {
    return modes.contains(TRIGGERS) || modes.contains(REPLAYS) || modes.contains(CURVES);
  }

  /** Whether the counts of triggers say nothing about a mutant that may be looked at. */
  private boolean needsOwnRows(Mutant mutant) {
    return mutant.canary() == null
        && !mutant.unmodified()
        && (heldOut || !mutant.library().heldOut());
  }

  /** A search scores all bugs of a library at once, so a mutant selects its whole library. */
  private Verdict triggers(
      List<MeasuredAssay> builds, List<Mutant> all, List<Mutant> mutants, MutantBuilder builder)
      throws IOException, InterruptedException {
    List<List<Mutant>> servers =
        mutants.stream()
            .map(Mutant::library)
            .distinct()
            .map(library -> all.stream().filter(each -> each.library().equals(library)).toList())
            .filter(library -> library.stream().anyMatch(each -> each.canary() != null))
            .toList();
    UsageException.refuse(
        servers.isEmpty(), "no selected library has a canary: pass other --modes");

    boolean curves = modes.contains(CURVES);
    Path file = results.resolveSibling(curves ? "curves.jsonl" : "triggers.jsonl");
    var benchmark = new TriggerBenchmark(builds, servers, searchSeeds(), file, out, curves);
    if (!list) {
      benchmark.measure(builder, again, modes.contains(REPLAYS));
    }
    System.out.println(new TriggerTable(benchmark, heldOut).text());
    return benchmark.verdict(modes.contains(REPLAYS));
  }

  private Verdict rows(
      List<MeasuredAssay> builds,
      List<Mutant> mutants,
      List<MeasurementMode> chosen,
      MutantBuilder builder)
      throws IOException, InterruptedException {
    Verdict verdict = Verdict.VALID;
    for (MeasuredAssay each : list ? List.<MeasuredAssay>of() : builds) {
      new MutantBenchmark(each, results, out, searchSeeds(), jobs, again)
          .measure(mutants, chosen, builder);
      Verdict own = stored().verdict(each.label(), mutants, chosen);
      verdict = Verdict.merge(List.of(verdict, own));
    }
    String table = new MutantTable(stored(), labels.getLast()).text(mutants);
    System.out.println((countsTriggers() ? "\n" : "") + table);
    return verdict;
  }

  private List<Mutant> all() throws IOException {
    EnvironmentException.refuse(
        !Files.isDirectory(libraries),
        libraries + " is missing: this command needs a clone of Assay's repository");
    List<Mutant> all = new ArrayList<>(Mutant.readAll(libraries));
    for (Path folder : outside) {
      List<Mutant> more = Mutant.readLibrary(folder.toAbsolutePath().normalize());
      // Every library has an unmodified form, which is named after its folder.
      UsageException.refuse(
          all.stream().anyMatch(each -> each.id().equals(more.getLast().id())),
          "--with " + folder + ": another library has this folder's name; rename the folder");
      all.addAll(more);
    }
    return all;
  }

  private List<Mutant> selected(List<Mutant> all) {
    List<Mutant> visible =
        all.stream()
            .filter(mutant -> heldOut || countsTriggers() || !mutant.library().heldOut())
            .toList();
    for (String glob : only) {
      UsageException.refuse(
          UsageException.unlessGiven(() -> visible.stream().noneMatch(each -> each.matches(glob))),
          "no mutant matches %s; --list shows the names, and a held-out library needs --held-out"
              .formatted(glob));
    }
    return visible.stream().filter(mutant -> only.stream().anyMatch(mutant::matches)).toList();
  }
}
