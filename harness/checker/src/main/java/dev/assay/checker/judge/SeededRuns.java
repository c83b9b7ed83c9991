package dev.assay.checker.judge;

import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.JsonValues;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs on real nodes, each with a seeded bug, of which it is known whether they found it. They were
 * made on several levels, from thin to dense: on a level clients do about as much.
 *
 * @param about how they were made, for readers of the file
 * @param runs all of them, whatever they found
 */
public record SeededRuns(Map<String, Object> about, List<Run> runs) {
  private static final String RESOURCE = "worth.json";

  /** Three thirds are one. */
  private static final double ROUNDING = 1e-6;

  private static final String ABOUT = "about";
  private static final String RUNS = "runs";

  /**
   * One run.
   *
   * @param level from 0, the thinnest
   * @param began when, as an ISO 8601 instant
   * @param operations how many were ok and saw a fault ({@link Worth#density})
   * @param faults how many were proven to be in effect
   * @param found whether it was invalid, and broke a promise that this bug breaks
   */
  public record Run(
      String bug, int level, long seed, String began, long operations, long faults, boolean found) {

    private static Run of(Object json) {
      if (json instanceof Map<?, ?> run
          && run.get("bug") instanceof String bug
          && run.get("level") instanceof Long level
          && run.get("seed") instanceof Long seed
          && run.get("began") instanceof String began
          && run.get("operations") instanceof Long operations
          && run.get("faults") instanceof Long faults
          && run.get("found") instanceof Boolean found) {
        return new Run(bug, level.intValue(), seed, began, operations, faults, found);
      }
      throw new HistoryException("no run with a seeded bug: " + json);
    }
  }

  /**
   * Runs in which clients did about as much.
   *
   * @param density that of the run in the middle
   * @param found how many bugs one run for each finds on average, rounded down
   */
  public record Level(long density, int found) {
    private static Level of(List<Run> runs) {
      long[] densities = runs.stream().mapToLong(Run::operations).sorted().toArray();
      Map<String, Double> shares =
          runs.stream()
              .collect(
                  Collectors.groupingBy(
                      Run::bug, Collectors.averagingInt(run -> run.found() ? 1 : 0)));
      double found = shares.values().stream().mapToDouble(share -> share).sum();
      return new Level(densities[densities.length / 2], (int) (found + ROUNDING));
    }
  }

  public SeededRuns {
    about = new LinkedHashMap<>(about);
    runs = List.copyOf(runs);
  }

  /**
   * Reads what {@link #text} has written.
   *
   * @throws HistoryException if it is something else
   */
  public static SeededRuns parse(String text) {
    if (JsonValues.parse(text) instanceof Map<?, ?> json
        && json.get(ABOUT) instanceof Map<?, ?> about
        && json.get(RUNS) instanceof List<?> runs) {
      Map<String, Object> said = new LinkedHashMap<>();
      about.forEach((name, value) -> said.put(String.valueOf(name), value));
      return new SeededRuns(said, runs.stream().map(Run::of).toList());
    }
    throw new HistoryException("no runs with seeded bugs");
  }

  /** As JSON, one run a line. */
  public String text() {
    return runs.stream()
        .sorted(
            Comparator.comparing(Run::bug)
                .thenComparingInt(Run::level)
                .thenComparingLong(Run::seed))
        .map(JsonMapper.shared()::writeValueAsString)
        .collect(
            Collectors.joining(
                ",\n",
                "{\"%s\": %s,\n\"%s\": [\n".formatted(ABOUT, EntryJson.valueText(about), RUNS),
                "\n]}\n"));
  }

  /** The same with these runs in place of those of the same bugs. */
  public SeededRuns with(Map<String, Object> now, List<Run> measured) {
    List<String> bugs = measured.stream().map(Run::bug).distinct().toList();
    List<Run> all = new ArrayList<>(measured);
    runs.stream().filter(run -> !bugs.contains(run.bug())).forEach(all::add);
    return new SeededRuns(now, all);
  }

  public List<String> bugs() {
    return List.copyOf(runs.stream().map(Run::bug).collect(Collectors.toCollection(TreeSet::new)));
  }

  /** What a valid run of this density is worth: that of the densest level that it reaches. */
  Worth worth(long density) {
    OptionalInt found = OptionalInt.empty();
    for (Level level : levels()) {
      if (level.density() <= density) {
        found = OptionalInt.of(level.found());
      }
    }
    return new Worth(density, found, bugs().size());
  }

  /** The levels, the thinnest first. By chance one may find more than a denser one: not here. */
  public List<Level> levels() {
    List<Level> levels = new ArrayList<>();
    int found = Integer.MAX_VALUE;
    for (List<Run> each :
        runs.stream()
            .collect(Collectors.groupingBy(Run::level, TreeMap::new, Collectors.toList()))
            .descendingMap()
            .values()) {
      Level level = Level.of(each);
      found = Math.min(found, level.found());
      levels.addFirst(new Level(level.density(), found));
    }
    return levels;
  }

  /** What {@code assay bugs worth} has measured of the reference server. */
  public static SeededRuns measured() {
    return Stored.MEASURED;
  }

  /** Read on demand, so that it can be measured anew where it is broken. */
  private static final class Stored {
    private static final SeededRuns MEASURED = read();
  }

  private static SeededRuns read() {
    try (InputStream in = SeededRuns.class.getResourceAsStream(RESOURCE)) {
      if (in == null) {
        throw new IllegalStateException("the resource " + RESOURCE + " is not in the class path");
      }
      return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the resource " + RESOURCE, e);
    }
  }
}
