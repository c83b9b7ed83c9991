package dev.assay.core.run;

import dev.assay.core.fault.PlannedFault;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The contents of {@code run.json}.
 *
 * @param faultWords the faults as the user named them, with groups not expanded
 * @param started the start as an ISO 8601 instant; with real servers, time 0 of the history
 * @param versions the version of each component: {@code assay}, {@code java}, ...
 * @param unavailable the fault kinds of the named groups that could not be used, with reasons
 */
public record RunDescription(
    RunSpec spec,
    List<String> faultWords,
    String started,
    Map<String, String> versions,
    List<PlannedFault> plan,
    Map<String, String> unavailable) {
  public RunDescription {
    faultWords = List.copyOf(faultWords);
    versions = new TreeMap<>(versions);
    plan = List.copyOf(plan);
    unavailable = new TreeMap<>(unavailable);
  }

  public RunDescription withPlan(List<PlannedFault> other) {
    return new RunDescription(spec, faultWords, started, versions, other, unavailable);
  }
}
