package dev.assay.checker.run;

import dev.assay.checker.verdict.Guarantee;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The fault kinds that turned out during a run not to apply to the server, and that only a group
 * such as {@code mixed} had asked for.
 */
public final class LeftOutFaults {
  /** The field of a guarantee's details that holds the kinds, each with its reason. */
  private static final String DETAIL = "leftOut";

  private LeftOutFaults() {}

  /** The kinds that these results name, each with the reason. */
  public static Map<String, String> in(List<Guarantee> guarantees) {
    Map<String, String> kinds = new TreeMap<>();
    for (Guarantee guarantee : guarantees) {
      if (guarantee.details().get(DETAIL) instanceof Map<?, ?> reasons) {
        reasons.forEach((kind, why) -> kinds.put(String.valueOf(kind), String.valueOf(why)));
      }
    }
    return kinds;
  }

  /** Empty if no fault at all was proven, since such a run must not pass. */
  static Map<String, String> of(List<RecordedFault> all, List<RecordedFault> faults) {
    Map<String, String> kinds = new TreeMap<>();
    if ((faults.isEmpty() ? all : faults).stream().anyMatch(RecordedFault::isProven)) {
      all.stream()
          .filter(RecordedFault::isDispensable)
          .forEach(fault -> kinds.putIfAbsent(fault.kind, fault.proof()));
      all.stream()
          .filter(fault -> !fault.isDispensable() && !fault.isNothing())
          .forEach(fault -> kinds.remove(fault.kind));
    }
    return kinds;
  }

  static Guarantee addedTo(Guarantee result, Map<String, String> kinds) {
    Map<String, Object> details = new TreeMap<>(result.details());
    details.put(DETAIL, kinds);
    return kinds.isEmpty() ? result : result.withDetails(details);
  }
}
