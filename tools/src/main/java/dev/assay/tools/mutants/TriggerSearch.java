package dev.assay.tools.mutants;

import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.OutputException;
import dev.assay.tools.mutants.TriggerCounts.Replays;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * One search of a correct server with its canaries, and the replays of what it has triggered.
 *
 * @param all the mutants of the server's library, the last of which is its unmodified form
 * @param results the folder that holds the folders of all searches
 * @param curve whether it goes on until it has triggered every bug, for at most {@link #CURVE}
 */
record TriggerSearch(MeasuredAssay assay, List<Mutant> all, int seed, Path results, boolean curve) {
  /** The search is stopped after the trial in which it reaches this much processor time. */
  private static final Duration CPU = Duration.ofMinutes(3);

  static final Duration CURVE = Duration.ofHours(1);

  /** A busy machine may stop it earlier, which leaves fewer trials for the same rates. */
  private static final Duration LIMIT = Duration.ofSeconds(570);

  static final Duration CURVE_LIMIT = Duration.ofHours(3);

  /**
   * With these options, the seed determines the trials, and each has the processor time between two
   * lines of the journal. The budget is never reached, so it shortens no trial.
   */
  private static final List<String> COMMAND =
      List.of(
          "explore --cluster virtual --parallel 1 --time-budget 4h --start-date 2030-06-01"
              .split(" ", -1));

  Mutant server() {
    return all.getLast().withCanaries(all);
  }

  String name() {
    return String.join(
        "/",
        assay.label(),
        all.getLast().library().name(),
        (curve ? "curve-" : "triggers-") + seed);
  }

  Path folder() {
    return results.resolve(name()).toAbsolutePath();
  }

  /** Empty if it was interrupted. */
  Optional<TriggerCounts> run(Path description, BooleanSupplier cancelled)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(COMMAND);
    words.addAll(List.of("--file", "" + description, "--seed", "" + seed));
    ProcessBuilder command = assay.command(words, folder());
    Path output = folder().resolve(MeasuredAssay.OUTPUT);
    Set<String> bugs = all.stream().map(Mutant::name).collect(Collectors.toSet());
    long canaries = all.stream().filter(it -> it.canary() != null).count();
    try (ProcessorUse cpu = new ProcessorUse();
        TriggerWatch watch = new TriggerWatch(folder(), bugs, cpu)) {
      BooleanSupplier enough =
          () -> {
            OutputException.unlessWritten(folder(), watch::poll);
            return cancelled.getAsBoolean()
                || watch.cpuMillis() >= (curve ? CURVE : CPU).toMillis()
                || (curve && watch.firstMillis.size() == canaries);
          };
      Duration limit = curve ? CURVE_LIMIT : LIMIT;
      int code = ChildProcess.run(cpu.including(command), output, limit, TriggerWatch.POLL, enough);
      if (cancelled.getAsBoolean() || MeasuredAssay.INTERRUPTED.contains(code)) {
        return Optional.empty();
      }
      EnvironmentException.refuse(
          code > 2 || watch.cpuMillis() == 0,
          "%s: the search %s (see %s)"
              .formatted(name(), ChildProcess.failure(code, output), output));
      return Optional.of(
          new TriggerCounts(
              assay.label(),
              server().library().name(),
              seed,
              assay.commit(),
              server().hash(),
              watch.generators,
              watch.alarms,
              null,
              watch.firstMillis));
    }
  }

  /** The mutants for which the search has kept a trial. */
  List<Mutant> triggered() {
    return all.stream().filter(it -> !TriggerWatch.kept(folder(), it.name()).isEmpty()).toList();
  }

  /**
   * Replays the kept trials with each bug, whose server {@code descriptions} has. Empty if it was
   * interrupted.
   */
  Optional<SortedMap<String, Replays>> replay(
      Map<Mutant, Path> descriptions, BooleanSupplier cancelled)
      throws IOException, InterruptedException {
    SortedMap<String, Replays> counts = new TreeMap<>();
    for (Mutant mutant : triggered()) {
      Path description = Objects.requireNonNull(descriptions.get(mutant));
      int number = 0;
      for (Path run : TriggerWatch.kept(folder(), mutant.name())) {
        Path out = folder().resolve("replays", mutant.name() + "-" + ++number);
        MutantRow.Result result =
            assay.replay(mutant, run, description, out, cancelled).orElse(null);
        if (result == null) {
          return Optional.empty();
        }
        // A bug may keep the cluster from starting, which is no violation.
        EnvironmentException.refuse(
            result.error() && !result.message().contains("the cluster did not start"),
            "%s: %s (see %s)".formatted(mutant.id(), result.message(), out));
        counts.merge(mutant.name(), new Replays(1, result.finds(mutant) ? 1 : 0), Replays::plus);
      }
    }
    return Optional.of(counts);
  }
}
