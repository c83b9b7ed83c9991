package dev.assay.search.finding;

import dev.assay.batch.Circumstances;
import dev.assay.batch.Waivers;
import dev.assay.batch.Waivers.Waiver;
import dev.assay.search.trial.Violations;
import java.util.Collection;
import java.util.List;

/** Applies waivers to the trials of a search on one system. */
public record WaiverCheck(Waivers waivers, String system) {
  public static final WaiverCheck NONE = new WaiverCheck(Waivers.NONE, "");

  /** Whether these classes of a trial's violations are all waived. */
  public boolean covers(String workload, List<String> classes, Circumstances trial) {
    return !waivers.covering(workload, system, classes, trial).isEmpty();
  }

  /** The waivers for the violations of these trials; empty if any violation is not covered. */
  public List<Waiver> covering(Collection<Violations> trials) {
    List<List<Waiver>> found =
        trials.stream()
            .map(it ->
                waivers.covering(it.workload(), system, it.classes(), it.knownCircumstances()))
            .toList();
    return found.contains(List.<Waiver>of())
        ? List.of()
        : found.stream().flatMap(List::stream).distinct().toList();
  }
}
