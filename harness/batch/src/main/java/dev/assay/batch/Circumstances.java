package dev.assay.batch;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.ExitReport;
import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Remark;
import dev.assay.engine.KnownCauses;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The evidence that distinguishes the bugs behind one anomaly of a run, so that a waiver can name
 * just one of them. A search stores it in its journal.
 *
 * @param exits the different exits that may explain a lack of service
 * @param violations the violated guarantees, by name
 */
public record Circumstances(List<Sighting> exits, Map<String, Sighting> violations) {
  /** A run without exits, of which nothing else is known. */
  public static final Circumstances NONE = new Circumstances(List.of(), Map.of());

  /** A run with an exit, of which nothing else is known. */
  public static final Circumstances EXIT = new Circumstances(List.of(Sighting.BARE), Map.of());

  private static final int MOST_EXITS = 10;
  private static final int LONGEST_TEXT = 2_000;

  /**
   * An exit or a violation.
   *
   * @param text an exit's title and message, or a violation's known issue and reason
   * @param faults the kinds of fault that began before it, sorted
   */
  public record Sighting(String text, List<String> faults) {
    static final Sighting BARE = new Sighting("", List.of());

    private static Sighting of(Stream<String> lines, List<Entry> evidence, List<Entry> history) {
      String text = lines.collect(Collectors.joining("\n"));
      return new Sighting(
          text.substring(0, Math.min(text.length(), LONGEST_TEXT)),
          KnownCauses.faultsBefore(evidence, history).stream().sorted().toList());
    }
  }

  /** Of a run with these violations. No text or fault matches the exits beyond a limit. */
  public static Circumstances of(List<Guarantee> broken, List<Entry> history) {
    List<Sighting> all = exits(history).map(death -> exit(death, history)).distinct().toList();
    Stream<Sighting> beyond = Stream.of(Sighting.BARE).filter(_ -> all.size() > MOST_EXITS);
    Map<String, Sighting> violations = new TreeMap<>();
    for (Guarantee each : broken) {
      Stream<String> known = each.knownIssue().stream().map(Remark::sentence);
      Stream<String> lines = Stream.concat(known, Stream.of(each.reason()));
      violations.putIfAbsent(each.name(), Sighting.of(lines, each.evidence(), history));
    }
    return new Circumstances(
        Stream.concat(all.stream().limit(MOST_EXITS), beyond).toList(), violations);
  }

  /** The deaths of nodes that exited by themselves, or whose last process is gone. */
  public static Stream<Entry> exits(List<Entry> history) {
    List<Entry> starts = Events.of(history, Events.STARTED).toList();
    GapExcuses gaps = new GapExcuses(history);
    return Events.of(history, Events.DIED)
        .filter(death -> !gaps.explainsExit(death))
        .filter(death ->
            !Boolean.TRUE.equals(Events.fields(death).get("provoked"))
                || starts.stream()
                    .noneMatch(start ->
                        start.actor().equals(death.actor()) && start.index() > death.index()));
  }

  private static Sighting exit(Entry death, List<Entry> history) {
    Stream<String> lines =
        ExitReport.of(death).stream().flatMap(it -> Stream.of(it.cause(), it.message()));
    return Sighting.of(lines, List.of(death), history);
  }

  Sighting violation(String guarantee) {
    return violations.getOrDefault(guarantee, Sighting.BARE);
  }
}
