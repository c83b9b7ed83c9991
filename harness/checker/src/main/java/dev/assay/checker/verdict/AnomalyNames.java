package dev.assay.checker.verdict;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All anomalies of a violated guarantee, of which its counterexample shows only one. Waivers, known
 * issues and a search's findings must account for each, or one bug could hide another.
 */
public final class AnomalyNames {
  /** Detail of an invalid result: its anomalies, if it has several. */
  public static final String ALL = "allAnomalies";

  /** A node's last read, after all faults were healed, lacks a write. */
  public static final String MISSING_AT_END = "missing-at-end";

  /** An operation saw the value of a key that had been deleted. */
  public static final String REVIVED_KEY = "revived-key";

  /** An operation missed a write, which may have been lost or only hidden for a moment. */
  private static final Set<String> MISSED_WRITE =
      Set.of(
          "stale",
          "stale-read",
          "stale-cas",
          REVIVED_KEY,
          "refused-cas",
          "lost-write",
          "lost-increment",
          "lost-own-write",
          "own-write-not-read",
          "non-monotonic-read",
          "went-back",
          "revision-fell",
          "lost-update",
          "fractured-read",
          "non-linearizable",
          "non-sequential");

  private static final String CYCLE = "G(0|1c|-single|-nonadjacent|2)(-.*)?";

  private static final String INVENTED = "phantom.*|future-read|unexpected|garbage.*";

  private AnomalyNames() {}

  /** The anomalies of an invalid result, beginning with the one that it shows. */
  public static List<String> of(Guarantee invalid) {
    Stream<String> listed =
        invalid.details().get(ALL) instanceof List<?> all
            ? all.stream().map(String::valueOf)
            : Stream.empty();
    return Stream.concat(Stream.of(invalid.anomaly(), Earliest.worstAnomaly(invalid)), listed)
        .distinct()
        .toList();
  }

  /** A copy of an invalid result that also has these anomalies. */
  public static Guarantee adding(Guarantee invalid, Collection<String> others) {
    List<String> all = Stream.concat(of(invalid).stream(), others.stream()).distinct().toList();
    if (all.size() == 1) {
      return invalid;
    }
    Map<String, Object> details = new TreeMap<>(invalid.details());
    details.put(ALL, all);
    return invalid.withDetails(details);
  }

  /** Whether the final reads prove that data is gone. */
  public static boolean isLasting(String anomaly) {
    return anomaly.equals(MISSING_AT_END) || anomaly.equals("lost");
  }

  /** Whether a write that some node lacks, briefly or for good, is enough to cause it. */
  public static boolean isMissedWrite(String anomaly) {
    return MISSED_WRITE.contains(anomaly) || anomaly.matches(CYCLE);
  }

  /** Whether a client saw data that no client had written. */
  public static boolean isInvented(String anomaly) {
    return anomaly.matches(INVENTED);
  }
}
