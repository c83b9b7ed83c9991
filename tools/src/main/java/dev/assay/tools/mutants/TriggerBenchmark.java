package dev.assay.tools.mutants;

import dev.assay.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * Measures how often builds of Assay trigger the bugs that have a canary, and how many of those
 * triggers they detect. It runs the searches that {@code file} lacks.
 *
 * @param libraries for each, all of its mutants, as {@link Mutant#readLibrary} returns them
 * @param out the folder for the searches' files
 * @param curves whether the searches are long ones, which show when each bug is first triggered
 */
public record TriggerBenchmark(
    List<MeasuredAssay> builds,
    List<List<Mutant>> libraries,
    List<Integer> seeds,
    Path file,
    Path out,
    boolean curves) {

  /** The builds take turns, so that a change in the machine's speed affects them alike. */
  private List<TriggerSearch> searches() {
    List<TriggerSearch> all = new ArrayList<>();
    for (int seed : seeds) {
      for (List<Mutant> library : libraries) {
        builds.forEach(build -> all.add(new TriggerSearch(build, library, seed, out, curves)));
      }
    }
    return all;
  }

  /** Empty if the search is missing, or was measured with other canaries. */
  private static Optional<TriggerCounts> among(List<TriggerCounts> known, TriggerSearch search) {
    Mutant server = search.server();
    return known.stream()
        .filter(it -> it.label().equals(search.assay().label()) && it.seed() == search.seed())
        .filter(it -> it.library().equals(server.library().name()))
        .filter(it -> it.canaries().equals(server.hash()))
        .findFirst();
  }

  /** Runs the missing searches, or with {@code again} all, and then the replays if asked to. */
  public void measure(MutantBuilder builder, boolean again, boolean replays)
      throws IOException, InterruptedException {
    List<TriggerCounts> known = again ? List.of() : TriggerCounts.readAll(file);
    Map<TriggerSearch, Path> descriptions = new LinkedHashMap<>();
    for (TriggerSearch search : searches()) {
      // Replays need the trials that a search has kept in its folder.
      boolean suffices =
          among(known, search)
              .filter(it -> !replays || it.replays() != null || Files.exists(search.folder()))
              .isPresent();
      if (!suffices && !builder.trials().over()) {
        descriptions.put(search, search.assay().description(builder.build(search.server())));
      }
    }
    BooleanSupplier cancelled = builder.trials()::cancelled;
    run(builder, descriptions, (search, description) -> search.run(description, cancelled));
    if (replays) {
      replay(builder);
    }
  }

  private void replay(MutantBuilder builder) throws IOException, InterruptedException {
    List<TriggerCounts> known = TriggerCounts.readAll(file);
    Map<TriggerSearch, Map<Mutant, Path>> servers = new LinkedHashMap<>();
    for (TriggerSearch search : searches()) {
      if (among(known, search).filter(it -> it.replays() == null).isPresent()
          && !builder.trials().over()) {
        Map<Mutant, Path> descriptions = new HashMap<>();
        for (Mutant mutant : search.triggered()) {
          // The canaries' system calls are part of the run that is repeated.
          Path built = builder.build(mutant.withCanaries(search.all()));
          descriptions.put(mutant, search.assay().description(built));
        }
        servers.put(search, descriptions);
      }
    }
    BooleanSupplier cancelled = builder.trials()::cancelled;
    run(
        builder,
        servers,
        (search, descriptions) ->
            search.replay(descriptions, cancelled).map(among(known, search).orElseThrow()::with));
  }

  private interface Step<T> {
    Optional<TriggerCounts> of(TriggerSearch search, T servers)
        throws IOException, InterruptedException;
  }

  private <T> void run(MutantBuilder builder, Map<TriggerSearch, T> work, Step<T> step)
      throws IOException, InterruptedException {
    Queue<Map.Entry<TriggerSearch, T>> waiting = new ArrayDeque<>(work.entrySet());
    builder
        .trials()
        .allowing(TriggerSearch.CURVE_LIMIT)
        .run(
            waiting::poll,
            (Map.Entry<TriggerSearch, T> each) -> step.of(each.getKey(), each.getValue()),
            (each, counts) -> {
              counts.ifPresent(it -> it.store(file));
              String text = counts.map(TriggerBenchmark::summary).orElse("interrupted");
              builder.progress().accept(each.getKey().name() + ": " + text);
            });
  }

  /** It names no counts of triggers, since the server may be held out. */
  private static String summary(TriggerCounts counts) {
    return counts.replays() != null
        ? "replayed"
        : "%d trials in %d s of processor time"
            .formatted(counts.total().trials(), counts.total().cpuMillis() / 1_000);
  }

  /** The stored counts of this benchmark's searches. */
  List<TriggerCounts> counts() {
    List<TriggerCounts> known = TriggerCounts.readAll(file);
    return searches().stream().flatMap(search -> among(known, search).stream()).toList();
  }

  /** Invalid for an alarm on a correct server; unknown if a search or its replays are missing. */
  public Verdict verdict(boolean replays) {
    List<TriggerCounts> counts = counts();
    if (counts.stream().anyMatch(each -> !each.alarms().isEmpty())) {
      return Verdict.INVALID;
    }
    long done = counts.stream().filter(each -> !replays || each.replays() != null).count();
    return done == searches().size() ? Verdict.VALID : Verdict.UNKNOWN;
  }
}
