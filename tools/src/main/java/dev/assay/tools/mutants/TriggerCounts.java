package dev.assay.tools.mutants;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.assay.engine.NoInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What one search of a correct server has triggered: a line of {@code triggers.jsonl}.
 *
 * @param canaries the hash of the canaries when it was measured
 * @param generators by the names that {@code trials.jsonl} has for them
 * @param alarms the violations that the search reported
 * @param replays by bug; null until the trials with a trigger have been replayed
 * @param firstMillis the processor time up to each bug's first trigger; null in older lines
 */
record TriggerCounts(
    String label,
    String library,
    int seed,
    String commit,
    String canaries,
    SortedMap<String, Yield> generators,
    SortedSet<String> alarms,
    @Nullable SortedMap<String, Replays> replays,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable SortedMap<String, Long> firstMillis) {
  private static final JsonMapper JSON = JsonMapper.builder().build();

  /** Some trials, their cost, and for each bug the number of those with a trigger. */
  record Yield(int trials, long cpuMillis, SortedMap<String, Integer> triggered) {
    static final Yield NONE = new Yield(0, 0, Collections.emptySortedMap());

    Yield plus(Yield other) {
      SortedMap<String, Integer> both = new TreeMap<>(triggered);
      other.triggered.forEach((bug, count) -> both.merge(bug, count, Integer::sum));
      return new Yield(trials + other.trials, cpuMillis + other.cpuMillis, both);
    }

    int of(String bug) {
      return triggered.getOrDefault(bug, 0);
    }

    double minutes() {
      return cpuMillis / 60e3;
    }
  }

  /** How many trials with a trigger were replayed with the bug, and how many of those showed it. */
  record Replays(int replayed, int detected) {
    static final Replays NONE = new Replays(0, 0);

    Replays plus(Replays other) {
      return new Replays(replayed + other.replayed, detected + other.detected);
    }
  }

  Yield total() {
    return generators.values().stream().reduce(Yield.NONE, Yield::plus);
  }

  TriggerCounts with(SortedMap<String, Replays> done) {
    return new TriggerCounts(
        label, library, seed, commit, canaries, generators, alarms, done, firstMillis);
  }

  /** A missing file has no lines. */
  static List<TriggerCounts> readAll(Path file) {
    try {
      return (Files.exists(file) ? Files.readAllLines(file) : List.<String>of())
          .stream().map(line -> JSON.readValue(line, TriggerCounts.class)).toList();
    } catch (IOException unreadable) {
      throw NoInputException.of(file, unreadable);
    } catch (JacksonException damaged) {
      throw new NoInputException(
          "cannot read " + file + ": a line is not a search's counts; delete that line", damaged);
    }
  }

  /** Adds it to the file, in place of an earlier line for the same search. */
  void store(Path file) {
    Comparator<TriggerCounts> order =
        Comparator.comparing(TriggerCounts::label)
            .thenComparing(TriggerCounts::library)
            .thenComparingInt(TriggerCounts::seed);
    SharedFile.rewrite(
        file,
        () -> {
          SortedSet<TriggerCounts> all = new TreeSet<>(order);
          all.add(this);
          all.addAll(readAll(file));
          return all.stream()
              .map(each -> JSON.writeValueAsString(each) + "\n")
              .collect(Collectors.joining());
        });
  }
}
