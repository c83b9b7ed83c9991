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
 * Measured runs on real nodes, each with a seeded bug that it did or did not find. Runs are grouped
 * into levels of similar client activity, from thin to dense. {@code about} describes the
 * measurement for readers of the file.
 */
public record SeededRuns(Map<String, Object> about, List<Run> runs) {
  private static final String RESOURCE = "worth.json";

  /** Absorbs floating-point error, so that three thirds sum to one. */
  private static final double ROUNDING = 1e-6;

  private static final String ABOUT = "about";
  private static final String RUNS = "runs";

  /**
   * One run.
   *
   * @param level from 0, the thinnest
   * @param began the start time, as an ISO 8601 instant
   * @param operations the successful operations that overlapped a fault ({@link Worth#density})
   * @param faults the number of faults proven in effect
   * @param found whether the run violated a guarantee that this bug breaks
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
      throw new HistoryException("a field is missing or invalid in this run: " + json);
    }
  }

  /** A level's median density, and how many bugs one run per bug finds on average, rounded down. */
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

  /** Parses the output of {@link #text}; throws {@code HistoryException} for anything else. */
  public static SeededRuns parse(String text) {
    if (JsonValues.parse(text) instanceof Map<?, ?> json
        && json.get(ABOUT) instanceof Map<?, ?> about
        && json.get(RUNS) instanceof List<?> runs) {
      Map<String, Object> said = new LinkedHashMap<>();
      about.forEach((name, value) -> said.put(String.valueOf(name), value));
      return new SeededRuns(said, runs.stream().map(Run::of).toList());
    }
    throw new HistoryException("expected a JSON object with the fields \"about\" and \"runs\"");
  }

  /** The JSON form, with one run per line. */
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

  /** A copy in which these runs replace all runs of the same bugs. */
  public SeededRuns with(Map<String, Object> now, List<Run> measured) {
    List<String> bugs = measured.stream().map(Run::bug).distinct().toList();
    List<Run> all = new ArrayList<>(measured);
    runs.stream().filter(run -> !bugs.contains(run.bug())).forEach(all::add);
    return new SeededRuns(now, all);
  }

  public List<String> bugs() {
    return List.copyOf(runs.stream().map(Run::bug).collect(Collectors.toCollection(TreeSet::new)));
  }

  /** Rates a valid run by the densest level that its density reaches. */
  Worth worth(long density) {
    OptionalInt found = OptionalInt.empty();
    for (Level level : levels()) {
      if (level.density() <= density) {
        found = OptionalInt.of(level.found());
      }
    }
    return new Worth(density, found, bugs().size());
  }

  /** The levels, thinnest first, capped so that none finds more by chance than a denser one. */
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

  /** The results of {@code assay bugs worth} for the reference server. */
  public static SeededRuns measured() {
    return Stored.MEASURED;
  }

  /** Loaded lazily, so that a broken resource can be measured again. */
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
