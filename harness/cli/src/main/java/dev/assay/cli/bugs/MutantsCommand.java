package dev.assay.cli.bugs;

import dev.assay.cli.output.ExitCode;
import dev.assay.cli.output.Subcommand;
import dev.assay.cluster.EnvironmentException;
import dev.assay.engine.Interruption;
import dev.assay.engine.UsageException;
import dev.assay.lab.Trials;
import dev.assay.lab.mutants.MeasuredAssay;
import dev.assay.lab.mutants.MeasurementMode;
import dev.assay.lab.mutants.Mutant;
import dev.assay.lab.mutants.MutantBenchmark;
import dev.assay.lab.mutants.MutantBuilder;
import dev.assay.lab.mutants.MutantResults;
import dev.assay.lab.mutants.MutantTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how many mutants of Raft libraries a version of Assay finds. */
@Command(name = "mutants")
final class MutantsCommand extends Subcommand {
  private static final int MOST_JOBS = 64;

  private final Path home = Path.of(System.getProperty("assay.home", ""));
  private final Path libraries = home.resolve("examples", "mutants");

  @Option(names = "--only", split = ",", paramLabel = "GLOB")
  private List<String> only = List.of("*");

  @Option(names = "--modes", split = ",", paramLabel = "MODE")
  private List<String> modes = List.of("none", "run", "explore");

  @Option(names = "--held-out")
  private boolean heldOut;

  @Option(names = "--again")
  private boolean again;

  @Option(names = "--assay", paramLabel = "PATH")
  private Path launcher = home.resolve("assay");

  @Option(names = "--label", paramLabel = "NAME")
  private String label = "current";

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
    UsageException.refuse(
        !label.matches("\\w[\\w.-]*"), "--label needs a name such as earlier or new-search");
    List<MeasurementMode> chosen =
        UsageException.unlessGiven(
            () -> modes.stream().map(MeasurementMode::named).distinct().toList());
    Trials trials = new Trials(UsageException.within("--jobs", jobs, 1, MOST_JOBS), budget);
    List<Mutant> mutants = selected();
    try (Interruption interruption = trials.cancelOnInterrupt()) {
      MutantBuilder builder = new MutantBuilder(work, trials, line -> notice(line));
      if (build) {
        for (Mutant mutant : mutants) {
          System.out.println(builder.build(mutant));
        }
        return ExitCode.VALID;
      }
      if (!list) {
        new MutantBenchmark(MeasuredAssay.at(launcher, label), results, out, jobs, again)
            .measure(mutants, chosen, builder);
      }
      MutantResults known = new MutantResults(results);
      System.out.println(new MutantTable(known, label).text(mutants));
      int code = list ? ExitCode.VALID : ExitCode.of(known.verdict(label, mutants, chosen));
      return interruption.asked() ? ExitCode.INTERRUPTED : code;
    }
  }

  private List<Mutant> selected() throws IOException {
    EnvironmentException.refuse(
        !Files.isDirectory(libraries),
        libraries + " is missing: this command needs a clone of Assay's repository");
    List<Mutant> visible =
        Mutant.readAll(libraries).stream()
            .filter(mutant -> heldOut || !mutant.library().heldOut())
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
