package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Counts the errors of operations, to explain an outage. Its size is bounded. */
public final class ErrorCounts {
  private static final int SHOWN = 3;
  private static final int MOST_KINDS = 1_000;
  private static final int MOST_CHARACTERS = 200;
  private static final String OTHERS = "(various other errors)";

  /** Errors that differ only in such numbers (ports, ids, times) count as one. */
  private static final Pattern LONG_NUMBER = Pattern.compile("\\d{4,}");

  private final Map<String, Kind> kinds = new LinkedHashMap<>();

  private static final class Kind {
    private final String example;
    private final Set<String> nodes = new TreeSet<>();
    private long count;

    Kind(String example) {
      this.example = example;
    }
  }

  static ErrorCounts of(List<OperationRecord> operations) {
    ErrorCounts counts = new ErrorCounts();
    operations.forEach(operation -> counts.add(operation.lastEntry()));
    return counts;
  }

  /** Counts the entry's error, if it has one. */
  public void add(Entry entry) {
    String error = entry.error();
    if (error == null) {
      return;
    }

    String server = new OperationRecord(entry, entry).server();
    String node = server == null && entry.node() != null ? "clients of " + entry.node() : server;
    add(error, 1, node == null ? List.of() : List.of(node));
  }

  private void add(String error, long count, List<String> nodes) {
    String text =
        error.substring(0, Math.min(error.length(), MOST_CHARACTERS)).replaceAll("\\s+", " ");
    String key = LONG_NUMBER.matcher(text).replaceAll("#");
    Kind kind =
        kinds.size() < MOST_KINDS || kinds.containsKey(key)
            ? kinds.computeIfAbsent(key, _ -> new Kind(text))
            : kinds.computeIfAbsent(OTHERS, Kind::new);
    kind.count += count;
    kind.nodes.addAll(nodes);
  }

  /** The value of an {@link Events#PROBE_ERRORS} event. */
  public List<Map<String, Object>> toValue() {
    return frequent()
        .<Map<String, Object>>map(kind ->
            new TreeMap<>(
                Map.of(
                    "error", kind.example, "count", kind.count, "nodes", List.copyOf(kind.nodes))))
        .toList();
  }

  /** The counts that an {@link Events#PROBE_ERRORS} event holds. */
  static ErrorCounts ofEvent(Entry event) {
    ErrorCounts counts = new ErrorCounts();
    for (Object each : event.value() instanceof List<?> list ? list : List.of()) {
      if (each instanceof Map<?, ?> kind && kind.get("count") instanceof Long count) {
        counts.add(String.valueOf(kind.get("error")), count, Events.texts(kind, "nodes"));
      }
    }
    return counts;
  }

  /** A sentence for each of the most frequent errors; {@code noun} names what was counted. */
  List<String> sentences(String noun) {
    return frequent()
        .map(kind ->
            "%d %s%s%s ended with the error \"%s\"."
                .formatted(
                    kind.count,
                    noun,
                    kind.count == 1 ? "" : "s",
                    kind.nodes.isEmpty() ? "" : " (" + String.join(", ", kind.nodes) + ")",
                    kind.example))
        .toList();
  }

  private Stream<Kind> frequent() {
    return kinds.values().stream()
        .sorted(Comparator.comparingLong(kind -> -kind.count))
        .limit(SHOWN);
  }
}
